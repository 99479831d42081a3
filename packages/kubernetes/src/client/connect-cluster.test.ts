import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createHttpsServer, type Server } from "node:https";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { promisify } from "node:util";
import type { GatewrightError } from "@gatewright/core";
import { silentLogger } from "@gatewright/core/diagnostics";
import { expect } from "chai";
import { after, afterEach, before, beforeEach, describe, it } from "mocha";
import { createCa, issuePair } from "../../../core/test/company-pki.ts";
import { type StoppedClock, stopClock } from "../../../core/test/stopped-clock.ts";
import { writeKubeconfig } from "../../test/kubeconfig.ts";
import { connectCluster } from "./connect-cluster.ts";

describe("connectCluster({ kubeconfig })", () => {
  let folder: string;
  let server: Server;
  let lastAuthorization: string | undefined;
  /** The server rejects other tokens. Undefined: it accepts everyone. */
  let validToken: string | undefined;
  const respond = ({ headers }: IncomingMessage, response: ServerResponse) => {
    lastAuthorization = headers.authorization;
    if (validToken !== undefined && lastAuthorization !== `Bearer ${validToken}`) response.statusCode = 401;
    response.end("{}");
  };
  const apiVersion = "client.authentication.k8s.io/v1beta1";
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-connect-"));
    server = createHttpsServer(issuePair(createCa("CA"), "API server"), respond).listen(0, "127.0.0.1");
    await once(server, "listening");
  });
  after(async () => {
    server.close();
    await rm(folder, { recursive: true });
  });

  // Credentials are refreshed when they are a second old, which must only happen where a test asks for it.
  let clock: StoppedClock;
  beforeEach(() => void (clock = stopClock()));
  afterEach(() => mock.restoreAll());

  const clusterEntry = () => {
    const { port } = server.address() as AddressInfo;
    return { server: `https://127.0.0.1:${port}`, "insecure-skip-tls-verify": true };
  };
  async function getConnectError(user: object, cluster: object = clusterEntry(), timeoutMs = 5_000) {
    const kubeconfig = await writeKubeconfig(folder, { cluster, user });
    return connectCluster({ kubeconfig, timeoutMs }).then(
      () => expect.fail("the client connected"),
      (error: GatewrightError) => error,
    );
  }

  const toJwtSegment = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const idToken = `${toJwtSegment({ alg: "none" })}.${toJwtSegment({ exp: 9_999_999_999 })}.x`;
  for (const [what, user, header] of [
    ["a token", { token: "abc" }, "Bearer abc"],
    ["a password", { username: "a", password: "b" }, "Basic YTpi"],
    ["OpenID Connect", { "auth-provider": { name: "oidc", config: { "id-token": idToken } } }, `Bearer ${idToken}`],
  ] as const) {
    it(`authenticates with ${what}`, async () => {
      const kubeconfig = await writeKubeconfig(folder, { cluster: clusterEntry(), user });
      await (await connectCluster({ kubeconfig })).close();
      expect(lastAuthorization).to.equal(header);
    });
  }

  const expired = { "id-token": `${toJwtSegment({ alg: "none" })}.${toJwtSegment({ exp: 1 })}.x` };
  const refresh = { "client-id": "a", "refresh-token": "b", "idp-issuer-url": "https://127.0.0.1:1" };
  for (const [what, provider, advice] of [
    ["an expired token", { name: "oidc", config: expired }, "Run any kubectl command to renew it"],
    ["a renewable token", { name: "oidc", config: { ...expired, ...refresh } }, "Run any kubectl command to renew it"],
    ["only a refresh token", { name: "oidc", config: refresh }, "Run any kubectl command to renew it"],
    ["no settings", { name: "oidc" }, "Run any kubectl command to renew it"],
    ["a name that kubectl has removed", { name: "gcp" }, "exec plugin"],
  ] as const) {
    it(`never connects anonymously if an auth-provider has ${what}`, async () => {
      expect((await getConnectError({ "auth-provider": provider })).message).to.include(advice);
    });
  }

  it("uses a user's own token if the auth-provider has none", async () => {
    const user = { token: "abc", "auth-provider": { name: "oidc", config: expired } };
    await (
      await connectCluster({ kubeconfig: await writeKubeconfig(folder, { cluster: clusterEntry(), user }) })
    ).close();
    expect(lastAuthorization).to.equal("Bearer abc");
  });

  it("doesn't load client-node for a token", async () => {
    const kubeconfig = await writeKubeconfig(folder, { cluster: clusterEntry(), user: { token: "abc" } });
    const script = `import { registerHooks } from "node:module";
      registerHooks({ resolve: (name, context, next) => (console.log(name), next(name, context)) });
      const { connectCluster } = await import("${import.meta.resolve("../../dist/client/connect-cluster.js")}");
      await (await connectCluster({ kubeconfig: process.argv[1] })).close();`;
    const { stdout } = await promisify(execFile)(process.execPath, ["--eval", script, kubeconfig]);
    expect(stdout.split("\n")).to.include("undici").and.not.include("@kubernetes/client-node");
  });

  it("reads the kubeconfig again after a 401, warns once if it is invalid, and keeps the context", async () => {
    const kubeconfig = join(folder, "changing");
    const write = (currentContext: string, tokenOfA: string) => {
      const users = { a: tokenOfA, b: "of b" };
      const content = {
        clusters: [{ name: "here", cluster: clusterEntry() }],
        users: Object.entries(users).map(([name, token]) => ({ name, user: { token } })),
        contexts: ["a", "b"].map((user) => ({ name: user, context: { cluster: "here", user } })),
        "current-context": currentContext,
      };
      return writeFile(kubeconfig, JSON.stringify(content));
    };
    const warnings: string[] = [];
    const warn = (...line: unknown[]) => warnings.push(String(line.at(-1)));
    await write("a", "first");
    const cluster = await connectCluster({ kubeconfig, log: { ...silentLogger, warn } });
    validToken = "second";
    await writeFile(kubeconfig, "clusters: [");
    for (let i = 0; i < 2; i++) {
      const error = await cluster.list("v1/pods").catch((reason: unknown) => reason);
      expect(error).to.include({ status: 401 });
    }
    expect(warnings).to.have.length(1);
    expect(warnings[0]).to.match(/^cannot refresh the credentials of context "a" .*cannot read the kubec/);
    await write("b", "second");
    expect(await cluster.get("v1/pods", "x", { namespace: "default" })).to.deep.equal({});
    await cluster.close();
    validToken = undefined;
  });

  it("passes the cluster to the exec plugin, and runs it only once more for 20 calls after a 401", async () => {
    const file = (name: string) => join(folder, name);
    const writeToken = async (token: string) => {
      await writeFile(file("credential"), JSON.stringify({ apiVersion, status: { token } }));
      validToken = token;
    };
    const script = `#!/bin/sh\necho "$KUBERNETES_EXEC_INFO" >> runs; cat credential`;
    await writeFile(file("login"), script.replace(/runs|credential/g, file), { mode: 0o755 });
    await writeToken("first");
    const exec = { apiVersion, command: "./login", provideClusterInfo: true };
    const execExtension = { name: "client.authentication.k8s.io/exec", extension: { audience: "a" } };
    const entry = { ...clusterEntry(), extensions: [{ name: "other", extension: {} }, execExtension] };
    const kubeconfig = await writeKubeconfig(folder, { cluster: entry, user: { exec } });
    const cluster = await connectCluster({ kubeconfig, timeoutMs: 60_000 });
    await writeToken("second");
    const call = () => cluster.get("v1/pods", "x", { namespace: "default" });
    await Promise.all(Array.from({ length: 20 }, call));
    await cluster.close();
    validToken = undefined;
    const runs = (await readFile(file("runs"), "utf8")).trim().split("\n");
    expect(runs).to.have.length(2);
    const { spec } = JSON.parse(runs[0] ?? "");
    expect(spec.cluster).to.deep.include({ server: entry.server, config: { audience: "a" } });
  });

  it("doesn't count a command's second login toward the timeout of a call", async () => {
    const credential = { apiVersion, status: { token: "expired", expirationTimestamp: new Date(0) } };
    const logins = join(folder, "logins");
    const script = `echo '${JSON.stringify(credential)}'; printf x >> "$0"`;
    const exec = { apiVersion, command: "sh", args: ["-c", script, logins] };
    const kubeconfig = await writeKubeconfig(folder, { cluster: clusterEntry(), user: { exec } });
    const cluster = await connectCluster({ kubeconfig, isCommandLine: true });
    clock.advance(1_000);
    const timeoutMs = 54_321;
    const loginsAtTimerStart: number[] = [];
    const { setTimeout } = globalThis;
    mock.method(globalThis, "setTimeout", (...args: Parameters<typeof setTimeout>) => {
      if (args[1] === timeoutMs) loginsAtTimerStart.push(readFileSync(logins).length);
      return setTimeout(...args);
    });
    const pod = await cluster.get("v1/pods", "x", { namespace: "default", timeoutMs });
    await cluster.close();
    expect(pod).to.deep.equal({});
    expect(loginsAtTimerStart).to.deep.equal([2]);
  });

  it("reports the exit code of an exec plugin", async () => {
    const command = join(folder, "failing-login");
    const script = "#!/bin/sh\nexit 3\n";
    await writeFile(command, script, { mode: 0o755 });
    const error = await getConnectError({ exec: { apiVersion, command: "./failing-login" } });
    expect(error.code).to.equal("GW_CLUSTER_CONFIG");
    expect(error.message).to.match(/failing-login failed with exit code 3$/);
  });

  it("shows the kubeconfig's installHint if the exec plugin is missing", async () => {
    const exec = { apiVersion, command: "absent-login", installHint: "Run: install login" };
    const { message } = await getConnectError({ exec });
    expect(message).to.match(/spawn absent-login ENOENT\. Run: install login$/);
  });

  it("names a missing certificate file and an empty token file", async () => {
    const certificate = join(folder, "absent.crt");
    const { server: url } = clusterEntry();
    const missing = await getConnectError({}, { server: url, "certificate-authority": certificate });
    expect(missing.message)
      .to.contain(`context "here" of ${join(folder, "kubeconfig")}: ENOENT`)
      .and.contain(certificate);
    const tokenFile = join(folder, "token");
    await writeFile(tokenFile, "\n");
    expect((await getConnectError({ tokenFile })).message).to.contain(`${tokenFile} is empty`);
  });

  it("does not send a token without TLS", async () => {
    const plain = createHttpServer(respond).listen(0, "127.0.0.1");
    await once(plain, "listening");
    const cluster = { ...clusterEntry(), server: `http://127.0.0.1:${(plain.address() as AddressInfo).port}` };
    const kubeconfig = await writeKubeconfig(folder, { cluster, user: { token: "abc" } });
    lastAuthorization = "no request";
    await (await connectCluster({ kubeconfig })).close();
    plain.close();
    expect(lastAuthorization).to.equal(undefined);
  });

  it("closes the connection if the API server does not respond within timeoutMs", async () => {
    const silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
    await once(silent, "listening");
    const { port } = silent.address() as AddressInfo;
    const error = await getConnectError({}, { server: `https://127.0.0.1:${port}` }, 100);
    expect(error).to.include({ status: 0, reason: "Timeout" });
    expect(error.message).to.match(/\/version: no complete response within 0\.1 s$/);
    silent.close();
    // The server closes only if the client has closed its connection.
    await once(silent, "close");
  });
});
