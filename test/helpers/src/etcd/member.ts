import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { OrphanGuard } from "@gatewright/testing/control-plane";
import { startTcpProxy, type TcpProxy } from "../tcp-proxy.ts";
import { type EtcdGateway, readStatus } from "./gateway.ts";
import { MemberProcess } from "./member-process.ts";
import type { EtcdTls } from "./tls.ts";
import type { EtcdMember, EtcdOptions } from "./types.ts";

/** The settings that all members of one cluster share. */
export interface MemberContext {
  etcd: string;
  dir: string;
  env: NodeJS.ProcessEnv;
  guard: OrphanGuard;
  options: EtcdOptions;
  /** Value of the flag `--initial-cluster-token`. */
  token: string;
  /** Value of the flag `--auth-token`. Undefined without authentication. */
  authToken: string | undefined;
  tls: EtcdTls | undefined;
  gateway: EtcdGateway;
}

/**
 * Creates a member, which doesn't run until `start` is called.
 *
 * @param getInitialClusterFlags - returns the `--initial-cluster*` flags. It's called before each start.
 */
export async function createMember(
  context: MemberContext,
  name: string,
  getInitialClusterFlags: () => Promise<string[]>,
): Promise<Member> {
  const proxy = await startTcpProxy({ path: join(context.dir, getSocketName(name, "client")) });
  return new Member(context, name, proxy, getInitialClusterFlags);
}

/** Returns a file name in the cluster's folder. It looks like `host:port`, because etcd 3.4 accepts no other form. */
function getSocketName(member: string, purpose: "client" | "peer" | "new-peer"): string {
  return `${member}-${purpose}:0`;
}

/**
 * An `EtcdMember`, with the parts that only its cluster uses.
 *
 * etcd listens only on Unix sockets, and a proxy holds the port for clients, so no other process can take it while the
 * member is stopped. Port 0 is no alternative: it changes with each start, and breaks etcd's JSON gateway.
 */
export class Member extends MemberProcess implements EtcdMember {
  readonly name: string;
  readonly endpoint: string;
  peerUrl: string;
  /** Flags for the next starts, which override the others. */
  extraFlags: readonly string[] = [];
  /** Undefined until etcd has reported the ID. */
  knownId: string | undefined;
  readonly #proxy: TcpProxy;
  readonly #listenUrl: string;
  readonly #dir: string;

  constructor(context: MemberContext, name: string, proxy: TcpProxy, getInitialClusterFlags: () => Promise<string[]>) {
    super({
      ...context,
      name,
      env: getEnv(context),
      getArgs: async () => [
        ...getFlags(context, name),
        ...this.#getUrlFlags(),
        ...(await getInitialClusterFlags()),
        ...this.extraFlags,
      ],
      isReady: () => this.#readId(context.gateway),
    });
    this.name = name;
    this.endpoint = `${context.tls ? "https" : "http"}://127.0.0.1:${proxy.port}`;
    this.peerUrl = `unix://${getSocketName(name, "peer")}`;
    this.#proxy = proxy;
    this.#listenUrl = `${context.tls ? "unixs" : "unix"}://${getSocketName(name, "client")}`;
    this.#dir = context.dir;
  }

  get id(): string {
    if (this.knownId !== undefined) return this.knownId;
    throw new Error(`${this.name} has not been up yet: etcd has not told its id`);
  }

  async changePeerAddress(): Promise<void> {
    await this.stop("SIGKILL");
    // etcd 3.4 can't start while the killed process's socket exists.
    await rm(join(this.#dir, getSocketName(this.name, "client")), { force: true });
    this.peerUrl = `unix://${getSocketName(this.name, "new-peer")}`;
  }

  async deleteData(): Promise<void> {
    await rm(join(this.#dir, "data", this.name), { recursive: true });
  }

  /** Kills the process and releases its port. The data is deleted next, so SIGKILL loses nothing. */
  async close(): Promise<void> {
    await this.stop("SIGKILL");
    await this.#proxy.close();
  }

  #getUrlFlags(): string[] {
    return [
      "--listen-client-urls",
      this.#listenUrl,
      "--advertise-client-urls",
      this.endpoint,
      "--listen-peer-urls",
      this.peerUrl,
      "--initial-advertise-peer-urls",
      this.peerUrl,
    ];
  }

  /** Stores the member's ID. Rejects until the member responds. */
  async #readId(gateway: EtcdGateway): Promise<boolean> {
    const { memberId } = await readStatus(gateway, this.endpoint);
    this.knownId = memberId;
    return true;
  }
}

/** Passes newer settings as environment variables, which etcd 3.4 ignores. It would reject them as flags. */
function getEnv({ env, tls }: MemberContext): NodeJS.ProcessEnv {
  return {
    ...env,
    ETCD_UNSAFE_NO_FSYNC: "true",
    // A member's JSON gateway connects to the member as a client, so it needs a client certificate.
    ETCD_CLIENT_CERT_FILE: tls?.operator.certFile,
    ETCD_CLIENT_KEY_FILE: tls?.operator.keyFile,
  };
}

function getFlags({ dir, token, authToken, tls, options }: MemberContext, name: string): string[] {
  const flags = [
    "--name",
    name,
    "--data-dir",
    join(dir, "data", name),
    "--initial-cluster-token",
    token,
    // Otherwise, etcd adds a member only when all members have been connected for 5 s.
    "--strict-reconfig-check=false",
  ];
  if (options.hasStableLeader) flags.push("--election-timeout", "5000");
  // 4 is the lowest cost that bcrypt allows, which keeps logins fast.
  if (authToken !== undefined) flags.push("--auth-token", authToken, "--bcrypt-cost", "4");
  if (tls) {
    flags.push("--cert-file", tls.server.certFile, "--key-file", tls.server.keyFile);
    flags.push("--client-cert-auth", "--trusted-ca-file", tls.caFile);
  }
  return flags;
}
