import { type Cluster, ClusterError, definePlugin, ServiceError } from "@gatewright/core";

const CLAIMS = "v1/persistentvolumeclaims";
/** Must outlast the API server's `--request-timeout`, because until then it may still store the claim. */
const MIN_AGE_SECONDS = 180;

const text = { type: "string" } as const;
const Verdict = { type: "object", required: ["granted"], properties: { granted: { type: "boolean" } } } as const;
const properties = { uid: text, namespace: text, name: text, ageSeconds: { type: "number" } } as const;
const required = ["uid", "namespace", "name", "ageSeconds"] as const;
const Reservations = { type: "array", items: { type: "object", required, properties } } as const;

const isName = (value: unknown): value is string => typeof value === "string" && /^\w[\w.-]{0,252}$/.test(value);

/** Each cluster has its own path, so that no other one, such as that of `gatewright dev`, sweeps its reservations. */
async function getPath(cluster: Cluster<{ "v1/namespaces": string | undefined }>): Promise<string> {
  const uid = await cluster.get("v1/namespaces", "kube-system");
  if (uid === undefined) throw new Error("the namespace kube-system does not exist");
  return `/clusters/${uid}/reservations`;
}

export default definePlugin({
  name: "reserve-and-sweep",
  services: ["ledger"],
  reads: {
    "v1/namespaces": { names: ["kube-system"], keep: ({ metadata }) => metadata.uid },
    // A stale cache could still have an earlier claim of the same name.
    [CLAIMS]: { cache: false },
  },
  validate: {
    // Unlike a mutator, a validator gets the claim's uid and its generated name.
    on: { [CLAIMS]: ["CREATE"] },
    sideEffects: "NoneOnDryRun",
    async handle({ object, namespace, dryRun }, { services: { ledger }, cluster, deny }) {
      const reserve = async () => {
        const { uid, name } = object.metadata;
        // Only a forged request fails here. In the ledger, it could break the list for every sweep.
        if (!isName(uid) || !isName(name)) throw new Error("the claim has no valid uid or name");
        const options = { method: "PUT", body: { namespace, name }, schema: Verdict };
        return ledger.json(`${await getPath(cluster)}/${uid}`, options);
      };
      const { granted } = await (dryRun ? ledger.json("/check", { query: { namespace }, schema: Verdict }) : reserve());
      if (!granted) deny(`namespace ${namespace} has no volumes left`);
    },
  },
  reconcile: {
    everySeconds: 60,
    async handle(_request, { services: { ledger }, cluster, log }) {
      const path = await getPath(cluster);
      for (const { uid, namespace, name, ageSeconds } of await ledger.json(path, { schema: Reservations })) {
        if (ageSeconds < MIN_AGE_SECONDS || !isName(uid)) continue;
        try {
          const claim = await cluster.get(CLAIMS, name, { namespace });
          // A uid is never reused, so no request can need this reservation again.
          if (claim?.metadata.uid !== uid) await ledger.json(`${path}/${uid}`, { method: "DELETE" });
        } catch (error) {
          if (!(error instanceof ClusterError || error instanceof ServiceError)) throw error;
          // One reservation must not hold up the others. The next sweep tries again.
          log.warn({ err: error, uid }, "failed to sweep a reservation");
        }
      }
    },
  },
});
