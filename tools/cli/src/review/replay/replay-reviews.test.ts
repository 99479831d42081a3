import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { mock } from "node:test";
import { type AdmissionRequest, createWebhooks, type KubernetesObject } from "@gatewright/core";
import { applyPatch } from "@gatewright/core/k8s";
import { type RecordedReview, recordReviews } from "@gatewright/inspector";
import { loadConfigFile } from "@gatewright/server";
import { createFakeCluster, creates } from "@gatewright/testing";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { useConfigurationFolder } from "../../../test/configuration-folder.ts";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { runGatewright } from "../../run-gatewright.ts";
import type { ReplayReport } from "./replay-report.ts";

const CORE = import.meta.resolve("@gatewright/core");

/** Limits the replicas of Deployments, except in namespaces with the label `tier: prod`, and adds a label. */
const REPLICAS = `
import { definePlugin } from "${CORE}";
const on = { "apps/v1/deployments": ["CREATE"] };
export default definePlugin({
  name: "replicas",
  config: {
    type: "object",
    additionalProperties: false,
    properties: { max: { type: "integer", default: 10 }, team: { type: "string", default: "a" } },
  },
  reads: { "v1/namespaces": ({ metadata }) => ({ tier: metadata.labels?.tier }) },
  mutate: {
    on,
    handle({ object }, { config }) {
      object.metadata.labels = { team: config.team };
    },
  },
  validate: {
    on,
    async handle({ object, namespace }, { cluster, config, deny }) {
      const found = await cluster.get("v1/namespaces", namespace);
      if (found?.tier === "prod") return;
      if (object.spec.replicas > config.max) {
        deny(\`at most \${config.max} replicas\`, { field: "spec.replicas" });
      }
    },
  },
});`;

/** Adds a label to Deployments, and reads nothing. */
const LABEL = `
import { definePlugin } from "${CORE}";
const on = { "apps/v1/deployments": ["CREATE"] };
const handle = ({ object }) => {
  object.metadata.labels = { team: "a" };
};
export default definePlugin({ name: "label", mutate: { on, handle }, validate: { on, handle() {} } });`;

/** Adds a label, and denies one of its values, Deployments without a sidecar, and passwords with a wrong prefix. */
const CHECKS = `
import { definePlugin } from "${CORE}";
const on = { "apps/v1/deployments": ["CREATE"] };
const text = { type: "string", default: "" };
export default definePlugin({
  name: "checks",
  config: {
    type: "object",
    additionalProperties: false,
    properties: { team: text, deniedTeam: text, password: text },
  },
  mutate: {
    on,
    handle({ object }, { config }) {
      object.metadata.labels = { team: config.team };
    },
  },
  validate: {
    on,
    handle({ object: { metadata, spec } }, { config, deny }) {
      if (metadata.annotations?.sidecar !== "added") deny("no sidecar");
      if (config.deniedTeam !== "" && metadata.labels.team === config.deniedTeam) deny("team");
      const [{ value }] = config.password === "" ? [{}] : spec.template.spec.containers[0].env;
      if (value !== undefined && !value.startsWith(config.password)) deny("password");
    },
  },
});`;

const SECRET = "open-sesame";

/** Returns a request to create a Deployment, with a secret in an environment variable. */
function deployRequest(name: string, namespace: string, replicas: number): AdmissionRequest {
  const env = [{ name: "PASSWORD", value: SECRET }];
  const containers = [{ name: "app", image: "app", env, args: [`--password=${SECRET}`] }];
  const spec = { replicas, template: { spec: { containers } } };
  const object = { apiVersion: "apps/v1", kind: "Deployment", metadata: { name, namespace }, spec };
  return creates(object, { user: "jane" });
}

/** Changes an object between the two phases, as a third-party webhook does. */
function addSidecar(object: KubernetesObject): AdmissionRequest["object"] {
  const { metadata } = object;
  return { ...object, metadata: { ...metadata, annotations: { sidecar: "added" } } };
}

