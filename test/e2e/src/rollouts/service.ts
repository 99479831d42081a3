import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { Agent, createServer, request } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import type { Server } from "@gatewright/core";
import { toPlainPath } from "@gatewright/core/config";

type Replica = Pick<Server, "url">;

/** Selects the replica for one webhook call. The call waits until the result resolves. */
export type Router = (path: string) => Replica | Promise<Replica>;

/** Stands in for the Service, which can send each webhook call to any replica. Here, the test decides. */
export interface Service {
  readonly url: string;
  /** The routers by the name of the reviewed object. */
  readonly routers: Map<string, Router>;
  isReady(replica: Replica): Promise<boolean>;
  close(): void;
}

/** @param defaultRouter - routes calls for all other objects, such as the reachability check's */
export async function startService(
  tls: { cert: string; key: string; ca: string },
  defaultRouter: Router,
): Promise<Service> {
  const routers = new Map<string, Router>();
  const agent = new Agent({ ca: tls.ca, keepAlive: true });
  const call = async (replica: Replica, path: string, body?: string) => {
    const options = body === undefined ? {} : { method: "POST", headers: { "Content-Type": "application/json" } };
    const outgoing = request(replica.url + path, { agent, ...options }).end(body);
    const [response] = await once(outgoing, "response");
    return response as IncomingMessage;
  };
  const forward = async (incoming: IncomingMessage, outgoing: ServerResponse) => {
    const { url = "" } = incoming;
    const body = await text(incoming);
    const router = routers.get(JSON.parse(body).request.name) ?? defaultRouter;
    const response = await call(await router(toPlainPath(url.replace(/\?.*/, ""))), url, body);
    outgoing.writeHead(response.statusCode ?? 502, { "Content-Type": response.headers["content-type"] });
    await pipeline(response, outgoing);
  };
  // Never close an idle connection, because the API server may be reusing it at that moment.
  const proxy = createServer({ ...tls, keepAliveTimeout: 0 }, (incoming, outgoing) => {
    forward(incoming, outgoing).catch(() => outgoing.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return {
    url: `https://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    routers,
    isReady: async (replica) => (await text(await call(replica, "/readyz"))) === "ok",
    close() {
      proxy.close().closeAllConnections();
      agent.destroy();
    },
  };
}
