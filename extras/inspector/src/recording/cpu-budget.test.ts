import { mock } from "node:test";
import { createWebhooks, definePlugin } from "@gatewright/core";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { deniedPod } from "../../test/sample-reviews.ts";
import type { RecordedReview } from "../protocol/recorded-review.ts";
import { recordReviews } from "./record-reviews.ts";

const { path, request } = deniedPod();

describe("the CPU budget of recordReviews", () => {
  afterEach(() => mock.restoreAll());

  /** Starts webhooks that deny the requests whose uid starts with "denied". The budget never refills. */
  async function start({ recordingMs = 100, hasBudget = true } = {}) {
    mock.method(performance, "eventLoopUtilization", () => ({ idle: 0, active: 0 }));
    mock.method(process, "cpuUsage", () => ({ user: recordingMs * 1_000, system: 0 }));
    const plugin = definePlugin({
      name: "by-uid",
      validate: {
        on: { "v1/pods": ["CREATE"] },
        async handle({ uid }, { deny, log }) {
          await Promise.resolve();
          log.debug("checked");
          if (log.isLevelEnabled?.("debug")) seen.debugCalls += 1;
          if (uid.startsWith("denied")) deny("no");
        },
      },
    });
    const seen = { reviews: [] as RecordedReview[], skipped: 0, debugCalls: 0 };
    const budget = { isExempt: (id: string) => id.includes("replay"), onSkipped: () => void (seen.skipped += 1) };
    const options = { webhooks: { "pods.example.com": { plugins: [plugin()] } }, log: "silent" as const };
    const webhooks = await createWebhooks(
      recordReviews(options, (review) => seen.reviews.push(review), hasBudget ? budget : undefined),
    );
    const review = (uid: string) => webhooks.review(path, { ...request, uid });
    const send = async (prefix: string, count = 1) => {
      for (let index = 0; index < count; index++) await review(`${prefix}-${index}`);
    };
    return { seen, review, send, [Symbol.asyncDispose]: () => webhooks.close() };
  }

  it("counts each allowed review that it skips, and records a denial after a burst in full", async () => {
    await using server = await start();
    await server.send("allowed", 800);
    await server.send("denied");
    const { reviews, skipped } = server.seen;
    expect([reviews.length, skipped]).to.deep.equal([4, 797]);
    expect(reviews[3]).to.deep.include({ findings: [{ plugin: "by-uid", kind: "denial", message: "no" }] });
    expect(reviews[3]?.request.object).to.deep.equal(request.object);
    expect(reviews[3]?.plugins[0]?.log).to.have.length(1);
  });

  it("doesn't make a plugin compute debug lines for the reviews that it skips", async () => {
    await using server = await start();
    await server.send("allowed", 100);
    expect([server.seen.reviews.length, server.seen.debugCalls]).to.deep.equal([3, 3]);
  });

  it("limits concurrent reviews too, and names the load as the reason for a shortened denial", async () => {
    await using server = await start({ recordingMs: 300 });
    await Promise.all(["denied-1", "denied-2", "allowed", "denied-3"].map(server.review));
    expect(server.seen.reviews.map(({ shortenedFor }) => shortenedFor)).to.deep.equal([undefined, undefined, "load"]);
    expect(server.seen.skipped).to.equal(1);
  });

  it("stops observing the handlers under a load that doesn't end, and still lists a denial", async () => {
    await using server = await start();
    await server.send("allowed", 13_000);
    await server.send("denied");
    expect(server.seen.reviews.at(-1)).to.deep.include({ result: "denied", shortenedFor: "load", plugins: [] });
  });

  it("records an exempt review when the budget is used up", async () => {
    await using server = await start({ recordingMs: 300 });
    await server.send("denied", 3);
    await server.send("replay");
    expect(server.seen.reviews.at(-1)?.request).to.deep.include({ uid: "replay-0", object: request.object });
  });

  it("records every review if there is no budget", async () => {
    await using server = await start({ hasBudget: false });
    await server.send("allowed", 100);
    expect(server.seen.reviews).to.have.length(100);
  });
});
