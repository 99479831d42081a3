import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach } from "mocha";

/** Calls the service for a Pod's first image. The variables `image` and `context` are in scope. */
export const SCAN = 'await context.services.scanner.json("/scan", { query: { image } })';

export interface ProjectOptions {
  /** The handler's code. @default denies an image with critical findings */
  readonly body?: string;
  readonly phase?: "mutate" | "validate";
  readonly entry?: object;
  readonly webhook?: object;
}

/** Returns the files of a project whose plugin `scan` calls the service `scanner`, which refuses connections. */
export function createServiceProject(options: ProjectOptions = {}): Record<string, string> {
  const { body = `if ((${SCAN}).critical) context.deny(image + " failed the scan");`, phase = "validate" } = options;
  const plugins = [{ plugin: "./scan.mjs", services: { scanner: { url: "http://127.0.0.1:1" } }, ...options.entry }];
  return {
    "gatewright.yaml": JSON.stringify({ webhooks: { "a.example.com": { plugins, ...options.webhook } } }),
    "scan.mjs": `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
export default definePlugin({
  name: "scan",
  services: ["scanner"],
  ${phase}: {
    on: { "v1/pods": ["CREATE"] },
    sideEffects: "NoneOnDryRun",
    async handle(request, context) {
      const { image } = request.object.spec.containers[0];
      ${body}
    },
  },
});`,
  };
}

export const createPod = (name: string, image = "app:1") => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace: "shop" },
  spec: { containers: [{ name: "a", image }] },
});

type Respond = (response: ServerResponse, image: string | null) => void;

/** Returns a function that starts an HTTP service on loopback, until the end of the test. */
export function useServices(): (respond: Respond) => Promise<{ url: string; requests: IncomingMessage[] }> {
  const servers: Server[] = [];
  afterEach(() => {
    for (const server of servers.splice(0)) server.close().closeAllConnections();
  });
  return async (respond) => {
    const requests: IncomingMessage[] = [];
    const server = createServer((request, response) => {
      requests.push(request);
      respond(response, new URLSearchParams(request.url?.split("?")[1]).get("image"));
    });
    servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
  };
}
