import { X509Certificate } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { loadConfigFile } from "@gatewright/server";
import { pasteCommand } from "@gatewright/test-helpers/paste-command";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

describe("gatewright certs create-client", () => {
  const folder = useConfigurationFolder();
  const run = async (args: string[]) => {
    const terminal = createTestTerminal({ cwd: folder.path() });
    const code = await runGatewright(["certs", ...args], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  };

  it("writes a private kubeconfig for the host that the API server calls, and prints no key", async () => {
    const hosts = {
      "deployment: { name: hook, namespace: shop }": "hook.shop.svc",
      "registration: { service: { name: a, namespace: b, port: 8443 } }": "a.b.svc:8443",
      "registration: { url: https://hooks.example.com:443/x }": "hooks.example.com",
    };
    for (const [index, [text, host]] of Object.entries(hosts).entries()) {
      await folder.write("client.yaml", text);
      const outputDir = `client-${index}`;
      const args = ["create-client", "-c", "client.yaml", "--output-dir", outputDir, "--path", "/etc/x/"];
      const result = await run(args);
      expect(result.code, result.err).to.equal(0);
      expect(result.out + result.err).not.to.include("PRIVATE");
      const file = join(folder.path(), outputDir, "kubeconfig.yaml");
      const { users } = parse(await readFile(file, "utf8")) as { users: { name: string }[] };
      expect(users.map(({ name }) => name)).to.deep.equal([host]);
      expect((await stat(file)).mode & 0o777).to.equal(0o600);
    }
  });

  it("prints the API server's flag as one argument", async () => {
    await folder.write("client.yaml", "deployment: { name: hook }");
    const { err } = await run([
      "create-client",
      "-c",
      "client.yaml",
      "--output-dir",
      "flag",
      "--path",
      "/etc/my files",
    ]);
    const { args } = pasteCommand(`kube-apiserver ${/--admission.*/.exec(err)?.[0]}`, "kube-apiserver");
    expect(args).to.deep.equal(["--admission-control-config-file=/etc/my files/admission.yaml"]);
  });

  it("uses the Service in the namespace of --namespace", async () => {
    await folder.write("client.yaml", "deployment: { name: hook }");
    const result = await run(["create-client", "-c", "client.yaml", "--output-dir", "helm", "--namespace", "platform"]);
    expect(result.code, result.err).to.equal(0);
    const kubeconfig: unknown = parse(await readFile(join(folder.path(), "helm/kubeconfig.yaml"), "utf8"));
    expect(kubeconfig).to.have.nested.property("users[0].name", "hook.platform.svc");
  });

  for (const extension of ["mts", "mjs"]) {
    it(`prints code for a .${extension} configuration, and asks for a new image`, async () => {
      const toModule = (setting: string) => `
        import runAsNonRoot from "${import.meta.resolve("@gatewright/plugin-run-as-nonroot")}";
        import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
        export default defineConfig({ ${setting} webhooks: { "pods.example.com": { plugins: [runAsNonRoot()] } } });`;
      const file = await folder.write(`before.${extension}`, toModule(""));
      const { out, err } = await run(["create-client", "-c", file, "--output-dir", extension]);
      expect(err).to.include("an image with a new tag");
      const { clientCertificates } = await loadConfigFile(await folder.write(`after.${extension}`, toModule(out)));
      expect(new X509Certificate(clientCertificates?.ca ?? "").subject).to.include("Gatewright clients");
    });
  }

  it("prints YAML for a YAML configuration, which needs no new image", async () => {
    await folder.write("client.yaml", "deployment: {}");
    const { out, err } = await run(["create-client", "-c", "client.yaml", "--output-dir", "yaml"]);
    expect(parse(out)).to.have.nested.property("clientCertificates.ca").that.includes("BEGIN CERTIFICATE");
    expect(err).to.include("add clientCertificates to client.yaml, and apply the manifests again");
  });

  it("never overwrites a file", async () => {
    await folder.write("client.yaml", "deployment: {}");
    const args = ["create-client", "-c", "client.yaml", "--output-dir", "twice"];
    expect(await run(args)).to.include({ code: 0 });
    const err = "twice/admission.yaml already exists: choose another folder\n";
    expect(await run(args)).to.deep.equal({ code: 1, out: "", err });
  });

  it("exits with 2 if --path is relative", async () => {
    const result = await run(["create-client", "--output-dir", "a", "--path", "etc"]);
    expect(result).to.deep.equal({
      code: 2,
      out: "",
      err: "--path etc must be an absolute path\n",
    });
  });
});
