import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer, definePlugin } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { registerServer, startControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, describe, it } from "mocha";
import { until } from "../../../packages/core/test/servers.ts";
import { formatTree, type ReceivedSpan, setEnv, startReceiver } from "../test/receiver.ts";
import { withTracing } from "./with-tracing.ts";

const mayReadSecrets = definePlugin({
  name: "may-read-secrets",
  validate: {
    on: { "v1/configmaps": ["CREATE"] },
    async handle({ namespace }, { can, deny }) {
      if (!(await can({ verb: "get", resource: "v1/secrets", namespace }))) deny("you may not read Secrets");
    },
  },
});

describe("withTracing with a real API server", () => {
  const cleanups: (() => unknown)[] = [];
  after(async () => {
    for (const cleanup of cleanups.reverse()) await cleanup();
  });

  it("continues the API server's trace down to a plugin's call to the cluster", async () => {
    const receiver = await startReceiver();
    const folder = await mkdtemp(join(tmpdir(), "gatewright-tracing-"));
    cleanups.push(receiver.close, () => rm(folder, { recursive: true }));
    const file = join(folder, "tracing.json");
    const tracing = {
      apiVersion: "apiserver.config.k8s.io/v1beta1",
      kind: "TracingConfiguration",
      endpoint: receiver.grpcAddress,
      samplingRatePerMillion: 1_000_000,
    };
    await writeFile(file, JSON.stringify(tracing));
    const plane = await startControlPlane({
      controllerManager: false,
      apiServerArgs: [`--tracing-config-file=${file}`],
    });
    const unset = setEnv({
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://${receiver.grpcAddress}`,
      OTEL_EXPORTER_OTLP_PROTOCOL: "grpc",
    });
    cleanups.push(() => plane.stop(), unset);
    const server = await createServer(
      withTracing({
        webhooks: { "configmaps.example.com": { plugins: [mayReadSecrets()] } },
        cluster: () => connectCluster({ kubeconfig: plane.kubeconfig }),
        port: 0,
        host: "127.0.0.1",
        log: "silent",
        tls: { development: { folder } },
        shutdown: { gracePeriodSeconds: 0 },
      }),
    );
    cleanups.push(() => server.close());
    await registerServer(plane, server);

    // The first review opens the connections. It would make the printed times untypical.
    await plane.kubectl(["create", "configmap", "first", "--dry-run=server"]);
    const created = await plane.kubectl(["create", "configmap", "shop", "--from-literal=password=hunter2"]);
    expect(created.stdout).to.contain("created");

    const { spans } = receiver;
    const findReview = () =>
      spans.find(
        ({ attributes }) =>
          attributes["gatewright.dry_run"] === false && attributes["gatewright.namespace"] === "default",
      );
    const getTrace = () => spans.filter(({ traceId }) => traceId === findReview()?.traceId);
    await until("both servers have exported their spans", () => getTrace().some(({ parentId }) => parentId === ""));
    const trace = getTrace();
    const describeSpan = ({ resource, name }: ReceivedSpan) => `[${String(resource["service.name"])}] ${name}`;
    // The README shows this output.
    console.log(
      formatTree(trace, "", (span) => `${describeSpan(span)}  ${span.milliseconds.toFixed(1)} ms`).join("\n"),
    );

    const ancestors: string[] = [];
    let span = trace.find(({ attributes }) => attributes["gatewright.verb"] === "create");
    for (; span !== undefined; span = trace.find(({ id }) => id === span?.parentId))
      ancestors.unshift(describeSpan(span));
    // The other spans of the API server differ between versions of Kubernetes.
    expect(ancestors).to.include("[apiserver] Create");
    expect(ancestors.slice(-3)).to.deep.equal([
      "[gatewright] validate configmaps.example.com",
      "[gatewright] plugin may-read-secrets",
      "[gatewright] create authorization.k8s.io/v1/subjectaccessreviews",
    ]);
    expect(receiver.exports.some(({ body }) => body.includes("hunter2"))).to.equal(false);
  });
});
