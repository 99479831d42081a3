import { clone, definePlugin } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { creates } from "../admission/requests.ts";
import type { ListedCase } from "./cases.ts";
import { runPlugin } from "./run-plugin.ts";

interface Container {
  name: string;
  env: { name: string; value: string }[];
}

/** Returns the errors and problems of a plugin that adds the result of `prepare` as a sidecar. */
async function run(prepare: (template: Container, namespace: string) => Container) {
  const template = { name: "agent", env: [] };
  const factory = definePlugin({
    name: "agent",
    mutate: {
      on: { "v1/pods": ["CREATE"] },
      handle({ object: { spec }, namespace }) {
        spec.initContainers ??= [prepare(template, namespace)];
      },
    },
  });
  const metadata = { name: "web", namespace: "blue" };
  const request = creates({ apiVersion: "v1", kind: "Pod", metadata, spec: {} });
  const testCase = { list: "patches", request } as unknown as ListedCase;
  const { real, others } = await runPlugin(factory, testCase, { dryRunFirst: true });
  return [...real.errors.map(({ cause }) => String(cause)), ...others.map(({ message }) => message)].join();
}

function setRole(container: Container, namespace: string): Container {
  if (container.env.length === 0) container.env.push({ name: "ROLE", value: `role-of-${namespace}` });
  return container;
}

describe("PluginTester with a template that reviews share", () => {
  it("fails if the template has data of the request", async () => {
    const problems = await run((template, namespace) => setRole({ ...template }, namespace));
    expect(problems).to.include('/spec/initContainers/0/env in each review, and the value contains "blue"');
  });

  it("passes for a copy, and for a template that is never changed", async () => {
    expect(await run((template, namespace) => setRole(clone(template), namespace))).to.equal("");
    expect(await run((template) => template)).to.equal("");
  });
});
