/** Runs server.ts in a child process, and sends it requests. */
import { fork } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { readFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import type { Certificate } from "../certificate.ts";
import type { Addresses, Command, Usage } from "./server.ts";

/** The longest timeout of a webhook. A shorter one would cut the work short on a slow machine. */
const TIMEOUT_QUERY = "?timeout=30s";

/** A server that is silent for this long counts as hanging. */
const HANG_MS = 120_000;

export interface TargetOptions {
  readonly certificate: Certificate;
  /** The host and port that get the server's traces and its calls to a registry. */
  readonly receiver: string;
  readonly heapMebibytes: number;
}

export interface Target extends Addresses {
  /** The log lines about a blocked event loop and about fatal errors. The caller removes those that it has read. */
  readonly alarms: string[];
  /** @throws if the connection closes without a response */
  post(path: string, body: Buffer): Promise<{ status: number; body: Buffer }>;
  /** Returns undefined if the process has exited. */
  getUsage(command: Command): Promise<Usage | undefined>;
  /** Resolves when the slow plugin gets its next review. */
  waitUntilHeld(): Promise<unknown>;
  stop(): Promise<void>;
}

export async function startTarget({ certificate, receiver, heapMebibytes }: TargetOptions): Promise<Target> {
  const child = fork(join(import.meta.dirname, "server.ts"), [certificate.certFile, certificate.keyFile, receiver], {
    execArgv: ["--expose-gc", `--max-old-space-size=${heapMebibytes}`],
    // Inherit nothing, so that no proxy or collector from the environment gets a call.
    env: { OTEL_EXPORTER_OTLP_ENDPOINT: `http://${receiver}`, OTEL_EXPORTER_OTLP_PROTOCOL: "http/protobuf" },
    stdio: ["ignore", "pipe", "pipe", "ipc"],
  });
  const closed = once(child, "close").then(() => undefined);
  const alarms: string[] = [];
  const events = new EventEmitter();
  createInterface(child.stdout as Readable).on("line", (line) => {
    if (line.includes("holding a review")) events.emit("held");
    if (/block\w+ the event loop|process exits/.test(line)) alarms.push(line);
  });
  createInterface(child.stderr as Readable).on("line", (line) => {
    if (/error/i.test(line)) alarms.push(line);
  });

  async function receive<T>(): Promise<T | undefined> {
    const timer = setTimeout(() => child.kill("SIGKILL"), HANG_MS);
    const message = new Promise<T>((resolve) => child.once("message", (value) => resolve(value as T)));
    return Promise.race([message, closed]).finally(() => clearTimeout(timer));
  }

  const addresses = await receive<Addresses>();
  if (addresses === undefined) throw new Error(`the server didn't start:\n${alarms.join("\n")}`);
  const agent = new Agent({ keepAlive: true, ca: readFileSync(certificate.certFile) });
  const options = { agent, host: "127.0.0.1", port: addresses.port, method: "POST" };
  const headers = { "Content-Type": "application/json" };
  return {
    ...addresses,
    alarms,
    post: (path, body) =>
      new Promise((resolve, reject) => {
        request({ ...options, headers, path: path + TIMEOUT_QUERY, signal: AbortSignal.timeout(HANG_MS) })
          .on("response", (response) => {
            buffer(response).then((data) => resolve({ status: response.statusCode ?? 0, body: data }), reject);
          })
          .on("error", reject)
          .end(body);
      }),
    getUsage(command) {
      // The callback gets the error of a closed channel, which `receive` reports.
      child.send(command, () => {});
      return receive<Usage>();
    },
    waitUntilHeld: () => once(events, "held"),
    async stop() {
      agent.destroy();
      child.kill("SIGKILL");
      await closed;
    },
  };
}
