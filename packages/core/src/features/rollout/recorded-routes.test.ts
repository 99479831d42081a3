import { expect } from "chai";
import { describe, it } from "mocha";
import { createRegistration } from "../../../test/registration.ts";
import { createReview, createWorkloadRequest, plugin } from "../../../test/reviews.ts";
import { getPlain, useServers } from "../../../test/servers.ts";
import { createAuthority } from "../../../test/test-authority.ts";
import { definePlugin } from "../../plugin/define-plugin.ts";
import type { ServerOptions } from "../../server/options.ts";
import type { Phase } from "../../webhook/endpoint.ts";
import type { RegistrationRecord } from "./record.ts";

type Webhooks = ServerOptions["webhooks"];

const [A, B] = ["a.example.com", "b.example.com"];
const OLD = "r-0123456789ab";
const post = { method: "POST", headers: { "Content-Type": "application/json" }, body: createReview() };

const deny = plugin("deny", { validate: (_request, context) => context.deny("no") });
const allow = plugin("allow", { validate() {} });
const setLabel = definePlugin({
  name: "set-label",
  config: { type: "object", additionalProperties: false, properties: { value: { type: "string" } } },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object }, { config }) {
      object.metadata.labels = { ...object.metadata.labels, set: config.value ?? "" };
    },
  },
});
const skipping = (...values: string[]) =>
  ({ namespaceSelector: { matchExpressions: [{ key: "team", operator: "NotIn", values }] } }) as const;

