import { once } from "node:events";
import { type IncomingMessage, request as send } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import type { InspectorEvent, RecordedReview, ReviewRequest } from "@gatewright/inspector";
import type { V1Pod } from "@kubernetes/client-node";
import { isStarted, type PodClient } from "../status/pod-client.ts";

/** Time between two lists of the Pods, and before a lost connection is opened again, in milliseconds. */
const RETRY_MS = 2_000;

/** A replica sends `alive` every 15 seconds. */
const SILENCE_MS = 40_000;

/** Number of reviews of a replica that are recognized after a lost connection. A replica keeps fewer. */
const MAX_KNOWN = 1_000;

/** The Pods whose reviews are followed, and functions for their reviews and their state. */
export interface FollowOptions {
  readonly client: Pick<PodClient, "list" | "connect">;
  readonly namespace: string;
  readonly labelSelector: string;
  /** Port of the inspector in the Pods. */
  readonly port: number;
  /** Called once for each review, also for reviews from before the start. */
  reviewed(review: RecordedReview): void;
  /** Called after a replica was connected or lost. */
  changed?(): void;
  /** Prints a line for the user. */
  log(line: string): void;
}

/** The running replicas of a server, whose reviews are followed. */
export interface FollowedReplicas {
  count(): number;
  /** Returns the names of the plugins of all replicas. */
  plugins(): string[];
  /** Reviews a request in the replica with this name, or in another one if it has ended. */
  review(request: ReviewRequest, replica: string | undefined): Promise<RecordedReview>;
  close(): void;
}

interface Replica {
  readonly pod: V1Pod;
  readonly ended: AbortController;
  /** Undefined while there is no connection. */
  plugins?: readonly string[] | undefined;
}

/** Follows the reviews of all replicas, also of those that start later. */
export function followReplicas(options: FollowOptions): FollowedReplicas {
  const { client, namespace, labelSelector, port, log, changed = () => {} } = options;
  const closed = new AbortController();
  const replicas = new Map<string, Replica>();
  const connected = () => [...replicas.values()].filter(({ plugins }) => plugins !== undefined);
  const logOnce = createLogOnce(log);

  const updateReplicas = async (): Promise<void> => {
    const pods = (await client.list(namespace, labelSelector)).filter(isStarted);
    const uids = new Set(pods.map(({ metadata }) => metadata?.uid ?? ""));
    for (const [uid, { ended }] of replicas) {
      if (uids.has(uid)) continue;
      ended.abort();
      replicas.delete(uid);
      changed();
    }
    for (const pod of pods) {
      const uid = pod.metadata?.uid ?? "";
      if (replicas.has(uid) || closed.signal.aborted) continue;
      const replica: Replica = { pod, ended: new AbortController() };
      replicas.set(uid, replica);
      void follow(replica);
    }
    if (pods.length === 0) logOnce("", `no Pod is running in ${namespace} with ${labelSelector}`);
  };

  const follow = async (replica: Replica): Promise<void> => {
    const name = replica.pod.metadata?.name ?? "";
    const { signal } = replica.ended;
    const known = new Set<string>();
    const receive = (event: InspectorEvent): void => {
      if (event.type === "state") {
        replica.plugins = event.state.plugins;
        logOnce(name, `${name}: connected`);
        changed();
      }
      if (event.type !== "review") return;
      // A mutating webhook can review the same request twice.
      const key = `${event.review.id} ${event.review.time}`;
      if (known.has(key)) return;
      known.add(key);
      const [oldest = ""] = known;
      if (known.size > MAX_KNOWN) known.delete(oldest);
      options.reviewed({ ...event.review, replica: name });
    };
    while (!signal.aborted) {
      const reason = await readEvents(replica, receive).then(
        () => "the connection was closed",
        (error: Error) => explain(error.message, port),
      );
      if (signal.aborted) return;
      replica.plugins = undefined;
      logOnce(name, `${name}: ${reason}`);
      changed();
      await delay(RETRY_MS, undefined, { signal }).catch(() => {});
    }
  };

  /** Sends a request to the inspector of a replica, and returns its successful response. */
  const call = async ({ pod, ended }: Replica, path: string, body?: ReviewRequest): Promise<IncomingMessage> => {
    const connection = await client.connect(pod, port);
    const sent = send({
      path,
      signal: ended.signal,
      method: body === undefined ? "GET" : "POST",
      headers: { Host: "127.0.0.1" },
      createConnection: () => connection,
    }).end(body && JSON.stringify(body));
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    if (response.statusCode !== 200) throw new Error(await text(response));
    return response;
  };

  const readEvents = async (replica: Replica, receive: (event: InspectorEvent) => void): Promise<void> => {
    const response = await call(replica, "/api/events");
    const silence = setTimeout(() => response.destroy(new Error("the replica is not responding")), SILENCE_MS);
    try {
      let rest = "";
      for await (const part of response.setEncoding("utf8") as AsyncIterable<string>) {
        silence.refresh();
        const lines = (rest + part).split("\n");
        rest = lines.pop() ?? "";
        for (const line of lines) receive(JSON.parse(line) as InspectorEvent);
      }
    } finally {
      clearTimeout(silence);
    }
  };

  const run = async (): Promise<void> => {
    while (!closed.signal.aborted) {
      await updateReplicas().catch((error: Error) => logOnce("", error.message));
      await delay(RETRY_MS, undefined, { signal: closed.signal }).catch(() => {});
    }
  };
  void run();

  return {
    count: () => connected().length,
    plugins: () => [...new Set(connected().flatMap(({ plugins = [] }) => plugins))],
    async review(request, name) {
      const all = connected();
      const replica = all.find(({ pod }) => pod.metadata?.name === name) ?? all[0];
      if (replica === undefined) throw new Error("no replica is connected: try again later");
      return JSON.parse(await text(await call(replica, "/api/review", request))) as RecordedReview;
    },
    close() {
      closed.abort();
      for (const { ended } of replicas.values()) ended.abort();
    },
  };
}

/** Returns a function that prints a line about a subject only if the line has changed. */
function createLogOnce(log: (line: string) => void): (subject: string, line: string) => void {
  const last = new Map<string, string>();
  return (subject, line) => {
    if (last.get(subject) !== line) log(line);
    last.set(subject, line);
  };
}

/** Adds advice to the kubelet's message about a closed port. */
function explain(message: string, port: number): string {
  if (!/refused/i.test(message)) return message;
  return `no inspector at port ${port}: add inspector: {} to the server's configuration file`;
}
