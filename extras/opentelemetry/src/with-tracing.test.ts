import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { mock } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import {
  type AdmissionRequest,
  type CreateWebhooksOptions,
  createWebhooks,
  definePlugin,
  type ReviewContext,
  type WebhookOptions,
} from "@gatewright/core";
import { defineConfig, loadConfigFile } from "@gatewright/server";
import { createFakeCluster } from "@gatewright/testing";
import { context, trace } from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../../packages/core/test/log-recorder.ts";
import { createReview, podRequest } from "../../../packages/core/test/reviews.ts";
import { until } from "../../../packages/core/test/servers.ts";
import { startEchoService } from "../../inspector/test/echo-service.ts";
import { formatTree, type Receiver, setEnv, startReceiver } from "../test/receiver.ts";
import { SHUTDOWN_TIMEOUT_MS } from "./start-tracer.ts";
import { withTracing } from "./with-tracing.ts";

const PATH = "/validate/pods.example.com";
const TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736";
const PARENT_ID = "00f067aa0ba902b7";
const TRACEPARENT = `00-${TRACE_ID}-${PARENT_ID}-01`;
const SECRET = "hunter2";
const on = { "v1/pods": ["CREATE"] } as const;

type Handle = (context: Pick<ReviewContext, "can" | "deny" | "warn" | "audit">) => void | Promise<void>;
const validator = (name: string, handle: Handle = () => {}) =>
  definePlugin({ name, validate: { on, handle: (_request, handlerContext) => handle(handlerContext) } })();
const callsCan: Handle = async ({ can }) => void (await can({ verb: "get", resource: "v1/secrets" }));
const ACCESS_REVIEW_SPAN = "create authorization.k8s.io/v1/subjectaccessreviews";

/** Runs `close` with another timeout for the last export, so that the machine's speed doesn't decide the result. */
async function withShutdownTimeout(timeoutMs: number, close: () => Promise<void>): Promise<void> {
  const realSetTimeout = setTimeout;
  const timers = mock.method(globalThis, "setTimeout", (callback: () => void, delayMs: number, ...args: []) =>
    realSetTimeout(callback, delayMs === SHUTDOWN_TIMEOUT_MS ? timeoutMs : delayMs, ...args),
  );
  await close().finally(() => timers.mock.restore());
}

