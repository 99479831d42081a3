import { inspect } from "node:util";
import { runInNewContext } from "node:vm";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { namespace } from "../../../test/reconcile-fixture.ts";
import { createReview, type Handler, plugin } from "../../../test/reviews.ts";
import { type TestServer, until, useServers, WEBHOOK } from "../../../test/servers.ts";
import { definePlugin } from "../../plugin/define-plugin.ts";

const PATH = `/validate/${WEBHOOK}`;
const VALUE = "c2VjcmV0";
const SECRET = { apiVersion: "v1", kind: "Secret", metadata: { name: "db", namespace: "shop" }, data: { a: VALUE } };
const SECRET_REVIEW = createReview({
  kind: { group: "", version: "v1", kind: "Secret" },
  resource: { group: "", version: "v1", resource: "secrets" },
  name: "db",
  object: SECRET,
});

/** Throws a SyntaxError that quotes the value of a Secret, or a TypeError for an object without `data`. */
const parse = (secret: unknown): unknown => JSON.parse((secret as typeof SECRET).data.a);

const createValidator = (handle: Handler) =>
  definePlugin({
    name: "one",
    validate: { on: { "v1/secrets": ["CREATE"], "v1/pods": ["CREATE"] }, handle },
  } as never)();

const send = (server: TestServer, body: string) =>
  server.call(PATH, { method: "POST", headers: { "content-type": "application/json" }, body });

const printLog = ({ log }: TestServer) => inspect(log.lines, { depth: null, maxStringLength: null });

function expectRedacted(server: TestServer): void {
  expect(printLog(server)).to.include("SyntaxError").and.include("guard-secrets.test.ts").and.not.include(VALUE);
}

describe("errors that could quote a Secret", () => {
  const start = useServers();
  const createCluster = () => createFakeCluster({ objects: [namespace("shop"), SECRET] });

  it("hides the message for a Secret's review, and keeps it for the plugin's other reviews", async () => {
    const server = await start([createValidator(({ object }) => void parse(object))]);
    const response = await send(server, SECRET_REVIEW);
    expect(response.body).to.include("GW_PLUGIN_ERROR").and.not.include(VALUE);
    await send(server, createReview());
    expectRedacted(server);
    expect(printLog(server)).to.include("Cannot read properties of undefined");
  });

  it("hides the message of an error that the handler logs", async () => {
    const handle: Handler = ({ object }, { log }) => {
      try {
        parse(object);
      } catch (error) {
        log.child({ error }).warn({ err: error, errors: [error] }, "cannot parse");
      }
    };
    const server = await start([createValidator(handle)]);
    await server.review(PATH, SECRET_REVIEW);
    expectRedacted(server);
  });

  it("hides the message of a logged error at any depth, and of one from another realm", async () => {
    const handle: Handler = async ({ object }, { log }) => {
      const [result] = await Promise.allSettled([Promise.try(parse, object)]);
      const { reason } = result as PromiseRejectedResult;
      const attempt = new (class {
        errors = new Map([["a", new Set([reason])]]);
      })();
      const foreign = runInNewContext("new RangeError(text)", { text: VALUE });
      log.child({ result }).warn({ attempt, foreign }, "cannot parse");
    };
    const server = await start([createValidator(handle)]);
    await server.review(PATH, SECRET_REVIEW);
    expectRedacted(server);
    expect(printLog(server)).to.include("RangeError");
  });

  it("hides the message of an error that goes to the logger from setup, but not the plugin's own text", async () => {
    const logsErrors = definePlugin({
      name: "one",
      setup: ({ log }) => ({ log }),
      validate: {
        on: { "v1/secrets": ["CREATE"] },
        handle({ object }, { state }) {
          try {
            parse(object);
          } catch (error) {
            state.log.warn({ err: "own text", error }, "cannot parse");
          }
        },
      },
    });
    const server = await start([logsErrors()]);
    await server.review(PATH, SECRET_REVIEW);
    expectRedacted(server);
    expect(printLog(server)).to.include("own text");
  });

  it("keeps the message for a custom resource whose plural is secrets", async () => {
    const on = { "example.com/v1/secrets": ["CREATE"] } as const;
    const handle = () => Promise.reject(new Error("no vault"));
    const server = await start([definePlugin({ name: "one", validate: { on, handle } })()]);
    await send(server, createReview({ resource: { group: "example.com", version: "v1", resource: "secrets" } }));
    expect(printLog(server)).to.include("no vault");
  });

  it("hides the message of an error in aroundReview", async () => {
    const server = await start([createValidator(() => {})], {
      aroundReview: ({ request }, next) => (request.name === "db" ? (parse(request.object) as never) : next()),
    });
    await send(server, SECRET_REVIEW);
    expectRedacted(server);
  });

  for (const cache of [true, false]) {
    it(`hides the message of an error in keep, with cache: ${cache}`, async () => {
      const validate: Handler = async (_request, { cluster }) => {
        await cluster.get("v1/secrets", "db", { namespace: "shop" });
      };
      const reads = { "v1/secrets": { keep: parse, ...(cache ? {} : { cache }) } };
      const server = await start([plugin("one", { validate, reads })], { cluster: createCluster() });
      await send(server, createReview());
      expectRedacted(server);
      expect(printLog(server)).to.include("failed for the object shop/db");
    });
  }

  it("hides the messages of a plugin that has read a Secret, and keeps those of other plugins", async () => {
    const reader = plugin("reader", {
      reads: { "v1/secrets": (secret) => secret },
      validate: async (_, { cluster }) => void parse(await cluster.get("v1/secrets", "db", { namespace: "shop" })),
      close: () => parse(SECRET),
    });
    const other = plugin("other", { validate: () => Promise.reject(new Error("no database")) });
    const server = await start([reader, other], { cluster: createCluster() });
    await send(server, createReview());
    await Promise.all([server.server.close(), server.server.close()]);
    expectRedacted(server);
    expect(printLog(server)).to.include("no database").and.include("close() failed");
  });

  it("hides the message of a reconciler's error", async () => {
    const reconciler = definePlugin({
      name: "reconciler",
      reads: { "v1/secrets": (secret: unknown) => secret },
      reconcile: { resource: "v1/secrets", handle: ({ object }: { object: unknown }) => void parse(object) },
    } as never)();
    const server = await start([reconciler, createValidator(() => {})], {
      cluster: createCluster(),
    });
    await until("the reconciler has failed", () => printLog(server).includes("reconcile failed"));
    expectRedacted(server);
  });
});
