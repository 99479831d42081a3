import { GatewrightError } from "../diagnostics/errors.ts";
import { isRecord } from "../json/values.ts";
import type { UserInfo } from "../k8s/admission-review.ts";
import { parseResourceKey } from "../k8s/resource.ts";
import { correctResourceKey } from "../k8s/resource-issues.ts";
import type { ResourceKey } from "./cluster.ts";
import type { CallOptions, ClusterConnection } from "./connection.ts";

/** The resource that `context.can` creates to ask the API server. @internal */
export const ACCESS_REVIEWS = "authorization.k8s.io/v1/subjectaccessreviews";

/** An action to check with `context.can`, as in `kubectl auth can-i`. */
export interface ResourceAttributes {
  /** An RBAC verb such as `get` or `delete`, or a custom verb such as `approve`. */
  readonly verb: string;
  /** A resource or subresource, such as `v1/secrets` or `apps/v1/deployments/scale`. */
  readonly resource: ResourceKey;
  /** @default all namespaces, or a cluster-scoped resource */
  readonly namespace?: string | undefined;
  /** @default all objects */
  readonly name?: string | undefined;
  readonly path?: undefined;
}

/** A non-resource URL to check with `context.can`, as in `kubectl auth can-i get /metrics`. */
export interface NonResourceAttributes {
  /** A lowercase HTTP method, such as `get`. */
  readonly verb: string;
  /** A URL path such as `/metrics`, as in a ClusterRole's `nonResourceURLs`. */
  readonly path: string;
  readonly resource?: undefined;
  readonly namespace?: undefined;
  readonly name?: undefined;
}

/**
 * The `as` option of `context.can`: a service account, or a user with a `username`, `groups` or both. The subject also
 * gets the groups that the API server adds, such as `system:authenticated` and `system:serviceaccounts`.
 */
export type AccessSubject = { readonly serviceAccount: string; readonly namespace: string } | UserInfo;

const SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";

/** Resources that exist only in RBAC rules, and can look like typos of served ones. */
const RBAC_ONLY_KEYS = [
  // The kubelet's API (pkg/kubelet/server/auth.go).
  ...["checkpoint", "configz", "healthz", "log", "metrics", "pods", "spec", "stats"].map((name) => `v1/nodes/${name}`),
  "v1/nodes/statusz",
  // The admission plugin OwnerReferencesPermissionEnforcement.
  "v1/namespaces/finalizers",
  // Constrained impersonation.
  "authentication.k8s.io/v1/nodes",
  "authentication.k8s.io/v1/serviceaccounts",
];

/**
 * Converts the argument of `context.can` to the `spec` of a SubjectAccessReview.
 *
 * @param requester - the subject if the argument has no key `as`
 * @throws GatewrightError `GW_INVALID_ARGUMENT` for a misspelled name, which the API server would just report as
 *   "not allowed"
 */
export function toAccessReviewSpec(argument: unknown, requester: UserInfo): object {
  const fields = isRecord(argument) ? argument : {};
  const { as: subject, path, ...action } = fields;
  // Test for the key, so that `as: undefined` is rejected instead of silently checking the requester.
  const { username: user, groups, uid, extra } = "as" in fields ? toUserInfo(subject) : requester;
  const attributes =
    path === undefined
      ? { resourceAttributes: toResourceAttributes(action) }
      : { nonResourceAttributes: toNonResourceAttributes(path, action) };
  return { user, groups, uid, extra, ...attributes };
}

function toResourceAttributes({ verb, resource, namespace, name, ...otherFields }: Record<string, unknown>): object {
  const [unknownKey] = Object.keys(otherFields);
  // Reject unknown keys such as `subresource`, because ignoring them would check a different action.
  if (unknownKey !== undefined) {
    throwInvalidArgument(
      `has no key ${unknownKey}: use verb, resource, namespace, name, path and as. A resource can be "v1/pods/log"`,
    );
  }
  const key = typeof resource === "string" ? resource : undefined;
  const corrected = key === undefined || RBAC_ONLY_KEYS.includes(key) ? key : correctResourceKey(key);
  // Accept only an exact key. A correction is just a suggestion for the error message.
  const parts = corrected === resource ? parseResourceKey(corrected ?? "") : undefined;
  if (parts === undefined || !isVerb(verb)) {
    const example = `can({ verb: "get", resource: "${corrected ?? "v1/secrets"}" })`;
    throwInvalidArgument(`needs a lowercase verb and a resource with its apiVersion: ${example}`);
  }
  return { verb, ...parts, namespace, name };
}

