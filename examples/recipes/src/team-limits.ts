import { type DeepReadonly, definePlugin, type Kinds, parseQuantity } from "@gatewright/core";

const CLAIMS = "v1/persistentvolumeclaims";
const GIBIBYTE = 2 ** 30;

function getRequestedBytes(claim: DeepReadonly<Kinds[typeof CLAIMS]> | null): number {
  return parseQuantity(claim?.spec.resources?.requests?.["storage"] ?? "0") ?? 0;
}

export default definePlugin({
  name: "team-limits",
  description: "Teams have a soft limit on their storage, which concurrent claims can exceed",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["gibibytes"],
    properties: { gibibytes: { type: "object", additionalProperties: { type: "integer" } } },
  },
  reads: {
    "v1/namespaces": ({ metadata }) => ({ name: metadata.name, team: metadata.labels?.["team"] }),
    [CLAIMS]: (claim) => ({ name: claim.metadata.name, bytes: getRequestedBytes(claim) }),
  },
  validate: {
    on: { [CLAIMS]: ["CREATE", "UPDATE"] },
    async handle({ object, oldObject, namespace }, { config, cluster, deny }) {
      // A team above its limit can still update and delete its claims.
      if (getRequestedBytes(object) <= getRequestedBytes(oldObject)) return;
      const team = (await cluster.get("v1/namespaces", namespace))?.team ?? "";
      // Without this check, a team named "constructor" would find an inherited function.
      const limitGi = Object.hasOwn(config.gibibytes, team) ? config.gibibytes[team] : undefined;
      if (limitGi === undefined) return;
      let totalBytes = getRequestedBytes(object);
      for (const other of await cluster.list("v1/namespaces")) {
        if (other.team !== team) continue;
        for (const { name, bytes } of await cluster.list(CLAIMS, { namespace: other.name })) {
          // Skip the stored version of this claim, because the total already includes its new size.
          if (other.name !== namespace || name !== object.metadata.name) totalBytes += bytes;
        }
      }
      const totalGi = Math.ceil(totalBytes / GIBIBYTE);
      if (totalGi <= limitGi) return;
      deny(`team ${team} would have ${String(totalGi)}Gi of storage, but its limit is ${String(limitGi)}Gi`, {
        field: "spec.resources.requests.storage",
      });
    },
  },
});
