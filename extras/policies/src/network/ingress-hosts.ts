import { definePlugin, matchesGlob } from "@gatewright/core";
import { createOverlapFinder, listHosts } from "./hosts.ts";

const INGRESSES = "networking.k8s.io/v1/ingresses";

/** Limits the size of an Ingress, because each review scans the hosts of all Ingresses on the event loop. */
const MAX_RULES = 1_000;

export default definePlugin({
  name: "ingress-hosts",
  description: "Denies an Ingress that claims a host already used by an Ingress in another namespace",
  config: {
    type: "object",
    additionalProperties: false,
    properties: {
      sharedHosts: {
        description:
          'Hosts that all namespaces can use. A `*` matches any characters. `""` is for Ingresses without a host.',
        type: "array",
        items: {
          type: "string",
          pattern: "^([a-z0-9*]([a-z0-9.*-]*[a-z0-9*])?)?$",
          errorMessage: "must be a host",
        },
        default: [],
      },
    },
  },
  reads: {
    [INGRESSES]: (ingress) => ({
      name: ingress.metadata.name,
      namespace: ingress.metadata.namespace,
      // An Ingress that skipped the policy can exceed MAX_RULES. As one string, its hosts still need little memory.
      hosts: [...new Set(listHosts(ingress))].join(","),
    }),
  },
  checkConfig({ sharedHosts }) {
    if (!sharedHosts.some((pattern) => /^\*+$/.test(pattern))) return [];
    return [{ path: ["sharedHosts"], message: "must not match all hosts" }];
  },
  validate: {
    on: { [INGRESSES]: ["CREATE", "UPDATE"] },
    async handle({ object, oldObject, namespace }, { config, cluster, deny }) {
      const field = "spec.rules";
      const hosts = listHosts(object);
      const oldHosts = listHosts(oldObject);
      // An Ingress that is already over the limit can still be updated, as long as it doesn't grow.
      if (hosts.length > Math.max(MAX_RULES, oldHosts.length)) {
        return deny(`must have at most ${MAX_RULES} rules: use several Ingresses`, { field });
      }
      const isExclusive = (host: string) => !config.sharedHosts.some((pattern) => matchesGlob(pattern, host));
      const newHosts = new Set(hosts);
      for (const host of oldHosts) newHosts.delete(host);
      const addedHosts = hosts.filter((host) => newHosts.has(host) && isExclusive(host));
      if (addedHosts.length === 0) return;
      if (addedHosts.includes("")) {
        return deny("set a host, otherwise the Ingress receives traffic for all hosts", { field });
      }
      const ingresses = await cluster.list(INGRESSES);
      // A controller's Ingress, such as cert-manager's solver, can reuse a host of its namespace despite an overlap that
      // predates the policy. Other Ingresses can't, so that `gatewright review` still reports the overlap.
      const siblings = object.metadata.ownerReferences?.length
        ? ingresses.filter((ingress) => ingress.namespace === namespace && ingress.name !== object.metadata.name)
        : [];
      const ownHosts = new Set(siblings.flatMap((ingress) => ingress.hosts.split(",")));
      const findOverlap = createOverlapFinder(addedHosts.filter((host) => !ownHosts.has(host)));
      for (const { name, namespace: owner, hosts: otherHosts } of ingresses) {
        if (owner === namespace) continue;
        const host = findOverlap(otherHosts.split(",").filter(isExclusive));
        if (host === undefined) continue;
        return deny(`${host} belongs to the Ingress ${name} in namespace ${owner}`, { field });
      }
    },
  },
});
