import { isDeepStrictEqual } from "node:util";
import type { ConfigOf, ConfigurationIssue, ImageReference } from "@gatewright/core";
import { expandPrefix, getRepositoryName, hasPathPrefix, normalizeHost } from "./images.ts";
import { findSignerIssue, type Signer } from "./signers.ts";

// Require a typical registry port on a host without a dot, so that the image `redis:8` isn't mistaken for a registry.
const HOST = "(([a-z\\d-]+(\\.[a-z\\d-]+)+|localhost)(:\\d{1,5})?|[a-z\\d-]+:(80|443|\\d{4,5}))";
const PREFIX = `${HOST}(/[a-z\\d]([a-z\\d._-]*[a-z\\d])?)*`;
const PREFIX_MESSAGE = "must be a registry, or a path in it, such as docker.io/library";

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
            description: "An image must be signed by one of these signers.",
            type: "array",
            minItems: 1,
            items: {
              type: "object",
              additionalProperties: false,
              properties: {
                publicKey: { description: "The contents of cosign.pub.", type: "string" },
                issuer: { description: "The OIDC issuer of a keyless signature.", type: "string" },
                identity: {
                  description: "The URL or email address of a keyless signer. * matches any text.",
                  type: "string",
                },
                sourceRepository: {
                  description:
                    "The URL of the repository whose CI job signed. * matches any text. " +
                    "By default, the repository needs the same owner as the identity.",
                  type: "string",
                },
              },
            },
          },
        },
      },
    },
    allowUnsigned: {
      description: "Registries or paths whose images need no signature unless a rule matches, or *.",
      type: "array",
      items: { type: "string", pattern: `^([*]|${PREFIX})$`, errorMessage: PREFIX_MESSAGE },
      default: [],
    },
    pullSecrets: {
      description:
        "Authenticates with each Pod's pull secrets. This gives the server permission to get any Secret by name.",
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

/** Finds settings that can never match, and patterns that match untrusted identities. */
export function checkConfig(config: Config): ConfigurationIssue[] {
  const { allowUnsigned, plainHttp, trustedRoot } = config;
  const issues = checkRules(config);
  for (const [index, prefix] of allowUnsigned.entries()) {
    issues.push(...checkHostSpelling(prefix, ["allowUnsigned", index]));
    if (findSignersOfName(config, prefix) === undefined) continue;
    issues.push({ path: ["allowUnsigned", index], message: `never applies, because a rule covers ${prefix}` });
  }
  const registries = listRegistries(config);
  for (const [index, host] of plainHttp.entries()) {
    if (registries.includes(host)) continue;
    issues.push({
      path: ["plainHttp", index],
      message: `must be one of the registries in rules: ${registries.join(", ")}`,
    });
  }
  if (trustedRoot !== undefined && !hasKeylessSigner(config)) {
    issues.push({ path: ["trustedRoot"], message: "never applies, because no signer has an issuer" });
  }
  return issues;
}

function checkRules({ rules }: Config): ConfigurationIssue[] {
  const issues: ConfigurationIssue[] = [];
  const earlierPrefixes = new Set<string>();
  for (const [index, { images, signedBy }] of rules.entries()) {
    for (const [position, prefix] of images.entries()) {
      const path = ["rules", index, "images", position];
      issues.push(...checkHostSpelling(prefix, path));
      const isInEarlierRule = expandPrefix(prefix).some((name) => earlierPrefixes.has(name));
      const isRepeatedInRule = images.indexOf(prefix) < position;
      if (isInEarlierRule || isRepeatedInRule) issues.push({ path, message: "is listed twice" });
    }
    for (const name of images.flatMap(expandPrefix)) earlierPrefixes.add(name);
    for (const [position, signer] of signedBy.entries()) {
      const message = findSignerIssue(signer);
      if (message !== undefined) issues.push({ path: ["rules", index, "signedBy", position], message });
    }
  }
  return issues;
}

/** Requires the canonical name of a registry, because images are normalized before they're matched. */
function checkHostSpelling(prefix: string, path: ConfigurationIssue["path"]): ConfigurationIssue[] {
  const host = normalizeHost(getHost(prefix));
  return host === getHost(prefix) ? [] : [{ path, message: `write ${host}` }];
}

/**
 * Finds rules that a mirror would bypass. Validators see only the rewritten image name, so it needs the same signers.
 *
 * @param mirrors - the `mirrors` option of the `registry-mirror` policy
 */
export function checkMirrors(config: Config, mirrors: Readonly<Record<string, string>>): ConfigurationIssue[] {
  const sources = Object.entries(mirrors)
    .flatMap(([source, mirror]) => expandPrefix(source).map((prefix) => ({ prefix, mirror })))
    .sort((a, b) => b.prefix.length - a.prefix.length);
  const prefixes = [...config.rules.flatMap(({ images }) => images), ...Object.keys(mirrors)];
  const issues: ConfigurationIssue[] = [];
  for (const name of new Set(prefixes.flatMap(expandPrefix))) {
    const signers = findSignersOfName(config, name);
    const source = sources.find(({ prefix }) => hasPathPrefix(name, prefix));
    if (signers === undefined || source === undefined) continue;
    // registry-mirror doesn't rewrite images that are already in a mirror.
    if (Object.values(mirrors).some((mirror) => hasPathPrefix(name, mirror))) continue;
    const renamed = source.mirror.replace(/^[^/]+/, normalizeHost) + name.slice(source.prefix.length);
    if (isDeepStrictEqual(findSignersOfName(config, renamed), signers)) continue;
    const index = config.rules.findIndex(({ signedBy }) => signedBy === signers);
    const message = `add ${renamed}, because registry-mirror renames ${name}`;
    issues.push({ path: ["rules", index, "images"], message });
  }
  return issues;
}

/** Returns the signers of the rule with the longest path that contains the image. */
export function findSigners(config: Config, image: ImageReference): readonly Signer[] | undefined {
  return findSignersOfName(config, getRepositoryName(image));
}

function findSignersOfName({ rules }: Config, name: string): readonly Signer[] | undefined {
  return rules
    .flatMap(({ images, signedBy }) => images.flatMap(expandPrefix).map((prefix) => ({ prefix, signedBy })))
    .filter(({ prefix }) => hasPathPrefix(name, prefix))
    .sort((a, b) => b.prefix.length - a.prefix.length)[0]?.signedBy;
}

export function allowsUnsigned({ allowUnsigned }: Config, image: ImageReference): boolean {
  return allowUnsigned
    .flatMap(expandPrefix)
    .some((prefix) => prefix === "*" || hasPathPrefix(getRepositoryName(image), prefix));
}

export function listRegistries({ rules }: Config): string[] {
  return [...new Set(rules.flatMap(({ images }) => images.map(getHost)))];
}

/** Returns the URL of a registry's API, without a path. */
export function getRegistryUrl({ plainHttp }: Config, host: string): string {
  if (plainHttp.includes(host)) return `http://${host}`;
  return `https://${host === "docker.io" ? "registry-1.docker.io" : host}`;
}

/** Returns whether the plugin needs the trusted root of Sigstore's public instance. */
export function needsPublicRoot(config: Config): boolean {
  return hasKeylessSigner(config) && config.trustedRoot === undefined;
}

function hasKeylessSigner({ rules }: Config): boolean {
  return rules.some(({ signedBy }) => signedBy.some(({ issuer }) => issuer));
}

function getHost(prefix: string): string {
  return prefix.replace(/\/.*/, "");
}
