import { GatewrightError } from "../errors.ts";
import type { UserInfo } from "../k8s/admission-review.ts";
import { isRecord } from "../k8s/object.ts";
import { parseResourceKey } from "../k8s/resource.ts";
import { correctResourceKey } from "../k8s/resource-mistakes.ts";
import type { ResourceKey } from "./cluster.ts";
import type { CallOptions, ClusterConnection } from "./connection.ts";

/** The resource that `context.can` creates to ask the API server. */
export const ACCESS_REVIEWS = "authorization.k8s.io/v1/subjectaccessreviews";

/** Argument of `context.can`: an action, as in `kubectl auth can-i`. */
export interface ResourceAttributes {
  /** A verb of RBAC, such as `get` or `delete`, or one of your own, such as `approve`. */
  readonly verb: string;
  /** A resource or subresource, such as `v1/secrets` or `apps/v1/deployments/scale`. */
  readonly resource: ResourceKey;
  /** @default all namespaces, or a cluster-scoped resource */
  readonly namespace?: string | undefined;
  /** @default all objects */
  readonly name?: string | undefined;
}

/**
 * Converts the argument of `context.can` to the `resourceAttributes` of a SubjectAccessReview.
 *
 * @throws GatewrightError `GW_INVALID_ARGUMENT`. The API server would answer a wrong name with "not allowed"
 */
export function toResourceAttributes(action: ResourceAttributes): object {
  const { verb, resource, namespace, name, ...others } = isRecord(action) ? action : ({} as never);
  const [unknown] = Object.keys(others);
  // Without a key such as `subresource`, the answer would be for another action.
  if (unknown !== undefined) {
    const message = `can() has no key ${unknown}: use verb, resource, namespace and name. A resource can be "v1/pods/log"`;
    throw new GatewrightError("GW_INVALID_ARGUMENT", message);
  }
  const correct = typeof resource === "string" ? correctResourceKey(resource) : undefined;
  const parts = correct === resource ? parseResourceKey(resource ?? "") : undefined;
  if (parts === undefined || typeof verb !== "string" || !/^[^A-Z\s]+$/.test(verb)) {
    const example = `can({ verb: "get", resource: "${correct ?? "v1/secrets"}" })`;
    const message = `can() needs a verb in lower case, and a resource with its apiVersion: ${example}`;
    throw new GatewrightError("GW_INVALID_ARGUMENT", message);
  }
  return { verb, ...parts, namespace, name };
}

/** Asks the API server whether a user may do something. The API server stores nothing. */
export async function reviewAccess(
  connection: Pick<ClusterConnection, "create">,
  { username: user, groups, uid, extra }: UserInfo,
  resourceAttributes: object,
  options: CallOptions,
): Promise<boolean> {
  const review = {
    apiVersion: "authorization.k8s.io/v1",
    kind: "SubjectAccessReview",
    metadata: {},
    spec: { user, groups, uid, extra, resourceAttributes },
  };
  const { status } = await connection.create(ACCESS_REVIEWS, review, {
    fieldManager: "gatewright",
    ...options,
  });
  return isRecord(status) && status["allowed"] === true;
}
