// The configurations between which the tests roll out, and the objects that they send meanwhile.
import { definePlugin, type ServerOptions, type WebhookOptions } from "@gatewright/core";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { onPodCreate, pod } from "../pods.ts";

/** Objects of one resource. Every release that gets them admits `valid`, and denies `forbidden`. */
export interface Traffic {
  readonly path: string;
  readonly valid: object;
  readonly forbidden: object;
}

export const pods: Traffic = {
  path: "/api/v1/namespaces/default/pods",
  valid: pod("").spec,
  forbidden: { ...pod("").spec, hostNetwork: true },
};

const scaleTargetRef = { apiVersion: "apps/v1", kind: "Deployment", name: "web" };

export const autoscalers: Traffic = {
  path: "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers",
  valid: { scaleTargetRef, maxReplicas: 10 },
  forbidden: { scaleTargetRef, maxReplicas: 11 },
};

const noHostNetwork = definePlugin({
  name: "no-host-network",
  validate: {
    on: onPodCreate,
    handle({ object }, { deny }) {
      if (object.spec?.hostNetwork) deny("hostNetwork is not allowed");
    },
  },
})();

const otherValidator = definePlugin({ name: "other-validator", validate: { on: onPodCreate, handle() {} } })();

const idleMutator = definePlugin({ name: "idle-mutator", mutate: { on: onPodCreate, handle() {} } })();

const otherMutator = definePlugin({
  name: "other-mutator",
  mutate: {
    on: onPodCreate,
    handle({ object }) {
      object.metadata.labels = { ...object.metadata.labels, seen: "yes" };
    },
  },
})();

/** Requires the mutation of `otherMutator`. */
const requiresLabel = definePlugin({
  name: "requires-label",
  validate: {
    on: onPodCreate,
    handle({ object }, { deny }) {
      if (object.metadata.labels?.["seen"] === undefined) deny("the label is required");
    },
  },
})();

const maxReplicasV1 = definePlugin({
  name: "max-replicas",
  validate: {
    on: { "autoscaling/v1/horizontalpodautoscalers": ["CREATE"] },
    handle({ object }, { deny }) {
      if ((object.spec?.maxReplicas ?? 0) > 10) deny("must be at most 10");
    },
  },
})();

const maxReplicasV2 = definePlugin({
  name: "max-replicas",
  validate: {
    on: { "autoscaling/v2/horizontalpodautoscalers": ["CREATE"] },
    handle({ object }, { deny }) {
      if ((object.spec?.maxReplicas ?? 0) > 10) deny("must be at most 10");
    },
  },
})();

const anyAutoscaler = definePlugin({
  name: "any-autoscaler",
  validate: { on: { "autoscaling/*/horizontalpodautoscalers": ["CREATE"] }, handle() {} },
})();

/** The replicas share this, as those of etcd-leader-guard share its key. */
const takenNames = new Set<string>();

/** Denies a forbidden Pod, and a valid one whose side effect has already happened. */
const lock = definePlugin({
  name: "lock",
  validate: {
    on: onPodCreate,
    sideEffects: "NoneOnDryRun",
    handle({ name = "", object }, { deny }) {
      if (object.spec?.hostNetwork || takenNames.has(name)) deny("the name is locked");
      takenNames.add(name);
    },
  },
})();

/** Denies all Pods, or none. */
const gate = definePlugin({
  name: "gate",
  config: { type: "object", additionalProperties: false, properties: { closed: { type: "boolean" } } },
  validate: {
    on: onPodCreate,
    handle(_, { config, deny }) {
      if (config.closed) deny("the namespace is closed");
    },
  },
});

const inNamespace = (name: string) => ({ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } } });
const withoutLabel = (key: string, value: string) =>
  ({ namespaceSelector: { matchExpressions: [{ key, operator: "NotIn", values: [value] }] } }) as const;
const except = (name: string) => withoutLabel("kubernetes.io/metadata.name", name);
const exceptTeam = withoutLabel("team", "legacy");
const strict = runAsNonRoot({ strict: true });
const exception = { namespace: "default", reason: "a test", until: "2999-01-01" };
const lenient = { plugins: [noHostNetwork] };
const enforcing = { plugins: [noHostNetwork, strict] };
// With `idleMutator`, the mutating webhook stays after a move.
const labeling = { plugins: [noHostNetwork, requiresLabel, idleMutator, otherMutator] };
const failingOpen: WebhookOptions = { plugins: [otherMutator], failurePolicy: "Ignore" };
const withPaths = (prefix: string) => ({
  ...enforcing,
  paths: { mutate: `/${prefix}-mutate`, validate: `/${prefix}-validate` },
});
const withValidatePaths = (a: string, b: string) => ({
  a: { paths: { validate: a }, plugins: [noHostNetwork] },
  b: { paths: { validate: b }, plugins: [otherValidator] },
});