describe("a call at a path with the ID of a record", () => {
  const start = useServers();

  async function getRecord(webhooks: Webhooks, phase: Phase = "validate", options: Partial<ServerOptions> = {}) {
    let record: RegistrationRecord | undefined;
    const registration: ServerOptions["registration"] = async (context) => {
      record = context.getRecord(phase);
      return createRegistration();
    };
    await start(webhooks, { ...options, registration });
    return JSON.parse(JSON.stringify(record)) as RegistrationRecord;
  }

  async function startWith(record: RegistrationRecord | "current", webhooks: Webhooks, options = {}) {
    const findRecord = async (id: string) => (`r-${id}` === OLD ? record : undefined);
    const server = await start(webhooks, { ...options, registration: async () => createRegistration({ findRecord }) });
    const getMetrics = async () => (await getPlain(`http://127.0.0.1:${server.server.metricsPort}/metrics`)).body;
    return { ...server, getMetrics };
  }

  it("runs a plugin that has moved, with the usual middleware, limits and metrics", async () => {
    const seen: string[] = [];
    const { review, call, getMetrics } = await startWith(
      await getRecord({ [A]: { paths: { validate: "/old" }, plugins: [allow, deny] } }),
      { [A]: { plugins: [allow] }, [B]: { plugins: [deny] } },
      {
        middleware: [(ctx: { URL: URL }, next: () => unknown) => (seen.push(ctx.URL.pathname), next())],
        maxRequestBytes: 99_999,
      },
    );
    expect((await review(`/validate/${A}`, createReview())).allowed).to.equal(true);
    expect((await review(`/old/${OLD}?timeout=5s`, createReview())).allowed).to.equal(false);
    expect(seen).to.deep.equal([`/validate/${A}`, "/old"]);
    const metrics = await getMetrics();
    for (const result of ["allow", "deny"]) {
      expect(metrics).to.include(`duration_seconds_count{webhook="${A}",phase="validate",result="${result}"} 1\n`);
    }
    expect(metrics).not.to.include("gatewright_removed_webhook_reviews_total{");
    expect((await call(`/old/${OLD}`, { ...post, body: post.body.padEnd(100_000) })).status).to.equal(413);
  });

  it("gives middleware the router's state, as for a call without a record", async () => {
    const seen: unknown[] = [];
    const middleware = [
      (ctx: { routerPath: string; params: object }, next: () => Promise<void>) =>
        next().then(() => seen.push([ctx.routerPath, { ...ctx.params }])),
    ];
    const webhooks = { [A]: { plugins: [allow] } };
    const { review } = await startWith(await getRecord(webhooks), webhooks, { middleware });
    await review(`/validate/${A}/${OLD}`, createReview());
    expect(seen).to.deep.equal([[`/validate/${A}`, {}]]);
  });

  it("applies a moved plugin's exceptions, and reviews Pod templates with it", async () => {
    const exceptions = [{ namespace: "legacy", reason: "a test", until: "2999-01-01" }];
    const moving = { plugin: deny, podTemplates: "deny", exceptions } as const;
    const record = await getRecord({ [A]: { plugins: [allow, moving] } });
    const { review } = await startWith(record, { [A]: { plugins: [allow] }, [B]: { plugins: [moving] } });
    const isAllowed = async (request: object) => (await review(`/validate/${A}/${OLD}`, createReview(request))).allowed;
    expect(await isAllowed({ namespace: "legacy" })).to.equal(true);
    expect(await isAllowed(createWorkloadRequest("Deployment"))).to.equal(false);
  });

  it("runs a new validator, but a new mutator only if its selectors cover the call's", async () => {
    const idle = plugin("idle", { mutate() {}, validate() {} });
    const before = { [A]: { plugins: [idle], ...skipping("a") } };
    const plugins = [idle, setLabel({}), deny];
    for (const [skipped, isMutated] of [
      [["a"], true],
      [["a", "b"], false],
    ] as const) {
      const after = { [A]: { plugins, ...skipping(...skipped) } };
      const mutating = await startWith(await getRecord(before, "mutate"), after);
      expect("patch" in (await mutating.review(`/mutate/${A}/${OLD}`, createReview()))).to.equal(isMutated);
      const validating = await startWith(await getRecord(before), after);
      expect((await validating.review(`/validate/${A}/${OLD}`, createReview())).allowed).to.equal(false);
    }
  });

  it("reviews a Pod template with each listing that has taken over some of the Pods", async () => {
    const forApps = (...values: string[]) =>
      ({
        plugins: [{ plugin: deny, podTemplates: "deny" }],
        objectSelector: { matchExpressions: [{ key: "app", operator: "In", values }] },
      }) as const;
    const record = await getRecord({ [A]: forApps("db", "web") });
    const { review } = await startWith(record, { [A]: forApps("db"), [B]: forApps("web") });
    const response = await review(`/validate/${A}/${OLD}`, createReview(createWorkloadRequest("Deployment")));
    expect(response.allowed).to.equal(false);
  });

  it("doesn't run a listing for other objects, unless an update changes the labels", async () => {
    const forApp = (app: string) => ({ plugins: [deny], objectSelector: { matchLabels: { app } } });
    const { review } = await startWith(await getRecord({ [A]: forApp("web") }), { [B]: forApp("db") });
    const oldObject = { apiVersion: "v1", kind: "Pod", metadata: { name: "web", labels: { app: "db" } } };
    const isAllowed = async (request: object) => (await review(`/validate/${A}/${OLD}`, createReview(request))).allowed;
    expect([await isAllowed({}), await isAllowed({ operation: "UPDATE", oldObject })]).to.deep.equal([true, false]);
  });

  it("fails if a mutator has other options and narrower selectors, but not if it has only one of them", async () => {
    const record = await getRecord({ [A]: { plugins: [setLabel({ value: "old" })] } }, "mutate");
    const send = async (value: string, selectors: object) => {
      const { call, log } = await startWith(record, { [A]: { plugins: [setLabel({ value })], ...selectors } });
      return { ...(await call(`/mutate/${A}/${OLD}`, post)), log };
    };
    expect((await send("old", skipping("a"))).body).to.include('"patch"');
    expect((await send("new", {})).body).to.include('"patch"');
    const { status, log } = await send("new", skipping("a"));
    expect(status).to.equal(500);
    expect(JSON.stringify(log.written())).to.include(
      "both the plugin's options or rules and its selectors have changed",
    );
  });

  describe("with other options and one more excluded namespace", () => {
    const stamp = definePlugin({
      name: "stamp",
      config: { type: "object", additionalProperties: false, properties: { value: { type: "string" } } },
      mutate: {
        on: { "v1/pods": ["CREATE"], "v1/namespaces": ["CREATE"], "v1/persistentvolumes": ["CREATE"] },
        handle: ({ object }, { config }) => void (object.metadata.labels = { stamp: config.value ?? "" }),
      },
    });
    const matchExpressions = [{ key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["legacy"] }] as const;
    const creates = (resource: string, namespace: string, metadata: object = { name: namespace }) => ({
      resource: { group: "", version: "v1", resource },
      namespace,
      object: { metadata },
    });

    async function startSending(value: string) {
      const record = await getRecord({ [A]: { plugins: [stamp({ value: "old" })] } }, "mutate");
      const { call } = await startWith(record, {
        [A]: { plugins: [stamp({ value })], namespaceSelector: { matchExpressions }, allowExclusions: true },
      });
      return async (request: object) => {
        const { status, body } = await call(`/mutate/${A}/${OLD}`, { ...post, body: createReview(request) });
        return status === 200 ? /old|new|$/.exec(atob(JSON.parse(body).response.patch ?? ""))?.[0] : status;
      };
    }

    it("decides by the namespace's name, unless a user could forge it", async () => {
      const send = await startSending("new");
      for (const resource of ["pods", "namespaces"]) {
        const results = [];
        for (const name of ["shop", "legacy", "blog"]) results.push(await send(creates(resource, name)));
        expect(results, resource).to.deep.equal(["new", "", "new"]);
      }
      expect(await send(creates("persistentvolumes", "", { name: "legacy" }))).to.equal("new");
      expect(await send(creates("namespaces", "", { generateName: "shop-" }))).to.equal(500);
    });

    it("still runs an unchanged mutator there, because an old replica may require its change", async () => {
      const send = await startSending("old");
      expect(await send(creates("pods", "legacy"))).to.equal("old");
    });
  });

  it("has hashes of options that nobody can compute without the certificate's key", async () => {
    const webhooks = { [A]: { plugins: [setLabel({ value: "hunter2" })] } };
    const authority = await createAuthority();
    const certificate = { ...(await authority.issue()), notAfter: new Date(), notBefore: new Date() };
    const tls = async () => ({ current: () => certificate, onChange: () => () => {}, async close() {} });
    let other: RegistrationRecord | undefined;
    const registration: ServerOptions["registration"] = async (context) => {
      other = context.getRecord("mutate");
      return createRegistration();
    };
    await start(webhooks, { tls: tls as never, registration }, authority.cert);
    const records = [await getRecord(webhooks, "mutate"), await getRecord(webhooks, "mutate"), other];
    const [first, again, withOtherKey] = records.map((record) => record?.calls[0]?.plugins[0]?.options);
    expect(first).to.equal(again).and.not.equal(withOtherKey);
    expect(JSON.stringify(records)).not.to.include("hunter2");
  });

  it("is allowed and counted if no plugin is left for it, and logged once", async () => {
    const path = `/validate/${B}`;
    const record = await getRecord({ [A]: { plugins: [deny] }, [B]: { plugins: [allow] } });
    const { review, log, getMetrics } = await startWith(record, { [A]: { plugins: [deny] } });
    for (const _ of [1, 2]) expect((await review(`${path}/${OLD}`, createReview())).allowed).to.equal(true);
    expect(log.written().filter((line) => line["path"] === path)).to.have.length(1);
    expect(await getMetrics()).to.include(`gatewright_removed_webhook_reviews_total{path="${path}"} 2\n`);
  });

  it("fails if the record is unknown, or doesn't have the path", async () => {
    const webhooks = { [A]: { plugins: [allow] }, [B]: { plugins: [allow] } };
    const { call } = await startWith(await getRecord({ [A]: { plugins: [allow] } }), webhooks);
    for (const path of [`/validate/${A}/r-ffffffffffff`, `/validate/${B}/${OLD}`]) {
      const { status, body } = await call(path, post);
      expect([status, body.split(":")[0]]).to.deep.equal([
        404,
        "this server doesn't know which plugins the webhook was registered for",
      ]);
    }
  });

  it("runs the webhook at the plain path if the record is this version's, or the registration is manual", async () => {
    const webhooks = { [A]: { paths: { validate: "/" }, plugins: [deny] } };
    for (const { review } of [await startWith("current", webhooks), await start(webhooks)]) {
      expect((await review(`/${OLD}`, createReview())).allowed).to.equal(false);
    }
  });

  it("requires a client certificate", async () => {
    const webhooks = { [A]: { plugins: [allow] } };
    const clientCertificates = { ca: (await createAuthority()).cert };
    const { call } = await startWith(await getRecord(webhooks), webhooks, { clientCertificates });
    expect((await call(`/validate/${A}/${OLD}`, post)).status).to.equal(403);
  });
});
