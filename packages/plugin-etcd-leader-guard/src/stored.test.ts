import { mock } from "node:test";
import type { KubernetesObject } from "@gatewright/core";
import { readStoredObjects, readStoredText, useStoredCluster } from "@gatewright/test-helpers/stored";
import { type AdmissionResult, admit, deletes } from "@gatewright/testing";
import { expect } from "chai";
import { KVClient, LeaseClient } from "etcd3";
import { describe, it } from "mocha";
import { stubEtcd } from "../test/stub-etcd.ts";
import guard from "./index.ts";

/** etcd's responses for the key and for its lease, with the key and the value as text. */
interface StoredKey {
  readonly kv: { readonly key: string; readonly value: string };
  readonly lease: object;
}

// Both states are from a deletion of etcd-1.
describe("etcd-leader-guard's key in format 1", () => {
  const openCluster = useStoredCluster();

  /** Puts the key into etcd, and returns a function that reviews the deletion of a Pod. */
  function openKey(file: string): (pod: string) => Promise<AdmissionResult> {
    const { kv, lease } = JSON.parse(readStoredText(file)) as StoredKey;
    const record = { ...kv, key: Buffer.from(kv.key), value: Buffer.from(kv.value) };
    const etcd = stubEtcd();
    mock.method(KVClient.prototype, "range", async ({ key }: { key: Buffer }) => ({
      kvs: key.equals(record.key) ? [record] : [],
    }));
    mock.method(LeaseClient.prototype, "leaseTimeToLive", async () => lease);
    const objects = readStoredObjects("format-1/guard-pods.json");
    const cluster = openCluster(objects);
    const members = Object.fromEntries(etcd.members.map(({ name, endpoint }) => [name, endpoint]));
    return (name) => {
      const pod = objects.find(({ metadata }) => metadata?.name === name) as KubernetesObject;
      return admit([guard({ clusters: [{ name: "main", namespace: "etcd", members }] })], deletes(pod), { cluster });
    };
  }

  it("makes other members wait for an allowed deletion, which can be repeated", async () => {
    const deletePod = openKey("format-1/guard-key-allowed.json");
    expect((await deletePod("etcd-2")).status?.message).to.include("Pod etcd-1 is being deleted");
    expect(await deletePod("etcd-1")).to.include({ allowed: true });
  });

  it("makes other members wait for a leadership transfer, whose Pod can go on", async () => {
    const deletePod = openKey("format-1/guard-key-transferring.json");
    expect((await deletePod("etcd-2")).status?.message).to.include("Pod etcd-1 is transferring its leadership");
    expect(await deletePod("etcd-1")).to.include({ allowed: true });
  });
});
