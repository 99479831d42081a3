import type { AddressInfo } from "node:net";
import { Registry } from "@prometheus-io/client";
import { expect } from "chai";
import { describe, it } from "mocha";
import { plugin } from "../../../test/reviews.ts";
import { getPlain, useServers } from "../../../test/servers.ts";
import { closeNow } from "../../server/shutdown.ts";
import { listenForMetrics } from "./metrics-listener.ts";

describe("listenForMetrics(registry, address, onError): Promise<Server>", () => {
  const start = useServers();

  it("handles only GET and HEAD of /metrics, in plain HTTP", async () => {
    const server = await start([plugin("one", { validate() {} })]);
    const url = `http://127.0.0.1:${server.server.metricsPort}`;
    const statusOf = async (path: string, method?: string) => (await getPlain(url + path, method)).status;
    expect(await statusOf("/metrics?name[]=x")).to.equal(200);
    expect(await statusOf("/metrics", "HEAD")).to.equal(200);
    expect(await statusOf("/metrics", "POST")).to.equal(405);
    expect(await statusOf("/healthz")).to.equal(404);
    expect(await statusOf("/")).to.equal(404);
  });

  it("returns 500 and calls onError if the metrics cannot be collected", async () => {
    const reported: unknown[] = [];
    const error = new Error("broken");
    const broken = Object.assign(new Registry(), { metrics: () => Promise.reject(error) });
    const address = { port: 0, host: "127.0.0.1" };
    const server = await listenForMetrics(broken, address, (thrown) => reported.push(thrown));
    try {
      const { port } = server.address() as AddressInfo;
      const response = await getPlain(`http://127.0.0.1:${port}/metrics`);
      expect(response).to.include({ status: 500, body: "internal error" });
      expect(reported).to.deep.equal([error]);
    } finally {
      await closeNow(server);
    }
  });
});
