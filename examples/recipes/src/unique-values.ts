import { type DeepReadonly, definePlugin, type Kinds } from "@gatewright/core";

const ANNOTATION = "external-dns.alpha.kubernetes.io/hostname";

/** Returns the hosts in one spelling: for DNS, `Shop.example.com.` is `shop.example.com`. */
function getHosts(service: DeepReadonly<Kinds["v1/services"]> | null) {
  const hosts = service?.metadata.annotations?.[ANNOTATION]?.split(",") ?? [];
  return hosts.map((host) => host.trim().replace(/\.$/, "").toLowerCase()).filter(Boolean);
}

export default definePlugin({
  name: "unique-values",
  reads: {
    "v1/services": (service) => ({
      owner: `${service.metadata.namespace}/${service.metadata.name}`,
      hosts: getHosts(service),
    }),
  },
  validate: {
    on: { "v1/services": ["CREATE", "UPDATE"] },
    async handle({ object, oldObject, namespace }, { cluster, deny }) {
      // Only new hosts count, so that old duplicates can still be updated.
      const added = new Set(getHosts(object));
      for (const host of getHosts(oldObject)) added.delete(host);
      if (added.size === 0) return;
      for (const { owner, hosts } of await cluster.list("v1/services")) {
        const host = hosts.find((candidate) => added.has(candidate));
        if (host === undefined || owner === `${namespace}/${object.metadata.name}`) continue;
        deny(`${host} belongs to the Service ${owner}`, { field: "metadata.annotations" });
      }
    },
  },
});
