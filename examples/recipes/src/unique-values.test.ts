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
const listHosts = (count: number, domain: string) =>
  Array.from({ length: count }, (_, index) => `${String(index)}.${domain}`).join();
const padded = service("padded", listHosts(2_000, "old.example"));
const message = "shop.example.com belongs to the Service default/web";

PluginTester.run(plugin, {
  cluster: () => createFakeCluster({ objects: [web, padded] }),
  allows: [
    creates(search),
    { name: "the Service that already owns the host", request: creates(web) },
    { name: "a duplicate that is older than the plugin", request: updates(duplicate, duplicate) },
    { name: "many free hosts", request: creates(service("search", listHosts(2_000, "example"))) },
  ],
  denies: [
    { request: creates(duplicate), message },
    { request: updates(search, duplicate), message },
    {
      name: "the last host of a padded Service",
      request: creates(service("search", "1999.old.example")),
      message: "1999.old.example belongs to the Service default/padded",
    },
    {
      name: "a duplicate behind padding",
      request: updates(padded, service("padded", `${listHosts(1_999, "old.example")},shop.example.com`)),
      message,
    },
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
