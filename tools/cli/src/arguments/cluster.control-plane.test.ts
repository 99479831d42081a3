import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { INSTALLATION_ANNOTATION } from "@gatewright/kubernetes/registration";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { type CompanyCluster, pki, startCompanyCluster } from "../../test/kubectl/company-cluster.ts";
import { PROMPT, runInSetup, type Setup } from "../../test/kubectl/run-in-setup.ts";
import {
  ASK_FOR_CODE,
  DEVICE_CODE,
  privateServer,
  SETUPS,
  serverByIp,
  viaKubectlProxy,
  withPlugin,
} from "../../test/kubectl/setups.ts";

const toNodeCommand = (script: string) => [process.execPath, join(import.meta.dirname, script)];

interface Review {
  status?: { userInfo?: { username?: string } };
}

describe("connecting to a cluster", () => {
  let cluster: CompanyCluster;
  let slowLogin: Promise<string> | undefined;
  before(async () => {
    cluster = await startCompanyCluster();
    // This only waits, so start it beside the comparisons with kubectl. Its test reports a failure.
    slowLogin = expectUnregistered(withPlugin(admin(), {}, `echo ${DEVICE_CODE} >&2; sleep 31`));
    slowLogin.catch(() => {});
  });
  after(async () => {
    await Promise.allSettled([slowLogin]);
    await cluster?.stop();
  });

  const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
  const labels = { "app.kubernetes.io/managed-by": "gatewright" };
  const annotations = { [INSTALLATION_ANNOTATION]: "gatewright-system/gatewright" };
  async function expectUnregistered(setup: Setup): Promise<string> {
    const metadata = { name: "gatewright", labels, annotations };
    await cluster.plane.request(path, { body: { metadata } });
    const { exitCode, output } = await runInSetup(cluster, setup, [
      ...toNodeCommand("../../dist/main.js"),
      "unregister",
    ]);
    expect(exitCode, output).to.equal(0);
    expect((await cluster.plane.request(`${path}/gatewright`)).status).to.equal(404);
    return output;
  }
  const admin = () => ({ token: cluster.plane.token("admin") });

  /** Runs a command that prints SelfSubjectReviews as JSON. Returns its output, and what must agree. */
  async function observe(setup: Setup, command: string[], pattern: RegExp) {
    cluster.proxies.takeUsed();
    const { exitCode, output, home } = await runInSetup(cluster, setup, command);
    const reviews: Review[] = exitCode === 0 ? [JSON.parse(pattern.exec(output)?.[1] ?? "")].flat() : [];
    const runs = await readFile(join(home, "runs"), "utf8").catch(() => "");
    const execInfos = runs.split("\n").filter(Boolean);
    return {
      output,
      users: reviews.map(({ status }) => status?.userInfo),
      proxies: cluster.proxies.takeUsed(),
      execInfos: execInfos.map((line): unknown => JSON.parse(line)),
      messages: [DEVICE_CODE, PROMPT].filter((message) => output.includes(message)),
    };
  }

  for (const [subject, rows] of Object.entries(SETUPS)) {
    describe(`agrees with kubectl on ${subject}`, () => {
      for (const [title, outcome, createSetup] of rows) {
        it(`${title}: ${outcome}`, async () => {
          const setup = createSetup(cluster);
          const kubectl = await observe(setup, [cluster.kubectl, "auth", "whoami", "-o=json"], /(\{.*\})/s);
          const [user] = kubectl.users;
          expect(user ? [user.username, ...kubectl.proxies].join(" via ") : "refused", kubectl.output).to.equal(
            outcome,
          );

          const ours = await observe(setup, toNodeCommand("../../test/kubectl/whoami.ts"), /RESULT (.*)/);
          expect(ours.users, ours.output).to.deep.equal(user ? [user, user, user] : []);
          expect(ours.proxies).to.deep.equal(kubectl.proxies);
          expect(ours.messages).to.deep.equal(kubectl.messages);
          // kubectl runs a failing plugin again for each request.
          expect(ours.execInfos).to.deep.equal(kubectl.execInfos.slice(0, 1));
        });
      }
    });
  }

  describe("gatewright unregister", () => {
    // All these tests use the same webhook configuration.
    before(() => Promise.allSettled([slowLogin]));

    it("waits for a login that takes longer than a server would wait", async () => {
      expect(await slowLogin).to.contain(DEVICE_CODE);
    });

    it("works with an intermediate CA, a proxy and an MFA code, and doesn't draw over the prompt", async () => {
      // Progress would appear after a second.
      const plugin = withPlugin(admin(), {}, `${ASK_FOR_CODE}; sleep 2; echo accepted >&2`);
      const env = { HTTPS_PROXY: cluster.proxies.addresses.http };
      const output = await expectUnregistered({ ...plugin, cluster: privateServer(cluster), env, types: "123456" });
      expect(output).to.match(/^MFA code: 123456\s+accepted/);
    });

    it("works with a context without a user", async () => {
      await expectUnregistered({ cluster: viaKubectlProxy(cluster), context: { user: undefined } });
    });

    it("names a proxy that fails, without its password", async () => {
      const proxy = cluster.proxies.addresses.withLogin;
      const setup = { cluster: privateServer(cluster), env: { HTTPS_PROXY: `http://me:secret@${proxy}` } };
      const { output } = await runInSetup(cluster, setup, [...toNodeCommand("../../dist/main.js"), "unregister"]);
      expect(output).to.contain(`through the proxy http://${proxy}`).and.contain("407").and.not.contain("secret");
    });
  });

  describe("a server", () => {
    /** Connects as a server does, with the home directory as the folder of the Pod's ServiceAccount. */
    async function runServer(setup: Setup): Promise<string> {
      const module = join(import.meta.dirname, "../../../../packages/kubernetes/dist/client/open-connection.js");
      const script = `const { connect } = await import(${JSON.stringify(module)});
        const connection = await connect({}, ".").catch((error) => console.log("failed:", error.message));
        if (connection) console.log("connected as", await connection.username());`;
      return (await runInSetup(cluster, setup, [process.execPath, "--no-warnings", "--eval", script])).output.trim();
    }
    const getPodEnv = () => ({
      KUBERNETES_SERVICE_HOST: "localhost",
      KUBERNETES_SERVICE_PORT: cluster.port,
      HTTPS_PROXY: "http://127.0.0.1:1",
      HTTP_PROXY: "http://127.0.0.1:1",
      NODE_USE_ENV_PROXY: "1",
    });
    const bob = () => ({ token: cluster.plane.token("bob") });

    it("connects from a Pod whose ca.crt is an intermediate CA, and ignores proxy variables", async () => {
      const files = { ...bob(), "ca.crt": pki.intermediate };
      expect(await runServer({ files, env: getPodEnv() })).to.equal("connected as bob");
    });

    it("also ignores proxy variables in a Pod that has a kubeconfig", async () => {
      const env = { ...getPodEnv(), KUBECONFIG: ".kube/config" };
      expect(await runServer({ cluster: serverByIp(cluster), env })).to.equal("connected as alice");
    });

    it("fails instead of prompting if it has no terminal", async () => {
      expect(await runServer(withPlugin(bob(), {}, ASK_FOR_CODE))).to.match(/^failed: .*MFA code:$/);
    });

    it("terminates a plugin that waits for a login if it has no terminal", async () => {
      const output = await runServer(withPlugin(bob(), {}, `echo ${DEVICE_CODE} >&2; exec sleep 3600`));
      expect(output)
        .to.match(/^failed: .*within 30 s/)
        .and.contain(DEVICE_CODE);
    });
  });
});
