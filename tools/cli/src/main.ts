#!/usr/bin/env node
import { exitAfterOutput, exitCodes } from "@gatewright/server/program";
import { enableCompileCache } from "./compile-cache.ts";
import { getProcessTerminal, reserveStdout } from "./terminal/terminal.ts";

for (const stream of [process.stdout, process.stderr]) {
  stream.on("error", (error: NodeJS.ErrnoException) => {
    // `gatewright manifests | head` closes the pipe early, and `dev` still has to clean up after its terminal closes.
    const isClosed = error.code === "EPIPE" || (error.code === "EIO" && stream.isTTY);
    if (!isClosed) throw error;
  });
}
const args = process.argv.slice(2);
// `serve` logs to standard output and keeps running after its command returns, so don't redirect its output or exit.
const isServer = args.find((argument) => !argument.startsWith("-")) === "serve";
if (!isServer) enableCompileCache(process.env);
// A static import would be compiled before the cache is enabled.
const { runGatewright } = await import("./run-gatewright.ts");
const terminal = getProcessTerminal();
const code = await runGatewright(args, isServer ? terminal : { ...terminal, stdout: reserveStdout() });
if (!isServer || code !== exitCodes.done) await exitAfterOutput(code);
