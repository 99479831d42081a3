import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { GatewrightError } from "@gatewright/core";
import { KubeConfig } from "@kubernetes/client-node";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { type ConnectClusterOptions, findLogin } from "./open-connection.ts";

const VARIABLES = [
  "HOME",
  "KUBECONFIG",
  "KUBERNETES_SERVICE_HOST",
  "KUBERNETES_SERVICE_PORT",
  "HTTPS_PROXY",
  "NO_PROXY",
  "no_proxy",
];

const TEST_ADVICE = "In a test, start the configuration with startTestServer() from @gatewright/testing/control-plane";

describe("findLogin(options)", () => {
  const environment = { ...process.env };
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-login-"));
    for (const name of VARIABLES) delete process.env[name];
    process.env["HOME"] = join(folder, "home");
  });
  afterEach(async () => {
    for (const name of VARIABLES) delete process.env[name];
    Object.assign(process.env, environment);
    await rm(folder, { recursive: true });
  });

  const createKubeconfig = (name: string, server = `https://${name}:6443`) => ({
    clusters: [{ name, cluster: { server } }],
    users: [{ name, user: { token: `token of ${name}` } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  });
  const withContext = (more: object) => ({
    ...createKubeconfig("a"),
    contexts: [{ name: "a", context: { cluster: "a", user: "a", ...more } }],
    "current-context": "a",
  });
  async function write(name: string, content: object | string): Promise<string> {
    const file = join(folder, name);
    await mkdir(join(file, ".."), { recursive: true });
    await writeFile(file, typeof content === "string" ? content : JSON.stringify(content));
    return file;
  }
  async function writeServiceAccount(): Promise<void> {
    await write("account/token", "a token");
    await write("account/ca.crt", "a CA");
    process.env["KUBERNETES_SERVICE_HOST"] = "10.0.0.1";
    process.env["KUBERNETES_SERVICE_PORT"] = "443";
  }
  const find = (options: ConnectClusterOptions = {}) => findLogin(options, join(folder, "account"));
  const findServer = async (options?: ConnectClusterOptions) => (await find(options)).server;
  async function getLoginError(options?: ConnectClusterOptions): Promise<string> {
    try {
      await find(options);
      return "none";
    } catch (error) {
      expect(error).to.be.instanceOf(GatewrightError);
      expect((error as GatewrightError).code).to.equal("GW_CLUSTER_CONFIG");
      return (error as Error).message.replaceAll(folder, "");
    }
  }

  it("searches the option kubeconfig, KUBECONFIG, the service account and ~/.kube/config, in this order", async () => {
    await write("home/.kube/config", { ...createKubeconfig("home"), "current-context": "home" });
    expect(await findServer()).to.equal("https://home:6443");
    await writeServiceAccount();
    expect(await findServer()).to.equal("https://10.0.0.1:443");
    expect(await findServer({ context: "home" })).to.equal("https://home:6443");
    expect(await findServer({ inCluster: false })).to.equal("https://home:6443");
    process.env["KUBECONFIG"] = await write("env", { ...createKubeconfig("env"), "current-context": "env" });
    expect(await findServer()).to.equal("https://env:6443");
    const kubeconfig = await write("named", { ...createKubeconfig("named"), "current-context": "named" });
    expect(await findServer({ kubeconfig })).to.equal("https://named:6443");
    expect(await findServer({ inCluster: true })).to.equal("https://10.0.0.1:443");
  });

  it("prefers ~/.kube/config to the service account on the command line, if it selects a server", async () => {
    const options = { isCommandLine: true };
    await writeServiceAccount();
    expect(await findServer(options)).to.equal("https://10.0.0.1:443");
    for (const content of ["", createKubeconfig("a"), withContext({ cluster: "", namespace: "ci" })]) {
      await write("home/.kube/config", content);
      expect(await findServer(options)).to.equal("https://10.0.0.1:443");
    }
    await write("home/.kube/config", withContext({}));
    expect(await findServer(options)).to.equal("https://a:6443");
    await write("home/.kube/config", { ...createKubeconfig("a"), "current-context": "typo" });
    expect(await getLoginError(options)).to.include('the context "typo" does not exist');
  });

  it("returns the namespace of the Pod or the context, else default", async () => {
    const plain = await write("a", withContext({}));
    expect((await find({ kubeconfig: plain })).namespace).to.equal("default");
    const kubeconfig = await write("b", withContext({ namespace: "shop" }));
    expect((await find({ kubeconfig })).namespace).to.equal("shop");
    await writeServiceAccount();
    expect((await find()).namespace).to.equal("default");
    await write("account/namespace", "gatewright-system");
    expect((await find()).namespace).to.equal("gatewright-system");
  });

  it("tells a kubeconfig from the Pod's service account, even if client-node has loaded them", async () => {
    await writeServiceAccount();
    const file = await write("a", withContext({}));
    const [fromFile, fromCluster] = [new KubeConfig(), new KubeConfig()];
    fromFile.loadFromFile(file);
    fromCluster.loadFromCluster();
    const logins = await Promise.all([
      find(),
      ...[fromCluster, file, fromFile].map((kubeconfig) => find({ kubeconfig })),
    ]);
    expect(logins.map(({ usesKubeconfig = false }) => usesKubeconfig)).to.deep.equal([false, false, true, true]);
  });

  it("follows HTTPS_PROXY outside a Pod, but never with the service account", async () => {
    process.env["HTTPS_PROXY"] = "http://proxy:3128";
    expect((await find({ kubeconfig: await write("a", withContext({})) })).proxyUrl).to.equal("http://proxy:3128");
    await writeServiceAccount();
    expect((await find({ isCommandLine: true })).proxyUrl).to.equal(undefined);
  });

  it("merges the files of KUBECONFIG, and prefers entries of the first files", async () => {
    const files = [
      await write("first", { ...createKubeconfig("a"), "current-context": "b" }),
      join(folder, "missing"),
      await write("empty", ""),
      await write("second", { ...createKubeconfig("b"), "current-context": "a" }),
      await write("third", createKubeconfig("b", "https://another:6443")),
    ];
    process.env["KUBECONFIG"] = files.join(":");
    const login = await find();
    expect(login.server).to.equal("https://b:6443");
    expect((await login.authenticate()).headers).to.include({ Authorization: "Bearer token of b" });
  });

  it("resolves relative paths from the folder of the kubeconfig", async () => {
    await write("token", "a token\n");
    await write("deep/ca.crt", "a CA");
    const cluster = { server: "https://a", "certificate-authority": "ca.crt" };
    const file = await write("deep/kubeconfig", {
      ...withContext({}),
      clusters: [{ name: "a", cluster }],
      users: [{ name: "a", user: { tokenFile: "../token" } }],
    });
    const login = await find({ kubeconfig: relative(process.cwd(), file) });
    const { ca, headers } = await login.authenticate();
    expect(String(ca)).to.equal("a CA");
    expect(headers).to.include({ Authorization: "Bearer a token" });
  });

  it("lists the searched files if there is no kubeconfig", async () => {
    const advice = `Set KUBECONFIG to the path of a kubeconfig. ${TEST_ADVICE}`;
    expect(await getLoginError()).to.equal(`the kubeconfig /home/.kube/config does not exist. ${advice}`);
    process.env["KUBECONFIG"] = [join(folder, "gone"), join(folder, "lost")].join(":");
    expect(await getLoginError()).to.equal(`the kubeconfig /gone or /lost does not exist. ${advice}`);
    expect(await getLoginError({ kubeconfig: join(folder, "absent") })).to.equal(
      `the kubeconfig /absent does not exist. Check the path. ${TEST_ADVICE}`,
    );
  });

  it("names the token file if the Pod has no service account token", async () => {
    const message =
      "the service account's token /account/token does not exist. In a Pod, set automountServiceAccountToken: true " +
      "in the Pod or the ServiceAccount. Outside of a Pod, pass --kubeconfig FILE to the CLI, or use " +
      `{ kubeconfig: FILE } as the configuration's cluster or as the options of connectCluster(). ${TEST_ADVICE}`;
    expect(await getLoginError({ inCluster: true })).to.equal(message);
    await writeServiceAccount();
    await rm(join(folder, "account/token"));
    expect(await getLoginError()).to.equal(message);
  });

  const unusable: Record<string, [content: object | string, message: string]> = {
    "the context does not exist": [
      createKubeconfig("kind-dev"),
      '/config: the context "a" does not exist, or its cluster is missing. Existing contexts: "kind-dev"',
    ],
    "the file is not YAML": [
      "a: [1",
      "cannot read the kubeconfig /config: Flow sequence in block collection must be sufficiently indented and end with a ] at line 1, column 6",
    ],
  };
  for (const [condition, [content, message]] of Object.entries(unusable)) {
    it(`rejects a kubeconfig if ${condition}`, async () => {
      const kubeconfig = await write("config", content);
      expect(await getLoginError({ kubeconfig, context: "a" })).to.equal(message);
    });
  }
});
