import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { ClusterError } from "@gatewright/core";
import { startTcpProxy } from "@gatewright/test-helpers";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { collect } from "../../test/collect.ts";
import { writeKubeconfig } from "../../test/kubeconfig.ts";
import { getSharedPlane, type SharedPlane } from "../../test/shared-control-plane.ts";
import { connectCluster } from "./connect-cluster.ts";

const configMaps = "v1/configmaps";

describe("a connection to a real API server", () => {
  let shared: SharedPlane;
  before(async () => {
    shared = await getSharedPlane();
  });
  const port = () => Number(new URL(shared.plane.url).port);

  /** Writes a kubeconfig of the admin that uses a local port for the API server. */
  async function writeProxyKubeconfig(proxyPort: number): Promise<string> {
    const { plane, makeFolder } = shared;
    const server = `https://127.0.0.1:${proxyPort}`;
    const cluster = { server, "certificate-authority": plane.caFile };
    return writeKubeconfig(await makeFolder(), { cluster, user: { token: plane.token("admin") } });
  }
  async function rejection(promise: Promise<unknown>): Promise<ClusterError> {
    const error = await promise.then(
      () => new Error("it did not reject"),
      (reason: unknown) => reason,
    );
    expect(error).to.be.instanceOf(ClusterError);
    return error as ClusterError;
  }

  it("reuses its connections for deletions", async () => {
    const cluster = await connectCluster({ kubeconfig: shared.plane.kubeconfig });
    let connections = 0;
    const count = () => void connections++;
    subscribe("undici:client:connected", count);
    try {
      for (let round = 0; round < 20; round++) {
        await rejection(cluster.delete(configMaps, "missing", { namespace: "default", uid: "1" }));
      }
    } finally {
      unsubscribe("undici:client:connected", count);
      await cluster.close();
    }
    expect(connections).to.be.within(1, 5);
  });

  it("applies keys and strings as given, although the API server parses YAML", async () => {
    const cluster = await connectCluster({ kubeconfig: shared.plane.kubeconfig });
    const units = Array.from({ length: 0x10000 }, (_, code) => String.fromCharCode(code));
    const texts = [
      units.filter((unit) => unit.isWellFormed()).join(" "),
      "a\u0085b",
      "\u007f",
      " \u2028 ",
      "\ufeff",
      "\u{1f600}\u{10ffff}",
      "\\ud800",
      '":',
      "<<",
      "a\ud800",
      "b\\\udc00",
      "null",
      "~",
      "1e3",
      "\u0085".repeat(200),
      ...[1_021, 1_022, 1_023].map((length) => "k".repeat(length)),
    ];
    // A ControllerRevision stores any data.
    const data = { keys: Object.fromEntries(texts.map((text) => [text, text])), n: [1e21, 1e-7] };
    const write = async (verb: "create" | "apply") => {
      const metadata = { name: `characters-${verb}`, namespace: "default" };
      const object = {
        apiVersion: "apps/v1",
        kind: "ControllerRevision",
        metadata,
        revision: 1,
        data,
      };
      const options = { fieldManager: "test" };
      const stored = await cluster[verb]("apps/v1/controllerrevisions", object, options);
      return (stored as typeof object).data;
    };
    try {
      const applied = await write("apply");
      const wellFormed = texts.map((text) => text.toWellFormed());
      expect(applied.keys).to.deep.equal(Object.fromEntries(wellFormed.map((text) => [text, text])));
      expect(applied.n).to.deep.equal((await write("create")).n);
    } finally {
      await cluster.close();
    }
  });

  it("handles calls while 20 watches are open, and ends the watches in close()", async () => {
    const cluster = await connectCluster({ kubeconfig: shared.plane.kubeconfig });
    const { resourceVersion } = await cluster.list(configMaps);
    const options = { resourceVersion, timeoutSeconds: 60, signal: new AbortController().signal };
    const watches = await Promise.all(Array.from({ length: 20 }, () => cluster.watch(configMaps, options)));
    await cluster.list(configMaps);
    await cluster.close();
    for (const watch of watches) {
      const error = await rejection(collect(watch));
      expect(error.message).to.match(/the connection to the cluster is closed$/);
    }
  });

  it("rejects calls after timeoutMs while the network drops all packets, and works again afterwards", async () => {
    await using proxy = await startTcpProxy(port());
    const cluster = await connectCluster({ kubeconfig: await writeProxyKubeconfig(proxy.port) });
    proxy.blackHole();
    const options = { timeoutMs: 200 };
    const errors = await Promise.all(Array.from({ length: 20 }, () => rejection(cluster.list(configMaps, options))));
    for (const error of errors) expect(error).to.include({ status: 0, reason: "Timeout" });
    proxy.forward();
    expect((await cluster.list("v1/namespaces")).items).not.to.deep.equal([]);
    await cluster.close();
  });
});
