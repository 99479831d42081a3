/** Creates the logger of a server. It has its own entry point, so that tools that only format errors don't load pino. */
export { createLogger } from "../features/telemetry/create-logger.ts";
