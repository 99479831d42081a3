import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { createWebhooks, definePlugin, type Logger } from "@gatewright/core";
import { type RecordedReview, withInspector } from "@gatewright/inspector";
import { expect } from "chai";
import { describe, it } from "mocha";
import { deniedPod } from "../test/sample-reviews.ts";

const { path, request } = deniedPod();

const noHostNetwork = definePlugin({
  name: "no-host-network",
  validate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object }, { deny }) {
      if (object.spec.hostNetwork) deny("host network is not allowed");
    },
  },
});

/** Starts webhooks with an inspector at `port`, and collects the messages of their log. */
async function start(port: number) {
  const messages: string[] = [];
  let inspectorPort: number | undefined;
  const write = (fields: { inspectorPort?: number }, message = "") => {
    messages.push(message);
    inspectorPort ??= fields.inspectorPort;
  };
  const log = { debug() {}, info: write, warn: write, error: write } as unknown as Logger;
  log.child = () => log;
  const options = { webhooks: { "pods.example.com": { plugins: [noHostNetwork()] } }, log };
  const webhooks = await createWebhooks(withInspector(options, port));
  return { messages, webhooks, inspectorPort };
}

describe("withInspector(options, port)", () => {
  it("says for each webhook why the API server wouldn't call it", async () => {
    const { webhooks, inspectorPort } = await start(0);
    const explain = async (namespace: string) => {
      const body = JSON.stringify({ ...request, namespace });
      const response = await fetch(`http://127.0.0.1:${inspectorPort}/api/explain`, { method: "POST", body });
      return (await response.json()) as { reason?: string }[];
    };
    const [called, [skipped]] = [await explain("shop"), await explain("kube-system")];
    await webhooks.close();
    expect(called).to.deep.equal([{ phase: "validate", webhook: "pods.example.com", answer: "called" }]);
    expect(skipped!.reason).to.include("the namespaceSelector excludes the namespace kube-system");
  });

  it("serves the server's reviews, and replays them without another entry in the list", async () => {
    const { webhooks, messages, inspectorPort } = await start(0);
    expect(messages).to.include("the inspector is listening on 127.0.0.1");
    await webhooks.review(path, request);
    const api = `http://127.0.0.1:${inspectorPort}/api`;
    const object = { ...request.object, spec: { containers: [] } };
    const body = JSON.stringify({ path, request: { ...request, object } });
    const response = await fetch(`${api}/review`, { method: "POST", body });
    const after = (await response.json()) as RecordedReview;
    expect(after.result).to.equal("allowed");
    expect(after.request.dryRun).to.equal(true);
    const events = (await fetch(`${api}/events`)).body?.pipeThrough(new TextDecoderStream());
    let shown = "";
    for await (const text of events ?? []) {
      shown += text;
      if (shown.includes('"review"')) break;
    }
    expect(shown.match(/"type":"review"/g)).to.have.length(1);
    await webhooks.close();
    expect(await fetch(api).catch((error: Error) => error.message)).to.equal("fetch failed");
  });

  it("reviews requests without an inspector if its port is in use", async () => {
    const other = createServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    const { webhooks, messages } = await start((other.address() as AddressInfo).port);
    expect(messages).to.include("failed to start the inspector; continuing without it");
    expect((await webhooks.review(path, request)).kind).to.equal("deny");
    await webhooks.close();
    other.close();
  });
});
