import { admit, createFakeCluster, creates, PluginTester, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import plugin from "./ingress-hosts.ts";

const namespaces = ["shop", "search", "lab"].map((name) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name },
}));
const ingress = (namespace: string, ...hosts: (string | undefined)[]) => ({
  apiVersion: "networking.k8s.io/v1",
  kind: "Ingress",
  metadata: { name: "web", namespace },
  spec: { rules: hosts.map((host) => (host === undefined ? {} : { host })) },
});
const padded = ingress("lab", ...Array.from({ length: 1_001 }, (_, index) => `${index}.lab.example`));
const objects = [...namespaces, ingress("shop", "shop.example.com", "*.shop.example.com"), padded];
const field = "spec.rules";

PluginTester.run(plugin, {
  cluster: () => createFakeCluster({ objects }),
  allows: [
    creates(ingress("search", "search.example.com")),
    {
      name: "a host of the same namespace",
      request: creates(ingress("shop", "a.shop.example.com")),
    },
    {
      name: "a host two levels below another namespace's wildcard",
      request: creates(ingress("search", "a.b.shop.example.com")),
    },
    {
      name: "an Ingress without a host if sharedHosts includes the empty host",
      config: { sharedHosts: [""] },
      request: creates(ingress("search", undefined)),
    },
    {
      name: "a host that matches a pattern of shared hosts",
      config: { sharedHosts: ["*.example.com"] },
      request: creates(ingress("search", "shop.example.com")),
    },
    {
      name: "an update of an Ingress that already had a conflicting host",
      request: updates(
        ingress("search", "shop.example.com"),
        ingress("search", "shop.example.com", "search.example.com"),
      ),
    },
  ],
  denies: [
    {
      name: "a host that the wildcard of another namespace includes",
      request: creates(ingress("search", "a.shop.example.com")),
      message: "a.shop.example.com belongs to the Ingress web in namespace shop",
    },
    {
      name: "a wildcard that includes a host of another namespace",
      request: creates(ingress("search", "*.example.com")),
      message: "*.example.com belongs to the Ingress web in namespace shop",
    },
    {
      name: "an update to 1,001 rules, which can have the same host",
      request: updates(
        ingress("search", "search.example.com"),
        ingress("search", ...Array.from({ length: 1_001 }, () => "search.example.com")),
      ),
      field,
      message: "must have at most 1000 rules: use several Ingresses",
    },
    {
      name: "the last host of an Ingress that is over the limit",
      request: creates(ingress("search", "1000.lab.example")),
      message: "1000.lab.example belongs to the Ingress web in namespace lab",
    },
    {
      name: "a rule without a host",
      request: creates(ingress("search", undefined)),
      message: "set a host, otherwise the Ingress receives traffic for all hosts",
    },
  ],
  rejectsConfig: [".example.com", "example.com.", "Example.com", "example.com:80"].map((host) => ({
    config: { sharedHosts: [host] },
    pointer: "/sharedHosts/0",
    message: "must be a host",
  })),
});

describe("ingress-hosts, with an overlap that predates the policy", () => {
  const cluster = () => createFakeCluster({ objects: [...objects, ingress("search", "*.example.com")] });
  const ownerReferences = [{ apiVersion: "acme.cert-manager.io/v1", kind: "Challenge", name: "shop", uid: "1" }];
  const isAllowed = async (metadata: object) =>
    (await admit([plugin()], creates({ ...ingress("shop", "shop.example.com"), metadata }), { cluster })).allowed;

  it("lets only a controller's additional Ingress reuse a host of its own namespace", async () => {
    expect(await isAllowed({ name: "solver", namespace: "shop", ownerReferences })).to.equal(true);
    expect(await isAllowed({ name: "solver", namespace: "search", ownerReferences })).to.equal(false);
    // `gatewright review --cluster` sends existing Ingresses as new ones.
    expect(await isAllowed({ name: "web", namespace: "shop", ownerReferences })).to.equal(false);
    expect(await isAllowed({ name: "api", namespace: "shop" })).to.equal(false);
  });
});
