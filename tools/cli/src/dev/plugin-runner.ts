import { type ChildProcess, fork } from "node:child_process";
import { basename, dirname, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { RecordedReview } from "@gatewright/inspector";
import { type FileWatcher, watchFiles } from "./watch-files.ts";
import type { FromWorker, LoadMessage, PreparedCluster, Requirements, ToWorker } from "./worker.ts";

/** Time in which an editor writes all files of one change, in milliseconds. */
const SETTLE_MS = 50;

/** Time after which the plugin that is loading is shown, in milliseconds. */
const SHOW_LOADING_MS = 2_000;

/** Time for which the previous worker still responds, because API servers load a new registration with a delay. */
const RETIRE_MS = 5_000;

export interface PluginRunnerOptions extends Omit<LoadMessage, "type"> {
  /** Environment of the plugins. */
  readonly env: NodeJS.ProcessEnv;
  /** Port for a debugger. */
  readonly debugPort: number | undefined;
  /** Called before new plugins are set up. If the function throws, the previous plugins continue. */
  prepare(requirements: Requirements): Promise<PreparedCluster>;
  review(review: RecordedReview): void;
  /** Called if a request of `PluginRunner.review` cannot be reviewed. */
  rejected(id: string, message: string): void;
  /** Called if a load takes long, with the plugin or the file that is loading. */
  loading(name: string, saved: string | undefined): void;
  /**
   * Called when new plugins are ready, before the previous ones end. `saved` is the changed file, and undefined at the
   * start. If the function throws, the previous plugins continue.
   */
  loaded(ready: Extract<FromWorker, { type: "ready" }>, saved: string | undefined): Promise<void>;
  failed(message: string): void;
  /** Called when the process of the plugins has ended by itself. The plugins then start again. */
  crashed(reason: string): void;
}

interface Worker {
  readonly child: ChildProcess;
  send(message: ToWorker): void;
  port: number;
  paths: ReadonlySet<string>;
}

/**
 * Runs the plugins of a configuration file, and runs them again after each change of a file. Until the new plugins are
 * ready, and if they cannot be loaded, the previous ones continue.
 */
export class PluginRunner {
  readonly #options: PluginRunnerOptions;
  readonly #files = new Set<string>();
  readonly #watcher: FileWatcher;
  /** A started process without plugins, so that the next change needs less time. */
  #spare: Worker;
  /** The current worker, and those that still respond. */
  #workers: Worker[] = [];
  #hasFailed = false;
  #isClosed = false;
  /** The worker that is loading plugins. A plugin can block the load forever. */
  #pending: Worker | undefined;
  #lastLoad: Promise<void> = Promise.resolve();
  #saved: string | undefined;

  constructor(options: PluginRunnerOptions) {
    this.#options = options;
    this.#spare = this.#fork();
    this.#watcher = watchFiles(
      dirname(resolve(options.config)),
      (file) => this.#onChange(file),
      (error) => console.error(`Cannot watch all files for changes: ${error.message}`),
    );
    this.#watch(resolve(options.config));
  }

  /** Returns the port of the worker that handles requests for a path. */
  getPort(path: string): number | undefined {
    return (this.#workers.find(({ paths }) => paths.has(path)) ?? this.#workers[0])?.port;
  }

  /** Reviews a request with the current plugins. The result comes to `options.review`. */
  review(message: Omit<Extract<ToWorker, { type: "review" }>, "type">): void {
    this.#workers[0]?.send({ type: "review", ...message });
  }

  /** Runs the plugins as they are in the files now. This ends a previous load. */
  async load(saved?: string): Promise<void> {
    this.#pending?.child.kill("SIGKILL");
    this.#pending = undefined;
    const previous = this.#lastLoad;
    const load: Promise<void> = previous.then(() => (this.#lastLoad === load ? this.#load(saved) : undefined));
    this.#lastLoad = load;
    await this.#settle();
  }

  /** Waits for the last load. */
  async #settle(): Promise<void> {
    const load = this.#lastLoad;
    await load;
    if (load !== this.#lastLoad) await this.#settle();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#watcher.close();
    // This also ends plugins that are being loaded.
    this.#spare.child.kill("SIGKILL");
    await this.#settle();
    this.#spare.child.kill("SIGKILL");
    await Promise.all(this.#workers.map((worker) => stop(worker)));
  }

  async #load(saved: string | undefined): Promise<void> {
    if (this.#isClosed) return;
    const { config, skip, reconciles, secretPath, debugPort } = this.#options;
    const { prepare, loading, loaded, failed } = this.#options;
    const worker = this.#spare;
    this.#pending = worker;
    const file = basename(config);
    let [current, shown] = [file, ""];
    const timer = setInterval(() => {
      if (shown !== current) loading((shown = current), saved);
    }, SHOW_LOADING_MS);
    const responded = new Promise<Extract<FromWorker, { type: "ready" | "failed" }>>((respond) => {
      worker.child.on("message", (message: FromWorker) => {
        if (message.type === "loading") current = message.plugin ?? file;
        if (message.type === "prepare") {
          prepare(message.requirements).then(
            (prepared) => worker.send({ type: "prepared", ...prepared }),
            (error: Error) => respond({ type: "failed", message: error.message }),
          );
        }
        if (message.type === "ready" || message.type === "failed") respond(message);
      });
      worker.child.once("exit", (code, signal) => {
        respond({ type: "failed", message: `the plugin process exited (${signal ?? code})` });
      });
    });
    worker.send({ type: "load", config, skip, reconciles, secretPath });
    const response = await responded;
    clearInterval(timer);
    const isCurrent = this.#pending === worker;
    this.#pending = undefined;
    if (response.type === "failed" || !isCurrent) {
      worker.child.kill("SIGKILL");
      this.#spare = this.#fork();
      if (response.type === "ready" || !isCurrent || this.#isClosed) return;
      this.#hasFailed = true;
      return failed(response.message);
    }
    this.#hasFailed = false;
    worker.port = response.port;
    worker.paths = new Set(response.endpoints.map(({ path }) => path));
    const previous = this.#workers;
    this.#workers = [worker, ...previous];
    try {
      await loaded(response, saved);
    } catch (error) {
      // For example, the API server rejects a match condition.
      this.#workers = this.#workers.filter((other) => other !== worker);
      this.#spare = this.#fork();
      failed((error as Error).message);
      return stop(worker);
    }
    if (debugPort !== undefined) {
      // Only one process can have the port.
      await Promise.all(previous.map((oldWorker) => stop(oldWorker)));
      worker.send({ type: "debug", port: debugPort });
    } else void delay(RETIRE_MS, undefined, { ref: false }).then(() => previous.map(stop));
    this.#workers = this.#workers.filter((candidate) => candidate.child.exitCode === null);
    this.#spare = this.#fork();
  }

  #fork(): Worker {
    const child = fork(new URL("worker.js", import.meta.url), {
      env: this.#options.env,
      stdio: ["ignore", "inherit", "inherit", "ipc"],
    });
    child.on("message", (message: FromWorker) => {
      if (message.type === "file") this.#watch(message.path);
      if (message.type === "review") this.#options.review(message.review);
      if (message.type === "rejected") this.#options.rejected(message.id, message.message);
    });
    child.once("exit", (code, signal) => {
      if (this.#workers[0]?.child === child && !this.#isClosed) {
        this.#options.crashed(signal ?? `exit code ${code}`);
        void this.load();
      }
      this.#workers = this.#workers.filter((worker) => worker.child !== child);
    });
    return {
      child,
      port: 0,
      paths: new Set(),
      // Without a callback, a message to a worker that was just killed would emit an `error` event.
      send: (message) => void child.send(message, () => {}),
    };
  }

  #watch(file: string): void {
    if (this.#isClosed || this.#files.has(file)) return;
    this.#files.add(file);
    this.#watcher.add(file);
  }

  #onChange(changed: string): void {
    // After a failed import, the missing file is not always known.
    const isPossible = this.#hasFailed && /\.(?:[cm]?[jt]s|json|ya?ml)$/.test(changed);
    if (!this.#files.has(changed) && !isPossible) return;
    if (this.#saved === undefined) {
      setTimeout(() => {
        const saved = this.#saved;
        this.#saved = undefined;
        void this.load(saved);
      }, SETTLE_MS);
    }
    this.#saved = changed;
  }
}

async function stop({ child, send }: Pick<Worker, "child" | "send">): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = new Promise((done) => child.once("exit", done));
  send({ type: "close" });
  const timer = setTimeout(() => child.kill("SIGKILL"), RETIRE_MS);
  await ended;
  clearTimeout(timer);
}
