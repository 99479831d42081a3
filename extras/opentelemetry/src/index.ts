export { withTracing } from "./with-tracing.ts";
