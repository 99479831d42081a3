import type { UserInfo } from "@gatewright/core";
import { copyJson } from "@gatewright/core/k8s";

export const DEFAULT_USERNAME = "alice";
/** Matches a service account as `namespace:name`. */
const SERVICE_ACCOUNT = /^[^:/]+:[^:/]+$/;

/** Options for the user who sends a test request: a username, groups or a service account. */
export interface UserOptions {
  /**
   * A username or a complete `userInfo`. A username gets the groups that it would have in a real cluster.
   * @default "alice"
   */
  user?: string | UserInfo;
  /** Groups to add to those implied by the username, such as `system:authenticated`. */
  groups?: readonly string[];
  /** A service account instead of `user`: `namespace:name`, as in `kubectl create rolebinding --serviceaccount`. */
  serviceAccount?: string;
}

/**
 * Creates the `userInfo` of a test request, with the same groups as in a real cluster.
 *
 * @throws Error if the fields contradict each other
 */
export function createUserInfo({ user, groups = [], serviceAccount }: UserOptions): UserInfo {
  if (typeof user === "object") {
    if (groups.length > 0 || serviceAccount !== undefined) {
      throw new Error("userInfo already contains the groups of the user: remove the options groups and serviceAccount");
    }
    return copyJson(user);
  }
  if (serviceAccount !== undefined) {
    if (user !== undefined) throw new Error("set either user or serviceAccount, not both");
    if (!SERVICE_ACCOUNT.test(serviceAccount)) {
      throw new Error(`serviceAccount must be "namespace:name", not "${serviceAccount}"`);
    }
  }
  const username =
    serviceAccount === undefined ? (user ?? DEFAULT_USERNAME) : `system:serviceaccount:${serviceAccount}`;
  return { username, groups: [...new Set([...groups, ...getImpliedGroups(username)])] };
}

/**
 * Returns the groups that Kubernetes derives from a user name, such as `system:nodes`.
 * Source: `k8s.io/apiserver/pkg/authentication/{user,serviceaccount,group}`
 */
function getImpliedGroups(username: string): string[] {
  if (username === "system:anonymous") return ["system:unauthenticated"];
  const [, namespace] = /^system:serviceaccount:([^:]+):/.exec(username) ?? [];
  if (namespace !== undefined) {
    return ["system:serviceaccounts", `system:serviceaccounts:${namespace}`, "system:authenticated"];
  }
  if (username.startsWith("system:node:")) return ["system:nodes", "system:authenticated"];
  return ["system:authenticated"];
}
