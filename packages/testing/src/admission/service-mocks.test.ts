import { definePlugin, type ServiceMock } from "@gatewright/core";
import { createPipeline } from "@gatewright/core/review";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod, pods, wellBehaved } from "../../test/pods.ts";
import { admit } from "./admit.ts";
import { reconcile } from "./reconcile.ts";
import { creates } from "./requests.ts";

const getError = (result: Promise<unknown>) => result.then(() => expect.fail("it succeeded"), String);

describe("admit() with services", () => {
  const request = creates(pod("web"));
  const plugin = definePlugin({
    name: "asks",
    services: ["a", "b"],
    validate: {
      on: pods,
      handle: async (_, { services, warn }) => warn([await services.a.json("/"), await services.b.json("/")].join(" ")),
    },
  })();

  it("gives each plugin the mocks of the services that it declares", async () => {
    const { warnings } = await admit([wellBehaved(), plugin], request, { services: { a: () => 1, b: () => 2 } });
    expect(warnings).to.deep.equal(["1 2"]);
  });

  it("replaces only the named services of a configuration", async () => {
    const services = { a: { url: "http://127.0.0.1:1" }, b: () => "own" };
    const webhooks = { "a.example.com": { plugins: [{ plugin, services }] } };
    const { warnings } = await admit(webhooks, request, { services: { a: () => "mock" } });
    expect(warnings).to.deep.equal(["mock own"]);
  });

  it("names a missing mock", async () => {
    expect(await getError(admit([plugin], request))).to.include('plugin "asks" needs a mock for "a"');
  });

  it("uses the mocks of a pipeline, and rejects others", async () => {
    const services = { a: () => 1, b: () => 2 };
    const pipeline = await createPipeline({ webhooks: { "a.example.com": { plugins: [{ plugin, services }] } } });
    try {
      expect((await admit(pipeline, request)).warnings).to.deep.equal(["1 2"]);
      expect(await getError(admit(pipeline, request, { services }))).to.include("both a pipeline and services");
    } finally {
      await pipeline.close();
    }
  });
});

describe("reconcile() with services", () => {
  const objects = [{ apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } }];
  const stamp = (time: string) => ({ ...objects[0], metadata: { name: "shop", annotations: { time } } });
  const now = () => String(Math.floor(Date.now() / 1_000));
  const createLedger = () => {
    const methods: string[] = [];
    const ledger: ServiceMock = ({ method }) => void methods.push(method);
    return { methods, services: { ledger } };
  };

  const sweeper = definePlugin({
    name: "sweeper",
    services: ["ledger"],
    reads: { "v1/namespaces": ({ metadata }) => metadata.annotations ?? {} },
    writes: { "v1/namespaces": ["create", "patch"] },
    reconcile: {
      everySeconds: 1,
      async handle(_, { services, cluster }) {
        await services.ledger.json("/stale", { method: "DELETE" });
        await cluster.apply("v1/namespaces", stamp(now()));
      },
    },
  })();

  it("runs a periodic task once, even if it writes the time to an object that it reads", async () => {
    const { methods, services } = createLedger();
    await reconcile(sweeper, { cluster: () => createFakeCluster({ objects }), services });
    expect(methods).to.deep.equal(["DELETE"]);
  });

  it("rejects with a service's failure, and for a missing mock", async () => {
    const services = { ledger: () => new Response(null, { status: 503 }) };
    expect(await getError(reconcile(sweeper, { services }))).to.include('service "ledger" answered 503');
    expect(await getError(reconcile(sweeper))).to.include('needs a mock for "ledger"');
  });

  it("finds a reconciler that writes the time, without repeating its writes to a service", async () => {
    let realCalls = 0;
    const stamper = definePlugin({
      name: "stamper",
      services: ["ledger"],
      reads: sweeper.definition.reads,
      writes: sweeper.definition.writes,
      reconcile: {
        resource: "v1/namespaces",
        async handle(_, { services, cluster }) {
          await services.ledger.json("/", { method: "POST" });
          // Only a write that is sent gets a version.
          if ((await cluster.apply("v1/namespaces", stamp(now()))).metadata.resourceVersion) realCalls++;
        },
      },
    })();
    const { methods, services } = createLedger();
    const error = await getError(reconcile(stamper, { cluster: () => createFakeCluster({ objects }), services }));
    expect(error).to.include("writes the current time");
    expect(methods).to.have.length(realCalls);
  });
});
