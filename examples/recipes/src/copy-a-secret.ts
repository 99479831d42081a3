import { ClusterError, definePlugin } from "@gatewright/core";

const SOURCE = { namespace: "platform", name: "registry" };
const LABEL = "example.com/copy-registry";
/** The annotation that marks a Secret as a copy. */
const COPY_OF = "example.com/copy-of";

const parseData = (json: string) => JSON.parse(json) as Record<string, string>;

export default definePlugin({
  name: "copy-a-secret",
  reads: {
    "v1/namespaces": ({ metadata: { name, labels, deletionTimestamp } }) =>
      labels?.[LABEL] === "true" && !deletionTimestamp ? name : undefined,
    "v1/secrets": {
      names: [SOURCE.name],
      keep: ({ type, data = {}, metadata }) => ({
        type,
        // As JSON, a Secret that a user has padded with keys needs much less memory.
        json: JSON.stringify(data),
        isCopy: metadata.annotations?.[COPY_OF] === `${SOURCE.namespace}/${SOURCE.name}`,
        resourceVersion: metadata.resourceVersion,
      }),
    },
  },
  writes: { "v1/secrets": ["create", "patch"] },
  mutate: {
    on: { "v1/namespaces": ["CREATE"] },
    handle({ object }) {
      object.metadata.labels ??= {};
      object.metadata.labels[LABEL] ??= "true";
    },
  },
  reconcile: {
    resource: "v1/secrets",
    // Also reconcile the source when a namespace or a copy changes.
    watches: { "v1/namespaces": () => SOURCE, "v1/secrets": () => SOURCE },
    async handle({ name, namespace: sourceNamespace, object: source }, { cluster, log }) {
      if (sourceNamespace !== SOURCE.namespace || source === undefined) return undefined;
      const { type } = source;
      const data = parseData(source.json);
      const keys = Object.keys(data);
      let hasFailed = false;
      for (const namespace of await cluster.list("v1/namespaces")) {
        if (namespace === sourceNamespace) continue;
        // Because of `names` in `reads`, this list has at most one Secret.
        const [existing] = await cluster.list("v1/secrets", { namespace });
        if (existing?.isCopy && existing.type === type && existing.json === source.json) continue;
        // Adopt a Secret that already has the source's content, so that it follows the next change.
        const existingData = parseData(existing?.json ?? "{}");
        const hasSourceData = keys.length > 0 && keys.every((key) => existingData[key] === data[key]);
        if (existing && !existing.isCopy && !(existing.type === type && hasSourceData)) {
          log.warn({ target: namespace }, "kept the namespace's own Secret: delete it to get a copy");
          continue;
        }
        // The version turns a race with a user's write into a conflict. With "1", the write can only create.
        const resourceVersion = existing?.resourceVersion ?? "1";
        const metadata = { name, namespace, resourceVersion, annotations: { [COPY_OF]: `${sourceNamespace}/${name}` } };
        // An error in one namespace, such as a full quota, must not stop the others.
        try {
          await cluster.apply("v1/secrets", { apiVersion: "v1", kind: "Secret", metadata, type, data });
        } catch (error) {
          const isConflict = error instanceof ClusterError && error.reason === "Conflict";
          if (!isConflict) log.error({ err: error, target: namespace }, "cannot copy the Secret");
          hasFailed = true;
        }
      }
      return hasFailed ? { requeueAfterSeconds: 30 } : undefined;
    },
  },
});
