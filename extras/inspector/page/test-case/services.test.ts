import { runInThisContext } from "node:vm";
import { createWebhooks, type Enforcement } from "@gatewright/core";
import { recordReviews } from "@gatewright/inspector";
import { admit, creates } from "@gatewright/testing";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import { startEchoService } from "../../test/echo-service.ts";
import { createTestCases } from "./test-case.ts";

const PATH = "/validate/pods.example.com";

const toRequest = (name: string) => creates({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec: {} });

describe("the inspector with a plugin that calls a service", () => {
  let service: Awaited<ReturnType<typeof startEchoService>>;
  before(async () => {
    service = await startEchoService();
  });
  after(() => service[Symbol.asyncDispose]());

  async function record(request: RecordedReview["request"], enforcement: Enforcement = "enforce") {
    const reviews: RecordedReview[] = [];
    const webhooks = { "pods.example.com": { enforcement, plugins: [service.entry] } };
    const server = await createWebhooks(recordReviews({ webhooks, log: "silent" }, (review) => reviews.push(review)));
    await server.review(PATH, request).finally(() => server.close());
    return reviews[0] ?? expect.fail("nothing was recorded");
  }
  const copy = async (name: string) =>
    createTestCases(await record(toRequest(name)), (_path, request) => record({ ...request, dryRun: true }));

  for (const enforcement of ["enforce", "warn"] as const) {
    it(`records which service failed and how, but no token, with enforcement: ${enforcement}`, async () => {
      for (const [name, failure] of Object.entries(service.failures)) {
        const review = await record(toRequest(name), enforcement);
        expect(review.findings[0]?.message).to.contain(`GW_SERVICE: ${failure}`);
        expect(review.plugins[0]?.log).to.have.length(2);
        expect(JSON.stringify(review)).not.to.contain(service.token);
      }
    });
  }

  it("copies a case that names the mocks that it needs", async () => {
    const { code, reasons } = await copy("ok");
    expect(reasons).to.deep.equal([]);
    expect(code).to.contain("needs mocks in services: scanner\n").and.not.contain(service.token);
    const [{ request, message }] = runInThisContext(`(creates) => [${code}]`)(creates);
    const { status } = await admit([service.entry.plugin], request, { services: { scanner: () => 1 } });
    expect(status?.message).to.contain(message);
  });

  it("says why a failure of the service has no case", async () => {
    const { code, reasons } = await copy("401");
    expect(code).to.equal("");
    expect(reasons[0]).to.contain("a service that is down");
  });
});
