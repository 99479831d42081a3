import { createPublicKey } from "node:crypto";
import { matchesGlob } from "@gatewright/core";

/** A public key, or the issuer and identity of a keyless signer. */
export interface Signer {
  readonly publicKey?: string;
  readonly issuer?: string;
  readonly identity?: string;
  readonly sourceRepository?: string;
}

/** The ref of a pull request in GitHub or GitLab. Its code has passed no review. */
export const PULL_REQUEST = /(^|@)refs\/(pull|merge-requests)\//;

const GITHUB_ISSUER = "https://token.actions.githubusercontent.com";
/** The host and the owner have no `*`, because anybody can register an organization that matches `example*`. */
const OWNED_URL = /^\w+:\/\/[^*/@]+\/[^*/@]+\//;
const OWNED_EMAIL = /^[^@/:]+@([a-z\d-]+\.)+[a-z]{2,}$/;
const PUBLIC_EMAIL =
  /@((gmail|googlemail|outlook|hotmail|live|yahoo|icloud|users\.noreply\.github|(developer|appspot|cloudbuild)\.gserviceaccount)\.com|proton\.me)$/;

/** Returns why a signer can never match, or matches untrusted identities. Returns undefined for a valid signer. */
export function findSignerIssue(signer: Signer): string | undefined {
  const { publicKey, issuer, identity, sourceRepository } = signer;
  if (publicKey !== undefined && (issuer ?? identity ?? sourceRepository) === undefined) {
    return findKeyIssue(publicKey);
  }
  if (publicKey !== undefined || !issuer || !identity) {
    return "needs either publicKey, or issuer and identity";
  }
  for (const pattern of [identity, sourceRepository ?? ""]) {
    if (/[\s\\^|]|\$$|\.\+|(^|[/@])\.\*/.test(pattern)) {
      return `${JSON.stringify(pattern)} never matches. Spaces and regular expressions are not supported: * matches any text`;
    }
    const isOwned = OWNED_URL.test(pattern) || (OWNED_EMAIL.test(pattern) && !PUBLIC_EMAIL.test(pattern));
    if (pattern.includes("*") && !isOwned) {
      return `${pattern} matches untrusted identities. Use * as in https://github.com/example/*@refs/heads/main or *@example.com`;
    }
  }
  if (!/^https?:\/\/[^\s*\\]+$/.test(issuer) || issuer === `${GITHUB_ISSUER}/`) {
    return `issuer must be the exact URL, such as ${GITHUB_ISSUER}`;
  }
  const workflow = /^https:\/\/github\.com\/([^@*]*\*[^@]*(@.+)?|[^@]+\/\.github\/workflows\/[^@]+@.+)$/;
  const hasShortRef = /^[^@]*@(?!refs\/|[a-f\d]{40}$)[^*]*$/.test(identity);
  if (issuer === GITHUB_ISSUER && (!workflow.test(identity) || hasShortRef)) {
    return "identity must be a workflow, such as https://github.com/example/shop/.github/workflows/release.yml@refs/heads/main";
  }
  if (sourceRepository !== undefined && !/^https?:\/\/[^@/]+\/[^@]+(?<!\/|\.git)$/.test(sourceRepository)) {
    return "sourceRepository must be a URL such as https://github.com/example/shop";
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

/** Compares both sides of the first `@` separately, because a branch can have the name `x@refs/heads/main`. */
export function matchesIdentity(pattern: string, identity: string): boolean {
  if (PULL_REQUEST.test(identity) && !PULL_REQUEST.test(pattern)) return false;
  // A URL can end like an email address.
  if (pattern.includes("://") !== identity.includes("://")) return false;
  if (!pattern.includes("@")) return matchesGlob(pattern, identity);
  const parts = identity.split(/@(.*)/s, 2);
  return pattern.split(/@(.*)/s, 2).every((part, index) => matchesGlob(part, parts[index] ?? ""));
}
