import { mock } from "node:test";
import { ClusterClient, KVClient, LeaseClient, MaintenanceClient } from "etcd3";

export interface StubbedEtcd {
  readonly members: readonly { readonly name: string; readonly endpoint: string }[];
  /** The id of the leader. The member etcd-N has the id N + 1, and etcd-0 leads at first. */
  leaderId: string;
  /** The number of deletions that the plugin has recorded. */
  recordCount: number;
  /** The members don't report their status until this resolves. */
  available: Promise<void>;
  /** Returns the options that the latest client would use for a call now. */
  getCallOptions?: () => { deadline: number };
}

/** One of etcd3's service clients, such as `MaintenanceClient`. */
interface ServiceClient {
  readonly client: {
    readonly options: { readonly hosts: string; readonly defaultCallOptions: () => { deadline: number } };
  };
}

/** Makes all etcd3 clients respond like a healthy cluster of three members, until `mock.restoreAll()`. */
export function stubEtcd(): StubbedEtcd {
  const members = [0, 1, 2].map((ordinal) => ({
    ID: String(ordinal + 1),
    name: `etcd-${ordinal}`,
    endpoint: `http://etcd-${ordinal}.invalid:2379`,
  }));
  const etcd: StubbedEtcd = { members, leaderId: "1", recordCount: 0, available: Promise.resolve() };
  mock.method(MaintenanceClient.prototype, "status", async function (this: ServiceClient) {
    etcd.getCallOptions = this.client.options.defaultCallOptions;
    await etcd.available;
    const member = members.find(({ endpoint }) => endpoint === this.client.options.hosts);
    return { header: { cluster_id: "1", member_id: member?.ID }, leader: etcd.leaderId, raftTerm: "7", errors: [] };
  });
  mock.method(MaintenanceClient.prototype, "moveLeader", async ({ targetID }: { targetID: string }) => {
    etcd.leaderId = targetID;
  });
  mock.method(ClusterClient.prototype, "memberList", async () => ({ members }));
  mock.method(LeaseClient.prototype, "leaseGrant", async () => ({ ID: "9" }));
  mock.method(KVClient.prototype, "range", async () => ({ kvs: [] }));
  mock.method(KVClient.prototype, "txn", async () => {
    etcd.recordCount++;
    return { succeeded: true };
  });
  return etcd;
}
