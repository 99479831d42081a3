// Tests what README.md promises about plugin errors, patches and restarts, against a real API server.
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer as createProxy } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { connect as connectTls } from "node:tls";
import { createServer, definePlugin, type Server } from "@gatewright/core";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { registerServer, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createAuthority } from "../../../../packages/core/test/test-authority.ts";
import { onPodCreate, pod } from "../pods.ts";
import { service, useTestBed, webhookName } from "../test-fixture.ts";

const broken = definePlugin({
  name: "broken",
  validate: {
    on: onPodCreate,
    handle() {
      throw new Error("the password is hunter2");
    },
  },
});
const denies = definePlugin({
  name: "denies",
  validate: {
    on: onPodCreate,
    handle: (_request, { deny }) => deny("not this one"),
  },
});
const scans = definePlugin({
  name: "scans",
  services: ["scanner"],
  validate: {
    on: onPodCreate,
    async handle(_request, { services }) {
      await services.scanner.json("/scan");
    },
  },
});
const addsLabel = definePlugin({
  name: "labels",
  mutate: {
    on: { "batch/v1/jobs": ["CREATE"] },
    handle({ object }) {
      object.metadata.labels = { seen: "yes" };
    },
  },
});

describe("as README.md guarantees, a server", () => {
  const bed = useTestBed();

  for (const [failurePolicy, exitCode] of [
    ["Fail", 1],
    ["Ignore", 0],
  ] as const) {
    it(`follows failurePolicy ${failurePolicy} if a plugin throws, without reporting a denial or leaking the error`, async () => {
      await bed.serve([broken()], { failurePolicy });
      const created = await bed.kubectl(["create", "-f", "-"], pod(failurePolicy.toLowerCase()));
      expect(created.exitCode, created.stderr).to.equal(exitCode);
      expect(created.stderr).not.to.include("denied").and.not.to.include("hunter2");
    });
  }

  it("fails the request by default if a plugin throws", async () => {
    await bed.serve([broken()]);
    const { stderr } = await bed.kubectl(["create", "-f", "-"], pod("default"));
    expect(stderr).to.include(`failed calling webhook "${webhookName}"`);
  });

  it("tells the user which service failed, and how", async () => {
    await bed.serve([{ plugin: scans(), services: { scanner: { url: "http://127.0.0.1:1" } } }]);
    const { exitCode, stderr } = await bed.kubectl(["create", "-f", "-"], pod("unscanned"));
    expect(exitCode).to.equal(1);
    expect(stderr).to.match(/service \\?"scanner\\?" cannot be reached \(ECONNREFUSED\)/);
  });

  it("still denies a request if another plugin throws", async () => {
    await bed.serve([broken(), denies()], { failurePolicy: "Ignore" });
    const { stderr } = await bed.kubectl(["create", "-f", "-"], pod("denied"));
    expect(stderr).to.include(`"${webhookName}" denied the request: not this one`);
  });

  it("keeps the exact values of fields that no plugin changes, even of large integers", async () => {
    await bed.serve([addsLabel()]);
    const template = { spec: { ...pod("").spec, restartPolicy: "Never" } };
    const spec = { activeDeadlineSeconds: 0, template };
    const body = JSON.stringify({ metadata: { name: "large" }, spec });
    const path = `/apis/batch/v1/namespaces/${bed.namespace}/jobs`;
    const { text } = await bed.plane.request(path, {
      // A JavaScript number can't hold 2^53 + 1, so insert it into the JSON text.
      body: body.replace('Seconds":0', 'Seconds":9007199254740993'),
    });
    expect(text).to.include('"seen":"yes"').and.include('"activeDeadlineSeconds":9007199254740993');
  });

  it("fails no request while its certificate is renewed and a new replica replaces the old one", async () => {
    const authority = await createAuthority();
    const cert = join(bed.cluster.folder, "tls.crt");
    const key = join(bed.cluster.folder, "tls.key");
    const renew = async () => {
      const hosts = [`${service.name}.${service.namespace}.svc`];
      const issued = await authority.issue({ hosts });
      await Promise.all([writeFile(cert, issued.cert), writeFile(key, issued.key)]);
      return new X509Certificate(issued.cert).fingerprint256;
    };
    const startReplica = (shutdown = {}) =>
      createServer({
        port: 0,
        log: "silent",
        tls: { files: { cert, key } },
        shutdown,
        webhooks: { [webhookName]: { plugins: [runAsNonRoot()], failurePolicy: "Fail" } },
      });
    await renew();
    const first = await startReplica();
    let newest: Server = first;
    // Like a Service, the proxy sends new connections to the ready replica.
    const proxy = createProxy((client) => {
      const server = connect(newest.port, "127.0.0.1");
      pipeline(client, server, client, () => undefined);
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    const { port } = proxy.address() as AddressInfo;
    const { caFile, endpoints, url } = first;
    const registered = await registerServer(
      bed.plane,
      { caFile, endpoints, url, port },
      { service, caBundle: authority.cert },
    );

    const responses = new Set<string>();
    let isOver = false;
    const write = async () => {
      const path = `/api/v1/namespaces/${bed.namespace}/pods?dryRun=All`;
      while (!isOver) {
        const { status, text } = await bed.plane.request(path, { body: pod("a") });
        responses.add(status === 201 ? "created" : text);
      }
    };
    const writes = Promise.all([write(), write(), write(), write()]);
    const renewed = await renew();
    await waitUntil(async () => (await getFingerprint(port)) === renewed, {
      what: "the new certificate",
      timeoutMs: 300_000,
    });
    // This replica ends after the last request, so it needs no grace period.
    newest = await startReplica({ gracePeriodSeconds: 0 });
    await first.close();
    isOver = true;
    await writes;
    await registered.unregister();
    await newest.close();
    proxy.close();
    expect([...responses]).to.deep.equal(["created"]);
  });
});

/** Returns the fingerprint of the certificate that a server sends. */
async function getFingerprint(port: number): Promise<string> {
  const socket = connectTls({ port, host: "127.0.0.1", rejectUnauthorized: false });
  await once(socket, "secureConnect");
  const { fingerprint256 } = socket.getPeerCertificate();
  socket.destroy();
  return fingerprint256;
}
