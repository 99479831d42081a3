import { createPublicKey } from "node:crypto";
import type { ConfigOf } from "@gatewright/core";
import { type Image, isBelow, normalizeHost } from "./images.ts";

const HOST = "[a-z\\d-]+([.:][a-z\\d-]+)+";
const PREFIX = `${HOST}(/[a-z\\d._-]+)*`;
const PREFIX_MESSAGE = "must be a registry, or a path in it, such as docker.io/library";

/** The JSON Schema of the plugin's configuration. */
export const schema = {
  type: "object",
  additionalProperties: false,
  required: ["rules"],
  properties: {
    rules: {
      description: "The signers of images. The rule with the longest matching path applies.",
      type: "array",
      minItems: 1,
      items: {
        type: "object",
        additionalProperties: false,
        required: ["images", "signedBy"],
        properties: {
          images: {
            description: "Registries, or paths in them.",
            type: "array",
            minItems: 1,
            items: { type: "string", pattern: `^${PREFIX}$`, errorMessage: PREFIX_MESSAGE },
          },
          signedBy: {
            description: "An image needs a signature of one of these signers.",
            type: "array",
            minItems: 1,
            items: {
              type: "object",
              additionalProperties: false,
              properties: {
                publicKey: { description: "The text of cosign.pub.", type: "string" },
                issuer: { description: "The OIDC issuer of a keyless signature.", type: "string" },
                identity: {
                  description: "The URL or email address of a keyless signer. * matches any text.",
                  type: "string",
                },
                sourceRepository: {
                  description:
                    "The URL of the repository whose CI job signed. * matches any text. By default, the repository needs the same owner as the identity.",
                  type: "string",
                },
              },
            },
          },
        },
      },
    },
    allowUnsigned: {
      description:
        "Registries or paths whose images need no signature unless a rule matches, or *.",
      type: "array",
      items: { type: "string", pattern: `^([*]|${PREFIX})$`, errorMessage: PREFIX_MESSAGE },
      default: [],
    },
    pullSecrets: {
      description: "Logs in with the pull secrets of Pods. The server may then read all Secrets.",
      type: "boolean",
      default: false,
    },
    trustedRoot: {
      description: "The path of a trusted_root.json that replaces Sigstore's public one.",
      type: "string",
    },
    plainHttp: {
      description: "Registries without TLS.",
      type: "array",
      items: { type: "string", pattern: `^${HOST}$`, errorMessage: "must be a registry" },
      default: [],
    },
  },
} as const;

/** The plugin's configuration with its defaults. */
export type Config = ConfigOf<typeof schema>;
/** A public key, or the issuer and identity of a keyless signer. */
export type Signer = Config["rules"][number]["signedBy"][number];

/** Throws for signers and registries that can never match, and for identities that match strangers. */
export function checkConfig({ rules }: Config): void {
  const mistakes: string[] = [];
  const seen = new Set<string>();
  for (const [index, { images, signedBy }] of rules.entries()) {
    for (const [at, prefix] of images.entries()) {
      const pointer = `/rules/${index}/images/${at}`;
      const host = getHost(prefix);
      if (normalizeHost(host) !== host) mistakes.push(`${pointer}: write ${normalizeHost(host)}`);
      if (seen.has(prefix)) mistakes.push(`${pointer}: is listed twice`);
      seen.add(prefix);
    }
    for (const [at, signer] of signedBy.entries()) {
      const mistake = findSignerMistake(signer);
      if (mistake !== undefined) mistakes.push(`/rules/${index}/signedBy/${at}: ${mistake}`);
    }
  }
  if (mistakes.length > 0) throw new Error(mistakes.join("\n"));
}

function findSignerMistake(signer: Signer): string | undefined {
  const { publicKey, issuer, identity, sourceRepository } = signer;
  if (publicKey === undefined && issuer && identity) {
    // Anybody can register an organization that matches https://github.com/example*.
    const narrow = /^[^*]*$|^\w+:\/\/[^*/]+\/[^*/]+\/|^[^@/]+@[^*]+$/;
    const wide = [identity, sourceRepository ?? ""].find((pattern) => !narrow.test(pattern));
    return (
      wide && `${wide} matches strangers. Use * as in https://github.com/example/* or *@example.com`
    );
  }
  if (publicKey === undefined || (issuer ?? identity ?? sourceRepository) !== undefined) {
    return "needs either publicKey, or issuer and identity";
  }
  try {
    createPublicKey(publicKey);
    return undefined;
  } catch {
    return "publicKey is not a key in PEM format";
  }
}

/** Returns the signers of the rule with the longest path that contains the image. */
export function findSigners({ rules }: Config, image: Image): readonly Signer[] | undefined {
  return rules
    .flatMap(({ images, signedBy }) => images.map((prefix) => ({ prefix, signedBy })))
    .filter(({ prefix }) => isBelow(image, prefix))
    .sort((a, b) => b.prefix.length - a.prefix.length)[0]?.signedBy;
}

/** Returns the hosts of all registries in the rules. */
export function listRegistries({ rules }: Config): string[] {
  return [...new Set(rules.flatMap(({ images }) => images.map(getHost)))];
}

/** Returns the URL of a registry's API, without a path. */
export function getRegistryUrl({ plainHttp }: Config, host: string): string {
  if (plainHttp.includes(host)) return `http://${host}`;
  return `https://${host === "docker.io" ? "registry-1.docker.io" : host}`;
}

/** Returns whether the plugin needs the trusted root of Sigstore's public instance. */
export function needsPublicRoot({ rules, trustedRoot }: Config): boolean {
  const isKeyless = rules.some(({ signedBy }) => signedBy.some(({ issuer }) => issuer));
  return isKeyless && trustedRoot === undefined;
}

function getHost(prefix: string): string {
  return prefix.replace(/\/.*/, "");
}
