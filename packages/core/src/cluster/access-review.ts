import { GatewrightError } from "../errors.ts";
import type { UserInfo } from "../k8s/admission-review.ts";
import { isRecord } from "../json/values.ts";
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

const SERVICE_ACCOUNT = "system:serviceaccount:";

/**
 * Converts the argument of `context.can` to the `spec` of a SubjectAccessReview.
 *
 * @param requester - the subject if the argument has no key `as`
 * @throws GatewrightError `GW_INVALID_ARGUMENT`. The API server would respond to a wrong name with "not allowed"
 */
export function toAccessReviewSpec(argument: unknown, requester: UserInfo): object {
  const question = isRecord(argument) ? argument : {};
  const { as: subject, path, ...action } = question;
  // With `as: undefined`, the plugin meant another subject than the requester.
  const { username: user, groups, uid, extra } = "as" in question ? toUserInfo(subject) : requester;
  const attributes =
    path === undefined
      ? { resourceAttributes: toResourceAttributes(action) }
      : { nonResourceAttributes: toNonResourceAttributes(path, action) };
  return { user, groups, uid, extra, ...attributes };
}

function toResourceAttributes({ verb, resource, namespace, name, ...others }: Record<string, unknown>): object {
  const [unknown] = Object.keys(others);
  // Without a key such as `subresource`, the response would be for another action.
  if (unknown !== undefined) {
    reject(`has no key ${unknown}: use verb, resource, namespace, name, path and as. A resource can be "v1/pods/log"`);
  }
  const correct = typeof resource === "string" ? correctResourceKey(resource) : undefined;
  const parts = correct === resource ? parseResourceKey(correct ?? "") : undefined;
  if (parts === undefined || !isVerb(verb)) {
    const example = `can({ verb: "get", resource: "${correct ?? "v1/secrets"}" })`;
    reject(`needs a lowercase verb and a resource with its apiVersion: ${example}`);
  }
  return { verb, ...parts, namespace, name };
}

function toNonResourceAttributes(path: unknown, { verb, ...others }: Record<string, unknown>): object {
  const [unknown] = Object.keys(others).filter(
    (key) => others[key] !== undefined || !["resource", "namespace", "name"].includes(key),
  );
  if (unknown !== undefined) reject(`with a path has no key ${unknown}: use verb, path and as`);
  if (!isText(path) || !path.startsWith("/") || !isVerb(verb)) {
    reject('needs a lowercase verb and a path that begins with a slash: can({ verb: "get", path: "/metrics" })');
  }
  return { verb, path };
}

/** Returns a subject with the groups that authentication adds. A SubjectAccessReview adds no groups itself. */
function toUserInfo(subject: unknown): UserInfo {
  const usage = "write as: { serviceAccount, namespace } or as: { username, groups }";
  const fields = isRecord(subject) ? subject : {};
  const isAccount = "serviceAccount" in fields;
  const keys = isAccount ? ["serviceAccount", "namespace"] : ["username", "groups", "uid", "extra"];
  const unknown = Object.keys(fields).find((key) => !keys.includes(key));
  if (unknown !== undefined) reject(`has no key as.${unknown} for this subject: ${usage}`);
  const { serviceAccount, namespace, groups = [] } = fields;
  if (isAccount && !(isText(serviceAccount) && isText(namespace))) {
    reject("needs a name in as.serviceAccount and in as.namespace");
  }
  if (!Array.isArray(groups) || !groups.every(isText)) reject("needs a list of names in as.groups");
  const username = isAccount ? `${SERVICE_ACCOUNT}${String(namespace)}:${String(serviceAccount)}` : fields["username"];
  const hasOnlyGroups = !("username" in fields) && groups.length > 0;
  if (!isText(username) && !hasOnlyGroups) reject(`has an empty subject: ${usage}`);
  const all = new Set(groups);
  if (isText(username) && username.startsWith(SERVICE_ACCOUNT)) {
    const [accountNamespace, name] = username.slice(SERVICE_ACCOUNT.length).split(":");
    if (!isAccount && !(accountNamespace && name)) reject(`has an incomplete service account in as.username: ${usage}`);
    // As `MakeGroupNames` in apiserver/pkg/authentication/serviceaccount.
    all.add("system:serviceaccounts").add(`system:serviceaccounts:${accountNamespace}`);
  }
  const isAnonymous = username === "system:anonymous" || all.has("system:unauthenticated");
  all.add(isAnonymous ? "system:unauthenticated" : "system:authenticated");
  return { ...fields, username, groups: [...all] } as UserInfo;
}

function isText(value: unknown): value is string {
  return typeof value === "string" && value !== "";
}

function isVerb(verb: unknown): boolean {
  return typeof verb === "string" && /^[^A-Z\s]+$/.test(verb);
}

function reject(text: string): never {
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