function toNonResourceAttributes(path: unknown, { verb, ...otherFields }: Record<string, unknown>): object {
  // `NonResourceAttributes` allows the resource keys as long as they are undefined.
  const unknownKey = Object.keys(otherFields).find(
    (key) => otherFields[key] !== undefined || !["resource", "namespace", "name"].includes(key),
  );
  if (unknownKey !== undefined) throwInvalidArgument(`with a path has no key ${unknownKey}: use verb, path and as`);
  if (!isNonEmptyString(path) || !path.startsWith("/") || !isVerb(verb)) {
    throwInvalidArgument(
      'needs a lowercase verb and a path that begins with a slash: can({ verb: "get", path: "/metrics" })',
    );
  }
  return { verb, path };
}

/** Validates the `as` option, and converts it to the user that the API server would authenticate. */
function toUserInfo(subject: unknown): UserInfo {
  const usage = "write as: { serviceAccount, namespace } or as: { username, groups }";
  const fields = isRecord(subject) ? subject : {};
  const isServiceAccount = "serviceAccount" in fields;
  const knownKeys = isServiceAccount ? ["serviceAccount", "namespace"] : ["username", "groups", "uid", "extra"];
  const unknownKey = Object.keys(fields).find((key) => !knownKeys.includes(key));
  if (unknownKey !== undefined) throwInvalidArgument(`has no key as.${unknownKey} for this subject: ${usage}`);
  if (isServiceAccount) {
    const { serviceAccount, namespace } = fields;
    if (!isNonEmptyString(serviceAccount) || !isNonEmptyString(namespace)) {
      throwInvalidArgument("needs a name in as.serviceAccount and in as.namespace");
    }
    const username = `${SERVICE_ACCOUNT_PREFIX}${namespace}:${serviceAccount}`;
    return { username, groups: withImplicitGroups(username, []) };
  }

  const { username, groups = [] } = fields;
  if (!Array.isArray(groups) || !groups.every(isNonEmptyString)) {
    throwInvalidArgument("needs a list of names in as.groups");
  }
  const hasOnlyGroups = !("username" in fields) && groups.length > 0;
  if (!isNonEmptyString(username) && !hasOnlyGroups) throwInvalidArgument(`has an empty subject: ${usage}`);
  const account = parseServiceAccount(username);
  if (account !== undefined && (!account.namespace || !account.name)) {
    throwInvalidArgument(`has an incomplete service account in as.username: ${usage}`);
  }
  return { ...fields, username, groups: withImplicitGroups(username, groups) } as UserInfo;
}

/** Adds the groups that authentication would add, because a SubjectAccessReview doesn't add any itself. */
function withImplicitGroups(username: unknown, groups: readonly string[]): string[] {
  const allGroups = new Set(groups);
  const account = parseServiceAccount(username);
  // Mirrors `MakeGroupNames` in apiserver/pkg/authentication/serviceaccount.
  if (account !== undefined) {
    allGroups.add("system:serviceaccounts");
    allGroups.add(`system:serviceaccounts:${account.namespace}`);
  }
  const isAnonymous = username === "system:anonymous" || allGroups.has("system:unauthenticated");
  allGroups.add(isAnonymous ? "system:unauthenticated" : "system:authenticated");
  return [...allGroups];
}

function parseServiceAccount(username: unknown): { namespace: string; name: string } | undefined {
  if (typeof username !== "string" || !username.startsWith(SERVICE_ACCOUNT_PREFIX)) return undefined;
  const [namespace = "", name = ""] = username.slice(SERVICE_ACCOUNT_PREFIX.length).split(":");
  return { namespace, name };
}

function isNonEmptyString(value: unknown): value is string {
  return typeof value === "string" && value !== "";
}

/** Accepts any word without uppercase letters, because RBAC allows custom verbs. */
function isVerb(verb: unknown): boolean {
  return typeof verb === "string" && /^[^A-Z\s]+$/.test(verb);
}

function throwInvalidArgument(text: string): never {
  throw new GatewrightError("GW_INVALID_ARGUMENT", `can() ${text}`);
}

/** Asks the API server whether a user may do something. The API server stores nothing. */
export async function reviewAccess(
  connection: Pick<ClusterConnection, "create">,
  spec: object,
  options: CallOptions,
): Promise<boolean> {
  const review = {
    apiVersion: "authorization.k8s.io/v1",
    kind: "SubjectAccessReview",
    metadata: {},
    spec,
  };
  const { status } = await connection.create(ACCESS_REVIEWS, review, {
    fieldManager: "gatewright",
    ...options,
  });
  return isRecord(status) && status["allowed"] === true;
}
