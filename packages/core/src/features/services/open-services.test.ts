import { execFileSync } from "node:child_process";
import { mock } from "node:test";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../../test/log-recorder.ts";
import { plugin, reviewWith } from "../../../test/reviews.ts";
import { catchError } from "../../../test/test-authority.ts";
import { until, useServices } from "../../../test/test-service.ts";
import { definePlugin } from "../../plugin/define-plugin.ts";
import type { Service } from "../../plugin/service-types.ts";
import { createPipeline } from "../../server/pipeline.ts";
import type { Enforcement } from "../../webhook/options.ts";
import { currentCode } from "../guards/current-plugin.ts";

describe("the services of a pipeline", () => {
  const { startService, startCaller, skip, defer } = useServices();
  afterEach(() => mock.timers.reset());

  it("counts each result, and logs each kind of failure once in ten seconds, even if it's caught", async () => {
    const service = await startService();
    const { call, pipeline, log } = await startCaller(service.settings);
    service.answer = (response, { url }) => response.writeHead(Number(url.slice(-3))).end("{}");
    const get = (status: number) => call((scanner) => scanner.json(`/${status}`, { cacheSeconds: 60 }).catch(() => {}));
    for (const status of [200, 200, 200, 503, 503, 503, 404, 500]) await get(status);
    skip(10_000);
    await get(502);
    const metrics = await pipeline.registry.getSingleMetricAsString("gatewright_service_call_duration_seconds");
    const counts = metrics.matchAll(/_count\{plugin="caller",service="scanner",result="(\w+)"\} (\d+)/g);
    expect([...counts].map((match) => match.slice(1).join(" "))).to.have.members([
      "ok 1",
      "cached 2",
      "outage 4",
      "error 2",
    ]);
    expect(log.written().map(({ message }) => message.slice(-3))).to.deep.equal(["503", "404", "502"]);
    expect(log.written()[0]).to.include({ plugin: "caller", service: "scanner", url: service.settings.url });
  });

  it("calls outside of the plugin's code, so that the watchdog can't interrupt a shared call", async () => {
    const { call } = await startCaller(() => currentCode.getStore()?.plugin ?? "nobody", { host: { watchdog: true } });
    const owners = await call(async (scanner) => [
      await scanner.json("/"),
      await scanner.json("/", { cacheSeconds: 1 }),
      await (await scanner.fetch("/")).json(),
      currentCode.getStore()?.plugin,
    ]);
    expect(owners).to.deep.equal(["nobody", "nobody", "nobody", "caller"]);
  });

  it("adds nothing to the context of a plugin without services", async () => {
    let keys: string[] = [];
    await reviewWith("validate", [plugin("plain", { validate: (_, context) => void (keys = Object.keys(context)) })]);
    expect(keys).to.include("cluster").and.not.to.include("services");
  });

  it("loads the client only if a plugin declares a service", () => {
    const script = `
      const loaded = [];
      (await import("node:module")).registerHooks({ load: (url, context, next) => (loaded.push(url), next(url, context)) });
      const { definePlugin } = await import("${import.meta.resolve("../../index.ts")}");
      const { createPipeline } = await import("${import.meta.resolve("../../server/pipeline.ts")}");
      for (const services of [{}, { scanner: () => null }]) {
        const validate = { on: { "v1/pods": ["CREATE"] }, handle() {} };
        const plugin = definePlugin({ name: "a", services: Object.keys(services), validate })();
        await (await createPipeline({ webhooks: { "a.example.com": { plugins: [{ plugin, services }] } } })).close();
        console.log(loaded.some((url) => /features.services|lru-cache/.test(url)));
      }`;
    const output = execFileSync(process.execPath, ["--input-type=module", "--eval", script], { encoding: "utf8" });
    expect(output).to.equal("false\ntrue\n");
  });

  describe("in a periodic task", () => {
    async function startTask(handle: (ledger: Service) => Promise<unknown>, enforcement: Enforcement = "enforce") {
      const service = await startService();
      const task = definePlugin({
        name: "sweeper",
        services: ["ledger"],
        reconcile: { everySeconds: 60, handle: async (_, { services }) => void (await handle(services.ledger)) },
      })();
      const log = createRecordingLogger();
      const webhooks = {
        "a.example.com": { plugins: [{ plugin: task, enforcement, services: { ledger: service.settings } }] },
      };
      const start = async (reconcile = false) => {
        const pipeline = await createPipeline({ webhooks, log, reconcile, cluster: () => createFakeCluster() });
        defer(() => pipeline.close());
        return pipeline;
      };
      return { service, log, start };
    }

    const sweep = async (ledger: Service) => {
      await ledger.json("/claims");
      await ledger.json("/claims/a", { method: "DELETE" });
      await ledger.json("/claims");
    };

    it("may write", async () => {
      const { service, start } = await startTask(sweep);
      await (await start()).reconcile();
      expect(service.received.map(({ method }) => method)).to.deep.equal(["GET", "DELETE", "GET"]);
    });

    it("logs a write and stops, without an error, if the plugin isn't enforced", async () => {
      const { service, log, start } = await startTask(sweep, "warn");
      await (await start()).reconcile();
      expect(service.received.map(({ method }) => method)).to.deep.equal(["GET"]);
      expect(log.lines.at(-1)).to.include({
        message: "would write, not enforced",
        call: 'DELETE to the service "ledger"',
      });
    });

    it("waits 30 s at most", async () => {
      const { service, start } = await startTask(sweep);
      const pipeline = await start();
      service.hang();
      mock.timers.enable({ apis: ["setTimeout"] });
      const error = catchError(() => pipeline.reconcile());
      await until(() => service.received.length === 1);
      mock.timers.tick(30_001);
      expect((await error).message).to.include('service "ledger" did not answer');
    });

    it("ends its calls when the server stops leading", async () => {
      const error = Promise.withResolvers<unknown>();
      const { service, start } = await startTask((ledger) => ledger.fetch("/").catch(error.resolve));
      service.hang();
      const pipeline = await start(true);
      await until(() => service.received.length === 1);
      await pipeline.stopReconciling();
      expect(await error.promise).to.include({ code: "GW_RECONCILE_ENDED" });
    });
  });
});
