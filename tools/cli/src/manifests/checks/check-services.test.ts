import { pluginModule, useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { runGatewright } from "../../run-gatewright.ts";
import { planInstallation } from "../plan-installation.ts";

const NAME_LABEL = "kubernetes.io/metadata.name";
const IMAGE = "example.com/a:1";
const url = "https://scanner.security.svc";
const namespaceSelector = { matchExpressions: [{ key: NAME_LABEL, operator: "NotIn", values: ["security"] }] };

const HOOK = '{ on: { "v1/pods": ["CREATE"] }, handle() {} }';
const toPlugin = (hooks: string) => pluginModule("scan", `services: ["scanner"], validate: undefined, ${hooks}`);

describe("gatewright manifests with a plugin that declares a service", () => {
  const createFolder = useConfigFolders();

  interface Options {
    deployment?: object;
    webhook?: object;
    hooks?: string;
  }

  function createProject(scanner: object, { deployment, webhook = { namespaceSelector }, hooks }: Options = {}) {
    const plugins = [{ plugin: "./scan.mjs", services: { scanner } }];
    const webhooks = { "a.example.com": { ...webhook, plugins } };
    return createFolder({
      "gatewright.yaml": JSON.stringify({ deployment: { image: IMAGE, ...deployment }, webhooks }),
      "scan.mjs": toPlugin(hooks ?? `validate: ${HOOK}`).replace(
        /import (\{.*\}) from (".*");/,
        "const $1 = await import($2);",
      ),
    });
  }

  /** Returns each warning from the key in the service's settings on. */
  async function listWarnings(scanner: object, options?: Options): Promise<string[]> {
    const { warnings } = await planInstallation(
      { cwd: await createProject(scanner, options) },
      "gatewright.yaml",
      IMAGE,
    );
    return warnings.map((warning) => warning.replace(/^gatewright.yaml:1:\d+: \S+\/services\/scanner\//, ""));
  }

  it("doesn't warn about a mounted token and an excluded namespace", async () => {
    const deployment = { volumes: [{ secret: "scanner", path: "/etc/scanner" }] };
    const caFile = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt";
    expect(await listWarnings({ url, tokenFile: "/etc/scanner/token", caFile }, { deployment })).to.be.empty;
  });

  it("warns about a loopback URL, and about each file that is relative or not mounted", async () => {
    const files = {
      tokenFile: "token",
      caFile: "/etc/a/ca.crt",
      certFile: "/etc/a/tls.crt",
      keyFile: "/etc/a/tls.key",
    };
    const warnings = await listWarnings({ url: "https://localhost:8443", ...files });
    expect(warnings.map((warning) => warning.split(":")[0])).to.deep.equal(["url", ...Object.keys(files)]);
    expect(warnings[0]).to.include("is the server's own pod");
    expect(warnings[1]).to.include("must be an absolute path in the pod");
    expect(warnings[2]).to.include("the pod has no volume for this path");
  });

  it("warns about a mock, also for a Helm chart", async () => {
    const cwd = await createFolder({
      "scan.mjs": toPlugin(`validate: ${HOOK}`),
      "a.config.mjs": `import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
import scan from "./scan.mjs";
const plugins = [{ plugin: scan(), services: { scanner: () => null } }];
export default defineConfig({ deployment: {}, webhooks: { "a.example.com": { plugins } } });`,
    });
    const terminal = createTestTerminal({ cwd });
    const args = ["manifests", "-c", "a.config.mjs", "--image", IMAGE, "-o", "helm", "--output-dir", "chart"];
    expect(await runGatewright(args, terminal), terminal.err()).to.equal(0);
    expect(terminal.err()).to.include("/services/scanner: warning: is a mock");
  });

  for (const [name, hooks] of Object.entries({
    "a validator": `validate: ${HOOK}`,
    "a mutator": `mutate: ${HOOK}`,
    "a validator beside a mutator for labeled Pods": `validate: ${HOOK}, mutate: { ...${HOOK}, objectLabel: "a" }`,
  })) {
    it(`warns if ${name} reviews the service's own Pods`, async () => {
      const warnings = await listWarnings({ url }, { webhook: {}, hooks });
      expect(warnings).to.have.lengthOf(1);
      expect(warnings[0]).to.match(/^url: warning: scan reviews the namespace security, so .* can't be replaced/);
    });
  }

  it("gives a plugin with only a periodic task its Lease, and no warning", async () => {
    const hooks = "reconcile: { everySeconds: 60, handle() {} }";
    const cwd = await createProject({ url }, { webhook: {}, hooks });
    const { installation, warnings } = await planInstallation({ cwd }, "gatewright.yaml", IMAGE);
    const rules = installation.permissions
      .filter(({ reason }) => reason === "plugin scan")
      .flatMap((permission) => permission.rules);
    expect(new Set(rules.flatMap(({ resources }) => resources))).to.deep.equal(new Set(["leases"]));
    expect(rules.flatMap(({ verbs }) => verbs)).to.include.members(["create", "get", "update"]);
    expect(installation.namespacedRules.flatMap((role) => role.rules)).to.include.deep.members(rules);
    expect(warnings).to.be.empty;
  });

  describe("and restricted egress", () => {
    const toNamespace = (name: string) => ({ to: [{ namespaceSelector: { matchLabels: { [NAME_LABEL]: name } } }] });
    const toPorts = (port: number, endPort?: number) => ({
      to: [{ ipBlock: { cidr: "192.0.2.0/24" } }],
      ports: [{ port, endPort }],
    });
    const ownPods = { to: [{ podSelector: {} }] };
    const apiServer = ["192.0.2.1/32"];
    const cases: [url: string, networkPolicy: object, isBlocked: boolean][] = [
      [url, { egress: [] }, true],
      [url, { egress: [], enabled: false }, false],
      [url, { egress: [toNamespace("etcd"), ownPods] }, true],
      [url, { egress: [{ ...toNamespace("security"), ports: [{ port: 8443 }] }] }, false],
      ["http://scanner", { egress: [toNamespace("security")] }, true],
      ["http://scanner", { egress: [ownPods] }, false],
      ["http://scanner.security", { egress: [toNamespace("security")] }, false],
      // The rule for the API server allows port 443 of any address.
      ["https://api.example.com", { egress: [] }, false],
      ["https://api.example.com", { egress: [toNamespace("security")], apiServer }, true],
      ["https://api.example.com:8443", { egress: [toPorts(443)] }, true],
      ["https://api.example.com:8443", { egress: [toPorts(8000, 9000)], apiServer }, false],
    ];
    for (const [serviceUrl, networkPolicy, isBlocked] of cases) {
      it(`${isBlocked ? "warns" : "doesn't warn"} about ${serviceUrl} with ${JSON.stringify(networkPolicy)}`, async () => {
        const warnings = await listWarnings({ url: serviceUrl }, { deployment: { networkPolicy } });
        const expected = isBlocked ? ["url: warning: the NetworkPolicy has no rule for this service"] : [];
        expect(warnings.map((warning) => warning.split(": add")[0])).to.deep.equal(expected);
      });
    }
  });
});
