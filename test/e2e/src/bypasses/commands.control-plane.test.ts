import { execFile } from "node:child_process";
import { delimiter, dirname } from "node:path";
import { createServer, type Server } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { creates } from "@gatewright/testing";
import { findControlPlane, type InstalledWebhooks, registerServer } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { type Cluster, createNamespace, getSharedCluster } from "../shared-control-plane.ts";
import { getDevelopmentTls } from "../test-fixture.ts";
import { type Example, type Manifest, withMetadata } from "./example.ts";
import { examples, getName, listCommands, runTester } from "./examples.ts";
import { throwingExamples } from "./throws.ts";

/** A plugin with or without its bypass. Its webhook reviews only this namespace. */
interface Twin {
  namespace: string;
  webhook: string;
}

describe("the commands that PluginTester prints", () => {
  const twins = new Map<string, Twin>();
  let cluster: Cluster;
  let env: NodeJS.ProcessEnv;
  let server: Server | undefined;
  let registration: InstalledWebhooks | undefined;

  const getWebhook = (example: Example, hasBypass: boolean) =>
    `${getName(example)}.${hasBypass ? "bypass" : "fixed"}.example.com`;
  const getTwin = (example: Example, hasBypass: boolean) => twins.get(getWebhook(example, hasBypass)) as Twin;

  before("serve each twin in its own namespace", async () => {
    cluster = await getSharedCluster();
    const { kubeconfig } = cluster.plane;
    const { kubectl } = await findControlPlane();
    env = { ...process.env, KUBECONFIG: kubeconfig, PATH: `${dirname(kubectl)}${delimiter}${process.env["PATH"]}` };
    const webhooks = await Promise.all(
      examples.flatMap((example) =>
        [true, false].map(async (hasBypass) => {
          const [webhook, namespace] = [getWebhook(example, hasBypass), await createNamespace(cluster.plane)];
          twins.set(webhook, { webhook, namespace });
          const namespaceSelector = { matchLabels: { "kubernetes.io/metadata.name": namespace } };
          return [webhook, { plugins: [example.define(hasBypass)()], namespaceSelector }] as const;
        }),
      ),
    );
    server = await createServer({
      port: 0,
      log: "silent",
      tls: getDevelopmentTls(cluster),
      shutdown: { gracePeriodSeconds: 0 },
      cluster: () => connectCluster({ kubeconfig }),
      webhooks: Object.fromEntries(webhooks),
    });
    registration = await registerServer(cluster.plane, server);
  });

  after(async () => {
    await registration?.unregister();
    await server?.close();
  });

  function getPath(object: Manifest, { namespace }: Twin): string {
    const { group, version, resource } = creates(object).resource;
    return `${group ? `/apis/${group}` : "/api"}/${version}/namespaces/${namespace}/${resource}`;
  }

  async function create(object: Manifest, twin: Twin): Promise<void> {
    const { status, text } = await cluster.plane.request(getPath(object, twin), { body: object });
    expect(status, text).to.equal(201);
  }

  /** Checks that the author's cases hold in a real cluster. A Pod that must not be deleted stays, under another name. */
  async function checkCases({ allowed, denied, operation, patch }: Example, twin: Twin): Promise<void> {
    const path = getPath(denied, twin);
    if (operation === "UPDATE") {
      const name = `${allowed.metadata.name}-case`;
      await create(withMetadata(allowed, { name }), twin);
      const { body } = await cluster.plane.request(`${path}/${name}`, {
        method: "PUT",
        body: withMetadata(denied, { name }),
      });
      return void expect(body.message).to.include(`"${twin.webhook}" denied the request`);
    }
    const send = async (object: Manifest) => {
      if (operation !== "DELETE") return cluster.plane.request(`${path}?dryRun=All`, { body: object });
      const name = `${object.metadata.name}-case`;
      await create(withMetadata(object, { name }), twin);
      return cluster.plane.request(`${path}/${name}`, { method: "DELETE" });
    };
    const [first, second] = [await send(allowed), await send(denied)];
    expect(first.status, first.text).to.be.below(300);
    if (patch === undefined) expect(second.body.message).to.include(`"${twin.webhook}" denied the request`);
    for (const { path: pointer, value } of patch ?? []) {
      expect(second.body).to.have.nested.property(pointer.slice(1).replaceAll("/", "."), value);
    }
  }

  async function isRuleViolated({ denied, operation, isForbidden }: Example, twin: Twin): Promise<boolean> {
    const items: Manifest[] = (await cluster.plane.request(getPath(denied, twin))).body.items;
    if (operation === "DELETE") return !items.some(({ metadata }) => metadata.name === denied.metadata.name);
    return items.some((item) => isForbidden?.(item));
  }

  /** Follows the message for the plugin with the bypass, in the namespace of a twin. Returns the commands' errors. */
  async function runPrintedCommands(example: Example, twin: Twin): Promise<string[]> {
    const { allowed } = example;
    const message = (await runTester(example, true, twin.namespace)).join("\n");
    expect(listCommands(message), message).to.have.lengthOf.at.least(1);
    await checkCases(example, twin);
    if (message.includes(`can create the allowed ${allowed.kind} "${allowed.metadata.name}"`))
      await create(allowed, twin);
    // For a DELETE, the first command creates the Pod.
    if (example.operation !== "DELETE")
      expect(await isRuleViolated(example, twin), "before the commands").to.equal(false);
    const errors: string[] = [];
    for (const command of listCommands(message)) {
      const error = await new Promise<Error | null>((resolve) => execFile("bash", ["-c", command], { env }, resolve));
      errors.push(error?.message ?? "");
    }
    return errors;
  }

  for (const example of examples) {
    const { bypass } = example;
    const twin = (hasBypass: boolean) => getTwin(example, hasBypass);
    describe(`${getName(example)}: ${bypass}`, () => {
      if (throwingExamples.includes(example)) {
        it("fail with the error of the plugin", async () => {
          const errors = await runPrintedCommands(example, twin(true));
          // For a DELETE, the first command creates the object.
          for (const error of getName(example) === "no-frozen" ? errors.slice(1) : errors) {
            expect(error).to.include(`failed calling webhook "${twin(true).webhook}"`);
            expect(error.replaceAll("\\", "")).to.include(`plugin "${getName(example)}" failed`);
          }
        });

        it("get a response from the fixed plugin", async () => {
          for (const error of await runPrintedCommands(example, twin(false))) {
            // A plugin that requires the missing field denies the object.
            if (example.requiresField) expect(error).to.include(`"${twin(false).webhook}" denied the request`);
            else expect(error).to.equal("");
          }
        });
      } else {
        const limit = example.closedInMinor ? ` before Kubernetes 1.${example.closedInMinor}` : "";
        it(`reach the forbidden state${limit}`, async () => {
          const isClosed = Number(cluster.plane.version.split(".")[1]) >= (example.closedInMinor ?? Infinity);
          for (const error of await runPrintedCommands(example, twin(true))) {
            if (isClosed) expect(error).to.include(`"${twin(true).webhook}" denied the request`);
            else expect(error).to.equal("");
          }
          expect(await isRuleViolated(example, twin(true))).to.equal(!isClosed);
        });

        it("are denied by the fixed plugin", async () => {
          const errors = await runPrintedCommands(example, twin(false));
          const failures = errors.filter((error) => error !== "");
          if (example.deniedCommands === undefined) expect(failures).to.deep.equal(errors.slice(-1));
          else expect(failures).to.have.lengthOf(example.deniedCommands);
          for (const error of failures) expect(error).to.include(`"${twin(false).webhook}" denied the request`);
          expect(await isRuleViolated(example, twin(false))).to.equal(false);
        });
      }
    });
  }
});
