import { expect } from "chai";
import { describe, it } from "mocha";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { issueCertificates } from "../../test/doctor/certificates.ts";
import { createSnapshot, notIn, server, validating, webhook } from "../../test/doctor/cluster.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";
import type { Snapshot } from "./inventory.ts";
import { inspectWebhooks } from "./run-checks.ts";

const TENANCY = { plugins: [{ plugin: "@gatewright/plugin-namespace-tenancy", config: { allowedNames: ["*"] } }] };
const NO_LATEST_TAG = { plugin: "@gatewright/policies/no-latest-tag" };

const namespace = (name: string) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } });

describe("the verdict of gatewright doctor", () => {
  const folder = useConfigurationFolder();

  /** Checks a configuration with one webhook, together with other objects. */
  async function doctor(options: object, items: readonly object[] = [], ...args: string[]) {
    const config = { tls: { secret: {} }, cluster: {}, registration: {}, webhooks: { "a.example.com": options } };
    await folder.write("gatewright.yaml", JSON.stringify(config));
    const stdin = JSON.stringify({ apiVersion: "v1", kind: "List", items });
    const terminal = createTestTerminal({ cwd: folder.path(), stdin });
    const code = await runGatewright(["doctor", "-c", "gatewright.yaml", "-", ...args], terminal);
    expect(code, terminal.out() + terminal.err()).to.equal(0);
    return terminal.out();
  }

  it("says what it checked, and doesn't claim that a network plugin works", async () => {
    const out = await doctor(TENANCY, [namespace("calico-system")]);
    expect(out).to.match(/^ {2}yes +Kubernetes starts pods in calico-system$/m);
    expect(out).not.to.match(/^ {2}yes .*(?:network plugin|CNI)/m);
    expect(out).to.match(/^Checked\n.*\n {2}- What an outage blocks, with sample requests/m);
    expect(out).to.match(/^Not checked\n {2}- Requests that network plugins.*Calico/m);
    expect(out).to.match(/: nothing found by these checks/);
  });

  it("names the namespaces whose administrators can delete a Role that a plugin needs", async () => {
    const read = '"v1/configmaps": { keep: () => true, namespaces: ["team-a"] }';
    await folder.write(
      "reader.mjs",
      `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
const validate = { on: { "v1/secrets": ["CREATE", "UPDATE"] }, handle() {} };
export default definePlugin({ name: "reader", reads: { ${read} }, validate });`,
    );
    const out = await doctor({ plugins: [{ plugin: "./reader.mjs" }] });
    expect(out).to.match(/^ {2}- Whether the server's Roles exist in team-a\. .*can delete them/m);
  });

  it("names the excluded namespaces, because it can't see who can create them", async () => {
    const out = await doctor({ namespaceSelector: notIn("cert-manager"), plugins: [NO_LATEST_TAG] });
    expect(out).to.match(/^ {2}- Who can create or write to the excluded namespaces.*: .*cert-manager/m);
  });

  it("names the skipped checks", async () => {
    expect(await doctor(TENANCY, [], "--skip", "GWD605")).to.include("  - The findings that you skipped: GWD605.");
  });

  const inspect = (changes: Partial<Snapshot>) => {
    const excluding = validating(webhook({ namespaceSelector: notIn("kube-system", "cert-manager", "istio-system") }));
    return inspectWebhooks(createSnapshot([excluding, namespace("istio-system")], changes)).notChecked.join("\n");
  };

  it("marks an excluded namespace as missing only if it has read all namespaces of a cluster", () => {
    expect(inspect({ complete: true })).to.include(": cert-manager (doesn't exist yet), istio-system.");
    expect(inspect({ complete: false })).to.include(": cert-manager, istio-system.");
    expect(inspect({ complete: true, unread: new Set(["Namespace"]) })).to.include(": cert-manager, istio-system.");
  });

  it("says that it can't see the plugins without a configuration file", async () => {
    expect(inspect({ complete: true })).to.match(/warn or audit mode.*Roles.*--config/);
    expect(await doctor(TENANCY)).not.to.include("--config");
  });

  it("names the servers whose certificates it hasn't seen", async () => {
    const unseen = /served certificates.*caBundle.*: webhook-system\/webhook:443\./;
    expect(inspect({ complete: true })).to.match(unseen);
    const inspectWithSecret = (pem: string) => {
      const metadata = { name: "tls", namespace: "webhook-system" };
      const secret = { apiVersion: "v1", kind: "Secret", metadata, stringData: { "tls.crt": pem } };
      return inspect(createSnapshot([...Object.values(server()), secret, validating(webhook())]));
    };
    expect(inspectWithSecret("placeholder")).to.match(unseen);
    expect(inspectWithSecret((await issueCertificates()).leaf)).not.to.include("served certificates");
  });

  it("says that files don't show the cluster's other webhooks", () => {
    expect(inspect({ complete: false })).to.include("The cluster's other webhooks");
    expect(inspect({ complete: true })).not.to.include("The cluster's other webhooks");
  });
});
