import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { expectStandby, readStoredObjects, useStoredCluster } from "@gatewright/test-helpers/stored";
import { admit, createPipeline, deletes, reconcile } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import namespaceQuota from "./index.ts";

/** Returns the plugin as it was configured for the fixtures. */
const quota = (namespace = "shop") =>
  namespaceQuota({
    rules: [
      {
        match: { names: [namespace] },
        quota: { configmaps: 10, "requests.memory": "4Gi" },
        limitRange: { limits: [{ type: "Container", defaultRequest: { memory: "128Mi" } }] },
      },
    ],
  });

async function listManaged(cluster: ClusterConnection): Promise<KubernetesObject[]> {
  const lists = ["v1/resourcequotas", "v1/limitranges"].map((resource) =>
    cluster.list(resource, { namespace: "shop" }),
  );
  return (await Promise.all(lists)).flatMap(({ items }) => items);
}

describe("namespace-quota's objects in format 1", () => {
  const openCluster = useStoredCluster();
  const objects = readStoredObjects("format-1/quota.json");

  it("are left as they are, with their usage", async () => {
    const cluster = openCluster(objects);
    const before = await listManaged(cluster);
    await reconcile(quota(), { cluster });
    expect(await listManaged(cluster))
      .to.deep.equal(before)
      .and.have.length(2);
  });

  it("are protected from the namespace's users", async () => {
    const cluster = openCluster(objects);
    for (const object of await listManaged(cluster)) {
      const { status } = await admit([quota()], deletes(object, { user: "alice" }), { cluster });
      expect(status?.message, object.kind).to.include("only administrators");
    }
  });

  it("are deleted once no rule matches their namespace", async () => {
    const cluster = openCluster(objects);
    await reconcile(quota("other"), { cluster });
    expect(await listManaged(cluster)).to.deep.equal([]);
  });

  it("are left to the old replica that holds the Lease", async () => {
    const cluster = openCluster(readStoredObjects("format-1/quota-lease.json"));
    const webhooks = { "quota.example.com": { plugins: [quota()] } };
    await expectStandby(cluster, () => createPipeline({ webhooks, cluster }));
  });
});
