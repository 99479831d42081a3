export { runGatewright } from "./run-gatewright.ts";
export { exitCodes, type ExitCode } from "@gatewright/server/program";
export { processTerminal, type Terminal, type TextSink } from "./terminal/terminal.ts";
