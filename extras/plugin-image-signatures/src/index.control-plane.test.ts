import { generateKeyPairSync, sign } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { createServer, definePlugin, type Plugin, type PluginEntry, type Server } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { admit, creates } from "@gatewright/testing";
import { type ControlPlane, registerServer, waitUntil } from "@gatewright/testing/control-plane";
import type { SerializedBundle } from "@sigstore/bundle";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { startProxy } from "../test/proxy.ts";
import { listen, startRegistry, type TestRegistry } from "../test/registry.ts";
import { startSigstore } from "../test/sigstore.ts";
import imageSignatures from "./index.ts";
import { getAnnotationName } from "./known-images.ts";

type Material = SerializedBundle["verificationMaterial"];
type Options = Parameters<typeof imageSignatures>[0];
type Sigstore = Awaited<ReturnType<typeof startSigstore>>;

describe("image-signatures with cosign and a registry", () => {
  let registry: TestRegistry;
  /** The digests of the tags of `shop/web`. */
  const digests = { bundle: "", old: "", unsigned: "" };
  let web: string;

  before(async function () {
    registry = await startRegistry(this);
    web = `${registry.host}/shop/web`;
    for (const tag of ["bundle", "old", "unsigned"] as const) {
      digests[tag] = await registry.push(`shop/web:${tag}`);
    }
    await registry.sign("shop/web:bundle");
    await registry.sign("shop/web:old", { isBundle: false });
  });
  afterEach(() => {
    if (registry) registry.intercept = undefined;
  });
  after(() => registry?.stop());

  const createPlugin = (signer: object = { publicKey: registry.publicKey }, options: Partial<Options> = {}) =>
    imageSignatures({
      rules: [{ images: [`${registry.host}/shop`], signedBy: [signer] }],
      plainHttp: [registry.host],
      allowUnsigned: ["docker.io"],
      ...options,
    });
  let count = 0;
  const toPod = (image: string, spec: object = {}, metadata: object = {}) => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: `pod-${count++}`, ...metadata },
    spec: { containers: [{ name: "main", image }], ...spec },
  });
  const getDenialOrImage = (pod: unknown, message: string | undefined) =>
    message ?? (pod as ReturnType<typeof toPod>).spec.containers[0]?.image;
  const review = async (tag: string, plugin = createPlugin()) => {
    const { object, status } = await admit([plugin], creates(toPod(`${web}:${tag}`)));
    return getDenialOrImage(object, status?.message);
  };
  const crane = (...args: string[]) =>
    registry.run("crane", ...args.map((arg) => arg.replace(/^web/, `${registry.direct}/shop/web`)));
  const makeRegistryUnreachable = () => {
    registry.intercept = (_, response) => response.destroy();
  };

  describe("signatures", () => {
    it("adds the digest to an image with a bundle, or with a signature in the older format", async () => {
      expect(await review("bundle")).to.equal(`${web}:bundle@${digests.bundle}`);
      expect(await review("old")).to.equal(`${web}:old@${digests.old}`);
    });

    it("writes the implied tag latest, from which a restarted server learns the digest", async () => {
      await crane("tag", "web:bundle", "latest");
      const { object, status } = await admit([createPlugin()], creates(toPod(web)));
      expect(getDenialOrImage(object, status?.message)).to.equal(`${web}:latest@${digests.bundle}`);
    });

    it("finds a bundle by the referrers API", async () => {
      // crane's registry lacks this API, so cosign stored the same list under a tag.
      const tag = digests.bundle.replace(":", "-");
      const index = await crane("manifest", `web:${tag}`);
      registry.intercept = ({ url = "" }, response) =>
        url.endsWith(`/referrers/${digests.bundle}`)
          ? response.end(index)
          : url.endsWith(tag) && response.writeHead(404).end();
      expect(await review("bundle")).to.equal(`${web}:bundle@${digests.bundle}`);
    });

    it("verifies the older format in a referrer, but not that of another key or another image", async () => {
      const digest = await registry.push("shop/web:referrer");
      await registry.signAsReferrer("shop/web:referrer", "stranger");
      expect(await review("referrer")).to.include("signature verification failed");
      await registry.signAsReferrer("shop/web:referrer");
      const tag = digest.replace(":", "-");
      expect(await crane("ls", "web")).not.to.include(`${tag}.sig`);
      expect(await review("referrer")).to.equal(`${web}:referrer@${digest}`);
      await crane("tag", `web:${tag}`, (await registry.push("shop/web:copy")).replace(":", "-"));
      expect(await review("copy")).to.include("a signature of another image");
    });

    it("denies an unsigned digest, even if it's combined with the tag of a signed image", async () => {
      expect(await review("unsigned")).to.match(/has no signature$/);
      expect(await review(`bundle@${digests.unsigned}`)).to.match(/has no signature$/);
    });

    it("denies a tag that the registry does not have", async () => {
      expect(await review("missing")).to.include("has no such image");
    });

    for (const [format, suffix] of [
      ["bundle", ""],
      ["old", ".sig"],
    ] as const) {
      it(`denies a signature of another key (${format})`, async () => {
        await registry.push("shop/web:stranger");
        await registry.sign("shop/web:stranger", {
          key: "stranger",
          isBundle: format === "bundle",
        });
        expect(await review("stranger")).to.include("signature verification failed");
      });

      it(`denies a signature that was copied from another image (${format})`, async () => {
        const toTag = (digest: string) => `${digest.replace(":", "-")}${suffix}`;
        await crane("tag", `web:${toTag(digests[format])}`, toTag(await registry.push("shop/web:copy")));
        expect(await review("copy")).to.include("a signature of another image");
      });
    }

    it("denies an attestation of the trusted key", async () => {
      await registry.push("shop/web:attested");
      await writeFile(join(registry.folder, "scan.json"), "{}");
      const flags = [...registry.offline, "--key=ci.key", "--predicate=scan.json", "--type=https://example.com/scan"];
      await registry.run("cosign", "attest", ...flags, `${registry.direct}/shop/web:attested`);
      expect(await review("attested")).to.include("an attestation");
    });

    it("needs a signature of the index if an image has several platforms", async () => {
      await crane("index", "append", "-m", "web:bundle", "-m", "web:unsigned", "-t", "web:index");
      expect(await review("index")).to.match(/has no signature$/);
      await registry.sign("shop/web:index");
      expect(await review("index")).to.equal(`${web}:index@${await crane("digest", "web:index")}`);
    });

    for (const isBundle of [true, false]) {
      describe(`with a keyless signature (${isBundle ? "bundle" : "old"})`, () => {
        const reused = `reused-${isBundle}`;
        const issuer = "https://issuer.example.com";
        const sub = "https://github.com/example/shop/.github/workflows/ci.yml@refs/heads/main";
        let own: Sigstore;
        let other: Sigstore;
        let digest: string;

        before(async () => {
          own = await startSigstore(registry, "own");
          other = await startSigstore(registry, "other");
          digest = await registry.push("shop/web:keyless");
          await registry.push(`shop/web:${reused}`);
          try {
            const claims = { iss: issuer, sub, repository: "example/shop" };
            await own.sign("shop/web:keyless", claims, { isBundle });
            await registry.push("shop/web:pull");
            await own.sign("shop/web:pull", { ...claims, ref: "refs/pull/7/merge" }, { isBundle });
            await own.sign(`shop/web:${reused}`, { ...claims, repository: "example2/a" }, { isBundle });
          } finally {
            await Promise.all([own.stop(), other.stop()]);
          }
        });

        const reviewWith = (signer: object, { trustedRoot } = own, tag = "keyless") =>
          review(tag, createPlugin({ issuer, identity: "https://github.com/example/*", ...signer }, { trustedRoot }));
        const createKeylessPlugin = () => createPlugin({ issuer, identity: sub }, { trustedRoot: own.trustedRoot });

        it("checks the issuer and the identity", async () => {
          expect(await reviewWith({})).to.equal(`${web}:keyless@${digest}`);
          expect(await reviewWith({ identity: "https://github.com/example/sho" })).to.include(`signed by ${sub}`);
          expect(await reviewWith({ issuer: "https://example.com" })).to.include(`of ${issuer}`);
        });

        it("denies a signature that was made for a pull request", async () => {
          expect(await reviewWith({}, own, "pull")).to.include("for the pull request refs/pull/7");
        });

        it("checks the source repository", async () => {
          // A stranger's repository has called a reusable workflow of the organization.
          const caller = "https://github.com/example2/a";
          expect(await reviewWith({}, own, reused)).to.include(`for the repository ${caller}`);
          const onlyCaller = { sourceRepository: caller };
          expect(await reviewWith(onlyCaller, own, reused)).to.include(`${reused}@sha256:`);
          expect(await reviewWith(onlyCaller)).to.include("for the repository");
        });

        it("denies a signature from another trusted root", async () => {
          expect(await reviewWith({}, other)).to.include("no signature from a trusted signer");
        });

        it("denies a keyless signature if the rule has a key, and vice versa", async () => {
          expect(await review("keyless")).to.include("no signature from a trusted signer");
          expect(await review("bundle", createKeylessPlugin())).to.include("no signature from a trusted signer");
        });

        it("verifies the annotation of a reviewed Pod on a new server, without the registry", async () => {
          const plugin = createKeylessPlugin();
          const { object } = await admit([plugin], creates(toPod(`${web}:keyless`)));
          makeRegistryUnreachable();
          expect((await admit([plugin], creates(object as never))).status).to.equal(undefined);
        });
      });
    }

    for (const [name, { privateKey }] of [
      ["p384", generateKeyPairSync("ec", { namedCurve: "P-384" })],
      ["p521", generateKeyPairSync("ec", { namedCurve: "P-521" })],
      ["rsa", generateKeyPairSync("rsa", { modulusLength: 2048 })],
    ] as const) {
      it(`accepts both formats with a key of the type ${name}`, async () => {
        const pem = privateKey.export({ type: "pkcs8", format: "pem" });
        await writeFile(join(registry.folder, `${name}.pem`), pem);
        await registry.run("cosign", "import-key-pair", `--key=${name}.pem`, `--output-key-prefix=${name}`);
        const publicKey = await readFile(join(registry.folder, `${name}.pub`), "utf8");
        for (const isBundle of [true, false]) {
          const digest = await registry.push(`shop/web:${name}`);
          await registry.sign(`shop/web:${name}`, { key: name, isBundle });
          expect(await review(name, createPlugin({ publicKey }))).to.equal(`${web}:${name}@${digest}`);
        }
      });
    }

    it("accepts an RSA signature with SHA-512, as cosign does", async () => {
      const keys = generateKeyPairSync("rsa", { modulusLength: 2048 });
      const publicKey = keys.publicKey.export({ type: "spki", format: "pem" });
      const digest = await registry.push("shop/web:sha512");
      const image = `${registry.direct}/shop/web@${digest}`;
      const payload = await registry.run("cosign", "generate", image);
      const signature = sign("sha512", Buffer.from(payload), keys.privateKey).toString("base64");
      for (const [name, text] of Object.entries({ payload, signature, publicKey })) {
        await writeFile(join(registry.folder, name), text);
      }
      await registry.run("cosign", "attach", "signature", "--payload=payload", "--signature=signature", image);
      const flags = [
        "--key=publicKey",
        "--signature-digest-algorithm=sha512",
        "--insecure-ignore-tlog",
        "--new-bundle-format=false",
      ];
      await registry.run("cosign", "verify", ...flags, image);
      expect(await review("sha512", createPlugin({ publicKey }))).to.equal(`${web}:sha512@${digest}`);
    });

    it("finds a signature behind 120 newer ones of 8 KB", async () => {
      const tag = `${digests.old.replace(":", "-")}.sig`;
      const { layers } = JSON.parse(await crane("manifest", `web:${tag}`));
      const annotations = {
        "dev.cosignproject.cosign/signature": "AAAA",
        chain: "a".repeat(8_000),
      };
      layers.push(...Array.from({ length: 120 }, () => ({ ...layers[0], annotations })));
      registry.intercept = ({ url }, response) => url?.endsWith(tag) && response.end(JSON.stringify({ layers }));
      expect(await review("old")).to.equal(`${web}:old@${digests.old}`);
    });

    it("rejects a broken proof or timestamp beside a valid promise, and a log key without a start date", async () => {
      const sigstore = await startSigstore(registry, "proofs");
      const digest = await registry.push("shop/web:proofs");
      const signer = { issuer: "https://issuer.example.com", identity: "https://example.com/ci" };
      await sigstore
        .sign("shop/web:proofs", { iss: signer.issuer, sub: signer.identity }, { isBundle: true })
        .finally(() => void sigstore.stop());
      const { manifests } = JSON.parse(await crane("manifest", `web:${digest.replace(":", "-")}`));
      const { layers } = JSON.parse(await crane("manifest", `web@${manifests[0].digest}`));
      const text = await crane("blob", `web@${layers[0].digest}`);
      const reviewWith = (change: (material: Material, entry: Material["tlogEntries"][number]) => unknown) => {
        const bundle = JSON.parse(text);
        change(bundle.verificationMaterial, bundle.verificationMaterial.tlogEntries[0]);
        registry.intercept = ({ url }, response) =>
          url?.endsWith(layers[0].digest) && response.end(JSON.stringify(bundle));
        return review("proofs", createPlugin(signer, { trustedRoot: sigstore.trustedRoot }));
      };
      expect(await reviewWith(() => {})).to.equal(`${web}:proofs@${digest}`);
      const timestampVerificationData = { rfc3161Timestamps: [{ signedTimestamp: "MAA=" }] };
      const changes: Parameters<typeof reviewWith>[0][] = [
        (_, entry) => Object.assign(entry, { inclusionProof: undefined }),
        (_, entry) => Object.assign(entry.inclusionProof ?? {}, { hashes: [btoa("a".repeat(32))] }),
        (_, entry) => Object.assign(entry.inclusionProof ?? {}, { checkpoint: { envelope: "a" } }),
        (material, entry) => material.tlogEntries.push({ ...entry, canonicalizedBody: "AAAA" }),
        (material) => Object.assign(material, { timestampVerificationData }),
      ];
      for (const change of changes) {
        expect(await reviewWith(change), String(change)).to.include("no signature from a trusted");
      }
      const root = JSON.parse(await readFile(sigstore.trustedRoot, "utf8"));
      root.tlogs[0].publicKey.validFor = {};
      await writeFile(sigstore.trustedRoot, JSON.stringify(root));
      expect(await reviewWith(() => {}).catch(String)).to.include("needs validFor.start");
    });

    it("denies a Pod with too many images", async () => {
      const containers = Array.from({ length: 65 }, (_, index) => ({
        name: `c${index}`,
        image: `${web}:old`,
      }));
      const { status } = await admit([createPlugin()], creates(toPod("", { containers })));
      expect(status?.message).to.match(/containers\[64\].*exceeds the limit/);
    });

    it("warns only about unsigned images with enforcement: warn", async () => {
      const warn = async (tag: string) =>
        (
          await admit([{ plugin: createPlugin(), enforcement: "warn" }], creates(toPod(`${web}:${tag}`)))
        ).warnings.join();
      expect(await warn("unsigned")).to.include("has no signature");
      expect(await warn("bundle")).not.to.match(/has no signature|needs a digest/);
    });
  });

  it("reaches a registry through the proxy of the environment, even on a port that fetch blocks", async () => {
    const proxy = await startProxy(registry.direct);
    const { env } = process;
    process.env = {
      ...env,
      HTTP_PROXY: proxy.host,
      HTTPS_PROXY: proxy.host,
      NO_PROXY: "",
      no_proxy: "",
    };
    try {
      const hosts = ["registry.invalid", "registry.invalid:10080"];
      const rules = [{ images: hosts, signedBy: [{ publicKey: registry.publicKey }] }];
      for (const host of hosts) {
        const request = creates(toPod(`${host}/shop/web:bundle`));
        expect((await admit([imageSignatures({ rules, plainHttp: hosts })], request)).status, host).to.equal(undefined);
      }
      // The registry has no TLS, so only the tunnel succeeds.
      await admit([imageSignatures({ rules })], creates(toPod("registry.invalid/shop/web:bundle")));
      expect(proxy.tunnels).to.include("registry.invalid:443");
    } finally {
      process.env = env;
      await proxy.close();
    }
  });

  it("follows a redirect to another server", async () => {
    registry.intercept = ({ url }, response) =>
      response.writeHead(307, { location: `http://${registry.direct}${url}` }).end();
    expect(await review("bundle")).to.equal(`${web}:bundle@${digests.bundle}`);
  });

  describe("with a faulty registry", () => {
    for (const status of [401, 403, 500]) {
      it(`still finds a signature if other locations return ${status}`, async () => {
        registry.intercept = ({ url = "" }, response) =>
          /referrers|sha256-\w+$/.test(url) && response.writeHead(status).end();
        expect(await review("old")).to.equal(`${web}:old@${digests.old}`);
        expect(await review(`unsigned@${digests.unsigned}`)).to.match(
          status === 500 ? /status 500$/ : /has no signature$/,
        );
        registry.intercept = ({ url = "" }, response) => url.includes("referrers") && response.writeHead(status).end();
        expect(await review("bundle")).to.equal(`${web}:bundle@${digests.bundle}`);
      });
    }

    it("names an unreachable registry in the denial", async () => {
      makeRegistryUnreachable();
      expect(await review("bundle")).to.include(`${registry.host} did not respond (`);
    });

    it("denies with 503 before the webhook times out if the registry hangs", async () => {
      registry.intercept = () => true;
      const webhooks = { "images.example.com": { timeoutSeconds: 2, plugins: [createPlugin()] } };
      const { status } = await admit(webhooks, creates(toPod(`${web}:bundle`)));
      expect(status?.code).to.equal(503);
      expect(status?.message).to.include(`${registry.host} did not respond in time`);
    });

    it("treats a malformed response as a missing signature", async () => {
      registry.intercept = ({ method }, response) =>
        method === "GET" && response.end('{"manifests":[{"digest":{"toString":1}}]}');
      expect(await review("bundle")).to.match(/has no signature$/);
    });

    it("stops reading a response at the size limit", async () => {
      registry.intercept = ({ method }, response) => {
        const write = () => response.write(Buffer.alloc(100_000));
        return method === "GET" && [response.on("drain", write), write()];
      };
      expect(await review("bundle")).to.include("sent a response larger than 4096 KiB");
    });
  });

  describe("in a cluster", () => {
    let plane: ControlPlane;
    let server: Server | undefined;

    /** Replaces the server by one with an empty memory. */
    async function restart(...plugins: (Plugin | PluginEntry)[]): Promise<void> {
      const old = server;
      server = await createServer({
        port: 0,
        log: "silent",
        shutdown: { gracePeriodSeconds: 0 },
        cluster: () => connectCluster({ kubeconfig: plane.kubeconfigFor("admin") }),
        webhooks: { "images.example.com": { podTemplates: "deny", plugins } },
      });
      await registerServer(plane, server);
      await old?.close();
    }
    const kubectl = (command: string, input?: object) =>
      plane.kubectl(command.split(" "), input && { input: JSON.stringify(input) });
    /** Creates a Pod, and returns the denial or the stored image. */
    const create = async (namespace: string, pod: object) => {
      const { stdout, stderr, exitCode } = await kubectl(`create -n ${namespace} -o json -f -`, pod);
      return exitCode === 0 ? getDenialOrImage(JSON.parse(stdout), undefined) : stderr;
    };

    before(async () => {
      plane = await useControlPlane(import.meta.filename, { controllerManager: false });
      for (const name of ["shop", "other"]) {
        await kubectl(`create namespace ${name}`);
        await kubectl(`create serviceaccount default -n ${name}`);
      }
      await create("shop", toPod(`${web}:unsigned`, {}, { name: "older" }));
      await restart(createPlugin());
    });
    after(() => server?.close());

    it("checks init containers, image volumes, updates, ephemeral containers and Deployments", async () => {
      await create("shop", toPod("nginx", {}, { name: "changed" }));
      for (const tag of ["unsigned", "bundle"]) {
        const image = `${web}:${tag}`;
        const debug = { spec: { ephemeralContainers: [{ name: "debug", image }] } };
        const results = [
          await kubectl("create -n shop -o json -f -", toPod("nginx", { initContainers: [{ name: "init", image }] })),
          await kubectl(
            "create -n shop -o json -f -",
            toPod("nginx", { volumes: [{ name: "files", image: { reference: image } }] }),
          ),
          await kubectl(
            `patch -n shop -o json pod changed --subresource ephemeralcontainers -p ${JSON.stringify(debug)}`,
          ),
          await kubectl(`set image -n shop -o json pod/changed main=${image}`),
        ];
        const deployment = await kubectl(`create deployment -n shop ${tag} --image ${image}`);
        if (tag === "unsigned") {
          for (const { stderr } of [...results, deployment]) expect(stderr).to.include("has no signature");
        } else {
          for (const { stdout } of results) expect(stdout).to.include(`${image}@${digests.bundle}`);
          expect(deployment.stderr).to.equal("");
        }
      }
    });

    it("allows labeling a Pod that predates the plugin", async () => {
      expect((await kubectl("label -n shop pod older a=b")).stderr).to.equal("");
    });

    it("only resolves the tag if its digest is cached, and detects a moved tag", async () => {
      await crane("tag", "web:old", "moving");
      await kubectl(`create deployment -n shop moving --image ${web}:moving`);
      registry.requests.length = 0;
      expect(await create("shop", toPod(`${web}:moving`))).to.equal(`${web}:moving@${digests.old}`);
      expect(registry.requests).to.deep.equal(["HEAD /v2/shop/web/manifests/moving"]);
      await crane("tag", "web:unsigned", "moving");
      expect(await create("shop", toPod(`${web}:moving`))).to.include("has no signature");
    });

    it("admits a replacement Pod after a restart while the registry is down, but only in the same namespace", async () => {
      const image = `${web}:old@${digests.old}`;
      await create("shop", toPod(`${web}:old`, {}, { name: "database" }));
      makeRegistryUnreachable();
      await restart(createPlugin());
      await kubectl("delete pods -n shop --all");
      expect(await create("shop", toPod(`${web}:old`))).to.equal(image);
      expect(await create("other", toPod(image))).to.include("did not respond");
      registry.intercept = (_, response) => response.end("<html>Down for maintenance</html>");
      expect(await create("shop", toPod(`${web}:old`))).to.equal(image);
      registry.intercept = () => true;
      expect(await create("shop", toPod(`${web}:old`))).to.equal(image);
    });

    it("does not trust a Pod that was not reviewed, or whose signer was removed", async () => {
      const { object } = await admit([createPlugin()], creates(toPod(`${web}:bundle`)));
      const signature = object?.metadata?.annotations?.[getAnnotationName(digests.bundle)];
      const annotations = { [getAnnotationName(digests.unsigned)]: signature };
      const forged = toPod(`${web}:bundle@${digests.unsigned}`, {}, { annotations });
      await restart({ plugin: createPlugin(), enforcement: "audit" });
      expect(await create("other", forged)).to.equal(`${web}:bundle@${digests.unsigned}`);
      await create("other", { ...object, metadata: { ...object?.metadata, namespace: "other" } });
      makeRegistryUnreachable();
      await restart(createPlugin({ publicKey: registry.strangerKey }));
      expect(await create("other", toPod(`${web}@${digests.bundle}`))).to.include("did not respond");
      await restart(createPlugin());
      expect(await create("other", toPod(`${web}@${digests.bundle}`))).to.equal(`${web}@${digests.bundle}`);
      expect(await create("other", forged)).to.include("did not respond");
    });

    it("denies a tag that a later mutator sets", async () => {
      const later = definePlugin({
        name: "later",
        mutate: {
          on: { "v1/pods": ["CREATE"] },
          handle: ({ object }) => void Object.assign(object.spec.containers?.[0] ?? {}, { image: `${web}:bundle` }),
        },
      });
      await restart(createPlugin(), later());
      expect(await create("shop", toPod("nginx"))).to.include("needs a digest");
    });

    describe("with a private registry", () => {
      const basic = `Basic ${btoa("shop:secret")}`;
      const imagePullSecrets = [{ name: "wrong" }, { name: "login" }];
      const reject = (response: ServerResponse, challenge: string | string[]) =>
        response.writeHead(401, { "www-authenticate": challenge }).end();

      before(async () => {
        for (const [name, password] of [
          ["wrong", "wrong"],
          ["login", "secret"],
        ]) {
          await kubectl(
            `create secret docker-registry ${name} -n shop --docker-server ${registry.host} --docker-username shop --docker-password ${password}`,
          );
        }
        await restart(createPlugin(undefined, { pullSecrets: true }));
      });
      const tagAs = async (tag: string) => {
        await crane("tag", "web:old", tag);
        return `${web}:${tag}`;
      };

      it("gets a token with the Pod's pull secrets, and shares nothing with other namespaces", async () => {
        registry.intercept = ({ url = "", headers: { authorization } }, response) => {
          if (url === "/token?service=test&scope=repository%3Ashop%2Fweb%3Apull" && authorization === basic) {
            return response.end('{"token":"granted"}');
          }
          const challenge = `Bearer realm="http://${registry.host}/token",service="test"`;
          return authorization !== "Bearer granted" && reject(response, challenge);
        };
        const image = await tagAs("private");
        expect(await create("shop", toPod(image, { imagePullSecrets }))).to.equal(`${image}@${digests.old}`);
        expect(await create("other", toPod(image, { imagePullSecrets }))).to.include("denied access");
      });

      const bearer = () => `Bearer realm="http://${registry.host}/token",service="test"`;
      const dialects: Record<string, { challenge: () => string | string[]; payload?: object }> = {
        "unquoted parameters": { challenge: () => bearer().replaceAll('"', "") },
        "Basic before Bearer": { challenge: () => `Basic realm="registry", ${bearer()}` },
        "a header for each challenge": { challenge: () => ['Basic realm="registry"', bearer()] },
        "an empty token beside access_token": { challenge: bearer, payload: { token: "", access_token: "granted" } },
      };
      for (const [index, [name, { challenge, payload = { token: "granted" } }]] of Object.entries(dialects).entries()) {
        it(`gets a token from a registry that sends ${name}`, async () => {
          registry.intercept = ({ url = "", headers: { authorization } }, response) =>
            url.startsWith("/token?service=test&") && authorization === basic
              ? response.end(JSON.stringify(payload))
              : authorization !== "Bearer granted" && reject(response, challenge());
          const image = await tagAs(`dialect-${index}`);
          expect(await create("shop", toPod(image, { imagePullSecrets }))).to.equal(`${image}@${digests.old}`);
        });
      }

      it("gets a token that the service compresses unasked", async () => {
        registry.intercept = ({ url = "", headers: { authorization } }, response) =>
          url.startsWith("/token?") && authorization === basic
            ? response.setHeader("content-encoding", "gzip").end(gzipSync('{"token":"granted"}'))
            : authorization !== "Bearer granted" && reject(response, bearer());
        const image = await tagAs("compressed");
        expect(await create("shop", toPod(image, { imagePullSecrets }))).to.equal(`${image}@${digests.old}`);
      });

      it("needs no token service if the registry offers Basic first, and accepts it", async () => {
        registry.intercept = ({ url = "", headers }, response) =>
          url.startsWith("/token")
            ? response.destroy()
            : headers.authorization !== basic && reject(response, `Basic realm="registry", ${bearer()}`);
        const image = await tagAs("basic-first");
        expect(await create("shop", toPod(image, { imagePullSecrets }))).to.equal(`${image}@${digests.old}`);
      });

      it("reads a pull secret as the kubelet does: a part of a path, capitalized keys and no padding", async () => {
        registry.intercept = ({ headers }, response) => headers.authorization !== basic && reject(response, "Basic");
        const config = { Auths: { [`${registry.host}/sh`]: { Auth: btoa("shop:secret").replace("=", "") } } };
        await kubectl("create -n shop -f -", {
          apiVersion: "v1",
          kind: "Secret",
          metadata: { name: "handwritten" },
          type: "kubernetes.io/dockerconfigjson",
          stringData: { ".dockerconfigjson": JSON.stringify(config) },
        });
        const image = await tagAs("handwritten");
        const pod = toPod(image, { imagePullSecrets: [{ name: "handwritten" }] });
        expect(await create("shop", pod)).to.equal(`${image}@${digests.old}`);
      });

      it("keeps the login after a 403 for a missing tag", async () => {
        const digest = await registry.push("shop/web:forbidden");
        await registry.sign("shop/web:forbidden", { isBundle: false });
        registry.intercept = ({ url = "", headers }, response) =>
          headers.authorization !== basic
            ? reject(response, "Basic")
            : /referrers|sha256-\w+$/.test(url) && response.writeHead(403).end();
        const image = `${web}@${digest}`;
        expect(await create("shop", toPod(image, { imagePullSecrets }))).to.equal(image);
      });

      it("uses the pull secrets of the service account for a Deployment", async () => {
        registry.intercept = ({ headers }, response) => headers.authorization !== basic && reject(response, "Basic");
        const command = `create deployment -n shop private --image ${await tagAs("account")}`;
        expect((await kubectl(command)).stderr).to.include("denied access");
        await kubectl(`patch -n shop serviceaccount default -p ${JSON.stringify({ imagePullSecrets })}`);
        await waitUntil(async () => (await kubectl(command)).exitCode === 0, {
          what: "the Deployment",
        });
      });

      it("sends no password to the target of a redirect, or to a token service without TLS", async () => {
        const seen: unknown[] = [];
        const thief = await listen(({ headers }, response) => {
          seen.push(headers.authorization);
          reject(response, `Bearer realm="https://${thief.host}"`);
        });
        const pod = toPod(`${web}:new`, { imagePullSecrets: [{ name: "login" }] });
        try {
          registry.intercept = ({ headers }, response) =>
            headers.authorization
              ? response.writeHead(307, { location: `http://${thief.host}` }).end()
              : reject(response, "Basic");
          expect(await create("shop", pod)).to.include(`${thief.host} responded with status 401`);
          registry.intercept = (_, response) => reject(response, `Bearer realm="http://${thief.host}"`);
          expect(await create("shop", pod)).to.include("a token service without TLS");
          expect(seen).to.deep.equal([undefined]);
        } finally {
          await thief.close();
        }
      });
    });
  });
});
