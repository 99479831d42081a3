import { on, once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { mock } from "node:test";
import { createWebhooks, definePlugin } from "@gatewright/core";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { creates } from "@gatewright/testing";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { defineConfig } from "../index.ts";

describe("cluster.timeoutMs", () => {
  const createFolder = useConfigFolders();
  // An API server that accepts the connection, and then stops responding.
  const apiServer = createServer((request, response) => void (request.url === "/version" && response.end("{}")));
  before(() => once(apiServer.listen(0, "127.0.0.1"), "listening"));
  afterEach(() => mock.timers.reset());
  after(() => {
    apiServer.closeAllConnections();
    return once(apiServer.close(), "close");
  });

  it("limits a plugin's calls", async () => {
    const folder = await createFolder({
      kubeconfig: JSON.stringify({
        clusters: [{ name: "a", cluster: { server: `http://127.0.0.1:${(apiServer.address() as AddressInfo).port}` } }],
        contexts: [{ name: "a", context: { cluster: "a" } }],
        "current-context": "a",
      }),
    });
    const request = creates({ apiVersion: "v1", kind: "Pod", metadata: { name: "web", namespace: "shop" } });
    let errors: string[] = [];
    const caller = definePlugin({
      name: "caller",
      reads: { "v1/configmaps": { cache: false } },
      validate: {
        on: { "v1/pods": ["CREATE"] },
        async handle(_request, { cluster, can }) {
          const calls: Promise<unknown>[] = [
            cluster.get("v1/configmaps", "a", { namespace: "shop" }),
            can({ verb: "get", resource: "v1/secrets" }),
          ];
          errors = await Promise.all(calls.map((call) => call.then(String, String)));
        },
      },
    });
    const kubeconfig = join(folder, "kubeconfig");
    // Stop the timers, because the timeout also applies to the startup.
    mock.timers.enable({ apis: ["setTimeout"] });
    const cluster = { kubeconfig, timeoutMs: 2_000 };
    const webhooks = await createWebhooks(
      defineConfig({ webhooks: { "a.example.com": { plugins: [caller()] } }, cluster, log: "silent" }),
    );
    try {
      const requests = on(apiServer, "request");
      const reviewed = webhooks.review("/validate/a.example.com", request);
      await requests.next();
      await requests.next();
      mock.timers.tick(2_000);
      await reviewed;
    } finally {
      await webhooks.close();
    }
    expect(errors).to.have.length(2);
    for (const error of errors) expect(error).to.include("no complete response within 2 s");
  });
});
