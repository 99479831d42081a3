import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { request } from "node:https";
import { join } from "node:path";
import { createServer, type Server } from "@gatewright/core";
import { silentLogger } from "@gatewright/core/diagnostics";
import { loadConfigFile } from "@gatewright/server";
import { startTcpProxy, type TcpProxy } from "@gatewright/test-helpers";
import { type ControlPlane, registerServer, startControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { stringify } from "yaml";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const service = { namespace: "default", name: "hook" };

describe("gatewright certs create-client, with a real API server", () => {
  const folder = useConfigurationFolder();
  let plane: ControlPlane;
  let server: Server;
  let proxy: TcpProxy;
  before(async () => {
    // The API server's configuration names the Service's port, and the server needs the CA that comes with it.
    proxy = await startTcpProxy();
    const { port } = proxy;
    await folder.write("names.yaml", stringify({ registration: { service: { name: service.name, port } } }));
    const out = join(folder.path(), "apiserver");
    const terminal = createTestTerminal({ cwd: folder.path() });
    const args = ["certs", "create-client", "-c", "names.yaml", "--output-dir", out, "--path", out];
    expect(await runGatewright([...args, "--namespace", service.namespace], terminal), terminal.err()).to.equal(0);

    plane = await startControlPlane({
      controllerManager: false,
      admissionControlConfig: join(out, "admission.yaml"),
    });
    const rest = stringify({
      port: 0,
      host: "127.0.0.1",
      tls: { development: { folder: "tls", hosts: ["hook.default.svc", "127.0.0.1"] } },
      webhooks: {
        "pods.example.com": { plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }] },
      },
    });
    const file = await folder.write("gatewright.yaml", terminal.out() + rest);
    server = await createServer({
      ...(await loadConfigFile(file, { importPlugin: (name) => import(name) })),
      log: silentLogger,
      shutdown: { gracePeriodSeconds: 0 },
    });
    proxy.target = server.port;
    await registerServer(plane, { ...server, port }, { service });
  });
  after(async () => {
    await server?.close();
    await proxy?.close();
    await plane?.stop();
  });

  it("lets the API server call mutators and validators", async () => {
    const create = (securityContext: object) =>
      plane.request("/api/v1/namespaces/default/pods?dryRun=All", {
        body: {
          metadata: { name: "a" },
          spec: { securityContext, containers: [{ name: "a", image: "a" }] },
        },
      });
    const { status, body } = await create({});
    expect(status, body.message).to.equal(201);
    expect(body.spec.securityContext.runAsNonRoot).to.equal(true);
    const denied = await create({ runAsNonRoot: true, runAsUser: 0 });
    expect(denied.status).to.equal(403);
    expect(denied.body.message).to.include('"pods.example.com" denied the request');
  });

  it("returns 403 to clients without the certificate, but not to probes", async () => {
    const ca = await readFile(server.caFile ?? "", "utf8");
    const call = async (method: string, path: string) => {
      const sent = request(`${server.url}${path}`, { ca, method, agent: false }).end();
      const [response] = await once(sent, "response");
      response.resume();
      return response.statusCode as number;
    };
    expect(await call("POST", "/validate/pods.example.com")).to.equal(403);
    expect(await call("POST", "/mutate/pods.example.com")).to.equal(403);
    expect(await call("GET", "/healthz")).to.equal(200);
    expect(await call("GET", "/readyz")).to.equal(200);
  });
});
