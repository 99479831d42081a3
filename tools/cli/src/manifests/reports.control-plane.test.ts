import { readFile } from "node:fs/promises";
import { createServer, type KubernetesObject, type Logger, type Server } from "@gatewright/core";
import { connectCluster, webhookConfigurations } from "@gatewright/kubernetes";
import { REPORT_APIS } from "@gatewright/kubernetes/registration";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { useConfigurations } from "../../test/configuration-folder.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { loadConfigFile } from "@gatewright/server";
import { runGatewright } from "../run-gatewright.ts";

interface Report extends KubernetesObject {
  readonly summary?: Readonly<Record<string, number>>;
  readonly results?: readonly {
    message: string;
    timestamp?: { seconds: number };
    properties: { enforcement?: string };
    policy: string;
    result: string;
    resources: { kind?: string; name?: string }[];
  }[];
}

const REPORTS = "reports: { intervalSeconds: 1 }";
const FILE = `
${REPORTS}
cluster: {}
events: true
metrics: { port: 9090 }
tls: { secret: {} }
deployment: { namespace: gates, image: "registry.example.com/gatewright:1" }
webhooks:
  all.example.com:
    plugins: [{ plugin: ./no-bad.mjs, enforcement: warn }]
`;
const PLUGIN = `import { definePlugin } from "@gatewright/core";
export default definePlugin({
  name: "no-bad",
  writes: { "v1/configmaps": ["create"] },
  validate: {
    on: { "*/*/*": ["CREATE"] },
    sideEffects: "NoneOnDryRun",
    async handle({ object }, { deny, cluster, log }) {
      if (object.metadata.labels?.bad === undefined) return;
      log.info("the plugin has run");
      const metadata = { name: "written", namespace: "shop" };
      if (object.kind === "Namespace") await cluster.create("v1/configmaps", { apiVersion: "v1", kind: "ConfigMap", metadata });
      deny("is bad: " + (object.spec?.containers?.[0].env[0].value ?? object.kind));
    },
  },
});`;
const ROUND = "reviewed existing objects for the reports";
const [OPEN, OLD] = REPORT_APIS;
type Api = (typeof REPORT_APIS)[number];

