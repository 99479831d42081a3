#!/usr/bin/env node
import { runGatewright } from "./run-gatewright.ts";
import { processTerminal } from "./terminal/terminal.ts";

process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  // `gatewright manifests | head` closes the pipe early, which is not an error.
  if (error.code !== "EPIPE") throw error;
});
// `process.exit()` would cut off pending output and end the server of `gatewright serve`.
process.exitCode = await runGatewright(process.argv.slice(2), processTerminal());
