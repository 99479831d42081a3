import { dirname, join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { ControlPlane, KubectlResult } from "@gatewright/testing/control-plane";
import type { Terminal } from "../terminal/terminal.ts";
import { type FileWatcher, watchFiles } from "./watch-files.ts";

/** Matches kubectl's errors for a resource that the API server doesn't serve. */
const NOT_SERVED = /no matches for kind|could not find the requested resource/;
const MAX_APPLY_RETRIES = 20;
const APPLY_RETRY_MS = 250;

/** Delay before a saved file is applied, so that an editor can finish writing it. */
const DEBOUNCE_MS = 100;

/** Matches the files that kubectl reads from a directory. */
const MANIFEST_FILE = /\.(?:json|ya?ml)$/;

export interface Samples {
  /** Applies the files now, and again whenever one is saved. */
  start(): Promise<void>;
  close(): Promise<void>;
}

/** @param files - the files and directories of `--sample` */
export function createSamples(terminal: Terminal, plane: ControlPlane, files: readonly string[]): Samples {
  const saved = new Set<string>();
  let watcher: FileWatcher | undefined;
  let timer: NodeJS.Timeout | undefined;
  let lastApply = Promise.resolve();
  const printError = ({ message }: Error) => void terminal.stderr.write(`--sample: ${message}\n`);

  function applySaved(): void {
    const changed = files.filter((file) => saved.has(file));
    saved.clear();
    // Apply one change at a time, so that an older version can't overwrite a newer one.
    lastApply = lastApply.then(() => applySamples(terminal, plane, changed)).catch(printError);
  }

  function onChange(changed: string): void {
    const paths = MANIFEST_FILE.test(changed) ? [changed, dirname(changed)] : [changed];
    const file = files.find((name) => paths.includes(resolve(terminal.cwd, name)));
    if (file === undefined) return;
    saved.add(file);
    clearTimeout(timer);
    timer = setTimeout(applySaved, DEBOUNCE_MS);
  }

  return {
    start() {
      if (files.length === 0) return lastApply;
      watcher = watchFiles(resolve(terminal.cwd), onChange, printError);
      for (const path of files.map((file) => resolve(terminal.cwd, file))) {
        watcher.add(path);
        // The path can also be a directory, or become one later.
        watcher.add(join(path, "*"));
      }
      lastApply = applySamples(terminal, plane, files);
      return lastApply;
    },
    async close() {
      await watcher?.close();
      clearTimeout(timer);
    },
  };
}

/** Applies the files of `--sample` in order. Prints kubectl's errors instead of throwing them. */
async function applySamples(terminal: Terminal, plane: ControlPlane, files: readonly string[]): Promise<void> {
  let hasCrds = false;
  for (const file of files) {
    // Retry if an earlier file had a CRD, because the API server takes a moment to serve the new resource.
    const retries = hasCrds ? MAX_APPLY_RETRIES : 0;
    const { exitCode, stdout, stderr } = await applyFile(plane, resolve(terminal.cwd, file), retries);
    terminal.stderr.write(exitCode === 0 ? stdout : `--sample ${file}: ${stderr}`);
    if (stdout.includes("customresourcedefinition.")) hasCrds = true;
    if (stderr.includes("no matches for kind")) {
      terminal.stderr.write("Apply the CustomResourceDefinition with kubectl. It survives a restart.\n");
    }
  }
  if (hasCrds) await plane.kubectl(["wait", "crd", "--all", "--for=condition=Established", "--timeout=5s"]);
}

async function applyFile(plane: ControlPlane, path: string, retries: number): Promise<KubectlResult> {
  const args = ["apply", "--server-side", "--force-conflicts", "-f", path];
  let result = await plane.kubectl(args);
  for (let retry = 0; retry < retries && NOT_SERVED.test(result.stderr); retry++) {
    await delay(APPLY_RETRY_MS);
    result = await plane.kubectl(args);
  }
  // An earlier run may have swapped a conversion webhook's Service for a URL, which only `replace` can remove.
  const hasStaleUrl = result.stderr.includes("exactly one of url or service");
  return hasStaleUrl ? plane.kubectl(["replace", "-f", path]) : result;
}
