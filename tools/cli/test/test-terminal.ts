import type { Terminal } from "../src/terminal/terminal.ts";

/** Matches a line that `withProgress` prints without a TTY, such as `reading …`. */
const PROGRESS_LINE = /^\S.* …\n/gm;

/** Matches the notice of `reportSlowPlugins`. */
const SLOW_PLUGIN_NOTICE = /\nthe plugin .* is still running after .*\n/g;

/** Removes the lines that a command prints only on a slow machine. */
export function withoutProgress(output: string): string {
  return output.replaceAll(SLOW_PLUGIN_NOTICE, "").replaceAll(PROGRESS_LINE, "");
}

/** A terminal for tests, which stores the output of a command. */
export interface TestTerminal extends Terminal {
  /** Returns everything that was written to standard output. */
  out(): string;
  /** Returns standard error without the lines of progress, which appear only on a slow machine. */
  err(): string;
  /** Returns everything that was written to standard error. */
  errWithProgress(): string;
}

/** Creates a terminal without colours, with empty standard input, in the working directory of the tests. */
export function createTestTerminal(
  overrides: Partial<Omit<Terminal, "stdin">> & { stdin?: string | Buffer } = {},
): TestTerminal {
  let out = "";
  let err = "";
  const { stdin = "", ...otherOverrides } = overrides;
  return {
    stdout: { write: (text) => (out += text) },
    stderr: { write: (text) => (err += text) },
    isTTY: { stdin: false, stdout: false, stderr: false },
    env: {},
    cwd: process.cwd(),
    columns: 80,
    colours: false,
    ...otherOverrides,
    stdin: (async function* () {
      yield Buffer.from(stdin);
    })(),
    out: () => out,
    err: () => withoutProgress(err),
    errWithProgress: () => err,
  };
}
