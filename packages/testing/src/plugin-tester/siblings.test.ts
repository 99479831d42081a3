import { definePlugin } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createMutator } from "../../test/mutators.ts";
import { type Any, manifest, runTester } from "../../test/naive-rules.ts";
import { workload } from "../../test/pull-policy.ts";
import { runSuite } from "../../test/run-suite.ts";
import { creates } from "../admission/requests.ts";
import type { PluginSuite } from "./cases.ts";

const toOn = (...keys: string[]) => Object.fromEntries(keys.map((key) => [key, ["CREATE", "UPDATE"]]));
const validator = (validate: object): Any => definePlugin({ name: "rule", validate } as Any);

describe("PluginTester: resources without a denied or patched case", () => {
  const on = toOn("v1/configmaps", "v1/secrets", "v1/serviceaccounts");
  const create = (kind: string, name: string) =>
    creates(manifest("v1", kind, { metadata: { name, labels: { a: "b" } } }));
  const handle = ({ name, oldObject }: Any, { deny }: Any) => void (name === "bad" && !oldObject && deny("no"));
  const denying = (...kinds: string[]): PluginSuite => ({
    allows: [create("ConfigMap", "good"), create("Secret", "good")],
    denies: kinds.map((kind) => ({ request: create(kind, "bad"), message: "no" })),
  });

  /** Returns what follows the variants in the "tried" line. No test may fail. */
  async function getNotice(plugin: Any, suite: PluginSuite): Promise<string | undefined> {
    const notes: Record<string, string> = {};
    const results = await runSuite(plugin, suite as never, notes);
    expect(Object.values(results).filter(Boolean)).to.deep.equal([]);
    const line = notes["variants: tries missing fields"];
    expect(line).to.match(/^tried /);
    return line?.split("; ")[1];
  }

  it("names a validator's other resources, even one that has an allowed case", async () => {
    const notice = await getNotice(validator({ on, handle }), denying("ConfigMap"));
    expect(notice).to.equal("no case denies secrets, serviceaccounts");
  });

  it("names a mutator's other resources", async () => {
    const plugin = createMutator(({ metadata }) => metadata.name === "bad" && ((metadata.labels ??= {}).c = "d"), on);
    const suite = { ...denying(), patches: [{ request: create("Secret", "bad"), object() {} }] };
    expect(await getNotice(plugin, suite)).to.equal("no case patches configmaps, serviceaccounts");
  });

  it("names a resource once, without its subresources", async () => {
    const plugin = validator({
      on: { ...toOn("v1/secrets", "v1/services"), "v1/services/status": ["UPDATE"] },
      handle,
    });
    expect(await getNotice(plugin, { ...denying("Secret"), allows: [create("Secret", "good")] })).to.equal(
      "no case denies services",
    );
  });

  it("says nothing if each resource has a denied case", async () => {
    const suite = denying("ConfigMap", "Secret", "ServiceAccount");
    expect(await getNotice(validator({ on, handle }), suite)).to.equal(undefined);
  });

  it("counts a case that expects a warning", async () => {
    const plugin = validator({ on, handle: (_request: Any, { warn }: Any) => void warn("old") });
    const allows = ["ConfigMap", "Secret"].map((kind) => ({ request: create(kind, "a"), warnings: ["old"] }));
    expect(await getNotice(plugin, { allows })).to.equal("no case denies serviceaccounts");
  });

  it("leaves out other hooks, which another suite may test", async () => {
    const hooks = [toOn("v1/configmaps", "v1/secrets"), toOn("v1/services")].map((rules) => ({ on: rules, handle }));
    expect(await getNotice(validator(hooks), denying("ConfigMap"))).to.equal("no case denies secrets");
  });

  it("leaves out wildcards", async () => {
    const plugin = validator({ on: toOn("v1/configmaps", "v1/secrets", "apps/v1/*"), handle });
    expect(await getNotice(plugin, denying("ConfigMap", "Secret"))).to.equal(undefined);
  });
});

describe("PluginTester: a bypass through the scale subresource", () => {
  const handle = ({ object, oldObject }: Any, { deny }: Any) =>
    void (object.spec?.replicas > Math.max(5, oldObject?.spec?.replicas ?? 0) && deny("no"));
  const deployment = workload("Deployment", "web");
  const withReplicas = (replicas: number) => creates({ ...deployment, spec: { ...deployment.spec, replicas } });

  async function getAdvice(validate: object): Promise<string | undefined> {
    const suite = { allows: [withReplicas(2)], denies: [{ request: withReplicas(6), message: "no" }] };
    const { failure } = await runTester(validator(validate), suite);
    expect(failure).to.include("kubectl scale deployment web");
    return /If the rule also applies to the hook's other resources, (.*)/.exec(failure)?.[1];
  }

  it("names the hook's other scalable resources", async () => {
    const on = toOn("apps/v1/deployments", "apps/v1/statefulsets", "apps/v1/daemonsets", "v1/replicationcontrollers");
    const advice = await getAdvice({ on, handle });
    expect(advice?.match(/"[^"]+"/g)).to.have.members([
      '"apps/v1/statefulsets/scale"',
      '"v1/replicationcontrollers/scale"',
    ]);
  });

  it("leaves out those whose scale subresource the plugin already gets", async () => {
    const on = { ...toOn("apps/v1/deployments", "apps/v1/statefulsets"), "apps/v1/statefulsets/scale": ["UPDATE"] };
    expect(await getAdvice({ on, handle })).to.equal(undefined);
  });

  it("leaves out those of other hooks", async () => {
    const hooks = ["apps/v1/deployments", "apps/v1/statefulsets"].map((key) => ({ on: toOn(key), handle }));
    expect(await getAdvice(hooks)).to.equal(undefined);
  });
});
