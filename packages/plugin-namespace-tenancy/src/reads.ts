import type { DeepReadonly, KeptOf, Kinds } from "@gatewright/core";
import { CREATOR, MEMBERS, OWNERS, PREFIX } from "./ownership.ts";

export const ROLE_BINDINGS = "rbac.authorization.k8s.io/v1/rolebindings";
export const ROLES = "rbac.authorization.k8s.io/v1/roles";

/** Names of the RoleBindings that give access to the owners and members of a namespace. */
export const MANAGED = { owners: "gatewright-owners", members: "gatewright-members" } as const;
export const MANAGED_NAMES: readonly string[] = Object.values(MANAGED);

/** Label of the Roles that approve the owners and members of a namespace. Its value is the name of this namespace. */
export const APPROVAL_LABEL = `${PREFIX}approves`;

/** The rule of these Roles. It allows no request, but the API server lets only users who have it write such a Role. */
export const APPROVAL_RULE = {
  apiGroups: ["tenancy.gatewright.dev"],
  resources: ["owners"],
  verbs: ["approve"],
} as const;

/** What the plugin keeps of each object. Users can fill all other annotations and labels with a megabyte. */
export const reads = {
  "v1/namespaces": ({ metadata, status }: DeepReadonly<Kinds["v1/namespaces"]>) => {
    const { name = "", uid = "", resourceVersion = "", creationTimestamp = "", annotations } = metadata;
    const own = Object.entries(annotations ?? {}).filter(([key]) =>
      [OWNERS, MEMBERS, CREATOR].some((own) => own === key),
    );
    return {
      metadata: {
        name,
        uid,
        resourceVersion,
        creationTimestamp,
        annotations: Object.fromEntries(own),
      },
      isEnding: metadata.deletionTimestamp !== undefined,
      remainingFinalizers:
        status?.conditions?.find(({ type }) => type === "NamespaceFinalizersRemaining")?.message ?? "",
    };
  },
  // Only Gatewright and administrators can write RoleBindings with these names. Those of users can be very large.
  [ROLE_BINDINGS]: {
    names: MANAGED_NAMES,
    keep(binding: DeepReadonly<Kinds[typeof ROLE_BINDINGS]>) {
      const { metadata, roleRef, subjects = [] } = binding;
      const { name, finalizers = [], deletionTimestamp } = metadata;
      return {
        name,
        finalizers,
        roleRef,
        subjects,
        // Without the permissions of the role, the server can remove finalizers only if all other fields stay the same.
        terminating: deletionTimestamp === undefined ? undefined : binding,
      };
    },
  },
  [ROLES]: {
    ownNamespace: true,
    labelSelector: APPROVAL_LABEL,
    keep({ metadata, rules }: DeepReadonly<Kinds[typeof ROLES]>) {
      const isApproval = rules?.some(
        ({ apiGroups, resources, verbs }) =>
          apiGroups?.[0] === APPROVAL_RULE.apiGroups[0] &&
          resources?.[0] === APPROVAL_RULE.resources[0] &&
          verbs?.[0] === APPROVAL_RULE.verbs[0],
      );
      if (!isApproval) return undefined;
      const read = (key: string) => metadata.annotations?.[key] ?? "";
      return {
        name: metadata.name ?? "",
        // Without the uid, server-side apply would create a deleted approval again.
        preconditions: { uid: metadata.uid ?? "", resourceVersion: metadata.resourceVersion ?? "" },
        of: metadata.labels?.[APPROVAL_LABEL] ?? "",
        uid: read(`${PREFIX}uid`),
        // These are empty after the write is stored.
        userHash: read(`${PREFIX}user-hash`),
        ownerHash: read(`${PREFIX}owner-hash`),
        // These are empty until the write is stored.
        tenants: { [OWNERS]: read(OWNERS), [MEMBERS]: read(MEMBERS), [CREATOR]: read(CREATOR) },
        version: Number(read(`${PREFIX}version`)),
        isStored: read(`${PREFIX}stored`) === "true",
        time: Date.parse(read(`${PREFIX}time`)),
      };
    },
  },
};

export type Kept = KeptOf<typeof reads>;
