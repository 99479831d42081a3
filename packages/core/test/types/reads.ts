/** `get`, `list` and `reconcile` have the types that the functions in `reads` return. */
import { type Cluster, type DeepReadonly, definePlugin, type KeptOf, type Kinds } from "../../src/index.ts";
import { same } from "./type-equality.ts";

// `cluster` returns what the plugin keeps of an object, and accepts only the resources in `reads`.
definePlugin({
  name: "keep-functions",
  reads: {
    "v1/namespaces": ({ metadata }) => ({ frozen: metadata.labels?.["frozen"] === "true" }),
    "v1/pods": { keep: ({ spec }) => spec.nodeName, namespaces: ["kube-system"] },
    "example.com/v1/widgets": ({ metadata }) => ({ names: [metadata?.name] }),
  },
  validate: {
    on: { "*/*/*": ["CREATE"] },
    async handle({ namespace }, { cluster, deny }) {
      const found = await cluster.get("v1/namespaces", namespace);
      const frozen: boolean | undefined = found?.frozen;
      // Objects for which the function returns undefined are left out of lists.
      const nodes: readonly string[] = await cluster.list("v1/pods");
      if (frozen) deny(nodes.join());
      // @ts-expect-error: the plugin does not keep this field
      deny(found?.metadata);
      // @ts-expect-error: the plugin does not read this resource
      await cluster.get("v1/secrets", "a", { namespace });
      // The scope of this resource is unknown, so both calls compile.
      await cluster.get("example.com/v1/widgets", "a");
      await cluster.get("example.com/v1/widgets", "a", { namespace });
      // A request of a hook for all resources can lack a namespace.
      await cluster.get("v1/pods", "a", { namespace });
      // @ts-expect-error: results are read-only
      (await cluster.list("example.com/v1/widgets"))[0]?.names.push("a");
    },
  },
  reconcile: {
    resource: "v1/namespaces",
    watches: { "v1/pods": ({ object }) => ({ name: object }) },
    handle: ({ object }) => ({ requeueAfterSeconds: object?.frozen ? 1 : 2 }),
  },
});

// The types are also inferred if `reads` is a function of the configuration.
definePlugin({
  name: "by-configuration",
  config: {
    type: "object",
    additionalProperties: false,
    properties: { label: { type: "string", default: "team" } },
  },
  reads: ({ label }) => ({
    "v1/namespaces": ({ metadata }) => ({ team: metadata.labels?.[label] }),
    "v1/pods": { keep: ({ spec }) => ({ node: spec.nodeName }), labelSelector: label },
  }),
  setup: () => ({ count: 0 }),
  mutate: [
    {
      on: { "v1/pods": ["CREATE"] },
      async handle({ namespace }, { cluster, state, warn }) {
        const found = await cluster.get("v1/namespaces", namespace);
        const [pod] = await cluster.list("v1/pods");
        warn(found?.team ?? pod?.node ?? state.count.toFixed());
        // @ts-expect-error: the plugin does not keep this field
        warn(pod?.spec);
      },
    },
  ],
});

definePlugin({
  name: "invalid-reads",
  reads: {
    // @ts-expect-error: a list of paths isn't a function
    "v1/pods": ["spec"],
    // @ts-expect-error: misspelt
    "v1/namespaces": ({ metadata }) => metadata.lables,
  },
  validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
});

// With `cache: false`, `get` returns the whole object unless there is a `keep` function.
definePlugin({
  name: "whole-objects",
  reads: {
    "v1/secrets": { cache: false },
    "v1/pods": { cache: false, keep: ({ spec }) => spec.nodeName },
    "example.com/v1/widgets": { cache: false, keep: (widget): unknown => widget["spec"] },
  },
  validate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ namespace }, { cluster }) {
      same<DeepReadonly<Kinds["v1/secrets"]> | undefined>()(await cluster.get("v1/secrets", "a", { namespace }));
      same<string | undefined>()(await cluster.get("v1/pods", "a", { namespace }));
      // @ts-expect-error: keep returns unknown, and not the whole object
      (await cluster.get("example.com/v1/widgets", "a", { namespace }))?.metadata;
    },
  },
});

definePlugin({
  name: "whole-objects-by-configuration",
  config: { type: "object", additionalProperties: false, properties: { secret: { type: "string", default: "tls" } } },
  reads: ({ secret }) => ({ "v1/secrets": { cache: false, names: [secret] } }),
  validate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ namespace }, { cluster, config }) {
      same<string | undefined>()((await cluster.get("v1/secrets", config.secret, { namespace }))?.type);
    },
  },
});

// @ts-expect-error: a cache needs keep
definePlugin({ name: "cache-without-keep", reads: { "v1/secrets": { names: ["a"] } } });

// `KeptOf` also gives the whole object for an uncached resource without `keep`.
declare const uncached: KeptOf<{ "v1/secrets": { cache: false } }>;
same<{ "v1/secrets": Kinds["v1/secrets"] }>()(uncached);

// A helper can declare the reads that it needs, and accepts the `cluster` of a plugin that reads more.
const podReads = {
  "v1/pods": ({ spec }: DeepReadonly<Kinds["v1/pods"]>) => ({ node: spec.nodeName }),
};
const listNodes = async (cluster: Cluster<KeptOf<typeof podReads>>) =>
  (await cluster.list("v1/pods")).map(({ node }) => node);

definePlugin({
  name: "with-helper",
  reads: { ...podReads, "v1/nodes": ({ metadata }) => metadata.name },
  validate: {
    on: { "v1/pods": ["CREATE"] },
    handle: async (_, { cluster, warn }) => warn((await listNodes(cluster)).join()),
  },
});

const isListed = (words: readonly string[]) => words.includes("a");

// The result of `match` works as an array, whether it's the kept value or one of its fields.
definePlugin({
  name: "keeps-matches",
  reads: {
    "v1/namespaces": ({ metadata }) => metadata.name?.match(/\S+/g) ?? [],
    "v1/configmaps": {
      keep: ({ data }) => ({
        words: data?.["text"]?.match(/\S+/g) ?? [],
        first: /a/.exec("a"),
        pair: ["a", "b"] as [string, string],
      }),
    },
  },
  validate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ namespace }, { cluster, deny }) {
      if ((await cluster.get("v1/namespaces", namespace))?.includes("a")) deny("no");
      for (const { words, first, pair } of await cluster.list("v1/configmaps")) {
        if (words.includes("a") || first?.includes("a")) deny("no");
        same<number[]>()(words.filter((word) => word !== "a").map((word) => word.length));
        same<boolean>()(isListed(words));
        // @ts-expect-error: results are read-only
        words.push("a");
        same<readonly [string, string]>()(pair);
      }
    },
  },
});

// The fields of a generic type stay accessible.
export const getName = <T extends Kinds["v1/nodes"]>(node: DeepReadonly<T>) => node.metadata.name;
export const readName = async <T extends { name: string }>(cluster: Cluster<{ "v1/nodes": T }>) =>
  (await cluster.get("v1/nodes", "a"))?.name;

// A generic value is assignable to its read-only type, and so is `any`.
export const toReadonly = <T>(value: T): DeepReadonly<T> => value;
export const getSpec = <T extends object>(object: DeepReadonly<{ spec: T }>): DeepReadonly<T> => object.spec;
export const readSettings = (
  cluster: Cluster<{ "v1/nodes": ReturnType<typeof JSON.parse> }>,
): Promise<{ max?: number } | undefined> => cluster.get("v1/nodes", "a");
