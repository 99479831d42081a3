import { type ChildProcess, fork } from "node:child_process";
import { basename, dirname, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { RecordedReview } from "@gatewright/inspector";
import { type FileWatcher, watchFiles } from "./watch-files.ts";
import type {
  FromWorker,
  LoadMessage,
  PreparedCluster,
  ReadyMessage,
  ReplayMessage,
  Requirements,
  ToWorker,
} from "./worker/messages.ts";

/** Delay before a reload, so that an editor can finish writing all the files of a change. */
const DEBOUNCE_MS = 50;

/** Interval at which a slow load reports the plugin that it's waiting for. */
const SHOW_LOADING_MS = 2_000;

/** How long a replaced worker keeps serving, because API servers load a new registration with a delay. */
const RETIRE_MS = 5_000;

/** How long a worker gets to shut down before it's killed. */
const SHUTDOWN_MS = 5_000;

/** Matches the names of JavaScript, TypeScript, JSON and YAML files. */
const SOURCE_FILE = /\.(?:[cm]?[jt]s|json|ya?ml)$/;

export interface PluginRunnerOptions extends Omit<LoadMessage, "type"> {
  /** Environment of the plugins. */
  readonly env: NodeJS.ProcessEnv;
  /** Port for a debugger. */
  readonly debugPort: number | undefined;
  /** Called before new plugins are set up. If the function throws, the previous plugins continue. */
  prepare(requirements: Requirements): Promise<PreparedCluster>;
  /** Called after each review, including replays. */
  onReview(review: RecordedReview): void;
  /** Called if a request of `PluginRunner.replay` cannot be reviewed. */
  onReplayFailed(id: string, message: string): void;
  /** Called if a load takes long, with the plugin or the file that is loading. */
  onLoading(name: string, savedFile: string | undefined): void;
  /**
   * Called when new plugins are ready, before the previous ones stop. `savedFile` is the changed file, or undefined at
   * startup. If the function throws, the previous plugins continue.
   */
  onLoaded(ready: ReadyMessage, savedFile: string | undefined): Promise<void>;
  /** Called if a load fails. The previous plugins continue. */
  onFailed(message: string): void;
  /** Called when the current worker exits unexpectedly. The runner then restarts it. */
  onCrashed(reason: string): void;
}

type LoadResult = Extract<FromWorker, { type: "ready" | "failed" }>;

interface Worker {
  readonly child: ChildProcess;
  send(message: ToWorker): void;
  /** Set when the worker is activated, like `paths`. */
  port: number;
  /** The URL paths of its webhooks. */
  paths: ReadonlySet<string>;
}

/**
 * Runs the plugins of a configuration file in a worker process, and reloads them when a file changes. The previous
 * worker keeps serving until the new one is ready, and stays active if the load fails.
 */
export class PluginRunner {
  readonly #options: PluginRunnerOptions;
  /** The configuration file and the project files that it imports. */
  readonly #files = new Set<string>();
  readonly #watcher: FileWatcher;
  /** A pre-forked worker, which makes the next reload faster. Undefined if the fork has failed. */
  #spare: Worker | undefined;
  /** The current worker, followed by replaced workers that are still serving. */
  #workers: Worker[] = [];
  #hasLastLoadFailed = false;
  #isClosed = false;
  /** The worker that is loading plugins. The next load kills it, because a plugin can hang forever. */
  #pending: Worker | undefined;
  #lastLoad: Promise<void> = Promise.resolve();
  /** The most recently changed file, while a reload is scheduled. */
  #savedFile: string | undefined;

  constructor(options: PluginRunnerOptions) {
    this.#options = options;
    this.#replaceSpare();
    this.#watcher = watchFiles(
      dirname(resolve(options.config)),
      (file) => this.#onChange(file),
      (error) => console.error(`Cannot watch all files for changes: ${error.message}`),
    );
    this.#watch(resolve(options.config));
  }

  /** Returns the port of the newest worker that has a webhook at this path, or else that of the current worker. */
  getPort(path: string): number | undefined {
    return (this.#workers.find(({ paths }) => paths.has(path)) ?? this.#workers[0])?.port;
  }

  /** Reviews a request with the current plugins. The result is passed to `options.onReview`. */
  replay(message: Omit<ReplayMessage, "type">): void {
    this.#workers[0]?.send({ type: "replay", ...message });
  }

  /** Reloads the plugins from disk, and cancels any load in progress. */
  async load(savedFile?: string): Promise<void> {
    this.#pending?.child.kill("SIGKILL");
    this.#pending = undefined;
    const previous = this.#lastLoad;
    // Loads run one at a time. Skip this one if a newer one is queued before it starts.
    const load: Promise<void> = previous.then(() => (this.#lastLoad === load ? this.#load(savedFile) : undefined));
    this.#lastLoad = load;
    await this.#waitForLoads();
  }

  /** Waits for all loads, including those that are queued in the meantime. */
  async #waitForLoads(): Promise<void> {
    const load = this.#lastLoad;
    await load;
    if (load !== this.#lastLoad) await this.#waitForLoads();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#watcher.close();
    // A load in progress runs in the spare worker and then forks a new one, so kill the spare before and after.
    this.#spare?.child.kill("SIGKILL");
    await this.#waitForLoads();
    this.#spare?.child.kill("SIGKILL");
    await Promise.all(this.#workers.map((worker) => stop(worker)));
  }

  async #load(savedFile: string | undefined): Promise<void> {
    if (this.#isClosed) return;
    try {
      // A spare exits by itself if a package manager replaces its modules while it starts.
      if (this.#spare === undefined || hasExited(this.#spare.child)) this.#spare = this.#fork();
    } catch (error) {
      return this.#fail(`cannot start the plugin process: ${(error as Error).message}. Save a file to try again`);
    }
    const worker = this.#spare;
    this.#pending = worker;
    const response = await this.#requestLoad(worker, savedFile);
    const isCancelled = this.#pending !== worker;
    this.#pending = undefined;
    if (response.type === "ready" && !isCancelled) return this.#activate(worker, response, savedFile);

    worker.child.kill("SIGKILL");
    this.#replaceSpare();
    if (response.type === "failed" && !isCancelled && !this.#isClosed) this.#fail(response.message);
  }

  #fail(message: string): void {
    this.#hasLastLoadFailed = true;
    this.#options.onFailed(message);
  }

  /** Tells a worker to load the plugins, and reports progress until it's ready or has failed. */
  async #requestLoad(worker: Worker, savedFile: string | undefined): Promise<LoadResult> {
    const { config, skip, service, cwd, isLocalCluster, secretPath, prepare, onLoading } = this.#options;
    const configName = basename(config);
    let loadingName = configName;
    let reportedName = "";
    const timer = setInterval(() => {
      if (reportedName === loadingName) return;
      reportedName = loadingName;
      onLoading(loadingName, savedFile);
    }, SHOW_LOADING_MS);
    const responded = new Promise<LoadResult>((respond) => {
      worker.child.on("message", (message: FromWorker) => {
        if (message.type === "loading") loadingName = message.plugin ?? configName;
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
    worker.send({ type: "load", config, skip, service, cwd, isLocalCluster, secretPath });
    const response = await responded;
    clearInterval(timer);
    return response;
  }

  /** Routes requests to a new worker and retires the previous ones. Rolls back if `options.onLoaded` throws. */
  async #activate(worker: Worker, response: ReadyMessage, savedFile: string | undefined): Promise<void> {
    const { debugPort, onLoaded, onFailed } = this.#options;
    this.#hasLastLoadFailed = false;
    worker.port = response.port;
    worker.paths = new Set(response.endpoints.map(({ path }) => path));
    const previous = this.#workers;
    this.#workers = [worker, ...previous];
    try {
      await onLoaded(response, savedFile);
    } catch (error) {
      // For example, the API server rejects a match condition.
      this.#workers = this.#workers.filter((other) => other !== worker);
      this.#replaceSpare();
      onFailed((error as Error).message);
      return stop(worker);
    }
    if (debugPort !== undefined) {
      // Stop the previous workers right away, to free the debug port.
      await Promise.all(previous.map((oldWorker) => stop(oldWorker)));
      worker.send({ type: "debug", port: debugPort });
    } else {
      void delay(RETIRE_MS, undefined, { ref: false }).then(() => previous.map(stop));
    }
    this.#workers = this.#workers.filter((candidate) => candidate.child.exitCode === null);
    this.#replaceSpare();
  }

  #replaceSpare(): void {
    try {
      this.#spare = this.#fork();
    } catch {
      // The next load forks again, and reports the error.
      this.#spare = undefined;
    }
  }

  /** @throws Error if the process doesn't start, for example while `npm ci` replaces the project's Node.js */
  #fork(): Worker {
    const child = fork(new URL("worker/main.js", import.meta.url), {
      env: this.#options.env,
      // The worker connects to the cluster, so an exec credential plugin may need the terminal.
      stdio: ["inherit", "inherit", "inherit", "ipc"],
    });
    // Never return a child without a pid, because its `kill()` can signal an arbitrary process.
    if (child.pid === undefined) {
      child.once("error", () => {});
      throw new Error(`failed to run ${process.execPath}`);
    }
    child.on("message", (message: FromWorker) => {
      if (message.type === "file") this.#watch(message.path);
      if (message.type === "review") this.#options.onReview(message.review);
      if (message.type === "replayFailed") this.#options.onReplayFailed(message.id, message.message);
    });
    child.once("exit", (code, signal) => {
      if (this.#workers[0]?.child === child && !this.#isClosed) {
        this.#options.onCrashed(signal ?? `exit code ${code}`);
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
    // After a failed import, the missing file isn't always known, so any source file triggers a reload.
    const mayFixLoad = this.#hasLastLoadFailed && SOURCE_FILE.test(changed);
    if (!this.#files.has(changed) && !mayFixLoad) return;
    if (this.#savedFile === undefined) {
      setTimeout(() => {
        const savedFile = this.#savedFile;
        this.#savedFile = undefined;
        void this.load(savedFile);
      }, DEBOUNCE_MS);
    }
    this.#savedFile = changed;
  }
}

function hasExited({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null;
}

/** Asks a worker to shut down, and kills it after `SHUTDOWN_MS`. */
async function stop({ child, send }: Pick<Worker, "child" | "send">): Promise<void> {
  if (hasExited(child)) return;
  const exited = new Promise((done) => child.once("exit", done));
  send({ type: "close" });
  const timer = setTimeout(() => child.kill("SIGKILL"), SHUTDOWN_MS);
  await exited;
  clearTimeout(timer);
}
