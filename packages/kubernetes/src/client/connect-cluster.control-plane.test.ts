import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { TLSSocket } from "node:tls";
import type { ClusterConnection, ClusterError } from "@gatewright/core";
import { KubeConfig } from "@kubernetes/client-node";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { startConnectProxy } from "../../test/connect-proxy.ts";
import { writeKubeconfig } from "../../test/kubeconfig.ts";
import { getSharedPlane, type SharedPlane } from "../../test/shared-control-plane.ts";
import { connectCluster } from "./connect-cluster.ts";

describe("connectCluster({ kubeconfig }), with a real API server", () => {
  let shared: SharedPlane;
  before(async () => {
    shared = await getSharedPlane();
  });

  /** Connects as alice, with these fields in the kubeconfig. */
  async function connect(cluster: object, user: object = {}): Promise<ClusterConnection> {
    const { plane } = shared;
    const kubeconfig = await writeKubeconfig(await shared.makeFolder(), {
      cluster: { server: plane.url, "certificate-authority": plane.caFile, ...cluster },
      user: { token: plane.token("alice"), ...user },
    });
    return connectCluster({ kubeconfig });
  }
  const failure = (connecting: Promise<ClusterConnection>): Promise<ClusterError> =>
    connecting.then(
      () => expect.fail("the client connected"),
      (error: ClusterError) => error,
    );

  it("accepts a KubeConfig of @kubernetes/client-node", async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile(shared.plane.kubeconfigFor("bob"));
    const cluster = await connectCluster({ kubeconfig });
    expect(await cluster.username()).to.equal("bob");
    await cluster.close();
  });

  it("names the kubeconfig's context if the API server rejects the token", async () => {
    const error = await failure(connect({}, { token: "a token of nobody's" }));
    expect(error).to.include({ status: 401, reason: "Unauthorized" });
    expect(error.message).to.match(
      /^context "here" of .*: 401 Unauthorized: Unauthorized\. The token or certificate may have expired: log in again$/,
    );
  });

  it("verifies the API server's certificate against tls-server-name", async () => {
    const error = await failure(connect({ "tls-server-name": "elsewhere.example.com" }));
    expect(error.message).to.contain("Host: elsewhere.example.com. is not in the cert's altnames");
    await (await connect({ "tls-server-name": "kubernetes.default.svc" })).close();
  });

  it("verifies the certificate against an IP address in tls-server-name, without sending it as SNI", async () => {
    // Node.js rejects an IP address as SNI.
    const names: unknown[] = [];
    const onConnected = (message: unknown) => names.push((message as { socket: TLSSocket }).socket.servername);
    subscribe("undici:client:connected", onConnected);
    try {
      await (await connect({ "tls-server-name": "127.0.0.1" })).close();
    } finally {
      unsubscribe("undici:client:connected", onConnected);
    }
    expect(names).not.to.be.empty;
    expect(names).not.to.include("127.0.0.1");
    const error = await failure(connect({ "tls-server-name": "192.0.2.1" }));
    expect(error.message).to.contain("IP: 192.0.2.1 is not in the cert's list");
  });

  it("connects through the proxy in proxy-url", async () => {
    await using proxy = await startConnectProxy();
    await (await connect({ "proxy-url": proxy.url })).close();
    expect(proxy.targets).to.include(new URL(shared.plane.url).host);
  });

  it("impersonates a user with uid, groups and extra fields", async () => {
    const extra = { "example.com/team": ["a"] };
    const as = { as: "carol", "as-uid": "4711", "as-groups": ["one", "two"] };
    const token = shared.plane.token("admin");
    const cluster = await connect({}, { token, ...as, "as-user-extra": extra });
    const review = { apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview", metadata: {} };
    const resource = "authentication.k8s.io/v1/selfsubjectreviews";
    const { status } = await cluster.create(resource, review, { fieldManager: "test" });
    const groups = ["one", "two", "system:authenticated"];
    expect(status).to.deep.include({ userInfo: { username: "carol", uid: "4711", groups, extra } });
    await cluster.close();
  });
});
