#!/usr/bin/env node
import { endOnSignals } from "./end-on-signals.ts";

const args = process.argv.slice(2);
// As process 1 of a container, Node ignores signals without a listener, and the server would start.
if (args.find((arg) => !arg.startsWith("-")) === "serve") endOnSignals(true);
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  // `gatewright manifests | head` closes the pipe early, which is not an error.
  if (error.code !== "EPIPE") throw error;
});
const { processTerminal } = await import("./terminal/terminal.ts");
const { runGatewright } = await import("./run-gatewright.ts");
const code = await runGatewright(args, processTerminal());
// `process.exit()` would cut off pending output and end the server of `gatewright serve`.
process.exitCode = code;
