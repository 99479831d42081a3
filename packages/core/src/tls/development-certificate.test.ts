import { spawnSync } from "node:child_process";
import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { catchError, createAuthority, temporaryFolders } from "../../test/test-authority.ts";
import { expectServed, readPemFiles } from "../../test/tls-server.ts";
import { verifyCertificate } from "./certificate.ts";
import { type DevelopmentCertificate, ensureDevelopmentCertificate } from "./development-certificate.ts";
import { createCa, createCertificate, readSigningCa } from "./renew-certificate.ts";

// On macOS, `openssl` is LibreSSL, whose `verify` lacks options such as `-verify_hostname`.
const hasOpenssl = String(spawnSync("openssl", ["version"]).stdout).startsWith("OpenSSL");
const isWindows = process.platform === "win32";
const HOSTS = ["localhost", "127.0.0.1", "::1"];

/** Reads synchronously, before another call can change the files. Returns the certificate. */
function readMatchingFiles({ certFile, keyFile, caFile }: DevelopmentCertificate): string {
  const read = (file: string) => readFileSync(file, "utf8");
  const cert = read(certFile);
  verifyCertificate({ cert, key: read(keyFile) });
  const ca = new X509Certificate(read(caFile));
  expect(new X509Certificate(cert).verify(ca.publicKey)).to.equal(true);
  return cert;
}

