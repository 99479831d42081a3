/** Runs a server in its own process, and sends its port to the parent process. */
import { setTimeout as delay } from "node:timers/promises";
import { createServer, defineConversion, definePlugin } from "@gatewright/core";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";

/** Reads every value, like a plugin that searches the whole object. */
function countValues(value: unknown): number {
  if (typeof value !== "object" || value === null) return 1;
  return Object.values(value).reduce((sum: number, member) => sum + countValues(member), 1);
}

const on = { "v1/pods": ["CREATE", "UPDATE"] } as const;

const readsAll = definePlugin({
  name: "reads-all",
  mutate: {
    on,
    sideEffects: "None",
    handle({ object }) {
      object.metadata = { ...object.metadata, labels: { values: String(countValues(object)) } };
    },
  },
  validate: {
    on,
    sideEffects: "None",
    handle({ object, oldObject }) {
      countValues(object);
      countValues(oldObject);
    },
  },
});

/** Waits for a second, like a plugin that asks a slow service. */
const waits = definePlugin({
  name: "waits",
  validate: {
    on: { "v1/configmaps": ["CREATE"] },
    async handle() {
      await delay(1_000);
    },
  },
});

let backendRecovery: Promise<void> | undefined;

/** Holds all deletions until 15 s after the first, so that they pile up even on a slow machine. */
const slowDeletions = definePlugin({
  name: "slow-deletions",
  validate: { on: { "v1/pods": ["DELETE"] }, handle: () => (backendRecovery ??= delay(15_000)) },
});

/** Unenforced mutators that run in parallel have their copies of the object in memory together. */
const auditMutators = ["a", "b", "c", "d", "e", "f", "g", "h"].map((name) => ({
  plugin: definePlugin({ name, mutate: { on, handle: () => delay(10) } })(),
  enforcement: "audit" as const,
}));

const identity = { toHub: (widget: object) => ({ ...widget }), fromHub: (widget: object) => ({ ...widget }) };

const widgets = defineConversion({
  resource: "shop.example.com/widgets",
  kind: "Widget",
  hub: "v2",
  versions: { v1: identity, v3: identity },
});

const [folder = ""] = process.argv.slice(2);
const { port } = await createServer({
  host: "127.0.0.1",
  port: 0,
  log: "silent",
  tls: { development: { folder } },
  webhooks: {
    "pods.gatewright.dev": { plugins: [runAsNonRoot(), readsAll()] },
    "slow.gatewright.dev": { plugins: [waits(), slowDeletions()] },
    "audit.gatewright.dev": { plugins: auditMutators },
  },
  conversions: [widgets],
});
process.on("disconnect", () => process.exit());
process.send?.(port);