describe("gatewright review reviews.jsonl", () => {
  const folder = useConfigurationFolder();
  before(async () => {
    await folder.write("replicas.mjs", REPLICAS);
    await folder.write("label.mjs", LABEL);
    await folder.write("checks.mjs", CHECKS);
    // The recorder leaves out or shortens reviews once it has used up its CPU budget.
    mock.method(process, "cpuUsage", () => ({ user: 0, system: 0 }));
  });
  after(() => mock.restoreAll());

  const writeConfig = (name: string, config?: object, plugin = "./replicas.mjs") =>
    folder.write(
      name,
      JSON.stringify({
        cluster: {},
        webhooks: { "a.example.com": { plugins: [{ plugin, config }] } },
      }),
    );

  /** Sends requests to the webhooks of a configuration file as the API server does, and records the reviews. */
  async function record(config: string, requests: readonly AdmissionRequest[]): Promise<string> {
    const { webhooks } = await loadConfigFile(config);
    const labels = { tier: "prod" };
    const toNamespace = (name: string, metadata = {}): KubernetesObject => {
      return { apiVersion: "v1", kind: "Namespace", metadata: { name, ...metadata } };
    };
    const cluster = createFakeCluster({
      can: (_user, { namespace }) => namespace === "prod",
      objects: [toNamespace("prod", { labels }), toNamespace("test")],
    });
    const reviews: RecordedReview[] = [];
    const server = await createWebhooks(
      recordReviews({ webhooks, cluster, log: "silent" }, (review) => reviews.push(review)),
    );
    for (const request of requests) {
      let { object } = request;
      for (const { path, phase } of server.endpoints) {
        const { patch } = await server.review(path, { ...request, uid: randomUUID(), object });
        if (phase === "mutate") object = addSidecar(applyPatch(object, patch));
      }
    }
    await server.close();
    const lines = reviews.map((review) => `${JSON.stringify(review)}\n`);
    return folder.write("reviews.jsonl", lines.join(""));
  }

  /** Replays the recording, and asserts that the output doesn't leak the secret. */
  async function replay(...args: string[]) {
    const terminal = createTestTerminal({ cwd: folder.path() });
    const code = await runGatewright(["review", "reviews.jsonl", ...args], terminal);
    expect(terminal.out() + terminal.err()).not.to.include(SECRET);
    return { code, out: terminal.out(), err: terminal.err() };
  }
  async function replayJson(...args: string[]) {
    const { out, err } = await replay(...args, "-o", "json");
    expect(err).to.equal("");
    return JSON.parse(out) as ReplayReport;
  }

  it("converts a recorded request for a plugin that now selects another API version", async () => {
    const toPlugin = (version: string, size: string) => `
      import { definePlugin } from "${CORE}";
      const handle = ({ object }, { deny }) => void (${size} > 5 && deny("too large"));
      export default definePlugin({ name: "size", validate: { on: { "example.com/${version}/widgets": ["CREATE"] }, handle } });`;
    await folder.write("v1.mjs", toPlugin("v1", "0"));
    await folder.write("v2.mjs", toPlugin("v2", "object.spec.scale.replicas"));
    await folder.write(
      "convert.mjs",
      `const toHub = ({ spec }) => ({ spec: { scale: { replicas: spec.size } } });
      export default { resource: "example.com/widgets", kind: "Widget", hub: "v2", versions: { v1: { toHub, fromHub: toHub } } };`,
    );
    await folder.write(
      "new.yaml",
      "{ conversions: [./convert.mjs], webhooks: { a.example.com: { plugins: [{ plugin: ./v2.mjs }] } } }",
    );
    const requests = [3, 9].map((size) =>
      creates({ apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "a" }, spec: { size } }),
    );
    await record(await writeConfig("old.yaml", undefined, "./v1.mjs"), requests);
    expect(await replayJson("-c", "new.yaml")).to.include({ requests: 2, newlyDenied: 1, unknown: 0 });
  });

  it("finds exactly the requests that a changed option denies", async () => {
    const old = await writeConfig("old.yaml", { max: 10 });
    await writeConfig("new.yaml", { max: 5 });
    const planted = ["app-13", "app-21", "app-34", "app-35"];
    const requests = Array.from({ length: 40 }, (_, index) => {
      const name = `app-${index}`;
      if (planted.includes(name)) return deployRequest(name, "test", 7);
      // In the namespace `prod`, the plugin allows any number. In `test`, it also denied 11 replicas before.
      if (index % 5 === 0) return deployRequest(name, "prod", 7);
      return deployRequest(name, "test", index % 2 ? 3 : 11);
    });
    await record(old, requests);
    const against = await replayJson("-c", "new.yaml", "--against", "old.yaml");
    expect(against).to.include({ requests: 40, newlyDenied: 4 });
    expect(against).to.include({ newlyAllowed: 0, changed: 0, unknown: 0 });
    const [group, ...others] = against.groups;
    expect(others).to.deep.equal([]);
    expect(group).to.include({ plugin: "replicas", namespace: "test", requests: 4 });
    expect(group?.examples.map(({ name }) => name)).to.deep.equal(planted.slice(0, 3));
    expect(await replayJson("-c", "new.yaml")).to.deep.equal(against);
    expect(await replayJson("-c", "old.yaml")).to.deep.include({ requests: 40, groups: [] });
  });

  it("shows newly allowed requests and other changes", async () => {
    const old = await writeConfig("old.yaml", { max: 5 });
    await writeConfig("new.yaml", { max: 10, team: "b" });
    await record(old, [deployRequest("web", "test", 7), deployRequest("api", "test", 1)]);
    const { code, out } = await replay("-c", "new.yaml", "--against", "old.yaml");
    expect(code).to.equal(0);
    expect(out).to.equal(`newly allowed: 1 request
  replicas in namespace test: 1 request
    reviews.jsonl:1  CREATE deployments web by jane
      spec.replicas: at most 5 replicas

other changes: 1 request
  replicas in namespace test: 1 request
    reviews.jsonl:3  CREATE deployments api by jane
      no longer changes metadata.labels: {"team":"a"}; now changes metadata.labels: {"team":"b"}

2 requests: 1 newly allowed, 1 other changes
`);
  });

  it("names only the changed plugin if several plugins change the object", async () => {
    const write = (name: string, team: string) => {
      const plugins = [{ plugin: "./label.mjs" }, { plugin: "./checks.mjs", config: { team } }];
      return folder.write(name, JSON.stringify({ webhooks: { "a.example.com": { plugins } } }));
    };
    const old = await write("old.yaml", "b");
    await write("new.yaml", "c");
    await record(old, [deployRequest("web", "test", 1)]);
    const { groups } = await replayJson("-c", "new.yaml", "--against", "old.yaml");
    expect(groups.map(({ effect, plugin }) => [effect, plugin])).to.deep.equal([["changed", "checks"]]);
  });

  it("reports an unknown result if a plugin reads an object that is neither recorded nor in --objects", async () => {
    const old = await writeConfig("old.yaml", undefined, "./label.mjs");
    await writeConfig("new.yaml", {});
    await record(old, [deployRequest("web", "test", 1)]);
    const args = ["-c", "new.yaml", "--against", "old.yaml"];
    const { code, out } = await replay(...args);
    expect(code).to.equal(1);
    expect(out).to.include("reads v1/namespaces, which was not recorded");
    expect(out).to.include("1 request: 1 unknown");
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "test" } };
    await folder.write("objects.yaml", JSON.stringify(namespace));
    const given = await replay(...args, "--objects", "objects.yaml");
    expect([given.code, given.out]).to.deep.equal([0, "1 request: no differences\n"]);
  });

  it("reports an unknown result if a plugin reads a field that was not recorded", async () => {
    const more = REPLICAS.replace("({ tier:", "({ annotations: metadata.annotations, tier:");
    await folder.write("more-fields.mjs", more);
    await writeConfig("more.yaml", {}, "./more-fields.mjs");
    await record(await writeConfig("old.yaml", {}), [deployRequest("web", "test", 1)]);
    const report = await replayJson("-c", "more.yaml", "--against", "old.yaml");
    expect(report).to.include({ requests: 1, unknown: 1 });
  });

  it("uses the recorded responses of can(), and has an unknown result for an unrecorded check", async () => {
    const write = async (verb: string) => {
      await folder.write(
        `${verb}.mjs`,
        `import { definePlugin } from "${CORE}";
        const handle = async ({ namespace }, { can, deny }) => {
          if (!(await can({ verb: "${verb}", resource: "v1/secrets", namespace }))) deny("no");
        };
        const on = { "apps/v1/deployments": ["CREATE"] };
        export default definePlugin({ name: "asking", validate: { on, handle } });`,
      );
      return writeConfig(`${verb}.yaml`, undefined, `./${verb}.mjs`);
    };
    await record(await write("get"), [deployRequest("web", "test", 1), deployRequest("web", "prod", 1)]);
    expect(await replayJson("-c", "get.yaml")).to.deep.include({ requests: 2, groups: [] });
    await write("list");
    const { unknown, groups } = await replayJson("-c", "list.yaml");
    expect(unknown).to.equal(2);
    expect(groups[0]?.examples[0]?.message).to.include("checks the user's permissions, which were not recorded");
  });

  it("passes the changes of mutators and of third-party webhooks to the validators", async () => {
    const old = await writeConfig("old.yaml", { team: "a" }, "./checks.mjs");
    await writeConfig("new.yaml", { team: "b", deniedTeam: "b" }, "./checks.mjs");
    await record(old, [deployRequest("web", "test", 1)]);
    for (const against of [["--against", "old.yaml"], []]) {
      const { groups } = await replayJson("-c", "new.yaml", ...against);
      expect(groups.map(({ effect, examples }) => [effect, examples[0]?.message])).to.deep.equal([
        ["newlyDenied", "team"],
      ]);
    }
  });

  it("reports an unknown result if a webhook starts to enforce a plugin that reads a redacted value", async () => {
    // The placeholder of a redacted value has this prefix, but the real password doesn't.
    const config = { password: "(" };
    const webhook = { enforcement: "warn", plugins: [{ plugin: "./password.mjs", config }] };
    await folder.write("password.mjs", CHECKS.replace("object.metadata.labels = { team: config.team };", ""));
    const old = await folder.write("old.yaml", JSON.stringify({ webhooks: { "a.example.com": webhook } }));
    await writeConfig("new.yaml", config, "./password.mjs");
    await record(old, [deployRequest("web", "test", 1)]);
    expect(await replayJson("-c", "new.yaml", "--against", "old.yaml")).to.include({ unknown: 1 });
  });

  it("reports an unknown result if a plugin reads a redacted value, unless another plugin denies", async () => {
    const old = await writeConfig("old.yaml", { password: "open" }, "./checks.mjs");
    await writeConfig("new.yaml", { password: "close" }, "./checks.mjs");
    await record(old, [deployRequest("web", "test", 1)]);
    for (const args of [
      ["-c", "new.yaml", "--against", "old.yaml"],
      ["-c", "new.yaml"],
    ]) {
      const { groups, unknown } = await replayJson(...args);
      expect(unknown).to.equal(1);
      expect(groups[0]?.examples[0]?.message).to.match(/^reads a value that was redacted/);
    }
    const same = await replayJson("-c", "old.yaml", "--against", "old.yaml");
    expect(same.groups).to.deep.equal([]);
    // Another plugin denies the request in any case.
    const webhooks = {
      "a.example.com": {
        plugins: [
          { plugin: "./checks.mjs", config: { password: "close" } },
          { plugin: "./replicas.mjs", config: { max: 0 } },
        ],
      },
    };
    await folder.write("strict.yaml", JSON.stringify({ cluster: {}, webhooks }));
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "test" } };
    await folder.write("objects.yaml", JSON.stringify(namespace));
    await writeConfig("lenient.yaml", { max: 10 });
    const args = ["-c", "strict.yaml", "--against", "lenient.yaml", "--objects", "objects.yaml"];
    expect(await replayJson(...args)).to.include({ newlyDenied: 1, unknown: 0 });
  });

  it("reports an unknown result without --against if the recorder has left out a review", async () => {
    const old = await writeConfig("old.yaml", { team: "a", deniedTeam: "a" }, "./checks.mjs");
    const file = await record(old, [deployRequest("web", "test", 1), deployRequest("api", "test", 1)]);
    const lines = (await readFile(file, "utf8")).split("\n");
    // The recorded denial of the second request is missing.
    await folder.write("reviews.jsonl", lines.slice(0, 3).join("\n"));
    expect(await replayJson("-c", "old.yaml")).to.include({ newlyDenied: 0, unknown: 1 });
    const against = await replayJson("-c", "old.yaml", "--against", "old.yaml");
    expect(against).to.deep.include({ requests: 2, groups: [] });
  });

  it("selects the recorded requests of a new webhook by its namespaceSelector", async () => {
    const old = await writeConfig("old.yaml", { max: 5 });
    const plugins = [{ plugin: "./replicas.mjs", config: { max: 5 } }];
    const namespaceSelector = { matchLabels: { tier: "prod" } };
    const webhooks = { "b.example.com": { namespaceSelector, plugins } };
    await folder.write("new.yaml", JSON.stringify({ cluster: {}, webhooks }));
    await record(old, [deployRequest("web", "test", 7)]);
    const args = ["-c", "new.yaml", "--against", "old.yaml"];
    const unknown = await replay(...args);
    expect(unknown.out).to.include("needs the labels of namespace test: --objects FILE");
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "test" } };
    await folder.write("objects.yaml", JSON.stringify(namespace));
    const report = await replayJson(...args, "--objects", "objects.yaml");
    expect(report).to.include({ newlyAllowed: 1, unknown: 0 });
  });

  it("uses the object that the API server has converted for a plugin", async () => {
    const plugins = Object.entries({ all: "*/*/*", v2: "autoscaling/v2/horizontalpodautoscalers" });
    for (const [name, resource] of plugins) {
      await folder.write(
        `${name}.mjs`,
        `import { definePlugin } from "${CORE}";
        const handle = ({ object }, { deny }) => {
          if ("${name}" === "v2" && object.spec.metrics === undefined) deny("no metrics");
        };
        const on = { "${resource}": ["CREATE"] };
        export default definePlugin({ name: "${name}", validate: { on, handle } });`,
      );
    }
    const webhooks = { "a.example.com": { plugins: plugins.map(([name]) => ({ plugin: `./${name}.mjs` })) } };
    await folder.write("versions.yaml", JSON.stringify({ webhooks }));
    const reviews = ["v1", "v2"].map((version) => {
      const request = creates({
        apiVersion: `autoscaling/${version}`,
        kind: "HorizontalPodAutoscaler",
        metadata: { name: "web", namespace: "shop" },
        spec: version === "v2" ? { metrics: [] } : {},
      });
      const requestResource = { ...request.resource, version: "v1" };
      const webhook = version === "v1" ? "a.example.com" : "v2.a.example.com";
      return {
        id: version,
        time: "2027-01-01T00:00:00Z",
        path: `/validate/${webhook}`,
        phase: "validate",
        webhook,
        result: "allowed",
        request: { ...request, requestResource },
        findings: [],
        patch: [],
        plugins: [],
      };
    });
    await folder.write("versions.jsonl", reviews.map((review) => JSON.stringify(review)).join("\n"));
    const terminal = createTestTerminal({ cwd: folder.path() });
    const args = ["review", "versions.jsonl", "-c", "versions.yaml"];
    expect(await runGatewright(args, terminal), terminal.out() + terminal.err()).to.equal(0);
  });

  it("skips an incomplete last line, names a line that is not a review, and rejects --fail-on", async () => {
    const config = await writeConfig("new.yaml", undefined, "./label.mjs");
    const file = await record(config, [deployRequest("web", "test", 1), deployRequest("api", "test", 1)]);
    await folder.write("reviews.jsonl", (await readFile(file, "utf8")).slice(0, -10));
    expect((await replay("-c", "new.yaml", "--against", "new.yaml")).out).to.equal(
      "note  reviews.jsonl:4 is incomplete and was skipped\n2 requests: no differences\n",
    );
    await folder.write("reviews.jsonl", '\n{ "kind": "Pod" }\n');
    expect(await replay("-c", "new.yaml")).to.deep.equal({
      code: 2,
      out: "",
      err: "reviews.jsonl:2: the line is not a recorded review: use a file written by gatewright inspect --output\n",
    });
    expect((await replay("--fail-on", "warning")).err).to.match(/^--fail-on has no effect/);
  });
});
