import { createFakeCluster, creates, PluginTester, updates } from "@gatewright/testing";
import plugin from "./unique-values.ts";

const service = (name: string, hosts: string, key = "hostname") => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: {
    name,
    namespace: "default",
    annotations: { [`external-dns.alpha.kubernetes.io/${key}`]: hosts },
  },
});
const web = service("web", "shop.example.com");
const search = service("search", "search.example.com");
const duplicate = service("search", "shop.example.com");
const message = "shop.example.com belongs to the Service default/web";

PluginTester.run(plugin, {
  cluster: () => createFakeCluster({ objects: [web] }),
  allows: [
    creates(search),
    { name: "the Service that already owns the host", request: creates(web) },
    { name: "a duplicate that is older than the plugin", request: updates(duplicate, duplicate) },
  ],
  denies: [
    { request: creates(duplicate), message },
    { request: updates(search, duplicate), message },
    {
      name: "whitespace that ExternalDNS removes",
      request: creates(service("search", "shop .example.com\u0085")),
      message,
    },
    {
      name: "an internal hostname",
      request: creates(service("search", "shop.example.com", "internal-hostname")),
      message,
    },
    {
      name: "another spelling, in a list",
      request: creates(service("search", "a.example.com, Shop.example.com.")),
      message,
    },
  ],
});