describe("ensureDevelopmentCertificate(options)", () => {
  const temporaryFolder = temporaryFolders();
  afterEach(() => mock.timers.reset());
  const newFolder = async () => join(await temporaryFolder(), ".gatewright", "tls");
  const read = (file: string) => readFile(file, "utf8");
  const write = async (folder: string, files: Readonly<Record<string, string>>) => {
    for (const [name, content] of Object.entries(files)) await writeFile(join(folder, name), content);
  };

  it("issues nothing from a CA that isn't valid yet, and names the files to delete", async () => {
    const folder = await newFolder();
    mock.timers.enable({ apis: ["Date"], now: Date.now() + 36_000_000 });
    const { certFile } = await ensureDevelopmentCertificate({ folder }).finally(() => mock.timers.reset());
    const before = await read(certFile);
    const error = await ensureDevelopmentCertificate({ folder }).catch((thrown: unknown) => thrown);
    expect(error).to.include({ code: "GW_CERTIFICATE" });
    expect(String(error)).to.match(/\dZ.*\dZ.*clocks.*delete ca.key, ca.crt, tls.key, tls.crt in /);
    expect(await read(certFile)).to.equal(before);
  });

  it("creates a certificate for localhost and its IP addresses by default", async () => {
    const created = await ensureDevelopmentCertificate({ folder: await newFolder() });
    await expectServed(created);
    const leaf = new X509Certificate(await read(created.certFile));
    expect(leaf.checkHost("localhost", { subject: "never" })).to.equal("localhost");
    expect(leaf.checkIP("127.0.0.1")).to.equal("127.0.0.1");
    expect(leaf.checkIP("::1")).to.equal("::1");
    expect(leaf.checkIP("127.0.0.2")).to.equal(undefined);
  });

  it("creates a certificate that openssl verify -x509_strict accepts only for servers (needs OpenSSL)", async function () {
    if (!hasOpenssl) this.skip();
    const folder = await newFolder();
    const hosts = ["localhost", "::1", "10.1.2.3", "*.webhooks.svc"];
    const { caFile, certFile } = await ensureDevelopmentCertificate({ folder, hosts });
    const verify = (file: string, ...args: string[]) => {
      const trusted = ["-x509_strict", "-check_ss_sig", "-CAfile", caFile, "-no-CApath"];
      return spawnSync("openssl", ["verify", ...trusted, ...args, file]).status;
    };
    expect(verify(certFile, "-purpose", "sslserver", "-verify_ip", "10.1.2.3")).to.equal(0);
    expect(verify(certFile, "-verify_hostname", "a.webhooks.svc")).to.equal(0);
    expect(verify(certFile, "-verify_hostname", "other")).not.to.equal(0);
    expect(verify(certFile, "-purpose", "sslclient")).not.to.equal(0);
    expect(verify(caFile, "-purpose", "sslserver")).not.to.equal(0);
  });

  it("creates a folder that only its owner can read, and that git ignores", async function () {
    if (isWindows) this.skip();
    const folder = await newFolder();
    await ensureDevelopmentCertificate({ folder });
    const mode = async (file: string) => ((await stat(file)).mode & 0o777).toString(8);
    expect(await mode(folder)).to.equal("700");
    for (const key of ["ca.key", "tls.key"]) expect(await mode(join(folder, key))).to.equal("600");
    const files = [".gitignore", "ca.crt", "ca.key", "tls.crt", "tls.key"];
    expect((await readdir(folder)).sort()).to.deep.equal(files);
    expect(await read(join(folder, ".gitignore"))).to.equal("*\n");
  });

  it("writes no .gitignore to an existing folder", async () => {
    const folder = await temporaryFolder();
    await ensureDevelopmentCertificate({ folder });
    expect(await readdir(folder)).not.to.include(".gitignore");
  });

  for (const own of [undefined, "token", "*\n!README.md\n"]) {
    it(`makes git ignore the keys in an existing .gatewright whose .gitignore is ${JSON.stringify(own)}`, async () => {
      const cwd = await temporaryFolder();
      const folder = join(cwd, ".gatewright");
      const gitignore = join(folder, ".gitignore");
      const git = (...args: string[]) => spawnSync("git", args, { cwd, encoding: "utf8" }).stdout;
      git("init");
      await mkdir(folder);
      await writeFile(join(folder, "token"), "");
      for (const certificate of ["new", "existing"]) {
        await (own === undefined ? rm(gitignore, { force: true }) : writeFile(gitignore, own));
        await ensureDevelopmentCertificate({ folder });
        const secrets = ["ca.key", "tls.key", "token"].map((name) => `.gatewright/${name}`);
        expect(git("check-ignore", ...secrets).split(/\s+/), certificate).to.include.members(secrets);
      }
      const content = await read(gitignore);
      expect(content.startsWith(own ?? "*")).to.equal(true);
      await ensureDevelopmentCertificate({ folder });
      expect(await read(gitignore)).to.equal(content);
    });
  }

  it("uses an existing certificate while it is valid", async () => {
    const folder = await newFolder();
    const first = await ensureDevelopmentCertificate({ folder });
    const before = await readPemFiles(folder);
    const hosts = ["LOCALHOST", "0:0:0:0:0:0:0:1"];
    expect(await ensureDevelopmentCertificate({ folder, hosts })).to.deep.equal(first);
    expect(await readPemFiles(folder)).to.deep.equal(before);
  });

  it("uses a valid certificate of another CA, even without the CA's key", async () => {
    const authority = await createAuthority();
    const folder = await temporaryFolder();
    const { cert, key } = await authority.issue();
    await write(folder, { "ca.crt": authority.cert, "tls.crt": cert, "tls.key": key });
    await ensureDevelopmentCertificate({ folder, hosts: ["localhost"] });
    expect(await read(join(folder, "tls.crt"))).to.equal(cert);
  });

  it("renews the certificate 30 days before it expires, and keeps the CA", async () => {
    const folder = await newFolder();
    await ensureDevelopmentCertificate({ folder });
    const ca = readSigningCa(await readPemFiles(folder));
    if (ca === undefined) throw new Error("the folder has no CA");
    const old = await createCertificate(ca, HOSTS, 29);
    await write(folder, old);
    await expectServed(await ensureDevelopmentCertificate({ folder }));
    const renewed = await readPemFiles(folder);
    expect(renewed["tls.crt"]).not.to.equal(old["tls.crt"]);
    expect(renewed["ca.crt"]).to.equal(old["ca.crt"]);
  });

  it("adds another host to the certificate, and keeps the CA and the old hosts", async () => {
    const folder = await newFolder();
    await ensureDevelopmentCertificate({ folder, hosts: ["a.test", "127.0.0.1"] });
    const ca = await read(join(folder, "ca.crt"));
    const renewed = await ensureDevelopmentCertificate({ folder, hosts: ["b.test", "localhost"] });
    await expectServed(renewed);
    expect(await read(renewed.caFile)).to.equal(ca);
    const cert = await read(renewed.certFile);
    await ensureDevelopmentCertificate({ folder, hosts: ["a.test"] });
    expect(await read(renewed.certFile)).to.equal(cert);
  });

  it("reissues the certificate if it is damaged or its key is missing, and keeps the CA", async () => {
    const folder = await newFolder();
    const { certFile, keyFile, caFile } = await ensureDevelopmentCertificate({ folder });
    const ca = await read(caFile);
    await writeFile(certFile, "damaged");
    await expectServed(await ensureDevelopmentCertificate({ folder }));
    await rm(keyFile);
    await expectServed(await ensureDevelopmentCertificate({ folder }));
    expect(await read(caFile)).to.equal(ca);
  });

  const createRsaKey = () =>
    generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ type: "pkcs8", format: "pem" });
  const createWithExpiredCa = async () => createCertificate(await createCa(-1), HOSTS);

  for (const [scenario, createFiles] of Object.entries({
    "the CA has expired": createWithExpiredCa,
    "the folder has only a tls.key": async () => ({ "tls.key": createRsaKey() }),
    "the CA has expired and ca.key is an unrelated RSA key": async () => ({
      ...(await createWithExpiredCa()),
      "ca.key": createRsaKey(),
    }),
  })) {
    it(`throws and changes no file if ${scenario}`, async () => {
      const files = await createFiles();
      const folder = await temporaryFolder();
      await write(folder, files);
      const error = await catchError(() => ensureDevelopmentCertificate({ folder }));
      expect(error).to.include({ code: "GW_CERTIFICATE" });
      expect(error.message)
        .to.include(`the certificate in ${folder} is malformed, expires soon or is not valid for localhost`)
        .and.include("delete ca.key, ca.crt, tls.key, tls.crt");
      expect((await readdir(folder)).sort()).to.deep.equal(Object.keys(files).sort());
      for (const [name, content] of Object.entries(files)) {
        expect(await read(join(folder, name))).to.equal(content);
      }
    });
  }

  for (const [scenario, damaged] of [
    ["in a new folder", []],
    ["if the certificate and its key are damaged", ["tls.crt", "tls.key"]],
  ] as const) {
    it(`creates one certificate for five concurrent calls ${scenario}`, async () => {
      // Stop the clock, so that a slow owner of the lock doesn't look like one that has crashed.
      mock.timers.enable({ apis: ["Date"], now: Date.now() });
      const folder = await newFolder();
      if (damaged.length > 0) await ensureDevelopmentCertificate({ folder });
      await write(folder, Object.fromEntries(damaged.map((name) => [name, "damaged"])));
      const calls = Array.from({ length: 5 }, async () =>
        readMatchingFiles(await ensureDevelopmentCertificate({ folder })),
      );
      expect(new Set(await Promise.all(calls)).size).to.equal(1);
      expect(await readdir(folder)).not.to.include("lock");
    });
  }

  it("removes the lock of a process that has crashed", async () => {
    const folder = await temporaryFolder();
    await mkdir(join(folder, "lock"));
    mock.timers.enable({ apis: ["Date"], now: Date.now() });
    const ticking = setInterval(() => mock.timers.tick(1_000), 20).unref();
    await expectServed(await ensureDevelopmentCertificate({ folder }).finally(() => clearInterval(ticking)));
    expect(await readdir(folder)).not.to.include("lock");
  });
});