describe("the option reports, with the permissions from gatewright manifests", () => {
  const folder = useConfigurations();
  const servers: Server[] = [];
  const lines: { server: number; message: string; changed?: number }[] = [];
  let plane: ControlPlane;
  let kubeconfig: string;

  async function kubectl(command: string, input?: string | object): Promise<string> {
    const { stdout, stderr, exitCode } = await plane.kubectl(command.split(" "), input === undefined ? {} : { input });
    expect(exitCode, stderr).to.equal(0);
    return stdout;
  }
  async function install(file: string): Promise<void> {
    await folder.write("gatewright.yaml", file);
    const terminal = createTestTerminal({ cwd: folder.path() });
    expect(await runGatewright(["manifests"], terminal), terminal.err()).to.equal(0);
    await kubectl("apply -f -", terminal.out());
  }
  async function installDefinitions({ group, version, kind, resource }: Api): Promise<void> {
    const schema = {
      openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
    };
    for (const prefix of ["Cluster", ""]) {
      const plural = prefix.toLowerCase() + resource;
      await kubectl("apply -f -", {
        apiVersion: "apiextensions.k8s.io/v1",
        kind: "CustomResourceDefinition",
        metadata: { name: `${plural}.${group}` },
        spec: {
          group,
          scope: prefix || "Namespaced",
          names: { plural, kind: prefix + kind },
          versions: [{ name: version, served: true, storage: true, schema }],
        },
      });
    }
  }
  async function startServer(): Promise<void> {
    const server = servers.length;
    const write = (fields: object | string, message?: string) =>
      void lines.push(
        typeof fields === "string" ? { server, message: fields } : { ...fields, server, message: `${message}` },
      );
    const log: Logger = { debug() {}, info: write, warn: write, error: write, child: () => log };
    const options = await loadConfigFile(`${folder.path()}/gatewright.yaml`, {
      importPlugin: (name) => import(name),
    });
    servers.push(
      await createServer({
        ...options,
        log,
        host: "127.0.0.1",
        port: 0,
        metrics: { port: 0, host: "127.0.0.1" },
        tls: { development: { folder: folder.path() } },
        cluster: () => connectCluster({ kubeconfig }),
        shutdown: { gracePeriodSeconds: 0 },
      }),
    );
  }
  async function readReports({ group, version, resource }: Api): Promise<Report[]> {
    const read = async (name: string) => (await plane.request(`/apis/${group}/${version}/${name}`)).body.items;
    return [...(await read(`cluster${resource}`)), ...(await read(resource))];
  }
  const untilReports = (api: Api, count: number) =>
    waitUntil(async () => (await readReports(api)).length === count, {
      what: `${count} reports`,
      timeoutMs: 90_000,
    });
  const rounds = () => lines.filter(({ message }) => message === ROUND);
  async function untilNextRounds(): Promise<void> {
    const count = rounds().length + 2;
    await waitUntil(() => rounds().length >= count, { what: "two rounds" });
  }

  before(async () => {
    plane = await useControlPlane(import.meta.filename);
    await folder.write("no-bad.mjs", PLUGIN);
    await install(FILE);
    const token = (await kubectl("create token gatewright -n gates")).trim();
    const admin = await readFile(plane.kubeconfig, "utf8");
    kubeconfig = await folder.write("kubeconfig", admin.replace(plane.token("admin"), token));
    await kubectl("create namespace shop");
    await kubectl("create secret generic key -n shop");
    await kubectl("label secret/key namespace/shop bad=1 -n shop");
    const labels = { bad: "1" };
    const containers = [{ name: "a", image: "a", env: [{ name: "A", value: "open-sesame" }] }];
    const template = { metadata: { labels }, spec: { containers } };
    await kubectl("apply -f -", {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "web", namespace: "shop" },
      spec: { replicas: 2, selector: { matchLabels: labels }, template },
    });
    await waitUntil(async () => (await plane.request("/api/v1/namespaces/shop/pods")).body.items.length === 2, {
      what: "the Pods",
    });
    await startServer();
    await startServer();
  });
  after(() => Promise.all(servers.map((server) => server.close())));

  it("logs that the CRDs are missing, and writes reports when they appear", async () => {
    await waitUntil(() => lines.some(({ message }) => message.includes("no CRDs")), {
      what: "the log line",
    });
    await installDefinitions(OLD);
    await untilReports(OLD, 2);
  });

  it("reports workloads instead of Pods, without Secrets and secret values", async () => {
    const found = (await readReports(OLD)).map(({ kind, summary, results = [] }) => [
      kind,
      summary?.["fail"],
      results
        .toSorted((a, b) => (a.message < b.message ? -1 : 1))
        .map(({ message, resources }) => [message, resources]),
    ]);
    const web = [{ apiVersion: "apps/v1", kind: "Deployment", name: "web", namespace: "shop" }];
    expect(found).to.deep.equal([
      [
        "ClusterPolicyReport",
        0,
        [
          [
            "The plugin failed. To see the cause, run gatewright review --cluster.",
            [{ apiVersion: "v1", kind: "Namespace", name: "shop" }],
          ],
        ],
      ],
      [
        "PolicyReport",
        2,
        [
          ["is bad: (removed)", web],
          ["is bad: ReplicaSet", web],
        ],
      ],
    ]);
    const { results = [] } = (await readReports(OLD))[1] ?? {};
    expect(results[0]).to.include({ source: "gatewright", policy: "no-bad", result: "fail" });
    expect(results[0]?.properties.enforcement).to.equal("warn");
  });

  it("may neither list Secrets nor write the reports of others", async () => {
    for (const action of ["list secrets", "patch policyreports/other", "create policyreports"]) {
      const as = "--as=system:serviceaccount:gates:gatewright";
      const { stdout } = await plane.kubectl(["auth", "can-i", ...action.split(" "), "-n", "shop", as]);
      expect(stdout.trim(), action).to.equal("no");
    }
  });

  it("writes nothing if only the Pods of a workload were replaced", async () => {
    await untilNextRounds();
    const count = rounds().length;
    await kubectl("delete pods --all -n shop");
    await untilNextRounds();
    expect(
      rounds()
        .slice(count)
        .map(({ changed }) => changed),
    ).to.satisfy((all: number[]) => all.every((value) => value === 0));
  });

  it("has no effect on the server's metrics and log, on Events, and on other objects", async () => {
    for (const { metricsPort } of servers) {
      const response = await fetch(`http://127.0.0.1:${metricsPort}/metrics`, {
        headers: { connection: "close" },
      });
      expect(await response.text())
        .to.include("gatewright_")
        .and.not.match(/no-bad.* [1-9]/);
    }
    expect(lines.map(({ message }) => message)).to.not.include("the plugin has run");
    expect(await kubectl("get events,configmaps -n shop")).to.not.match(/no-bad|written/);
  });

  it("runs only on the leader, and another replica takes over without a write", async () => {
    const [leader = 0, ...others] = new Set(rounds().map(({ server }) => server));
    expect(others).to.deep.equal([]);
    await servers[leader]?.close();
    const first = await waitUntil(() => rounds().find(({ server }) => server !== leader), {
      what: "a new leader",
    });
    expect(first?.changed).to.equal(0);
  });

  it("deletes a report when its problems are solved", async () => {
    await kubectl("label namespace shop bad-");
    await untilReports(OLD, 1);
  });

  it("lists a Pod that is denied because the mutator that would fix it only warns", async () => {
    const write = (name: string, phase: string, code: string) =>
      folder.write(
        `${name}.mjs`,
        `import { definePlugin } from "@gatewright/core";
        const handle = ({ object: { metadata: { labels } } }, { deny }) => { ${code} };
        export default definePlugin({ name: "${name}", ${phase}: { on: { "v1/pods": ["CREATE"] }, handle } });`,
      );
    await write("add-team", "mutate", `labels.team ??= "none";`);
    await write("need-team", "validate", `if (!labels.team) deny("no team");`);
    await install(`${FILE}  teams.example.com:
    plugins: [{ plugin: ./add-team.mjs, enforcement: warn }, { plugin: ./need-team.mjs }]`);
    await Promise.all(servers.map((server) => server.close()));
    await startServer();
    await untilNextRounds();
    const results = (await readReports(OLD)).flatMap(({ results = [] }) => results);
    expect(
      results
        .filter(({ policy }) => policy.endsWith("-team"))
        .map(({ policy, result, properties, resources }) => [
          policy,
          result,
          properties.enforcement,
          resources[0]?.name,
        ]),
    ).to.deep.equal([["need-team", "fail", "enforce", "web"]]);
  });

  it("reports other resources while the conversion webhook of one is down, and says so", async () => {
    const schema = { openAPIV3Schema: { type: "object" } };
    const clientConfig = { url: "https://127.0.0.1:1" };
    await kubectl("apply -f -", {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: "widgets.example.com" },
      spec: {
        group: "example.com",
        scope: "Namespaced",
        names: { plural: "widgets", kind: "Widget" },
        versions: ["v1", "v2"].map((name) => ({
          name,
          served: true,
          storage: name === "v1",
          schema,
        })),
        conversion: {
          strategy: "Webhook",
          webhook: { conversionReviewVersions: ["v1"], clientConfig },
        },
      },
    });
    const body = { apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "a" } };
    const path = "/apis/example.com/v1/namespaces/shop/widgets";
    await waitUntil(async () => (await plane.request(path, { body })).status === 201, {
      what: "a Widget",
    });
    await kubectl("create service nodeport open --tcp 80 -n shop");
    await install(`${FILE}  widgets.example.com:
    plugins:
      - { plugin: "@gatewright/policies/required-labels", config: { labels: { a: ["*"] }, resources: [example.com/v2/widgets] } }
      - { plugin: "@gatewright/policies/no-node-ports" }`);
    await Promise.all(servers.map((server) => server.close()));
    await startServer();
    await waitUntil(async () => JSON.stringify(await readReports(OLD)).includes("NodePort is not"), {
      what: "the result of no-node-ports",
      timeoutMs: 90_000,
    });
    await untilReports(OLD, 2);
    expect(JSON.stringify(await readReports(OLD))).to.contain("missing example.com/v2/widgets");
    const readMetrics = async () => {
      const url = `http://127.0.0.1:${servers.at(-1)?.metricsPort}/metrics`;
      return (await fetch(url, { headers: { connection: "close" } })).text();
    };
    expect(await readMetrics()).to.contain('gatewright_reports_unlisted{resource="example.com/v2/widgets"} 1');
    const terminal = createTestTerminal({ cwd: folder.path() });
    const args = ["review", "--cluster", "--kubeconfig", plane.kubeconfig];
    expect(await runGatewright(args, terminal)).to.equal(3);
    expect(terminal.out()).to.contain("NodePort is not").and.contain("widgets cannot be listed");

    await kubectl(
      'patch crd widgets.example.com --type merge -p {"spec":{"conversion":{"strategy":"None","webhook":null}}}',
    );
    await waitUntil(async () => !(await readMetrics()).includes("gatewright_reports_unlisted{"), {
      what: "the end of the metric",
    });
  });

  it("moves the reports to OpenReports, although its webhook blocks all other clients", async () => {
    // No server listens at this URL.
    const [configuration] = webhookConfigurations(servers[0]?.endpoints ?? [], {
      name: "gatewright",
      namespace: "gates",
      clientConfig: { url: "https://127.0.0.1:1" },
    });
    const webhooks = configuration?.webhooks.map((webhook) => ({
      ...webhook,
      failurePolicy: "Fail",
      rules: webhook.rules.map((rule) => ({
        ...rule,
        apiGroups: [OLD.group, OPEN.group, "rbac.authorization.k8s.io"],
        operations: ["*"],
      })),
    }));
    await kubectl("apply -f -", { ...configuration, webhooks });
    const path = `/apis/${OLD.group}/${OLD.version}/namespaces/shop/policyreports?dryRun=All`;
    const body = {
      apiVersion: `${OLD.group}/${OLD.version}`,
      kind: OLD.kind,
      metadata: { name: "other" },
    };
    await waitUntil(async () => (await plane.request(path, { body })).status === 500, {
      what: "the webhook",
    });
    const label = ["label", "clusterrole", "gatewright-reports", "a=b"];
    expect((await plane.kubectl(label)).stderr).to.include("failed calling webhook");
    await installDefinitions(OPEN);
    await untilReports(OPEN, 1);
    await untilReports(OLD, 0);
  });

  it("makes the server's Namespace the owner of the ClusterRole that owns the reports", async () => {
    const [report] = await readReports(OPEN);
    expect(report?.metadata?.ownerReferences?.[0]).to.include({
      kind: "ClusterRole",
      name: "gatewright-reports",
    });
    const owners = "get clusterrole gatewright-reports -o jsonpath={.metadata.ownerReferences[*].name}";
    expect(await kubectl(owners)).to.equal("gates");
  });

  it("deletes the reports when the last old replica ends, after the option was removed", async () => {
    await install(FILE.replace(REPORTS, ""));
    await Promise.all(servers.map((server) => server.close()));
    // The webhook without a server blocks the garbage collector.
    await kubectl("delete validatingwebhookconfiguration gatewright");
    await untilReports(OPEN, 0);
  });
});
