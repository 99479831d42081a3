import { mock } from "node:test";
import { ClusterClient, KVClient, LeaseClient, MaintenanceClient } from "etcd3";

export interface StubbedEtcd {
  readonly members: readonly { readonly name: string; readonly endpoint: string }[];
  /** The id of the leader. The member etcd-N has the id N + 1, and etcd-0 leads at first. */
  leaderId: string;
  /** Returns the id of the leader that a member reports. By default, that is `leaderId`. */
  getReportedLeader: (memberId: string) => string;
  transferCount: number;
  /** Fails the call that transfers the leadership, after it has taken effect. */
  transferError?: Error;
  /** The number of times that the plugin has written its record. */
  recordCount: number;
  record?: { readonly value: Buffer; readonly lease: string };
  /** The age of the record's lease. */
  recordAgeSeconds: number;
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

interface Transaction {
  readonly success: readonly [{ readonly request_put: NonNullable<StubbedEtcd["record"]> }];
}

/** Makes all etcd3 clients respond like a healthy cluster of three members, until `mock.restoreAll()`. */
export function stubEtcd(): StubbedEtcd {
  const members = [0, 1, 2].map((ordinal) => ({
    ID: String(ordinal + 1),
    name: `etcd-${ordinal}`,
    peerURLs: [`http://etcd-${ordinal}.invalid:2380`],
    endpoint: `http://etcd-${ordinal}.invalid:2379`,
  }));
  const etcd: StubbedEtcd = {
    members,
    leaderId: "1",
    getReportedLeader: () => etcd.leaderId,
    transferCount: 0,
    recordCount: 0,
    recordAgeSeconds: 0,
    available: Promise.resolve(),
  };
  mock.method(MaintenanceClient.prototype, "status", async function (this: ServiceClient) {
    etcd.getCallOptions = this.client.options.defaultCallOptions;
    await etcd.available;
    const id = members.find(({ endpoint }) => endpoint === this.client.options.hosts)?.ID ?? "";
    return {
      header: { cluster_id: "1", member_id: id },
      leader: etcd.getReportedLeader(id),
      raftTerm: "7",
      errors: [],
    };
  });
  mock.method(MaintenanceClient.prototype, "moveLeader", async ({ targetID }: { targetID: string }) => {
    etcd.leaderId = targetID;
    etcd.transferCount++;
    if (etcd.transferError) throw etcd.transferError;
  });
  mock.method(ClusterClient.prototype, "memberList", async () => ({ members }));
  // A lease's id is its lifetime in seconds.
  const getTtl = (lease: string) => Number(lease) - etcd.recordAgeSeconds;
  mock.method(LeaseClient.prototype, "leaseGrant", async ({ TTL }: { TTL: number }) => {
    etcd.recordAgeSeconds = 0;
    return { ID: String(TTL) };
  });
  mock.method(LeaseClient.prototype, "leaseTimeToLive", async ({ ID }: { ID: string }) => ({ TTL: getTtl(ID) }));
  mock.method(KVClient.prototype, "range", async () => ({
    kvs: etcd.record && getTtl(etcd.record.lease) > 0 ? [etcd.record] : [],
  }));
  mock.method(KVClient.prototype, "txn", async ({ success }: Transaction) => {
    etcd.record = success[0].request_put;
    etcd.recordCount++;
    return { succeeded: true };
  });
  return etcd;
}
