export { runGatewright } from "./run-gatewright.ts";
export { exitCodes, type ExitCode } from "./terminal/errors.ts";
export { processTerminal, type Terminal, type TextSink } from "./terminal/terminal.ts";
