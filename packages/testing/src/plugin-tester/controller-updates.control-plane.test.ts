import { definePlugin, hasChanged } from "@gatewright/core";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { runSuite } from "../../test/run-suite.ts";
import { type ServedPlane, startServedPlane } from "../../test/served-control-plane.ts";
import { creates } from "../admission/requests.ts";

const STRATEGIES = ["always", "on-create", "if-changed"] as const;
type Strategy = (typeof STRATEGIES)[number];

/** Overwrites an immutable field of the Pods that have the strategy as a label. */
const dropAll = (strategy: Strategy) =>
  definePlugin({
    name: strategy,
    mutate: {
      on: { "v1/pods": strategy === "on-create" ? ["CREATE"] : ["CREATE", "UPDATE"] },
      handle(request) {
        const { metadata, spec } = request.object;
        if (metadata.labels?.["strategy"] !== strategy) return;
        const isChanged = hasChanged(request, (pod) =>
          pod.spec.containers?.map(({ securityContext }) => securityContext?.capabilities?.drop),
        );
        if (strategy === "if-changed" && !isChanged) return;
        for (const container of spec.containers ?? []) {
          container.securityContext ??= {};
          container.securityContext.capabilities ??= {};
          container.securityContext.capabilities.drop = ["ALL"];
        }
      },
    },
  });

const pod = (name: string, strategy?: Strategy, image = "web:1") => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace: "default", labels: { ...(strategy && { strategy }) } },
  spec: { containers: [{ name: "web", image, securityContext: { capabilities: { drop: ["NET_RAW"] } } }] },
});

async function getFailures(strategy: Strategy): Promise<string> {
  const patches = [{ request: creates(pod("a", strategy)), object() {} }];
  const results = await runSuite(dropAll(strategy), { allows: [creates(pod("a"))], patches });
  return Object.values(results)
    .flatMap((error) => error?.message ?? [])
    .join("\n");
}

describe("PluginTester's advice for a mutator that overwrites an immutable field", () => {
  const REJECTED = "pod updates may not change fields";
  let served: ServedPlane;
  before(async () => {
    const plugins = STRATEGIES.map((strategy) => dropAll(strategy)());
    served = await startServedPlane(import.meta.filename, { webhooks: { "pods.gatewright.dev": { plugins } } });
  });
  after(() => served?.close());

  /** Applies the objects in order, and returns the first error. */
  async function apply(objects: object[], ...flags: string[]): Promise<string | undefined> {
    for (const object of objects) {
      const { exitCode, stderr } = await served.plane.kubectl(["apply", ...flags, "-f", "-"], { input: object });
      if (exitCode !== 0) return stderr;
    }
    return undefined;
  }

  it("appears for a mutator that blocks updates of an existing Pod", async () => {
    expect(await apply([pod("blocked"), pod("blocked", "always")])).to.include(REJECTED);
    expect(await getFailures("always"))
      .to.include('Keep "UPDATE" in on')
      .and.include("hasChanged()");
  });

  it("correctly predicts that a second kubectl apply fails without UPDATE", async () => {
    expect(await apply([pod("once", "on-create"), pod("once", "on-create")])).to.include(REJECTED);
  });

  it("makes the suite pass when followed", async () => {
    expect(await getFailures("if-changed")).to.equal("");
  });

  for (const isServerSide of [false, true]) {
    const flag = `--server-side=${isServerSide}`;
    it(`lets kubectl apply ${flag} update new and existing Pods`, async () => {
      for (const first of ["if-changed", undefined] as const) {
        const name = `${first ?? "existing"}-${isServerSide}`;
        const versions = [pod(name, first), pod(name, "if-changed"), pod(name, "if-changed", "web:2")];
        expect(await apply(versions, flag)).to.equal(undefined);
        const { stdout } = await served.plane.kubectl(["get", "pod", name, "-o", "jsonpath={.spec..drop[*]}"]);
        expect(stdout).to.equal(first ? "ALL" : "NET_RAW");
      }
    });
  }
});
