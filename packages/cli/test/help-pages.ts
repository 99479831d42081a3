import type { Command } from "commander";
import { createProgram } from "../src/terminal/program.ts";
import { commands, runGatewright } from "../src/run-gatewright.ts";
import { createTestTerminal } from "./test-terminal.ts";

/** Returns the output of `--help` by command: `gatewright`, `gatewright serve`, `gatewright certs rotate`. */
export async function helpPages(): Promise<Map<string, string>> {
  const pages = new Map<string, string>();
  for (const path of getPaths(createProgram(createTestTerminal(), commands))) {
    const terminal = createTestTerminal();
    await runGatewright([...path.slice(1), "--help"], terminal);
    pages.set(path.join(" "), terminal.out());
  }
  return pages;
}

function getPaths(command: Command): string[][] {
  const below = command.commands.flatMap((child) => getPaths(child));
  return [[command.name()], ...below.map((path) => [command.name(), ...path])];
}
