import type { DeepReadonly, KeptOf, Kinds } from "@gatewright/core";
import { CREATOR, MEMBERS, OWNERS, PREFIX } from "./ownership.ts";

export const ROLE_BINDINGS = "rbac.authorization.k8s.io/v1/rolebindings";
export const CONFIGURATIONS = "admissionregistration.k8s.io/v1/validatingwebhookconfigurations";

/** Names of the RoleBindings that give access to the owners and members of a namespace. */
export const MANAGED = { owners: "gatewright-owners", members: "gatewright-members" } as const;
export const MANAGED_NAMES: readonly string[] = Object.values(MANAGED);

/** Annotation on the webhook configuration with the time since which each enforced plugin reviews all requests. */
export const ENFORCED_SINCE = "gatewright.dev/enforced-since";

/** Annotation on the webhook configuration with its uid and this time, after the owners of all namespaces were checked. */
export const CHECKED = `${PREFIX}checked`;

/** Annotation on the webhook configuration with the namespaces whose owners this check could not restore. */
export const UNRESTORED = `${PREFIX}unrestored`;

/** What the plugin keeps of each object. Users can fill all other annotations and labels with a megabyte. */
export const reads = {
  "v1/namespaces": ({ metadata, status }: DeepReadonly<Kinds["v1/namespaces"]>) => {
    const { name = "", uid = "", creationTimestamp = "", annotations } = metadata;
    const own = Object.entries(annotations ?? {}).filter(([key]) =>
      [OWNERS, MEMBERS, CREATOR].includes(key),
    );
    return {
      metadata: { name, uid, creationTimestamp, annotations: Object.fromEntries(own) },
      isEnding: metadata.deletionTimestamp !== undefined,
      hasOwnerReferences: (metadata.ownerReferences ?? []).length > 0,
      remainingFinalizers:
        status?.conditions?.find(({ type }) => type === "NamespaceFinalizersRemaining")?.message ??
        "",
    };
  },
  // Only Gatewright and administrators can write RoleBindings with these names. Those of users can be very large.
  [ROLE_BINDINGS]: {
    names: MANAGED_NAMES,
    keep(binding: DeepReadonly<Kinds[typeof ROLE_BINDINGS]>) {
      const { metadata, roleRef, subjects = [] } = binding;
      const { name, annotations, finalizers = [], deletionTimestamp } = metadata;
      return {
        ...{ name, finalizers, roleRef, subjects },
        creator: annotations?.[CREATOR] ?? "",
        // Without the rights of the role, the server can remove finalizers only if all other fields stay the same.
        terminating: deletionTimestamp === undefined ? undefined : binding,
      };
    },
  },
  [CONFIGURATIONS]: ({ metadata, webhooks }: DeepReadonly<Kinds[typeof CONFIGURATIONS]>) => ({
    name: metadata.name,
    uid: metadata.uid,
    resourceVersion: metadata.resourceVersion,
    creationTimestamp: metadata.creationTimestamp ?? "",
    enforcedSince: metadata.annotations?.[ENFORCED_SINCE],
    checked: metadata.annotations?.[CHECKED],
    unrestored: (metadata.annotations?.[UNRESTORED] ?? "").split(",").filter((name) => name !== ""),
    webhooks: webhooks?.map(({ name, namespaceSelector }) => ({ name, namespaceSelector })) ?? [],
  }),
};

export type Kept = KeptOf<typeof reads>;
