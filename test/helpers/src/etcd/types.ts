import type { EtcdTls } from "./tls.ts";

/** Options of `startEtcd`. */
export interface EtcdOptions {
  /**
   * The number of initial members, or their names. With a number, the names are `etcd-0`, `etcd-1` and so on.
   * @default 1
   */
  members?: number | readonly string[];
  /** `"mutual"`: clients use TLS and need a certificate of the cluster's CA. Peers never use TLS. @default no TLS */
  tls?: "mutual";
  /**
   * Whether etcd's authentication is on. The user `root` has all permissions, and `guest` has none.
   * Both log in by password or, with `tls: "mutual"`, by the common name of their certificate.
   * @default false
   */
  auth?: boolean;
  /**
   * Whether the leader stays in office if its process stalls for a few seconds. Startup takes a second longer.
   * @default false
   */
  hasStableLeader?: boolean;
  /** The path of the etcd binary. @default the control plane's */
  binary?: string;
}

/** One member and its process. All methods are idempotent, and can be called in any state. */
export interface EtcdMember {
  name: string;
  /**
   * The uint64 id of the member, in decimal.
   * @throws Error if the member has not run yet
   */
  readonly id: string;
  /** The address for clients, such as `https://127.0.0.1:<port>`. */
  endpoint: string;
  /** The URL at which the member listens for its peers. */
  readonly peerUrl: string;
  /** Whether the process exists, even if it is frozen. */
  readonly isRunning: boolean;
  readonly isFrozen: boolean;
  /**
   * Starts the process with the data of the previous process. Resolves when the member responds.
   * The first start needs a quorum.
   */
  start(): Promise<void>;
  /**
   * Stops the process, even if it is frozen. Sends SIGKILL after 5 s. Resolves when the process has exited.
   *
   * @param signal - SIGTERM (the default) lets a leader transfer its leadership, and SIGKILL simulates a crash
   */
  stop(signal?: "SIGTERM" | "SIGKILL"): Promise<void>;
  /**
   * Sends SIGSTOP to the process, and resolves when it has stopped. Its ports then accept connections, but nothing
   * responds.
   */
  freeze(): Promise<void>;
  /** Sends SIGCONT, so that a frozen process continues. */
  resume(): void;
  /**
   * Kills the process, and makes it listen at another peer address from its next start, like a Pod with a new IP.
   * The member list keeps the old URL, so the member can connect to its peers, but they can't connect to it.
   */
  changePeerAddress(): Promise<void>;
}

/** The status of a member and of the cluster, as this member reports it. uint64 values are decimal strings. */
export interface EtcdStatus {
  memberId: string;
  /** The id of the leader. "0" if the member knows none. */
  leader: string;
  raftTerm: string;
  isLearner: boolean;
}

/** An entry of etcd's member list. */
export interface EtcdMemberEntry {
  id: string;
  /** Empty until the member has started for the first time. */
  name: string;
  peerURLs: string[];
  isLearner: boolean;
}

/** An etcd cluster on 127.0.0.1, with its own temporary folder. */
export interface EtcdCluster extends AsyncDisposable {
  /** The initial members, followed by the added ones. */
  readonly members: readonly EtcdMember[];
  /** The temporary folder, which `stop()` removes. */
  dir: string;
  /** The certificates of the cluster. @throws Error if the cluster has no TLS */
  readonly tls: EtcdTls;
  /** The passwords by user name. Empty without `auth`. */
  users: Readonly<Record<string, string>>;
  /** Waits until a majority of the voters reports the same leader at the highest term, and returns this leader. */
  leader(): Promise<EtcdMember>;
  /** Transfers the leadership to this member. Resolves when `leader()` returns this member. */
  moveLeader(name: string): Promise<void>;
  /**
   * Waits until all running members report the same leader and serve linearizable reads.
   * Ignores frozen members.
   */
  healthy(): Promise<void>;
  /**
   * Adds the member `etcd-<count>` and, by default, starts it.
   * @param options.start - false adds the member to the cluster without a process
   */
  addMember(options?: { learner?: boolean; start?: boolean }): Promise<EtcdMember>;
  /** Removes a member from the cluster, and kills its process. */
  removeMember(name: string): Promise<void>;
  /**
   * Restarts a member with `--force-new-cluster`, and makes other members join it with empty data directories. All of
   * them get new peer addresses. Afterwards, the methods that ask any member can reach either cluster.
   */
  forceNewCluster(founder: string, joiners?: readonly string[]): Promise<void>;
  /**
   * Calls etcd's JSON gateway as `root`.
   * An example is `call("/v3/kv/put", { key, value })`, with both values in base64.
   *
   * @throws {EtcdCallError} if etcd rejects the call
   */
  // oxlint-disable-next-line typescript/no-explicit-any -- as many shapes as there are paths
  call(path: string, body?: object): Promise<any>;
  /** Kills all processes and removes the folder. A second call returns the same promise. */
  stop(): Promise<void>;
}
