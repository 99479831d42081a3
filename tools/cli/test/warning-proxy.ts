import { once } from "node:events";
import { createServer, request } from "node:https";
import type { AddressInfo } from "node:net";
import type { ControlPlane } from "@gatewright/testing/control-plane";
import { createAuthority } from "../../../packages/core/test/test-authority.ts";

/** The text of the warning that the proxy adds. */
export const WARNING = 'the rule "a" has no effect';

/**
 * Starts a proxy to an API server, which adds a warning to each response about webhook configurations. Kubernetes 1.36
 * warns only about a name that a configuration file can't have.
 *
 * @returns the text of an administrator's kubeconfig for the proxy
 */
export async function startWarningProxy(plane: ControlPlane): Promise<{ kubeconfig: string; close(): void }> {
  const proxy = createServer(await (await createAuthority()).issue(), (incoming, outgoing) => {
    const { method, url = "", headers } = incoming;
    const forwarded = request(plane.url + url, { method, headers, ca: plane.ca }, (response) => {
      if (url.includes("webhookconfigurations")) outgoing.setHeader("warning", `299 - ${JSON.stringify(WARNING)}`);
      response.pipe(outgoing.writeHead(response.statusCode ?? 500, response.headers));
    });
    incoming.pipe(forwarded.on("error", () => outgoing.destroy()));
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const server = `https://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const name = "proxy";
  const kubeconfig = JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    "current-context": name,
    clusters: [{ name, cluster: { server, "insecure-skip-tls-verify": true } }],
    users: [{ name, user: { token: plane.token("admin") } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  });
  return { kubeconfig, close: () => proxy.close().closeAllConnections() };
}
