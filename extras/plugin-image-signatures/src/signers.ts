import { createPublicKey } from "node:crypto";
import { matchesGlob } from "@gatewright/core";

/** A public key, or the issuer and identity of a keyless signer. */
export interface Signer {
  readonly publicKey?: string;
  readonly issuer?: string;
  readonly identity?: string;
  readonly sourceRepository?: string;
}

/** Matches the ref of a GitHub or GitLab pull request, which is untrusted by default because its code is unreviewed. */
export const PULL_REQUEST = /(^|@)refs\/(pull|merge-requests)\//;

const GITHUB_ISSUER = "https://token.actions.githubusercontent.com";
/** Requires a literal host and owner, because anybody can register an organization that matches `example*`. */
const OWNED_URL = /^\w+:\/\/[^*/@]+\/[^*/@]+\//;
/** Requires a literal domain, as in `*@example.com`. */
const OWNED_EMAIL = /^[^@/:]+@([a-z\d-]+\.)+[a-z]{2,}$/;
/** Domains in which anybody can get an address. */
const PUBLIC_EMAIL_DOMAINS = [
  "gmail.com",
  "googlemail.com",
  "outlook.com",
  "hotmail.com",
  "live.com",
  "yahoo.com",
  "icloud.com",
  "proton.me",
  "users.noreply.github.com",
  "developer.gserviceaccount.com",
  "appspot.gserviceaccount.com",
  "cloudbuild.gserviceaccount.com",
];
/** Whitespace, or syntax that suggests a regular expression instead of a glob. */
const UNSUPPORTED_SYNTAX = /[\s\\^|]|\$$|\.\+|(^|[/@])\.\*/;
const ISSUER_URL = /^https?:\/\/[^\s*\\]+$/;
/** A GitHub URL with a wildcard in its path, or with the full path and ref of a workflow. */
const GITHUB_WORKFLOW = /^https:\/\/github\.com\/([^@*]*\*[^@]*(@.+)?|[^@]+\/\.github\/workflows\/[^@]+@.+)$/;
/** A ref such as `@main`, instead of `@refs/heads/main`, a commit or a wildcard. */
const SHORT_REF = /^[^@]*@(?!refs\/|[a-f\d]{40}$)[^*]*$/;
/** A URL without a ref, a trailing slash or `.git`. */
const REPOSITORY_URL = /^https?:\/\/[^@/]+\/[^@]+(?<!\/|\.git)$/;

/** Returns why a signer can never match, or matches untrusted identities. Returns undefined for a valid signer. */
export function findSignerIssue(signer: Signer): string | undefined {
  const { publicKey, issuer, identity, sourceRepository } = signer;
  if (publicKey !== undefined && (issuer ?? identity ?? sourceRepository) === undefined) {
    return findKeyIssue(publicKey);
  }
  if (publicKey !== undefined || !issuer || !identity) {
    return "needs either publicKey, or issuer and identity";
  }
  const patternIssue = findPatternIssue(identity) ?? findPatternIssue(sourceRepository ?? "");
  if (patternIssue !== undefined) return patternIssue;
  if (!ISSUER_URL.test(issuer) || issuer === `${GITHUB_ISSUER}/`) {
    return `issuer must be the exact URL, such as ${GITHUB_ISSUER}`;
  }
  if (issuer === GITHUB_ISSUER && (!GITHUB_WORKFLOW.test(identity) || SHORT_REF.test(identity))) {
    const example = "https://github.com/example/shop/.github/workflows/release.yml@refs/heads/main";
    return `identity must be a workflow, such as ${example}`;
  }
  if (sourceRepository !== undefined && !REPOSITORY_URL.test(sourceRepository)) {
    return "sourceRepository must be a URL such as https://github.com/example/shop";
  }
  return undefined;
}

function findPatternIssue(pattern: string): string | undefined {
  if (UNSUPPORTED_SYNTAX.test(pattern)) {
    const quoted = JSON.stringify(pattern);
    return `${quoted} never matches. Spaces and regular expressions are not supported: * matches any text`;
  }
  const isPublicEmail = PUBLIC_EMAIL_DOMAINS.some((domain) => pattern.endsWith(`@${domain}`));
  const hasFixedOwner = OWNED_URL.test(pattern) || (OWNED_EMAIL.test(pattern) && !isPublicEmail);
  if (pattern.includes("*") && !hasFixedOwner) {
    const examples = "https://github.com/example/*@refs/heads/main or *@example.com";
    return `${pattern} matches untrusted identities. Use * as in ${examples}`;
  }
  return undefined;
}

function findKeyIssue(publicKey: string): string | undefined {
  if (publicKey.includes("PRIVATE KEY")) return "publicKey is a private key. Use cosign.pub";
  if (publicKey.split("-----BEGIN").length > 2) {
    return "publicKey has several keys. List each one in signedBy";
  }
  try {
    const { asymmetricKeyType: type = "" } = createPublicKey(publicKey);
    return ["ec", "rsa", "ed25519"].includes(type)
      ? undefined
      : `publicKey has the type ${type}. Use an ECDSA, RSA or Ed25519 key`;
  } catch {
    return "publicKey is not a key in PEM format";
  }
}

/** Returns whether the identity in a certificate matches a signer's pattern. */
export function matchesIdentity(pattern: string, identity: string): boolean {
  if (PULL_REQUEST.test(identity) && !PULL_REQUEST.test(pattern)) return false;
  // Don't let an email pattern match a URL that ends like an email address.
  if (pattern.includes("://") !== identity.includes("://")) return false;
  if (!pattern.includes("@")) return matchesGlob(pattern, identity);
  // Compare both sides of the first `@` separately, because a branch can have the name `x@refs/heads/main`.
  const splitAtSign = (text: string) => text.split(/@(.*)/s, 2);
  const identityParts = splitAtSign(identity);
  return splitAtSign(pattern).every((part, index) => matchesGlob(part, identityParts[index] ?? ""));
}
