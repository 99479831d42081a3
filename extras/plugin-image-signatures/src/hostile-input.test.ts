import { createHash, generateKeyPairSync, sign } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { listen } from "../test/registry.ts";
import { ImageChecker, type Subject } from "./image-checker.ts";
import { toVerifiableImage } from "./images.ts";
import { decodeSignature, encodeSignature, getAnnotationName, KnownImages } from "./known-images.ts";
import { readPackagedRoot } from "./trusted-root.ts";
import { SIGNATURE_PREDICATE, verifySignature } from "./verify-signature.ts";

const root = readPackagedRoot();
const keys = generateKeyPairSync("ec", { namedCurve: "P-256" });
const signer = { publicKey: keys.publicKey.export({ type: "spki", format: "pem" }) };
const toDigest = (text: string) => `sha256:${createHash("sha256").update(text).digest("hex")}`;
const digest = toDigest("image");
const mediaType = "application/vnd.dev.sigstore.bundle.v0.3+json";
const payloadType = "application/vnd.in-toto+json";
const statement = JSON.stringify({
  predicateType: SIGNATURE_PREDICATE,
  subject: [{ digest: { sha256: digest.slice(7) } }],
});
const signed = `DSSEv1 ${payloadType.length} ${payloadType} ${statement.length} ${statement}`;
const sig = sign("sha256", Buffer.from(signed), keys.privateKey).toString("base64");
const dsseEnvelope = { payloadType, payload: btoa(statement), signatures: [{ sig }] };
const bundle = { mediaType, dsseEnvelope };

describe("verifySignature", () => {
  /** Encodes a DER element. The tags are 3: bit string, 4: octet string, 6: OID (0x26 if nested), 0x30: sequence. */
  const wrap = (tag: number, content: Buffer) =>
    Buffer.concat([Buffer.from([tag, 0x82, content.length >> 8, content.length & 255]), content]);
  // Each octet string has a child that covers all later ones, which doubles the parser's work.
  let overlapping = wrap(3, Buffer.alloc(256));
  for (let level = 0; level < 12; level++) {
    overlapping = Buffer.concat([Buffer.from([4, 4]), wrap(4, overlapping)]);
  }
  let nested = wrap(6, Buffer.alloc(3_000, 1));
  for (let level = 0; level < 50; level++) nested = wrap(0x26, nested);
  const verifyKeyless = (certificate: Buffer, timestamp: Buffer) => {
    const entry = {
      logId: { keyId: "AAAA" },
      kindVersion: { kind: "dsse", version: "0.0.2" },
      canonicalizedBody: "AAAA",
      inclusionProof: { checkpoint: { envelope: "a" } },
    };
    const verificationMaterial = {
      certificate: { rawBytes: wrap(0x30, certificate).toString("base64") },
      tlogEntries: [entry],
      timestampVerificationData: {
        rfc3161Timestamps: [{ signedTimestamp: wrap(0x30, timestamp).toString("base64") }],
      },
    };
    const keyless = { issuer: "a", identity: "b" };
    verifySignature({ bundle: { ...bundle, verificationMaterial } }, digest, keyless, root);
  };

  for (const [name, der, message] of [
    ["too many bytes", wrap(3, Buffer.alloc(9_000)), "too large"],
    ["a long number in an OID", wrap(6, Buffer.alloc(3_000, 255)), "too complex"],
    ["overlapping octet strings", overlapping, "too complex"],
    ["nested OIDs", nested, "too complex"],
  ] as const) {
    it(`rejects a certificate or timestamp with ${name}`, () => {
      expect(() => verifyKeyless(der, Buffer.alloc(0))).to.throw(message);
      expect(() => verifyKeyless(Buffer.alloc(0), der)).to.throw(message);
    });
  }

  it("does not mistake the URLs in a certificate for nested elements", () => {
    const url = wrap(4, Buffer.from("https://github.com/example/shop/.github/workflows/ci.yml"));
    const certificate = Buffer.concat([url, url, url, wrap(3, Buffer.alloc(256))]);
    const verificationMaterial = {
      certificate: { rawBytes: wrap(0x30, certificate).toString("base64") },
      tlogEntries: [],
    };
    const signature = { bundle: { ...bundle, verificationMaterial } };
    expect(() => verifySignature(signature, digest, { issuer: "a" }, root)).to.throw("no transparency log entry");
  });

  it("does not allocate bytes for an object with a length", () => {
    const forged = { ...bundle, dsseEnvelope: { ...dsseEnvelope, payload: { length: 1e6 } } };
    expect(() => verifySignature({ bundle: forged }, digest, signer, root)).to.throw("too large");
  });

  it("rejects an unknown version, a second signature, and a message digest mismatch", () => {
    const verifyBundle = (changed: object) => () =>
      verifySignature({ bundle: changed, payload: btoa("{}") }, digest, signer, root);
    expect(verifyBundle({ ...bundle, mediaType: mediaType.replace("0.3", "9.9") })).to.throw("unknown bundle version");
    expect(
      verifyBundle({
        mediaType,
        dsseEnvelope: { ...dsseEnvelope, signatures: [{ sig }, { sig }] },
      }),
    ).to.throw("too long");
    const messageDigest = { algorithm: "SHA2_256", digest: "AAAA" };
    expect(verifyBundle({ mediaType, messageSignature: { messageDigest, signature: sig } })).to.throw(
      "digest mismatch",
    );
  });

  it("strips fields that the signature does not cover", () => {
    const padded = {
      mediaType,
      padding: 1,
      dsseEnvelope: {
        ...dsseEnvelope,
        payload: `${btoa(statement)}  `,
        signatures: [{ sig, keyid: "padding" }],
      },
    };
    expect(verifySignature({ bundle: padded, payload: "padding" }, digest, signer, root)).to.deep.equal(
      verifySignature({ bundle }, digest, signer, root),
    );
  });
});