describe("withTracing", () => {
  let receiver: Receiver;
  const cleanups: (() => unknown)[] = [];
  const useEnv = (variables: Record<string, string>) => cleanups.push(setEnv(variables));
  const find = (name: string) => receiver.spans.find((span) => span.name === name);
  const toWebhooks = (plugins: WebhookOptions["plugins"]) => ({ "pods.example.com": { plugins } });

  beforeEach(async () => {
    receiver = await startReceiver();
    cleanups.push(receiver.close);
    useEnv({ OTEL_EXPORTER_OTLP_ENDPOINT: receiver.httpUrl });
  });
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  });

  /** Serves webhooks in an application with `node:http`. `close` exports the spans. */
  async function listen(options: CreateWebhooksOptions, around = (respond: () => void) => respond()) {
    const log = createRecordingLogger();
    const webhooks = await createWebhooks({ ...options, cluster: () => createFakeCluster(), log });
    const server = createServer((request, response) => around(() => webhooks.nodeHandler(request, response)));
    await once(server.listen(0, "127.0.0.1"), "listening");
    let closing: Promise<void> | undefined;
    const close = (timeoutMs = 60_000) => (closing ??= withShutdownTimeout(timeoutMs, () => webhooks.close()));
    cleanups.push(close, () => server.close().closeAllConnections());
    const send = async (traceparent = TRACEPARENT, facts: Partial<AdmissionRequest> = {}, path = PATH) => {
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
      const headers = { "Content-Type": "application/json", traceparent };
      return (await fetch(url, { method: "POST", headers, body: createReview(facts) })).text();
    };
    return { webhooks, log, send, close };
  }
  const start = (...plugins: WebhookOptions["plugins"]) => listen(withTracing({ webhooks: toWebhooks(plugins) }));

  it("continues the caller's trace, with a span for each plugin and call, and none for caches", async () => {
    const reader = definePlugin({
      name: "reader",
      reads: { "v1/namespaces": ({ metadata }) => metadata.name },
      validate: {
        on,
        async handle(_request, { cluster }) {
          await cluster.get("v1/namespaces", "default");
          await cluster.get("v1/namespaces", "missing");
        },
      },
    });
    const { send, close } = await start(validator("asks", callsCan), reader());
    await send();
    await close();
    expect(formatTree(receiver.spans, PARENT_ID)).to.deep.equal([
      "validate pods.example.com",
      "  plugin asks",
      `    ${ACCESS_REVIEW_SPAN}`,
      "  plugin reader",
      "    get v1/namespaces",
    ]);
    expect(receiver.spans.map(({ traceId }) => traceId)).to.deep.equal(Array(5).fill(TRACE_ID));
    expect(find("validate pods.example.com")).to.deep.include({
      kind: "SERVER",
      isError: false,
      attributes: {
        "gatewright.webhook": "pods.example.com",
        "gatewright.phase": "validate",
        "gatewright.uid": podRequest().uid,
        "gatewright.operation": "CREATE",
        "gatewright.resource": "v1/pods",
        "gatewright.namespace": "default",
        "gatewright.dry_run": false,
        "gatewright.result": "allow",
      },
    });
  });

  it("keeps the traces of concurrent reviews separate, even with equal uids and large bodies", async () => {
    const slow: Handle = (handlerContext) => delay(Math.random() * 20).then(() => callsCan(handlerContext));
    const { send, close } = await start(validator("a", slow), validator("b", slow));
    const ids = Array.from({ length: 20 }, (_, index) => String(index + 1).padStart(32, "0"));
    const large = { object: { ...podRequest().object, padding: "x".repeat(2 ** 20) } };
    await Promise.all(ids.map((id, index) => send(`00-${id}-${PARENT_ID}-01`, index % 5 === 0 ? large : {})));
    await close();
    for (const id of ids) {
      const spans = receiver.spans.filter(({ traceId }) => traceId === id);
      const tree = [
        "validate pods.example.com",
        "  plugin a",
        `    ${ACCESS_REVIEW_SPAN}`,
        "  plugin b",
        `    ${ACCESS_REVIEW_SPAN}`,
      ];
      expect(formatTree(spans, PARENT_ID)).to.deep.equal(tree);
    }
  });

  it("starts a trace for an invalid traceparent, and exports nothing for one that is not sampled", async () => {
    const { send, close } = await start(validator("a"));
    await send("nonsense");
    await send(`00-${TRACE_ID}-${PARENT_ID}-00`);
    await close();
    expect(receiver.spans).to.have.length(2);
    expect(formatTree(receiver.spans, "")).to.deep.equal(["validate pods.example.com", "  plugin a"]);
  });

  it("never leaks an object's values through messages, errors, patches or calls", async () => {
    const labels = definePlugin({
      name: "labels",
      mutate: { on, handle: ({ object }) => void (object.metadata.labels = { [SECRET]: SECRET }) },
    });
    const writes = definePlugin({
      name: "writes",
      writes: { "v1/configmaps": ["delete"] },
      validate: {
        on,
        sideEffects: "NoneOnDryRun",
        handle: (_request, { cluster }) => cluster.delete("v1/configmaps", SECRET, { namespace: "default" }),
      },
    });
    const denies = validator("denies", ({ deny, warn, audit }) => {
      warn(SECRET);
      audit(SECRET, SECRET);
      deny(SECRET, { field: SECRET, reason: SECRET });
    });
    const throws = validator("throws", () => {
      throw Object.assign(new Error(SECRET), { name: SECRET, code: SECRET });
    });
    const { send, close } = await start(labels(), writes(), denies, throws);
    const facts = { name: SECRET, object: { kind: "Pod", metadata: { name: SECRET } }, userInfo: { username: SECRET } };
    expect(await send(TRACEPARENT, facts)).to.contain(SECRET);
    await send(TRACEPARENT, facts, "/mutate/pods.example.com");
    await close();
    expect(receiver.exports.some(({ body }) => body.includes(SECRET))).to.equal(false);
    expect(find("validate pods.example.com")?.attributes).to.deep.include({ "gatewright.denied_by": ["denies"] });
    expect(find("mutate pods.example.com")?.attributes).to.deep.include({ "gatewright.changed_by": ["labels"] });
    expect(find("plugin throws")?.attributes).to.include({ "error.type": "GW_PLUGIN_ERROR" });
    expect(find("delete v1/configmaps")?.attributes).to.include({ "http.response.status_code": "404" });
    const failed = receiver.spans.filter(({ isError }) => isError).map(({ name }) => name);
    expect(failed).to.have.members(["plugin throws", "plugin writes", "delete v1/configmaps"]);
  });

  it("lets a plugin call its service, and exports no token", async () => {
    await using service = await startEchoService();
    const { send, close } = await start(service.entry);
    for (const [name, failure] of Object.entries(service.failures)) {
      expect(await send(TRACEPARENT, { name })).to.contain(failure);
    }
    expect(await send(TRACEPARENT, { name: "ok" })).to.contain("failed the scan");
    await close();
    const spans = receiver.spans.filter(({ name }) => name === "validate pods.example.com");
    expect(spans.map(({ attributes }) => attributes["error.type"])).to.deep.equal([
      ...Object.keys(service.failures).map(() => "GW_SERVICE"),
      undefined,
    ]);
    expect(receiver.exports.some(({ body }) => body.includes(service.token))).to.equal(false);
  });

  it("leaves out long values that a client has sent", async () => {
    const { send, close } = await start(validator("a"));
    await send(TRACEPARENT, { namespace: "x".repeat(4_000) });
    await close();
    expect(receiver.exports[0]?.body.length).to.be.below(2_000);
  });

  it("ends the span of a handler that times out", async () => {
    const { send, close } = await start(validator("hangs", () => new Promise(() => {})));
    await send(TRACEPARENT, {}, `${PATH}?timeout=1s`);
    await close();
    const errors = receiver.spans.map(({ attributes }) => attributes["error.type"]);
    expect(errors).to.deep.equal(["GW_PLUGIN_TIMEOUT", "GW_PLUGIN_TIMEOUT"]);
  });

  it("still calls the existing hooks", async () => {
    const calls: string[] = [];
    const { send, close } = await listen(
      withTracing({
        webhooks: toWebhooks([validator("a", callsCan)]),
        aroundReview: (_review, next) => (calls.push("review"), next()),
        aroundHandler: (call, next) => (calls.push("handler"), next(call.context)),
        aroundClusterCall: (_call, next) => (calls.push("call"), next()),
        onStart: async () => (calls.push("start"), async () => void calls.push("stop")),
      }),
    );
    await send();
    await close();
    expect(calls).to.deep.equal(["start", "review", "handler", "call", "stop"]);
  });

  for (const protocol of ["http/protobuf", "grpc"]) {
    it(`applies the OTEL_* resource and header settings with ${protocol}`, async () => {
      useEnv({
        OTEL_EXPORTER_OTLP_PROTOCOL: protocol,
        OTEL_EXPORTER_OTLP_ENDPOINT: protocol === "grpc" ? `http://${receiver.grpcAddress}` : receiver.httpUrl,
        OTEL_EXPORTER_OTLP_HEADERS: "x-tenant=shop",
        OTEL_SERVICE_NAME: "shop-hook",
        OTEL_RESOURCE_ATTRIBUTES: "k8s.cluster.name=test",
      });
      const { send, close } = await start(validator("a"));
      await send();
      await close();
      expect(receiver.exports[0]?.headers).to.include({ "x-tenant": "shop" });
      expect(find("plugin a")?.resource).to.include({ "service.name": "shop-hook", "k8s.cluster.name": "test" });
    });
  }

  const off = { OTEL_SDK_DISABLED: "TRUE", OTEL_TRACES_EXPORTER: "none", OTEL_TRACES_SAMPLER: "always_off" };
  for (const [name, value] of Object.entries(off)) {
    it(`handles reviews without exporting spans if ${name}=${value}`, async () => {
      useEnv({ [name]: value });
      const { send, close } = await start(validator("a", callsCan));
      expect(await send()).to.contain('"allowed":true');
      await close();
      expect(receiver.exports).to.deep.equal([]);
    });
  }

  it("warns about each unknown OTEL_* value, and traces with the defaults", async () => {
    useEnv({ OTEL_TRACES_SAMPLER: "jaeger_remote", OTEL_EXPORTER_OTLP_PROTOCOL: "thrift" });
    const { send, log, close } = await start(validator("a"));
    await send();
    await close();
    const warnings = log.lines.filter(({ level }) => level === "warn");
    expect(JSON.stringify(warnings)).to.include("jaeger_remote").and.include("thrift");
    expect(formatTree(receiver.spans, PARENT_ID)).to.deep.equal(["validate pods.example.com", "  plugin a"]);
  });

  for (const [name, value] of Object.entries({
    OTEL_TRACES_EXPORTER: "jaeger",
    OTEL_EXPORTER_OTLP_ENDPOINT: "http://",
  })) {
    it(`warns, and handles reviews without spans, with ${name}=${value}`, async () => {
      useEnv({ OTEL_EXPORTER_OTLP_PROTOCOL: "grpc", [name]: value });
      const { send, log } = await start(validator("a"));
      expect(await send()).to.contain('"allowed":true');
      expect(log.lines.map(({ level }) => level)).to.include("warn");
    });
  }

  it("does not log the password of an invalid endpoint", async () => {
    useEnv({ OTEL_EXPORTER_OTLP_ENDPOINT: "http://shop:secret@" });
    const { log } = await start(validator("a"));
    expect(JSON.stringify(log.lines)).to.include("http://…@").and.not.include("secret");
  });

  it("handles reviews, drops spans, and shuts down if the collector does not respond", async () => {
    receiver.isHanging = true;
    useEnv({ OTEL_BSP_MAX_QUEUE_SIZE: "20", OTEL_BSP_MAX_EXPORT_BATCH_SIZE: "10" });
    // If a review or the shutdown waited for an export, this test would not end.
    useEnv({ OTEL_EXPORTER_OTLP_TIMEOUT: "3600000", OTEL_BSP_EXPORT_TIMEOUT: "3600000" });
    const { webhooks, log, close } = await start(validator("a"));
    // Otherwise, the exporter would try again after the test.
    cleanups.push(() => receiver.respond());
    for (let count = 0; count < 500; count++) await webhooks.review(PATH, podRequest());
    await close(0);
    await until("the last spans have arrived", () => receiver.spans.length >= 30);
    expect(receiver.spans).to.have.length(30);
    expect(log.lines.at(-1)?.message).to.equal("failed to export the remaining spans before shutdown");
  });

  it("handles reviews, and warns once, if the collector is down", async () => {
    receiver.isDown = true;
    useEnv({ OTEL_BSP_MAX_EXPORT_BATCH_SIZE: "1", OTEL_EXPORTER_OTLP_TIMEOUT: "100" });
    const { send, log, close } = await start(validator("a"));
    for (let count = 0; count < 5; count++) expect(await send()).to.contain('"allowed":true');
    const getWarnings = () => log.lines.filter(({ message }) => message.startsWith("OpenTelemetry reported a problem"));
    await until("an export has failed", () => getWarnings().length > 0);
    await close();
    expect(getWarnings()).to.have.length(1);
  });

  it("uses the application's SDK, and nests its spans under the application's HTTP span", async () => {
    const exporter = new InMemorySpanExporter();
    trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }));
    context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
    cleanups.push(() => [trace.disable(), context.disable()]);
    const tracer = trace.getTracer("application");
    const own: Handle = (handlerContext) =>
      tracer.startActiveSpan("own", (span) => Promise.resolve(callsCan(handlerContext)).finally(() => span.end()));
    const caller = trace.setSpanContext(context.active(), { traceId: TRACE_ID, spanId: PARENT_ID, traceFlags: 1 });
    const http = tracer.startSpan("POST", {}, caller);
    const options = withTracing({ webhooks: toWebhooks([validator("a", own)]) });
    const { send, close } = await listen(options, (respond) => context.with(trace.setSpan(caller, http), respond));
    await send();
    await close();
    http.end();
    const spans = exporter.getFinishedSpans();
    const names = new Map(spans.map((span) => [span.spanContext().spanId, span.name]));
    const parents = spans.map(({ name, parentSpanContext }) => [name, names.get(parentSpanContext?.spanId ?? "")]);
    expect(Object.fromEntries(parents)).to.deep.equal({
      POST: undefined,
      "validate pods.example.com": "POST",
      "plugin a": "validate pods.example.com",
      own: "plugin a",
      [ACCESS_REVIEW_SPAN]: "own",
    });
    expect(receiver.exports).to.deep.equal([]);
  });

  it("traces a server configured with defineConfig", async () => {
    const webhooks = toWebhooks([validator("a", callsCan)]);
    const { send, log, close } = await listen(defineConfig(withTracing({ webhooks, cluster: {} })));
    expect(log.lines.filter(({ message }) => message === "tracing with OpenTelemetry")).to.have.length(1);
    await send();
    await close();
    expect(formatTree(receiver.spans, PARENT_ID)).to.deep.equal([
      "validate pods.example.com",
      "  plugin a",
      `    ${ACCESS_REVIEW_SPAN}`,
    ]);
  });

  describe("in gatewright.yaml", () => {
    const importPlugin = (name: string) => import(name);
    async function writeConfig(keys: object): Promise<string> {
      const folder = await mkdtemp(join(tmpdir(), "gatewright-tracing-"));
      cleanups.push(() => rm(folder, { recursive: true }));
      const plugin = `import { definePlugin } from "@gatewright/core";
        export default definePlugin({ name: "a", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } });`;
      await writeFile(join(folder, "a.mjs"), plugin);
      const file = join(folder, "gatewright.yaml");
      await writeFile(
        file,
        JSON.stringify({ webhooks: { "pods.example.com": { plugins: [{ plugin: "./a.mjs" }] } }, ...keys }),
      );
      return file;
    }

    it("traces a server if tracing is true", async () => {
      const { send, close } = await listen(
        await loadConfigFile(await writeConfig({ tracing: true }), { importPlugin }),
      );
      await send();
      await close();
      expect(formatTree(receiver.spans, PARENT_ID)).to.deep.equal(["validate pods.example.com", "  plugin a"]);
    });

    it("rejects the tracing key if the package is not installed, and in defineConfig", async () => {
      const file = await writeConfig({ tracing: true });
      const program = `await (await import("${import.meta.resolve("@gatewright/server")}")).loadConfigFile(process.argv[1])`;
      const args = ["--input-type=module", "--eval", program, file];
      const error = await promisify(execFile)(process.execPath, args, { cwd: dirname(file) }).catch(String);
      expect(error).to.match(/tracing: the package "@gatewright\/opentelemetry" is not installed/);
      const config = { webhooks: toWebhooks([validator("a")]), tracing: true };
      expect(() => defineConfig(config)).to.throw("write defineConfig(withTracing({ … }))");
    });

    /** Returns the packages of OpenTelemetry that a new process loads for a server and a review. */
    async function listPackages(keys: object): Promise<string[]> {
      const program = `
        import { registerHooks } from "node:module";
        const names = new Set();
        registerHooks({ load: (url, context, next) => (names.add(/.*\\/(@?opentelemetry\\/[^/]+)/.exec(url)?.[1]), next(url, context)) });
        const { createWebhooks } = await import("@gatewright/core");
        const { loadConfigFile } = await import("@gatewright/server");
        const webhooks = await createWebhooks(await loadConfigFile(process.argv[1]));
        await webhooks.review("${PATH}", ${JSON.stringify(podRequest())});
        await webhooks.close();
        console.log(JSON.stringify([...names].filter(Boolean)));`;
      const args = ["--input-type=module", "--eval", program, await writeConfig({ log: "silent", ...keys })];
      const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname });
      return JSON.parse(stdout) as string[];
    }

    it("loads only the OpenTelemetry API, which @prometheus-io/client needs, if tracing is off", async () => {
      expect(await listPackages({})).to.deep.equal(["@opentelemetry/api"]);
      expect(await listPackages({ tracing: true })).to.include("@opentelemetry/sdk-trace");
    });
  });
});