/** The webhooks of each release, by the first label of their names. */
const releases = {
  lenient: { a: lenient },
  "with other plugins": { a: { plugins: [noHostNetwork, otherMutator, otherValidator] } },
  "with other webhooks": { a: lenient, b: { plugins: [otherMutator] }, c: { plugins: [otherValidator] } },
  "with a strict webhook": { a: lenient, b: { plugins: [strict] } },
  warning: { a: { plugins: [noHostNetwork, { plugin: strict, enforcement: "warn" }] } },
  enforcing: { a: enforcing },
  "with an exception": { a: { plugins: [noHostNetwork, { plugin: strict, exceptions: [exception] }] } },
  "with a skipped namespace": {
    a: { plugins: [noHostNetwork, runAsNonRoot({ strict: true, skippedNamespaces: ["default"] })] },
  },
  "another uid": { a: { plugins: [noHostNetwork, runAsNonRoot({ strict: true, runAsUser: 4321 })] } },
  "custom paths": { a: withPaths("custom") },
  "another uid and selector": {
    a: { plugins: [noHostNetwork, runAsNonRoot({ strict: true, runAsUser: 4321 })], ...exceptTeam },
  },
  "another uid and exclusion": {
    a: { plugins: [noHostNetwork, runAsNonRoot({ strict: true, runAsUser: 4321 })], ...except("legacy") },
  },
  "a team's own uid": {
    a: { plugins: [noHostNetwork, runAsNonRoot({ strict: true, runAsUser: 4321 })], ...inNamespace("default") },
    b: { ...enforcing, ...except("default") },
  },
  "another selector": { a: { ...enforcing, ...inNamespace("default") } },
  renamed: { b: enforcing },
  "open gate": { a: lenient, b: { plugins: [gate({})], ...inNamespace("default") } },
  "closed gate elsewhere": { a: lenient, c: { plugins: [gate({ closed: true })], ...inNamespace("other") } },
  "plugin in a": { a: { plugins: [otherValidator, noHostNetwork] }, b: { plugins: [otherValidator] } },
  "plugin in both": {
    a: { plugins: [otherValidator, noHostNetwork] },
    b: { plugins: [otherValidator, noHostNetwork] },
  },
  "plugin in b": { a: { plugins: [otherValidator] }, b: { plugins: [otherValidator, noHostNetwork] } },
  "plugin in b, with a typo": {
    a: { plugins: [otherValidator] },
    b: { plugins: [otherValidator, noHostNetwork], matchConditions: [{ name: "typo", expression: "requst.dryRun" }] },
  },
  "plugin alone in b": { a: { plugins: [otherValidator] }, b: lenient },
  "swapped names": { a: lenient, b: { plugins: [otherValidator] } },
  "lock in a": { a: { plugins: [otherValidator, lock] }, b: { plugins: [otherValidator] } },
  "lock in b": { a: { plugins: [otherValidator] }, b: { plugins: [otherValidator, lock] } },
  grouped: { a: { plugins: [otherValidator, noHostNetwork] } },
  "mutator in a": { a: labeling },
  "mutator in b": { a: { plugins: [noHostNetwork, requiresLabel, idleMutator] }, b: failingOpen },
  "two paths": withValidatePaths("/one", "/two"),
  "swapped paths": withValidatePaths("/two", "/one"),
  v1: { a: { plugins: [maxReplicasV1] } },
  v2: { a: { plugins: [maxReplicasV2] } },
  split: { a: { plugins: [maxReplicasV1, anyAutoscaler] } },
  "split the other way": { a: { plugins: [anyAutoscaler, maxReplicasV1] } },
  "both versions": { a: { plugins: [maxReplicasV1] }, b: { plugins: [maxReplicasV2] } },
  "v2 in another webhook": { b: { plugins: [maxReplicasV2] } },
} satisfies Record<string, Record<string, WebhookOptions>>;

export type Release = keyof typeof releases;

/** A webhook without any effect that every release lists first, so that a test can observe and delay requests. */
export const MARKER = "marker.example.com";

const markerHook = {
  on: { ...onPodCreate, "autoscaling/v2/horizontalpodautoscalers": ["CREATE"] },
  handle() {},
} as const;
const marker = definePlugin({ name: "marker", mutate: markerHook, validate: markerHook })();

/**
 * Returns the webhooks of a release.
 *
 * @param revision - `MARKER` skips objects with this `revision` label, which shows what the API server has loaded
 */
export function getWebhooks(release: Release, revision: string): ServerOptions["webhooks"] {
  const timeoutSeconds = 30;
  const webhooks = Object.entries<WebhookOptions>(releases[release]);
  return {
    [MARKER]: {
      plugins: [marker],
      objectSelector: { matchExpressions: [{ key: "revision", operator: "NotIn", values: [revision] }] },
      timeoutSeconds,
    },
    ...Object.fromEntries(webhooks.map(([name, webhook]) => [`${name}.example.com`, { ...webhook, timeoutSeconds }])),
  };
}
