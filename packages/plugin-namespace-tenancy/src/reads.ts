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
    keep: ({ metadata, roleRef, subjects }: DeepReadonly<Kinds[typeof ROLE_BINDINGS]>) => ({
      name: metadata.name,
      creator: metadata.annotations?.[CREATOR] ?? "",
      finalizers: metadata.finalizers ?? [],
      roleRef,
      subjects: subjects ?? [],
    }),
  },
  [CONFIGURATIONS]: ({ metadata, webhooks }: DeepReadonly<Kinds[typeof CONFIGURATIONS]>) => ({
    name: metadata.name,
    uid: metadata.uid,
    creationTimestamp: metadata.creationTimestamp ?? "",
    enforcedSince: metadata.annotations?.[ENFORCED_SINCE],
    checked: metadata.annotations?.[CHECKED],
    webhooks: webhooks?.map(({ name, namespaceSelector }) => ({ name, namespaceSelector })) ?? [],
  }),
};

export type Kept = KeptOf<typeof reads>;
