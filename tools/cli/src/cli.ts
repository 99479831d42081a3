export { runGatewright } from "./run-gatewright.ts";
export type { ExitCode } from "@gatewright/server/program";
export { processTerminal, type Terminal, type TextSink } from "./terminal/terminal.ts";
