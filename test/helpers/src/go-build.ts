import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { OrphanGuard } from "@gatewright/testing/control-plane";

/** Matches a line that is only an import path, such as `k8s.io/api/core/v1`. */
const IMPORT_PATH = /^[\w.~-]+(\/[\w.~-]+)*$/;

/** Number of lines of Go's output that an error includes. */
const MAX_ERROR_LINES = 20;

export interface GoBuild {
  /** The folder with the `go.mod` that pins all versions. */
  cwd: string;
  /** The import path of the command. */
  package: string;
  /** The path of the file to write. */
  output: string;
  /** Flags of the linker. */
  ldflags: string;
  env: NodeJS.ProcessEnv;
  guard: OrphanGuard;
  log: (line: string) => void;
}

/**
 * Runs one `go build`, and logs its progress every 20 s.
 *
 * @throws Error with the last lines of Go's output
 */
export async function goBuild(build: GoBuild): Promise<void> {
  const { cwd, output, ldflags, guard, log } = build;
  const startedAt = performance.now();
  const getElapsedSeconds = () => Math.round((performance.now() - startedAt) / 1000);
  // The linker drops debug information anyway, and compiling without it takes a tenth less time.
  const gcflags = "-gcflags=all=-dwarf=false";
  const args = ["build", "-v", "-mod=readonly", "-trimpath", gcflags, "-ldflags", ldflags, "-o", output];
  // Keep the user's variables, such as GOPROXY, but unset GOOS and GOARCH so that Go builds for this machine.
  const env = {
    ...build.env,
    GOOS: undefined,
    GOARCH: undefined,
    GO111MODULE: "on",
    GOWORK: "off",
  };
  const go = spawn("go", [...args, build.package], {
    cwd,
    env,
    stdio: ["ignore", "ignore", "pipe"],
  });
  if (go.pid) guard.watch(go.pid);

  let downloaded = 0;
  let compiled = 0;
  const lastLines: string[] = [];
  // With -v, Go prints the name of each package that it compiles. This is the only sign of progress for minutes.
  createInterface({ input: go.stderr }).on("line", (line) => {
    if (line.startsWith("go: downloading ")) downloaded++;
    else if (IMPORT_PATH.test(line)) compiled++;
    else lastLines.push(line);
    if (lastLines.length > MAX_ERROR_LINES) lastLines.shift();
  });
  const progress = setInterval(() => {
    log(`  ${build.package}: ${getElapsedSeconds()} s, ${downloaded} modules, ${compiled} packages`);
  }, 20_000);

  try {
    const [code] = await once(go, "close");
    if (code !== 0) {
      throw new Error(`go build ${build.package} failed (${code}):\n${lastLines.join("\n")}`);
    }
    log(`  ${build.package}: built in ${getElapsedSeconds()} s`);
  } finally {
    clearInterval(progress);
    if (go.pid) guard.forget(go.pid);
  }
}
