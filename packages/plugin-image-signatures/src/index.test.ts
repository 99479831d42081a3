import { generateKeyPairSync } from "node:crypto";
import { admit, creates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { type Config, checkConfig, findSigners } from "./config.ts";
import { parseImage } from "./images.ts";
import imageSignatures from "./index.ts";
import { KnownImages } from "./known-images.ts";
import { findLogins, keepLogins, keepSecretNames } from "./pull-secrets.ts";
import { readPackagedRoot } from "./trusted-root.ts";
import { matchesIdentity } from "./verify-signature.ts";

const keys = generateKeyPairSync("ec", { namedCurve: "P-256" });
const signedBy = [{ publicKey: String(keys.publicKey.export({ type: "spki", format: "pem" })) }];
const toConfig = (...rules: Config["rules"]): Config => ({
  ...{ rules, allowUnsigned: [], plainHttp: [], pullSecrets: false },
});

describe("image-signatures without a registry", () => {
  it("finds the rule for each spelling of an image, and for no neighbor", () => {
    const config = toConfig({ images: ["docker.io/library/nginx", "example.com/shop"], signedBy });
    const hasRule = (name: string) => findSigners(config, parseImage(name)!) !== undefined;
    const inside = [
      ...[
        "nginx",
        "library/nginx:1",
        "index.docker.io/nginx",
        "registry-1.docker.io/library/nginx",
      ],
      ...["EXAMPLE.com/shop/a", "example.com:443/shop", "example.com.:0443/shop/a/b:1"],
      `example.com/shop:1@sha256:${"a".repeat(64)}`,
    ];
    const outside = [
      "nginx2",
      "example.com/shop-2",
      "example.com.test/shop",
      "x.test/example.com/shop",
    ];
    expect([...inside, ...outside].filter(hasRule)).to.deep.equal(inside);
  });

  it("uses the rule with the longest path", () => {
    const team = [{ issuer: "a", identity: "b" }];
    const config = toConfig(
      { images: ["example.com"], signedBy },
      { images: ["example.com/team"], signedBy: team },
    );
    expect(findSigners(config, parseImage("example.com/team/a")!)).to.equal(team);
  });

  it("denies images outside of rules and allowUnsigned, and the ids of images on a node", async () => {
    const review = async (image: string, allowUnsigned: string[]) => {
      const plugin = imageSignatures({
        rules: [{ images: ["example.com"], signedBy }],
        allowUnsigned,
      });
      const pod = {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: "a" },
        spec: { containers: [{ name: "a", image }] },
      };
      return (await admit([plugin], creates(pod))).status?.message ?? "allowed";
    };
    expect(await review("nginx", ["docker.io/library"])).to.equal("allowed");
    expect(await review("nginx", ["*"])).to.equal("allowed");
    expect(await review("other/nginx", ["docker.io/library"])).to.include("is neither in rules");
    const id = "a".repeat(64);
    for (const image of [
      id,
      "ba2a85c9cd9a",
      "b",
      `sha256:${id}`,
      "x.test/a/../b",
      `x.test/a@sha512:${id}${id}`,
    ]) {
      expect(await review(image, ["*"]), image).to.include("must be the name of an image");
    }
  });

  it("rejects signers that are incomplete, or match strangers", () => {
    for (const [signer, message] of [
      [{ issuer: "a" }, "needs either"],
      [{ ...signedBy[0], identity: "a" }, "needs either"],
      [{ ...signedBy[0], sourceRepository: "a" }, "needs either"],
      [{ publicKey: "cosign.pub" }, "PEM"],
      [
        { issuer: "a", identity: "b", sourceRepository: "https://github.com/example*" },
        "strangers",
      ],
      ...["*", "https://github.com/example*", "https://github.com/*/a", "*@*example.com"].map(
        (identity) => [{ issuer: "a", identity }, "strangers"] as const,
      ),
    ] as const) {
      expect(() => checkConfig(toConfig({ images: ["example.com"], signedBy: [signer] }))).to.throw(
        message,
      );
    }
  });

  it("does not match a branch whose name imitates the end of an identity", () => {
    const pattern = "https://github.com/example/*@refs/heads/main";
    const workflow = "https://github.com/example/shop/.github/workflows/ci.yml";
    expect(matchesIdentity(pattern, `${workflow}@refs/heads/main`)).to.equal(true);
    expect(matchesIdentity(pattern, `${workflow}@refs/heads/x@refs/heads/main`)).to.equal(false);
  });

  it("keeps only the logins for the registries of the rules", () => {
    const auths = {
      "https://index.docker.io/v1/": { auth: "hub" },
      "*.example.com/shop": { username: "a", password: "b" },
      "other.test": { auth: "other" },
    };
    const data = { ".dockerconfigjson": btoa(JSON.stringify({ auths })) };
    const secret = { type: "kubernetes.io/dockerconfigjson", data } as never;
    expect(keepLogins(secret, ["docker.io", "eu.example.com"])).to.deep.equal([
      { prefix: "docker.io", auth: "hub" },
      { prefix: "eu.example.com/shop", auth: btoa("a:b") },
    ]);
  });

  it("keeps few logins of a Secret, and skips malformed ones", () => {
    const keep = (auths: object) => {
      const data = { ".dockercfg": btoa(JSON.stringify(auths)) };
      return keepLogins({ type: "kubernetes.io/dockercfg", data } as never, ["a.test"]);
    };
    const many = Array.from({ length: 1_000 }, (_, index) => [`*.*/${index}`, { auth: "a" }]);
    expect(keep(Object.fromEntries(many))).to.have.length(20);
    expect(keep({ "a.test": { username: { toString: 1 } } })).to.deep.equal([]);
  });

  it("keeps no more of a Secret than its size, and at most 16 KiB", () => {
    const countKept = (password: string, count: number) => {
      const login = { username: "a", password };
      const entries = Array.from({ length: count }, (_, index) => [`a.test/${index}`, login]);
      const data = { ".dockercfg": btoa(JSON.stringify(Object.fromEntries(entries))) };
      return keepLogins({ type: "kubernetes.io/dockercfg", data } as never, ["a.test"])?.length;
    };
    expect(countKept("a".repeat(3_000), 10)).to.equal(4);
    // Each invalid byte becomes three bytes in UTF-8.
    expect(countKept("\xff".repeat(1_000), 1)).to.equal(0);
  });

  it("neither keeps nor looks up pull secrets and service accounts with impossible names", async () => {
    const name = "a".repeat(254);
    const imagePullSecrets = [{ name }, { name: "login" }];
    expect(keepSecretNames({ imagePullSecrets })).to.deep.equal(["login"]);
    const asked: unknown[] = [];
    const cluster = { get: async (_: string, one: string) => void asked.push(one) } as never;
    for (const spec of [{ imagePullSecrets }, { serviceAccountName: name }]) {
      await findLogins(cluster, "shop", { spec } as never);
    }
    expect(asked).to.deep.equal(["login"]);
  });

  it("evicts only a namespace's own images when it has too many", () => {
    const known = new KnownImages();
    const entry = { value: "x".repeat(16_000) };
    known.set("shop", "image", entry);
    for (let index = 0; index < 5_000; index++) known.set("flood", String(index), entry);
    expect([known.get("shop", "image"), known.get("flood", "0")]).to.deep.equal([entry, undefined]);
  });

  it("has Sigstore's public trusted root without the network", () => {
    expect(readPackagedRoot().certificateAuthorities[0]?.uri).to.include("fulcio");
  });
});
