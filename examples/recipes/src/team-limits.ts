import { type DeepReadonly, definePlugin, type Kinds, parseQuantity } from "@gatewright/core";

const CLAIMS = "v1/persistentvolumeclaims";

function getBytes(claim: DeepReadonly<Kinds[typeof CLAIMS]> | null) {
  return parseQuantity(claim?.spec?.resources?.requests?.["storage"] ?? "0") ?? 0;
}

export default definePlugin({
  name: "team-limits",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["gibibytes"],
    properties: { gibibytes: { type: "object", additionalProperties: { type: "integer" } } },
  },
  reads: {
    "v1/namespaces": ({ metadata }) => ({ name: metadata.name, team: metadata.labels?.["team"] }),
    [CLAIMS]: (claim) => ({ name: claim.metadata.name, bytes: getBytes(claim) }),
  },
  validate: {
    on: { [CLAIMS]: ["CREATE", "UPDATE"] },
    async handle({ object, oldObject, namespace }, { config, cluster, deny }) {
      // A team above its limit can still update and delete its claims.
      if (getBytes(object) <= getBytes(oldObject)) return;
      const team = (await cluster.get("v1/namespaces", namespace))?.team ?? "";
      // Without this check, a team named "constructor" would find an inherited function.
      const limit = Object.hasOwn(config.gibibytes, team) ? config.gibibytes[team] : undefined;
      if (limit === undefined) return;
      let total = getBytes(object);
      for (const other of await cluster.list("v1/namespaces")) {
        if (other.team !== team) continue;
        for (const { name, bytes } of await cluster.list(CLAIMS, { namespace: other.name })) {
          if (other.name !== namespace || name !== object.metadata.name) total += bytes;
        }
      }
      const needed = Math.ceil(total / 2 ** 30);
      if (needed <= limit) return;
      deny(`team ${team} would have ${needed}Gi of storage, but its limit is ${limit}Gi`, {
        field: "spec.resources.requests.storage",
      });
    },
  },
});
