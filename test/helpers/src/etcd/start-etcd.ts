import { generateKeyPairSync, randomBytes } from "node:crypto";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  createSocketDirectory,
  findControlPlane,
  killOnParentExit,
  type OrphanGuard,
} from "@gatewright/testing/control-plane";
import { type ClusterView, createClusterView } from "./cluster.ts";
import { createEtcdGateway, type EtcdGateway } from "./gateway.ts";
import { createMember, type Member, type MemberContext } from "./member.ts";
import { createMembership } from "./membership.ts";
import { createEtcdTls } from "./tls.ts";
import type { EtcdCluster, EtcdOptions } from "./types.ts";

/**
 * Starts a real etcd cluster on this machine, without fsync, because its data is temporary.
 * This takes two seconds. `findControlPlane` downloads a missing binary first.
 * The cluster is killed when this process exits, for whatever reason.
 *
 * @throws {ControlPlaneUnavailable} if the binary is not available
 * @throws Error with the last lines of a member's log if the member does not start
 * @example
 * await using etcd = await startEtcd({ members: 3, tls: "mutual" });
 * await (await etcd.leader()).stop("SIGKILL");
 */
export async function startEtcd(options: EtcdOptions = {}): Promise<EtcdCluster> {
  const { members = 1 } = options;
  const names = typeof members === "number" ? Array.from({ length: members }, (_, index) => `etcd-${index}`) : members;
  const etcd = options.binary ?? (await findControlPlane()).etcd;

  const dir = await createSocketDirectory("gatewright-etcd-", "etcd-10-new-peer:0".length);
  const guard = killOnParentExit(dir);
  const closers: (() => Promise<void>)[] = [];
  const stop = runOnce(async () => {
    await Promise.all(closers.splice(0).map((close) => close()));
    await rm(dir, { recursive: true, force: true, maxRetries: 5 });
    await guard.release();
  });
  try {
    const context = await createContext(dir, guard, etcd, options);
    return await startCluster(context, names, { closers, stop });
  } catch (error) {
    await stop();
    throw error;
  }
}

async function createContext(
  dir: string,
  guard: OrphanGuard,
  etcd: string,
  options: EtcdOptions,
): Promise<MemberContext> {
  for (const name of ["logs", "data", "home"]) await mkdir(join(dir, name));
  const tls = options.tls ? await createEtcdTls(join(dir, "tls")) : undefined;
  return {
    etcd,
    dir,
    guard,
    options,
    tls,
    // Don't inherit the environment, because etcd reads ETCD_* variables. GOGC saves CPU time.
    env: { PATH: process.env.PATH, HOME: join(dir, "home"), TMPDIR: dir, GOGC: "400" },
    token: `gatewright-${randomBytes(8).toString("hex")}`,
    authToken: options.auth ? await createTokenKeys(dir) : undefined,
    gateway: createEtcdGateway(tls),
  };
}

/** Starts the initial members, waits until they are healthy, and enables authentication if `options.auth` is set. */
async function startCluster(
  context: MemberContext,
  names: readonly string[],
  { closers, stop }: { closers: (() => Promise<void>)[]; stop: () => Promise<void> },
): Promise<EtcdCluster> {
  const { dir, gateway, options, tls } = context;
  const membersByName = new Map<string, Member>();
  const getInitialClusterFlags = async () => [
    "--initial-cluster",
    names.map((name) => `${name}=${membersByName.get(name)?.peerUrl}`).join(","),
  ];
  for (const name of names) {
    const member = await createMember(context, name, getInitialClusterFlags);
    membersByName.set(name, member);
    closers.push(() => member.close());
  }

  const members = [...membersByName.values()];
  const view = createClusterView(members, gateway);
  await Promise.all(members.map((member) => member.start()));
  await view.healthy();
  const users = options.auth ? await enableAuth(view, gateway) : {};
  const cluster = {
    members,
    dir,
    users,
    stop,
    [Symbol.asyncDispose]: stop,
    ...createMembership({ context, view, membersByName, members, closers }),
    leader: view.leader,
    healthy: view.healthy,
    call: view.callAny,
  } satisfies Omit<EtcdCluster, "tls">;
  // This getter can throw, so put it on the prototype, where printing the cluster doesn't invoke it.
  return Object.setPrototypeOf(cluster, {
    get tls() {
      if (tls) return tls;
      throw new Error("this etcd cluster has no TLS: start it with `tls`");
    },
  }) as EtcdCluster;
}

/** Returns a function that runs `step` on its first call, and returns the same promise on every later call. */
function runOnce(step: () => Promise<void>): () => Promise<void> {
  let done: Promise<void> | undefined;
  return () => {
    done ??= step();
    return done;
  };
}

/**
 * Creates the keys for etcd's tokens. Signed tokens stay valid after a restart of a member, and without a quorum.
 *
 * @returns the value for `--auth-token`
 */
async function createTokenKeys(dir: string): Promise<string> {
  const { privateKey, publicKey } = generateKeyPairSync("ec", {
    namedCurve: "P-256",
    privateKeyEncoding: { type: "sec1", format: "pem" },
    publicKeyEncoding: { type: "spki", format: "pem" },
  });
  const privateKeyFile = join(dir, "token.key");
  const publicKeyFile = join(dir, "token.pub");
  await writeFile(privateKeyFile, privateKey, { mode: 0o600 });
  await writeFile(publicKeyFile, publicKey);
  return `jwt,pub-key=${publicKeyFile},priv-key=${privateKeyFile},sign-method=ES256,ttl=24h`;
}

/**
 * Creates the users `root` and `guest`, and turns etcd's authentication on.
 * @returns the passwords by user name
 */
async function enableAuth(view: ClusterView, gateway: EtcdGateway): Promise<Record<"root" | "guest", string>> {
  const createPassword = () => randomBytes(12).toString("hex");
  const users = { root: createPassword(), guest: createPassword() };
  for (const [name, password] of Object.entries(users)) {
    await view.callAny("/v3/auth/user/add", { name, password });
  }
  await view.callAny("/v3/auth/role/add", { name: "root" });
  await view.callAny("/v3/auth/user/grant", { user: "root", role: "root" });
  await view.callAny("/v3/auth/enable", {});
  gateway.useLogin("root", users.root);
  return users;
}
