import { createHash } from "node:crypto";
import type { ObjectToWrite } from "@gatewright/core";
import { getRolloutRoleName, RULES_ANNOTATION } from "@gatewright/kubernetes/registration";
import type { Installation } from "../installation.ts";
import { clusterScoped, type ManifestObject, namespaced } from "./metadata.ts";

const API = "rbac.authorization.k8s.io";

export function serviceAccountObject(installation: Installation) {
  return {
    apiVersion: "v1",
    kind: "ServiceAccount",
    metadata: namespaced(installation),
    // The Deployment mounts the token if the server needs the Kubernetes API.
    automountServiceAccountToken: false,
  } as const satisfies ObjectToWrite<"v1/serviceaccounts">;
}

/**
 * Returns the roles and role bindings of the server's ServiceAccount. A server that registers its webhooks also has a
 * role without rules for each of these roles. The server writes the rules of the latest complete rollout into this role,
 * so that a manifest with fewer rules does not remove permissions of old replicas.
 */
export function rbacObjects(installation: Installation): ManifestObject[] {
  const { name, namespace, clusterRules, namespacedRules, registers } = installation;
  const subjects = [{ kind: "ServiceAccount", name, namespace }];
  const annotations = rulesAnnotation(installation);
  return [{ namespace: undefined, rules: clusterRules }, ...namespacedRules]
    .filter(({ rules }) => rules.length > 0)
    .flatMap((scope) => {
      const { namespace } = scope;
      const kind = namespace === undefined ? "ClusterRole" : "Role";
      const pair = (role: string, more: object, content: object) => {
        const metadata =
          namespace === undefined ? clusterScoped(installation, role) : namespaced({ name, namespace }, role);
        const roleRef = { apiGroup: API, kind, name: role };
        return [
          { apiVersion: `${API}/v1`, kind, metadata: { ...metadata, ...more }, ...content },
          { apiVersion: `${API}/v1`, kind: `${kind}Binding`, metadata, roleRef, subjects },
        ];
      };
      return [
        ...pair(name, registers ? { annotations } : {}, { rules: scope.rules }),
        ...(registers ? pair(getRolloutRoleName(name), {}, {}) : []),
      ];
    });
}

/** Returns the annotation by which the server finds out whether the roles belong to the running pods. */
export function rulesAnnotation({ registers, clusterRules, namespacedRules }: Installation): Record<string, string> {
  if (!registers) return {};
  // Without the namespaces, which kustomize and Helm can change.
  const rules = JSON.stringify([clusterRules, namespacedRules.map((role) => role.rules)]);
  return { [RULES_ANNOTATION]: createHash("sha256").update(rules).digest("hex").slice(0, 10) };
}
