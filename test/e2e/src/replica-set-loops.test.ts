import { definePlugin, type Kinds } from "@gatewright/core";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { useTestBed } from "./test-fixture.ts";

type Template = Kinds["apps/v1/deployments"]["spec"]["template"];

const mutatesTemplates = (mutate: (template: Template) => void) =>
  definePlugin({
    name: "templates",
    mutate: {
      on: { "apps/v1/deployments": ["CREATE", "UPDATE"], "apps/v1/replicasets": ["CREATE", "UPDATE"] },
      handle: ({ object }) => mutate(object.spec.template),
    },
  })();

const annotates = mutatesTemplates((template) => {
  template.metadata = { ...template.metadata, annotations: { ...template.metadata?.annotations, logs: "on" } };
});

describe("a mutator for Deployments and ReplicaSets", () => {
  const bed = useTestBed();
  const run = async (...args: string[]) => {
    const { exitCode, stdout, stderr } = await bed.kubectl(args);
    expect(exitCode, stderr).to.equal(0);
    return stdout;
  };
  const listReplicaSets = async (name: string) =>
    JSON.parse(await run("get", "replicasets", `--selector=app=${name}`, "--output=json")).items;
  const getProgress = async (name: string): Promise<string> => {
    const { metadata, status } = await bed.getStored(`deployment/${name}`);
    const condition = status.conditions?.find(({ type }: { type: string }) => type === "Progressing");
    const isCurrent = status.observedGeneration === metadata.generation && status.updatedReplicas > 0;
    return condition?.reason === "ReplicaSetCreateError" ? condition.message : isCurrent ? "current" : "";
  };
  const untilCurrent = (name: string) =>
    waitUntil(async () => (await getProgress(name)) === "current", { what: `a current ReplicaSet of ${name}` });

  it("can't make an older Deployment create ReplicaSets without end, and lets its next update roll out", async () => {
    await run("create", "deployment", "old", "--image=example.com/app:1");
    await untilCurrent("old");
    await bed.serve([annotates]);
    await run("scale", "deployment", "old", "--replicas=2");
    await waitUntil(
      async () => (await listReplicaSets("old")).length > 3 || (await getProgress("old")).includes("without end"),
      { what: "a denial or a loop" },
    );
    expect(await listReplicaSets("old")).to.have.length(1);
    expect(await getProgress("old")).to.include("the plugin changes the Pod template of this ReplicaSet");

    await run("set", "image", "deployment/old", "app=example.com/app:2");
    await untilCurrent("old");
    expect(await listReplicaSets("old")).to.have.length(2);
  });

  it("doesn't block rollouts if the API server undoes its change", async () => {
    const plugin = mutatesTemplates(({ spec }) => {
      if (!spec) return;
      spec.initContainers ??= [];
      spec.containers = [...spec.containers.filter(({ name }) => name !== "agent"), { name: "agent", image: "agent" }];
    });
    await bed.serve([plugin]);
    await run("create", "deployment", "new", "--image=example.com/app:1");
    await untilCurrent("new");
    await run("set", "image", "deployment/new", "app=example.com/app:2");
    await untilCurrent("new");
    const [first] = await listReplicaSets("new");
    await run("delete", "replicasets", "--selector=app=new");
    await waitUntil(async () => (await listReplicaSets("new")).length === 1, { what: "a recreated ReplicaSet" });
    expect(first.spec.template.spec.containers).to.have.length(2);
    await untilCurrent("new");
  });
});
