/** A server whose plugins run the entry of `actions` that a ConfigMap names in its key `do`. */
import { createHook } from "node:async_hooks";
import { execSync } from "node:child_process";
import { writeSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { open as openInspector } from "node:inspector";
import { setTimeout as delay } from "node:timers/promises";
import { defineConversion, definePlugin, type ReviewContext, serve } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { compute, speedUpCpuClock } from "./cpu.ts";

const [folder = "", kubeconfig] = process.argv.slice(2);
// Enable async hooks, as node:test and some tracing agents do.
if (process.env["ASYNC_HOOKS"]) createHook({ init() {} }).enable();
if (process.env["FAST_CLOCK"]) speedUpCpuClock();
if (process.env["FAKE_VERSION"]) {
  Object.defineProperty(process.versions, "node", { value: process.env["FAKE_VERSION"] });
}

/** Blocks the event loop practically forever, through catastrophic backtracking. */
const backtrack = () => /^([a-z0-9]+-?)+$/.test(`${"a".repeat(60)}_x`);

let lock = Promise.resolve();

async function withLock(task: () => unknown): Promise<void> {
  const previous = lock;
  const { promise, resolve: unlock } = Promise.withResolvers<void>();
  lock = promise;
  await previous;
  try {
    await task();
  } finally {
    unlock();
  }
}

/** Returns a function that waits until it has been called `count` times. */
function createBarrier(count: number): () => Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  return () => {
    if (--count === 0) resolve();
    return promise;
  };
}

const waitForBoth = createBarrier(2);

/** Number of concurrent reviews that the test of the action `queued` sends. */
const QUEUED_REVIEWS = 40;

const queue: (() => void)[] = [];

/** Runs the tasks of all reviews in the async context of the first one, as p-limit 3 does. */
async function enqueue(task: () => void): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  queue.push(() => resolve(task()));
  if (queue.length > 1) return promise;
  // The first caller waits for the other reviews, and then runs all tasks.
  while (queue.length < QUEUED_REVIEWS) await delay(10);
  for (const run of queue) await Promise.resolve().then(run);
}

/** Blocks with a stack formatter installed, as source-map-support and tracing agents have, and reports its use. */
function blockWithFormatter(): void {
  let isBlocking = true;
  setImmediate(() => (isBlocking = false));
  const reportUse = (): void => {
    if (isBlocking) writeSync(2, "application code ran in a sample\n");
  };
  const format = (error: Error) => {
    reportUse();
    return `${error.message} at original.ts:1`;
  };
  Object.defineProperty(Error, "prepareStackTrace", {
    get() {
      reportUse();
      return format;
    },
    set: reportUse,
  });
  backtrack();
}

/** Returns before the microtasks that release its lock have run. */
async function lockInBackground(): Promise<void> {
  await delay(1);
  void withLock(async () => {
    for (let step = 0; step < 100; step++) await Promise.resolve();
  });
}

/** Imports `slow-module.ts` with a query string, which tells the module whether to use top-level await. */
const importSlowModule = (query: string) => import(`./slow-module.ts?${query}`);

let lazyInitialization: Promise<void> | undefined;

type Action = (context: Pick<ReviewContext, "log" | "signal" | "deny">) => unknown;

const actions: Record<string, Action> = {
  regexp: backtrack,
  loop() {
    for (;;);
  },
  catch() {
    for (;;) {
      try {
        backtrack();
      } catch {}
    }
  },
  async microtasks() {
    for (;;) await Promise.resolve();
  },
  timer: () => delay(20).then(backtrack),
  file: () => readFile(import.meta.filename).then(backtrack),
  floating: () => void Promise.resolve().then(backtrack),
  log({ log }) {
    for (;;) {
      log.debug("again");
      JSON.stringify({ log: [1, 2, 3] });
    }
  },
  abort: ({ signal }) => new Promise(() => signal.addEventListener("abort", backtrack)),
  callback: () => new Promise(() => setTimeout(backtrack)),
  native: () => execSync("sleep 4"),
  compute30: () => compute(30),
  compute250: () => compute(250),
  compute500: () => compute(500),
  compute700() {
    writeSync(2, "computing\n");
    compute(700);
  },
  compute2000: () => compute(2_000),
  compute3500: () => compute(3_500),
  async chunks() {
    for (let chunk = 0; chunk < 7; chunk++) await delay(1).then(() => compute(500));
  },
  lazy: () => (lazyInitialization ??= Promise.resolve().then(() => compute(1_500))),
  import: () => importSlowModule("import"),
  topLevelAwait: () => importSlowModule("topLevelAwait"),
  lock: () => withLock(() => {}),
  lockAndBlock: () => withLock(backtrack),
  lockInBackground,
  lockUntilBoth: () => withLock(() => waitForBoth().then(() => {})),
  blockAfterBoth: () => waitForBoth().then(backtrack),
  blockWithFormatter,
  hang: () => new Promise(() => {}),
  outage: ({ signal }) => delay(60_000, undefined, { signal }),
  waitFor6: createBarrier(6),
  waitFor300: createBarrier(300),
  queued: () => enqueue(() => compute(100)),
  wait200: () => delay(200),
  inspect: () => void openInspector(0, "127.0.0.1"),
  debugger() {
    // oxlint-disable-next-line no-debugger
    debugger;
  },
  // Break a built-in function that every review needs.
  damage: () => void Object.assign(JSON, { parse: "a" }),
  damageEncoding: () => void Object.assign(JSON, { stringify: "a" }),
  wait: () => delay(500).then(() => delay(10)),
  deny: ({ deny }) => deny("no"),
};

