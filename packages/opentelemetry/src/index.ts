export { type TracingHooks, withTracing } from "./with-tracing.ts";
