import { execFile } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import { type Child, type OrphanGuard, startChild, untilReady, waitUntil } from "@gatewright/testing/control-plane";
import { type EtcdGateway, readMemberList, readStatus } from "./gateway.ts";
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

/** A member, with the parts that only the cluster uses. */
export interface OwnMember {
  member: EtcdMember;
  /** The URL at which the other members reach this member. */
  peerUrl: string;
  /** Stores the member's id, unless it is already known. */
  learnId(id: string): void;
  close(): Promise<void>;
}

/**
 * Creates a member without starting it.
 *
 * @param ports - the ports for clients and for peers
 * @param initialCluster - returns `--initial-cluster` and `--initial-cluster-state`; called before each start
 */
export async function createMember(
  context: MemberContext,
  name: string,
  ports: { client: number; peer: number },
  initialCluster: () => Promise<string[]>,
): Promise<OwnMember> {
  const { gateway, tls } = context;
  const scheme = tls ? "https" : "http";
  const endpoint = `${scheme}://127.0.0.1:${ports.client}`;
  const peerUrl = `http://127.0.0.1:${ports.peer}`;
  let id: string | undefined;

  const ready = async () => {
    const { memberId } = await readStatus(gateway, endpoint);
    // Another etcd possibly uses the port now, and this member's process is about to end.
    if (id !== undefined) return id === memberId;
    const list = await readMemberList(gateway, endpoint);
    if (list.find((entry) => entry.id === memberId)?.name !== name) return false;
    id = memberId;
    return true;
  };
  const { running, frozen, ...control } = createMemberProcess({
    ...context,
    name,
    env: getEnv(context),
    args: async () => [
      ...flags(context, name),
      "--listen-client-urls",
      endpoint,
      "--advertise-client-urls",
      endpoint,
      "--listen-peer-urls",
      peerUrl,
      "--initial-advertise-peer-urls",
      peerUrl,
      ...(await initialCluster()),
    ],
    ready,
  });

  // These getters can throw. If a member is printed, getters on its prototype are not called.
  const asked = {
    get id() {
      if (id !== undefined) return id;
      throw new Error(`${name} has not been up yet: etcd has not told its id`);
    },
  };
  const member: EtcdMember = Object.setPrototypeOf(
    {
      name,
      endpoint,
      ...control,
      get running() {
        return running();
      },
      get frozen() {
        return frozen();
      },
    },
    asked,
  );
  return {
    member,
    peerUrl,
    learnId(known) {
      id ??= known;
    },
    async close() {
      // The data is deleted next, so SIGKILL loses nothing.
      await member.stop("SIGKILL");
    },
  };
}

/** Adds the settings that etcd 3.4 lacks. It ignores an unknown variable, but rejects an unknown flag. */
function getEnv({ env, tls }: MemberContext): NodeJS.ProcessEnv {
  return {
    ...env,
    ETCD_UNSAFE_NO_FSYNC: "true",
    // The gateway of a member is a client of the same member.
    ETCD_CLIENT_CERT_FILE: tls?.operator.certFile,
    ETCD_CLIENT_KEY_FILE: tls?.operator.keyFile,
  };
}

function flags({ dir, token, authToken, tls }: MemberContext, name: string): string[] {
  return [
    "--name",
    name,
    "--data-dir",
    join(dir, "data", name),
    "--initial-cluster-token",
    token,
    // With this check, etcd adds a member only when all members have been connected for 5 s.
    "--strict-reconfig-check=false",
    ...(authToken === undefined ? [] : ["--auth-token", authToken, "--bcrypt-cost", "4"]),
    ...(tls
      ? [
          "--cert-file",
          tls.server.certFile,
          "--key-file",
          tls.server.keyFile,
          "--client-cert-auth",
          "--trusted-ca-file",
          tls.caFile,
        ]
      : []),
  ];
}

interface MemberProcessSettings {
  name: string;
  /** The path of the binary. */
  etcd: string;
  /** The folder of the cluster. */
  dir: string;
  env: NodeJS.ProcessEnv;
  guard: OrphanGuard;
  /** Called before each start. */
  args: () => Promise<string[]>;
  ready: () => Promise<boolean>;
}

/** The process of one member, which can be started again. There is at most one process at a time. */
interface MemberProcess {
  running(): boolean;
  frozen(): boolean;
  start(): Promise<void>;
  stop(signal?: "SIGTERM" | "SIGKILL"): Promise<void>;
  freeze(): Promise<void>;
  resume(): void;
}

/** Milliseconds until a member must be ready, or the cluster must reach an awaited state. */
export const READY_TIMEOUT_MS = 120_000;

/** Milliseconds between SIGTERM and SIGKILL. */
const graceMs = 5_000;

function createMemberProcess(settings: MemberProcessSettings): MemberProcess {
  const { name, etcd: file, dir, env, guard, args, ready } = settings;
  const logFile = join(dir, "logs", `${name}.log`);
  let child: Child | undefined;
  let frozen = false;
  let last: Promise<unknown> = Promise.resolve();

  const running = () => child !== undefined && child.ending() === undefined;
  const inTurn = <Result>(step: () => Promise<Result>): Promise<Result> => {
    const result = last.then(step);
    last = result.catch(() => {});
    return result;
  };
  const spawned = () =>
    inTurn(async () => {
      if (child && running()) return child;
      const own = await startChild({ name, file, args: await args(), env, logFile, guard });
      own.onUnexpectedEnd((ending) =>
        console.error(`${name} (${own.pid}) of the etcd cluster in ${dir} ended by itself: ${ending}`),
      );
      frozen = false;
      child = own;
      return own;
    });

  return {
    running,
    frozen: () => running() && frozen,
    async start() {
      for (let attempt = 0; ; attempt++) {
        const own = await spawned();
        try {
          return await untilReady(own, ready, READY_TIMEOUT_MS);
        } catch (error) {
          // An outgoing connection of another process may use the port for a moment, because the port is ephemeral.
          const taken = String(error).includes("address already in use");
          if (!taken || running() || attempt >= 5) throw error;
          await delay(200);
        }
      }
    },
    stop: (signal = "SIGTERM") =>
      inTurn(async () => {
        if (!child || !running()) return;
        const ended = child.stop(graceMs, signal);
        // A frozen process handles SIGTERM only after SIGCONT.
        child.signal("SIGCONT");
        await ended;
      }),
    async freeze() {
      if (!child || !running()) return;
      const { pid } = child;
      child.signal("SIGSTOP");
      frozen = true;
      await waitUntil(() => isStopped(pid), { what: `${name} to stop`, intervalMs: 5 });
    },
    resume() {
      if (!child || !running()) return;
      child.signal("SIGCONT");
      frozen = false;
    },
  };
}

/**
 * Returns whether a process has stopped after SIGSTOP, or has ended.
 * On Linux, this checks each thread, because threads stop one after another.
 */
async function isStopped(pid: number): Promise<boolean> {
  if (process.platform === "linux") {
    const threads = await readdir(`/proc/${pid}/task`).catch(() => []);
    const states = await Promise.all(
      threads.map((thread) => readFile(`/proc/${pid}/task/${thread}/stat`, "utf8").catch(() => "")),
    );
    // The file contains "1234 (etcd) T 1 …", with Z instead of T after the end of the process.
    return states.every((stat) => stat === "" || /\) [TtZX] /.test(stat));
  }
  const { stdout } = await promisify(execFile)("ps", ["-o", "stat=", "-p", String(pid)]).catch(() => ({ stdout: "" }));
  return /^(?:[TZ]|$)/.test(stdout.trim());
}
