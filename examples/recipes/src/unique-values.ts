import { type DeepReadonly, definePlugin, type Kinds } from "@gatewright/core";

const ANNOTATIONS = ["hostname", "internal-hostname"].map((key) => `external-dns.alpha.kubernetes.io/${key}`);

/** Returns the distinct, normalized hosts of a Service, such as `shop.example.com` for `Shop.example.com.`. */
function getHosts(service: DeepReadonly<Kinds["v1/services"]> | null): Set<string> {
  const hosts = new Set<string>();
  for (const key of ANNOTATIONS) {
    // Like ExternalDNS, remove whitespace even inside a hostname.
    const list = service?.metadata.annotations?.[key]?.replace(/\p{White_Space}/gu, "") ?? "";
    for (const host of list.split(",")) hosts.add(host.replace(/\.$/, "").toLowerCase());
  }
  hosts.delete("");
  return hosts;
}

export default definePlugin({
  name: "unique-values",
  reads: {
    "v1/services"(service) {
      // One string needs much less memory than a list, which users could pad with short hosts.
      const hosts = [...getHosts(service)].join(",");
      const owner = [service.metadata.namespace, service.metadata.name].join("/");
      return hosts === "" ? undefined : { owner, hosts };
    },
  },
  validate: {
    on: { "v1/services": ["CREATE", "UPDATE"] },
    async handle({ object, oldObject, namespace, name }, { cluster, deny }) {
      // Only new hosts count, so that old duplicates can still be updated.
      const added = getHosts(object);
      for (const host of getHosts(oldObject)) added.delete(host);
      if (added.size === 0) return;
      for (const { owner, hosts } of await cluster.list("v1/services")) {
        const host = hosts.split(",").find((candidate) => added.has(candidate));
        if (host === undefined || owner === [namespace, name].join("/")) continue;
        deny(`${host} belongs to the Service ${owner}`, { field: "metadata.annotations" });
      }
    },
  },
});
