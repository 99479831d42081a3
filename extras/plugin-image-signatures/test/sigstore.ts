/** Mocks of Fulcio, its certificate log and Rekor, which the real cosign can sign with. */
import { createHash, generateKeyPairSync, type KeyObject } from "node:crypto";
import { writeFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fulcioHandler, initializeCA, initializeCTLog, initializeTLog } from "@sigstore/mock";
import { listen, type TestRegistry } from "./registry.ts";

type CertificateAuthority = Awaited<ReturnType<typeof initializeCA>>;
type TransparencyLog = Awaited<ReturnType<typeof initializeTLog>>;

const createKeys = () => generateKeyPairSync("ec", { namedCurve: "P-256" });
const sha256 = (data: string | Buffer) => createHash("sha256").update(data).digest();
const validFor = { start: "2020-01-01T00:00:00Z" };

/** Starts a Sigstore instance, and writes its trusted root into the registry's folder. */
export async function startSigstore(registry: TestRegistry, name: string) {
  const [ctKeys, rekorKeys] = [createKeys(), createKeys()];
  const ca = await initializeCA(createKeys(), await initializeCTLog(ctKeys));
  const server = await listen((request, response) => {
    void text(request)
      .then((body) =>
        request.url?.includes("/log/") ? serveRekor(rekor, body, response) : serveFulcio(ca, request, body, response),
      )
      .catch((error) => response.writeHead(400).end(String(error)));
  });
  const url = `http://${server.host}`;
  const rekor = await initializeTLog(url, rekorKeys);
  const certificates = [{ rawBytes: Buffer.from(ca.rootCertificate.buffer).toString("base64") }];
  const trustedRoot = join(registry.folder, `${name}-root.json`);
  await writeFile(
    trustedRoot,
    JSON.stringify({
      mediaType: "application/vnd.dev.sigstore.trustedroot+json;version=0.1",
      certificateAuthorities: [{ uri: url, certChain: { certificates }, validFor }],
      tlogs: [toTrustedLog(url, rekorKeys.publicKey)],
      ctlogs: [toTrustedLog(url, ctKeys.publicKey)],
    }),
  );
  const signingConfig = join(registry.folder, `${name}-signing.json`);
  const services = [{ url, majorApiVersion: 1, validFor, operator: name }];
  await writeFile(
    signingConfig,
    JSON.stringify({
      mediaType: "application/vnd.dev.sigstore.signingconfig.v0.2+json",
      caUrls: services,
      rekorTlogUrls: services,
      rekorTlogConfig: { selector: "ANY" },
    }),
  );
  return {
    trustedRoot,
    stop: server.close,
    /** Signs an image with an OIDC token that has these claims, as a bundle or in cosign's older format. */
    async sign(image: string, claims: Record<string, string>, { isBundle }: { isBundle: boolean }): Promise<void> {
      const token = [{ alg: "RS256" }, claims, "unsigned"]
        .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
        .join(".");
      const flags = isBundle
        ? [`--signing-config=${signingConfig}`, `--trusted-root=${trustedRoot}`]
        : ["--use-signing-config=false", `--fulcio-url=${url}`, `--rekor-url=${url}`, "--insecure-skip-verify"];
      await registry.run(
        "cosign",
        "sign",
        "--yes",
        `--identity-token=${token}`,
        `--new-bundle-format=${isBundle}`,
        ...flags,
        `${registry.direct}/${image}`,
      );
    },
  };
}

async function serveRekor(rekor: TransparencyLog, body: string, response: ServerResponse): Promise<void> {
  const entries = await rekor.log(canonicalize(JSON.parse(body)));
  const [etag = ""] = Object.keys(entries);
  const headers = { "content-type": "application/json", etag, location: `/${etag}` };
  response.writeHead(201, headers).end(JSON.stringify(entries));
}

/**
 * Adapts cosign's requests to the mock, which expects the token in the body and implements only version 2 of Fulcio's
 * API. cosign's older format uses version 1.
 */
async function serveFulcio(
  ca: CertificateAuthority,
  request: IncomingMessage,
  body: string,
  response: ServerResponse,
): Promise<void> {
  const json = JSON.parse(body);
  const credentials = { oidcIdentityToken: request.headers.authorization?.split(" ")[1] };
  const isVersion1 = Boolean(json.publicKey);
  const { publicKeyRequest = { publicKey: { content: atob(json.publicKey.content) } } } = json;
  const issued = await fulcioHandler(ca).fn(JSON.stringify({ credentials, publicKeyRequest }));
  const { chain } = JSON.parse(issued.response as string).signedCertificateEmbeddedSct;
  if (isVersion1) response.writeHead(201).end(chain.certificates.join(""));
  else response.end(issued.response);
}

/** Returns the entry for a log in a trusted root. */
function toTrustedLog(url: string, key: KeyObject) {
  const der = key.export({ type: "spki", format: "der" });
  const rawBytes = der.toString("base64");
  return {
    baseUrl: url,
    hashAlgorithm: "SHA2_256",
    logId: { keyId: sha256(der).toString("base64") },
    publicKey: { rawBytes, keyDetails: "PKIX_ECDSA_P256_SHA_256", validFor },
  };
}

/** Converts a proposed entry of the kind `dsse` to the entry that Rekor stores. The mock stores entries unchanged. */
function canonicalize(entry: {
  kind: string;
  spec: { proposedContent: { envelope: string; verifiers: string[] } };
}): object {
  if (entry.kind !== "dsse") return entry;
  const { envelope, verifiers } = entry.spec.proposedContent;
  const { payload, signatures } = JSON.parse(envelope);
  const hash = (data: string | Buffer) => ({
    algorithm: "sha256",
    value: sha256(data).toString("hex"),
  });
  const spec = {
    envelopeHash: hash(envelope),
    payloadHash: hash(Buffer.from(payload, "base64")),
    signatures: [{ signature: signatures[0].sig, verifier: verifiers[0] }],
  };
  return { ...entry, spec };
}
