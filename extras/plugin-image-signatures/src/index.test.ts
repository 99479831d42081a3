import { generateKeyPairSync } from "node:crypto";
import { describeServer } from "@gatewright/core";
import registryMirror from "@gatewright/policies/registry-mirror";
import { admit, creates, PluginTester } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { type Config, checkConfig, findSigners } from "./config.ts";
import { toVerifiableImage } from "./images.ts";
import imageSignatures from "./index.ts";
import { findLogins, keepLogins } from "./pull-secrets.ts";
import { matchesIdentity } from "./signers.ts";
import { readPackagedRoot } from "./trusted-root.ts";

const keys = generateKeyPairSync("ec", { namedCurve: "P-256" });
const signedBy = [{ publicKey: keys.publicKey.export({ type: "spki", format: "pem" }) }];
const toConfig = (...rules: Config["rules"]): Config => ({
  rules,
  allowUnsigned: [],
  plainHttp: [],
  pullSecrets: false,
});
const toPod = (image: string) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "a" },
  spec: { containers: [{ name: "a", image }] },
});

describe("image-signatures without a registry", () => {
  it("finds the rule for each spelling of an image, but not for similar names", () => {
    const config = toConfig({ images: ["docker.io/library/nginx", "example.com/shop"], signedBy });
    const hasRule = (name: string) => findSigners(config, toVerifiableImage(name)!) !== undefined;
    const inside = [
      "nginx",
      "library/nginx:1",
      "index.docker.io/nginx",
      "registry-1.docker.io/library/nginx",
      "EXAMPLE.com/shop/a",
      "example.com:443/shop",
      "example.com:80/shop",
      "index.docker.io:80/nginx",
      "example.com.:0443/shop/a/b:1",
      `example.com/shop:1@sha256:${"a".repeat(64)}`,
    ];
    const outside = ["nginx2", "example.com/shop-2", "example.com.test/shop", "x.test/example.com/shop"];
    expect([...inside, ...outside].filter(hasRule)).to.deep.equal(inside);
  });

  it("rejects image IDs, and references that are unsafe in a URL", () => {
    const references = [
      "sha256:4bc6",
      "4bc60a1e",
      "a.io/../b",
      "a.io/b?c",
      "a.io/b:1?c",
      "a.io/b:1:2",
      "a.io/b@sha512:00",
    ];
    expect(references.filter(toVerifiableImage)).to.deep.equal([]);
  });

  it("applies docker.io/nginx to the official image and to the organization", () => {
    const other = [{ issuer: "a", identity: "b" }];
    const config = toConfig(
      { images: ["docker.io/library", "docker.io"], signedBy: other },
      { images: ["docker.io/nginx"], signedBy },
    );
    for (const name of ["docker.io/nginx:1.29", "nginx", "registry.hub.docker.com/library/nginx", "nginx/ingress"]) {
      expect(findSigners(config, toVerifiableImage(name)!), name).to.equal(signedBy);
    }
    expect(findSigners(config, toVerifiableImage("nginx2")!)).to.equal(other);
  });

  it("finds the rule of a registry without a dot", () => {
    for (const host of ["localhost", "registry:443", "registry:5000"]) {
      const config = toConfig({ images: [host], signedBy });
      expect(checkConfig(config)).to.deep.equal([]);
      expect(findSigners(config, toVerifiableImage(`${host}/web`)!), host).to.equal(signedBy);
    }
  });

  it("rejects settings that can never match", async () => {
    const toRules = (...images: string[]) => images.map((image) => ({ images: [image], signedBy }));
    for (const [settings, message] of [
      [{ rules: toRules("nginx:1.29") }, "must be a registry"],
      [{ rules: toRules("redis:8") }, "must be a registry"],
      [{ rules: toRules("a.test/..") }, "must be a registry"],
      [{ rules: toRules("docker.io/nginx", "docker.io/library/nginx") }, "listed twice"],
      [{ allowUnsigned: ["index.docker.io"] }, "write docker.io"],
      [{ allowUnsigned: ["quay.io:443/a"] }, "write quay.io"],
      [{ allowUnsigned: ["a.test/tools"] }, "a rule covers a.test/tools"],
      [{ plainHttp: ["a.test:5000"] }, "must be one of the registries in rules"],
      [{ trustedRoot: "root.json" }, "no signer has an issuer"],
    ] as const) {
      const plugin = imageSignatures({ rules: toRules("a.test"), ...settings });
      expect(await admit([plugin], creates(toPod("nginx"))).catch(String)).to.include(message);
    }
  });

  it("rejects a mirror that would bypass a rule, in any webhook", async () => {
    const start = (images: string[], mirrors: Record<string, string>) => {
      const signatures = imageSignatures({ rules: [{ images, signedBy }], allowUnsigned: ["*"] });
      const webhooks = {
        "a.example.com": { plugins: [signatures] },
        "b.example.com": { plugins: [registryMirror({ mirrors })] },
      };
      return admit(webhooks, creates(toPod("other.test/a"))).then(() => "started", String);
    };
    expect(await start(["a.test/shop"], { "a.test": "m.test/a" })).to.include("add m.test/a/shop,");
    expect(await start(["a.test"], { "a.test/shop": "m.test" })).to.include("add m.test,");
    expect(await start(["docker.io/nginx", "m.test/nginx"], { "docker.io": "m.test" })).to.include(
      "add m.test/library/nginx,",
    );
    expect(await start(["a.test/shop", "m.test/a/shop"], { "a.test": "m.test/a" })).to.equal("started");
    expect(await start(["a.test"], { "b.test": "m.test" })).to.equal("started");
  });

  it("allows Istio's image auto in a Deployment, but not in a Pod that would run it", async () => {
    const plugins = [imageSignatures({ rules: [{ images: ["a.test"], signedBy }] })];
    const webhooks = { "a.example.com": { podTemplates: "deny", plugins } } as const;
    const toDeployment = (image: string) => ({
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "a" },
      spec: { template: { spec: toPod(image).spec } },
    });
    expect((await admit(webhooks, creates(toDeployment("auto")))).status).to.equal(undefined);
    expect((await admit(webhooks, creates(toDeployment("auto:1")))).status?.code).to.equal(403);
    expect((await admit(webhooks, creates(toPod("auto")))).status?.code).to.equal(403);
    expect((await admit(webhooks, creates(toPod("auto"), { dryRun: true }))).status?.code).to.equal(403);
  });

  it("uses the rule with the longest path", () => {
    const team = [{ issuer: "a", identity: "b" }];
    const config = toConfig({ images: ["example.com"], signedBy }, { images: ["example.com/team"], signedBy: team });
    expect(findSigners(config, toVerifiableImage("example.com/team/a")!)).to.equal(team);
  });

  it("denies images outside of rules and allowUnsigned, and the ids of images on a node", async () => {
    const review = async (image: string, allowUnsigned: string[]) => {
      const plugin = imageSignatures({
        rules: [{ images: ["example.com"], signedBy }],
        allowUnsigned,
      });
      return (await admit([plugin], creates(toPod(image)))).status?.message ?? "allowed";
    };
    expect(await review("nginx", ["docker.io/library"])).to.equal("allowed");
    expect(await review("nginx", ["*"])).to.equal("allowed");
    expect(await review("other/nginx", ["docker.io/library"])).to.include("is neither in rules");
    const id = "a".repeat(64);
    for (const image of [id, "ba2a85c9cd9a", "b", `sha256:${id}`, "x.test/a/../b", `x.test/a@sha512:${id}${id}`]) {
      expect(await review(image, ["*"]), image).to.include("must be an image name");
    }
  });

  const issuer = "https://token.actions.githubusercontent.com";
  const workflow = "https://github.com/example/shop/.github/workflows/ci.yml";

  it("accepts identities with a fixed owner", () => {
    const identities = [
      `${workflow}@refs/heads/main`,
      `${workflow}@refs/tags/v1.*`,
      "https://github.com/example/*",
      "https://github.com/example/*@refs/heads/main",
    ];
    const signers = identities.map((identity) => ({ issuer, identity }));
    signers.push({ issuer: "https://accounts.google.com", identity: "*@example.com" });
    expect(checkConfig(toConfig({ images: ["a.test"], signedBy: signers }))).to.deep.equal([]);
  });

  it("matches a pull request only if the pattern names pull requests", () => {
    const matches = (pattern: string) => matchesIdentity(pattern, `${workflow}@refs/pull/7/merge`);
    const patterns = ["https://github.com/example/*", `${workflow}@refs/*`, `${workflow}@refs/pull/*`];
    expect(patterns.map(matches)).to.deep.equal([false, false, true]);
  });

  it("rejects signers that are incomplete, or match untrusted identities", () => {
    for (const [signer, message] of [
      [{ issuer: "a" }, "needs either"],
      [{ ...signedBy[0], identity: "a" }, "needs either"],
      [{ ...signedBy[0], sourceRepository: "a" }, "needs either"],
      [{ publicKey: "cosign.pub" }, "PEM"],
      [{ issuer: "a", identity: "b", sourceRepository: "https://github.com/example*" }, "untrusted identities"],
      [{ publicKey: keys.privateKey.export({ type: "pkcs8", format: "pem" }) }, "private"],
      [{ publicKey: String(signedBy[0]?.publicKey).repeat(2) }, "several keys"],
      [{ issuer: "https://*.example.com", identity: "a@example.com" }, "exact URL"],
      [{ issuer, identity: "https://github.com/example/.*" }, "regular expression"],
      [{ issuer, identity: `${workflow}@refs/heads/main\n` }, "Spaces and regular expressions"],
      [{ issuer, identity: "https://github.com/example/shop" }, "must be a workflow"],
      [{ issuer, identity: `${workflow}@main` }, "must be a workflow"],
      [{ issuer, identity: `${workflow}@*`, sourceRepository: "example/shop" }, "must be a URL"],
      ...[
        "*",
        "https://github.com/example*",
        "https://github.com/*/a",
        "*@*example.com",
        "*@refs/heads/main",
        "*@refs/tags/v1.0",
        "*/ci.yml@main",
        "https:*@example.com",
        "*@gmail.com",
      ].map((identity) => [{ issuer: "a", identity }, "untrusted identities"] as const),
    ] as const) {
      const [issue] = checkConfig(toConfig({ images: ["example.com"], signedBy: [signer] }));
      expect(issue?.path).to.deep.equal(["rules", 0, "signedBy", 0]);
      expect(issue?.message).to.include(message);
    }
  });

  it("does not match a branch whose name imitates the end of an identity", () => {
    const pattern = "https://github.com/example/*@refs/heads/main";
    expect(matchesIdentity(pattern, `${workflow}@refs/heads/main`)).to.equal(true);
    expect(matchesIdentity(pattern, `${workflow}@refs/heads/x@refs/heads/main`)).to.equal(false);
  });

  it("keeps only the logins for the registries of the rules", () => {
    const auths = {
      "https://index.docker.io/v1/": { auth: btoa("hub:secret") },
      "*.example.com/shop": { username: "a", password: "b" },
      "other.test": { auth: "other" },
    };
    const data = { ".dockerconfigjson": btoa(JSON.stringify({ auths })) };
    const secret = { type: "kubernetes.io/dockerconfigjson", data } as never;
    expect(keepLogins(secret, ["docker.io", "eu.example.com"])).to.deep.equal([
      { key: "docker.io/", prefix: "docker.io/", auth: btoa("hub:secret") },
      { key: "*.example.com/shop", prefix: "eu.example.com/shop", auth: btoa("a:b") },
    ]);
  });

  it("gets at most 16 Secrets for a Pod, and needs no permission to list Secrets", async () => {
    let calls = 0;
    const imagePullSecrets = Array.from({ length: 100 }, (_, index) => ({ name: `login-${index}` }));
    await findLogins({ get: async () => void calls++ } as never, "shop", { spec: { imagePullSecrets } } as never);
    expect(calls).to.equal(16);
    const plugins = [imageSignatures({ rules: [{ images: ["example.com/shop"], signedBy }], pullSecrets: true })];
    const { policyRules } = await describeServer({ webhooks: { "images.example.com": { plugins } } });
    const rules = policyRules.filter(({ resources }) => ["secrets", "serviceaccounts"].includes(resources[0]));
    expect(rules.map(({ verbs }) => verbs)).to.deep.equal([["get"], ["get"]]);
  });

  it("skips Secrets above 48 KiB, and malformed logins", () => {
    const keep = (auths: object) => {
      const data = { ".dockercfg": btoa(JSON.stringify(auths)) };
      return keepLogins({ type: "kubernetes.io/dockercfg", data } as never, ["a.test"]);
    };
    expect(keep({ "a.test": { auth: "a".repeat(40_000) } })).to.have.length(1);
    expect(keep({ "a.test": { auth: "a".repeat(50_000) } })).to.deep.equal([]);
    expect(keep({ "a.test": { username: { toString: 1 } } })).to.deep.equal([]);
  });

  it("loads Sigstore's public trusted root offline", () => {
    expect(readPackagedRoot().certificateAuthorities[0]?.uri).to.include("fulcio");
  });
});

// Images without a rule need no registry.
PluginTester.run(imageSignatures, {
  config: { rules: [{ images: ["example.com/shop"], signedBy }], allowUnsigned: ["example.com/base"] },
  allows: [creates(toPod("example.com/base:1"))],
  denies: [{ request: creates(toPod("example.com/other:1")), message: /is neither in rules nor in allowUnsigned/ }],
});