describe("ImageChecker", () => {
  let stop: () => Promise<unknown>;
  afterEach(() => stop());

  /**
   * Starts a checker, and a registry that has the given files. The registry responds with 500 for an empty file, and
   * never responds for the repository `slow`.
   */
  async function start(files: Record<string, string> = {}) {
    const seen = { verifications: 0, slowRequests: 0 };
    const { host, close } = await listen(({ url = "" }, response) => {
      const text = files[url.replace("/v2/web/", "")];
      if (url.startsWith("/v2/slow/")) seen.slowRequests++;
      else response.writeHead(text === undefined ? 404 : text === "" ? 500 : 200).end(text);
    });
    const closing = new AbortController();
    stop = () => {
      closing.abort();
      return close();
    };
    const getRoot = () => {
      seen.verifications++;
      return root;
    };
    const config = { rules: [], allowUnsigned: [], plainHttp: [host], pullSecrets: false };
    const checker = new ImageChecker(config, new KnownImages(), getRoot, closing.signal);
    const check = (name: string, more: Partial<Subject> = {}) =>
      checker.check({
        namespace: "shop",
        pod: { metadata: {} } as never,
        signers: [signer],
        image: toVerifiableImage(`${host}/${name}`)!,
        deadline: Date.now() + 20_000,
        findLogins: async () => [],
        verifications: new Map(),
        ...more,
      });
    return { seen, check };
  }
  const annotations = { [getAnnotationName(digest)]: encodeSignature({ bundle }) };
  const pod = { metadata: { annotations } } as never;

  it("verifies an annotation once in a review", async () => {
    const { seen, check } = await start();
    const verifications = new Map();
    await Promise.all(["a", "b"].map((name) => check(`${name}@${digest}`, { pod, verifications })));
    expect(seen.verifications).to.equal(1);
  });

  it("lets other work run between verifications, and starts none after the deadline", async () => {
    const { seen, check } = await start();
    const all = Promise.all(["a", "b", "c", "d"].map((name) => check(`${name}@${digest}`, { pod })));
    while (seen.verifications === 0) await setImmediate();
    expect(seen.verifications).to.be.below(4);
    await all;
    expect(await check(`e@${digest}`, { pod, deadline: 0 }).catch(String)).to.include("in time");
    expect(seen.verifications).to.equal(4);
  });

  it("finds a signature behind candidates that are too large, unreadable or malformed", async () => {
    const files: Record<string, string> = {};
    const manifests = [JSON.stringify(bundle), "x".repeat(1_100_000), "", "{"].map((text) => {
      const manifest = JSON.stringify({
        layers: [{ mediaType, size: 10, digest: toDigest(text) }],
      });
      files[`blobs/${toDigest(text)}`] = text;
      files[`manifests/${toDigest(manifest)}`] = manifest;
      return { digest: toDigest(manifest) };
    });
    files[`referrers/${digest}`] = JSON.stringify({ manifests });
    const { signature } = await (await start(files)).check(`web@${digest}`);
    expect(decodeSignature(signature).bundle).to.deep.include({ dsseEnvelope });
  });

  it("runs at most 32 lookups, and rejects a queued one at its deadline", async () => {
    const { seen, check } = await start();
    for (let index = 0; index < 40; index++) {
      check("slow:1", { namespace: `busy-${index}` }).catch(String);
    }
    while (seen.slowRequests < 32) await setImmediate();
    expect(await check(`web@${digest}`, { deadline: 0 }).catch(String)).to.include("too many");
    expect(seen.slowRequests).to.equal(32);
  });

  for (const [namespaces, limit] of [
    [1, 8],
    [3, 24],
  ] as const) {
    it(`runs at most ${limit} lookups of ${namespaces} busy namespaces, and serves another namespace`, async () => {
      const { seen, check } = await start();
      for (let index = 0; index < namespaces * 20; index++) {
        check(`slow:${index}`, { namespace: `busy-${Math.floor(index / 20)}` }).catch(String);
      }
      while (seen.slowRequests < limit) await setImmediate();
      expect(await check(`web@${digest}`).catch(String)).to.include("has no signature");
      expect(seen.slowRequests).to.equal(limit);
    });
  }
});