const on = { "v1/configmaps": ["CREATE", "UPDATE"] } as const;

interface ActionPluginOptions {
  phase?: "mutate" | "validate";
  /** The key of the ConfigMap's data that names the action. */
  dataKey?: string;
}

const createActionPlugin = (name: string, { phase = "validate", dataKey = "do" }: ActionPluginOptions = {}) => {
  const handle = async (data: Readonly<Record<string, string>> | undefined, context: Parameters<Action>[0]) =>
    void (await actions[data?.[dataKey] ?? ""]?.(context));
  return phase === "mutate"
    ? definePlugin({ name, mutate: { on, handle: ({ object }, context) => handle(object.data, context) } })()
    : definePlugin({ name, validate: { on, handle: ({ object }, context) => handle(object.data, context) } })();
};

const createFiveActionPlugins = (phase: "mutate" | "validate") =>
  [1, 2, 3, 4, 5].map((number) => ({
    plugin: createActionPlugin(`${phase}-${number}`, { phase }),
    timeoutSeconds: 0.3,
  }));

/** Deliberately vulnerable to prototype pollution through annotation keys. */
const copyAnnotations = definePlugin({
  name: "copy-annotations",
  mutate: {
    on,
    handle({ object }) {
      const extra: Record<string, Record<string, string>> = {};
      for (const [key, value] of Object.entries(object.metadata.annotations ?? {})) {
        const [group = "", field = ""] = key.split(".");
        (extra[group] ??= {})[field] = value;
      }
      object.data = { extra: JSON.stringify(extra) };
    },
  },
});

/**
 * Runs its action after a call to the API server, and returns the `name` keys of the cached ConfigMaps as a warning.
 * Its reconciler marks each ConfigMap that has a `name` key, and blocks on the action `regexp`.
 */
const reader = definePlugin({
  name: "reader",
  reads: { "v1/configmaps": { namespaces: ["default"], keep: ({ data }) => ({ ...data }) } },
  writes: { "v1/configmaps": ["create", "patch"] },
  validate: {
    on,
    async handle({ object }, context) {
      await context.cluster.get("v1/configmaps", "missing", { namespace: "default" });
      await actions[object.data?.["do"] ?? ""]?.(context);
      const names = (await context.cluster.list("v1/configmaps")).map((data) => data["name"]);
      context.warn(names.join());
    },
  },
  reconcile: {
    resource: "v1/configmaps",
    async handle({ name, namespace = "", object }, { cluster }) {
      if (object?.["do"] === "regexp") backtrack();
      if (object?.["name"] === undefined || object["reconciled"] !== undefined) return;
      const metadata = { name, namespace };
      await cluster.apply("v1/configmaps", {
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata,
        data: { reconciled: "yes" },
      });
    },
  },
});

const convert = <T extends { metadata: { name?: string } }>(object: T): T => {
  if (object.metadata.name === "regexp") backtrack();
  return object;
};

await serve({
  port: 0,
  host: "127.0.0.1",
  tls: { development: { folder } },
  shutdown: { gracePeriodSeconds: 0 },
  middleware: [(ctx, next) => (ctx.path === "/slow" ? compute(3_500) : next())],
  // An async function subscribes to the promise that it returns in a microtask, which a termination could drop.
  aroundReview: async (_review, next) => next(),
  webhooks: {
    "guilty.example.com": { plugins: [{ plugin: createActionPlugin("guilty"), timeoutSeconds: 1 }] },
    "innocent.example.com": { plugins: [createActionPlugin("innocent")], timeoutSeconds: 30 },
    "five.example.com": { plugins: [...createFiveActionPlugins("mutate"), ...createFiveActionPlugins("validate")] },
    "pair.example.com": {
      plugins: [
        { plugin: createActionPlugin("first"), timeoutSeconds: 1 },
        { plugin: createActionPlugin("second", { dataKey: "second" }), enforcement: "audit" },
        { plugin: createActionPlugin("first-mutator", { phase: "mutate" }), timeoutSeconds: 1 },
        createActionPlugin("second-mutator", { phase: "mutate", dataKey: "second" }),
      ],
    },
    "copy.example.com": { plugins: [copyAnnotations()] },
    ...(kubeconfig !== undefined && { "reader.example.com": { plugins: [reader()] } }),
  },
  conversions: [
    defineConversion({
      resource: "example.com/things",
      kind: "Thing",
      hub: "v2",
      versions: { v1: { toHub: convert, fromHub: convert } },
    }),
  ],
  ...(kubeconfig !== undefined && {
    cluster: () => connectCluster({ kubeconfig }),
    leaderElection: { namespace: "default" },
  }),
});
