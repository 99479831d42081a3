// A real HTTPS service on loopback, and plugins that call it.
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { IncomingHttpHeaders, ServerResponse } from "node:http";
import { createServer, type ServerOptions } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import type { TLSSocket } from "node:tls";
import { afterEach, beforeEach } from "mocha";
import type { AdmissionRequest } from "../src/k8s/admission-review.ts";
import { definePlugin, type ReviewContext } from "../src/plugin/define-plugin.ts";
import type { Service, ServiceMock, ServiceSettings } from "../src/plugin/service-types.ts";
import type { Outcome } from "../src/review/outcome.ts";
import type { Reviewer } from "../src/review/reviewer.ts";
import { type Pipeline, type PipelineHost, startPipeline } from "../src/server/pipeline.ts";
import type { PluginEntry } from "../src/webhook/options.ts";
import { createCa, issuePair } from "./company-pki.ts";
import { createRecordingLogger, type RecordingLogger } from "./log-recorder.ts";
import { podRequest } from "./reviews.ts";

export const TOKEN = "s3cr3t-t0ken";
export const rootCa = createCa("Root");
export const issuingCa = createCa("Issuing", rootCa);
const { cert, key } = issuePair(issuingCa, "service", ["scanner.example.com"]);

export interface Received {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  /** The common name in the client's certificate. */
  readonly client: unknown;
  /** Identifies the connection. */
  readonly port: number | undefined;
}

export interface TestService {
  readonly port: number;
  /** Has the path `/api`, the private CA and the token. */
  readonly settings: Required<Pick<ServiceSettings, "url" | "caFile" | "tokenFile">>;
  readonly received: Received[];
  /** Answers each request. By default, the answer is `{ count }`, the number of requests so far. */
  answer: (response: ServerResponse, request: Received) => void;
  /** Makes the service hang, and returns the responses that it owes. */
  hang(): ServerResponse[];
  countConnections(): Promise<number>;
}

type Handler = (scanner: Service, context: ReviewContext, request: unknown) => unknown;

export interface Caller {
  readonly pipeline: Pipeline;
  readonly log: RecordingLogger;
  /** Reviews a Pod with this handler, which has 20 s. */
  review(handler: Handler, request?: Partial<AdmissionRequest>): Promise<Outcome>;
  /** Like `review`, but returns what the handler returns, or throws the plugin's error. */
  call(...args: Parameters<Caller["review"]>): Promise<unknown>;
}

interface CallerOptions extends Pick<PluginEntry, "enforcement"> {
  sideEffects?: "None" | "NoneOnDryRun";
  host?: PipelineHost;
}

export interface ServiceFixture {
  /** Writes or replaces a temporary file, and returns its path. */
  write(name: string, content: string | Buffer): string;
  startService(options?: ServerOptions): Promise<TestService>;
  /** Starts the plugin `caller`, which declares the service `scanner`. */
  startCaller(scanner: ServiceSettings | ServiceMock, options?: CallerOptions): Promise<Caller>;
  /** Moves `performance.now()` forward. */
  skip(milliseconds: number): void;
  defer(close: () => unknown): void;
}

/** Call it in a `describe`. Everything is closed after each test. */
export function useServices(): ServiceFixture {
  let stack: AsyncDisposableStack;
  let folder: string;
  let skippedMs = 0;
  beforeEach(() => {
    stack = new AsyncDisposableStack();
    folder = stack.adopt(mkdtempSync(join(tmpdir(), "gatewright-service-")), (path) =>
      rmSync(path, { recursive: true }),
    );
    const now = performance.now.bind(performance);
    performance.now = () => now() + skippedMs;
    stack.defer(() => void Reflect.deleteProperty(performance, "now"));
  });
  afterEach(async () => {
    await stack.disposeAsync();
    skippedMs = 0;
  });
  const write = (name: string, content: string | Buffer) => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  return {
    write,
    skip: (milliseconds) => void (skippedMs += milliseconds),
    defer: (close) => stack.defer(async () => void (await close())),
    startService: (options) => startService(stack, write, options),
    startCaller: (scanner, options) => startCaller(stack, scanner, options),
  };
}

async function startService(
  stack: AsyncDisposableStack,
  write: ServiceFixture["write"],
  options?: ServerOptions,
): Promise<TestService> {
  const server = createServer({ cert: cert + issuingCa.pem, key, ...options }, (incoming, response) => {
    const { method = "", url = "", headers } = incoming;
    const socket = incoming.socket as TLSSocket;
    const peer = { client: socket.getPeerCertificate().subject?.CN, port: socket.remotePort };
    const onBody = (body: string) => {
      const request = { method, url, headers, body, ...peer };
      service.received.push(request);
      service.answer(response, request);
    };
    text(incoming).then(onBody, () => {});
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  stack.defer(async () => {
    server.close().closeAllConnections();
    await once(server, "close");
  });
  const { port } = server.address() as AddressInfo;
  const service: TestService = {
    port,
    settings: {
      url: `https://127.0.0.1:${port}/api`,
      caFile: write("ca.crt", rootCa.pem),
      tokenFile: write("token", `${TOKEN}\n`),
    },
    received: [],
    answer: (response) => response.end(JSON.stringify({ count: service.received.length })),
    hang() {
      const owed: ServerResponse[] = [];
      service.answer = (response) => owed.push(response);
      return owed;
    },
    countConnections: () => new Promise((resolve) => server.getConnections((_, count) => resolve(count))),
  };
  return service;
}

async function startCaller(
  stack: AsyncDisposableStack,
  scanner: ServiceSettings | ServiceMock,
  { sideEffects = "None", host = {}, ...settings }: CallerOptions = {},
): Promise<Caller> {
  const handlers = new Map<string, Handler>();
  const plugin = definePlugin({
    name: "caller",
    services: ["scanner"],
    validate: {
      on: { "v1/pods": ["CREATE"] },
      sideEffects,
      async handle(request, context) {
        await handlers.get(request.uid)?.(context.services.scanner, context, request);
      },
    },
  })();
  const log = createRecordingLogger();
  const webhook = { plugins: [{ plugin, services: { scanner }, ...settings }] };
  const pipeline = await startPipeline({ webhooks: { "pods.example.com": webhook }, log }, host);
  stack.defer(() => pipeline.close());
  const reviewer = pipeline.reviewers.get("/validate/pods.example.com") as Reviewer;
  const review: Caller["review"] = (handler, request) => {
    const uid = String(handlers.size);
    handlers.set(uid, handler);
    return reviewer.review(podRequest({ ...request, uid }), { timeoutMs: 20_000 });
  };
  return {
    pipeline,
    log,
    review,
    async call(handler, ...rest) {
      let result: unknown;
      const { errors } = await review(async (...args) => (result = await handler(...args)), ...rest);
      if (errors[0] !== undefined) throw errors[0].cause;
      return result;
    },
  };
}

export async function until(condition: () => unknown): Promise<void> {
  while (!(await condition())) await setImmediate();
}
