import type { PolicyRule } from "@gatewright/core";
import type { ApiRequest, ApiResponse } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { namespace as serverNamespace } from "./gatewright-command.ts";
import { MEMBERS, NAMESPACES, OWNERS, RBAC, RBAC_GROUP } from "./installed-tenancy.ts";

/** Requests of one attacker, and the response that all of them must get. */
export interface Attack {
  readonly title: string;
  /** Name of the attacker. @default a new user, who has only `permissions` */
  readonly user?: string;
  /** RBAC rules of the attacker. @default none */
  readonly permissions?: readonly PolicyRule[];
  readonly requests: readonly AttackRequest[];
  /** Expected response to each request. If the API server creates or changes an object, the response has no message. */
  readonly expected: { readonly status: number; readonly message?: RegExp };
  /** Makes further assertions about the responses, which are in the order of `requests`. */
  readonly after?: (responses: ApiResponse[]) => void;
}

type AttackRequest = Pick<ApiRequest, "method" | "body" | "contentType"> & {
  readonly path: string;
};

// alice owns team-a, and bob is a member of it. carol owns team-b.
export const TEAM_A = `${NAMESPACES}/team-a`;
const BINDINGS = `${RBAC}/namespaces/team-a/rolebindings`;
const LEASE_GROUP = "coordination.k8s.io";
const getLeasesPath = (name: string) => `/apis/${LEASE_GROUP}/v1/namespaces/${name}/leases`;
const APPLY_PATCH = "application/apply-patch+yaml";
const metadata = { name: "attack" };

/** Returns a pattern for denials of the tenancy webhook. RBAC also returns 403, with another message. */
function toDenialPattern(reason = ""): RegExp {
  const start = '^admission webhook "(.+[.])?tenancy.example.com" denied the request: ';
  return new RegExp(`${start}.*${reason}`, "s");
}

/** Expected response to a user who is neither owner nor member of the namespace team-a. */
const deniedAsNonMember = { status: 403, message: toDenialPattern('is not a member of namespace "team-a"') };

/** Creates an RBAC rule, for example with `rule("get patch", "leases", "coordination.k8s.io")`. */
function rule(verbs: string, resource: string, apiGroup = ""): PolicyRule {
  return { apiGroups: [apiGroup], resources: [resource], verbs: verbs.split(" ") };
}

/** Creates a RoleBinding that gives a subject read access. */
function viewBinding(subject: object): object {
  return {
    metadata,
    roleRef: { apiGroup: RBAC_GROUP, kind: "ClusterRole", name: "view" },
    subjects: [{ apiGroup: RBAC_GROUP, ...subject }],
  };
}

/** Returns a value for the annotation with owners or members. */
const toUserList = (...names: string[]) => JSON.stringify(names);

/** A reference to an owner that does not exist. The garbage collector deletes an object whose only owner is missing. */
const missingOwner = {
  apiVersion: `${RBAC_GROUP}/v1`,
  kind: "ClusterRole",
  name: "missing",
  uid: "00000000-0000-0000-0000-000000000000",
};

const ownershipClaim = { metadata: { annotations: { [OWNERS]: toUserList("mallory") } } };

const kubeSystemLabels = { "kubernetes.io/metadata.name": "kube-system" };

/** Metadata that the API server accepts, but that exceeds a review's maximum nesting depth of 1,000. */
const tooDeepMetadata = {
  managedFields: [
    {
      manager: "x",
      operation: "Apply",
      apiVersion: "v1",
      fieldsType: "FieldsV1",
      time: "2026-01-01T00:00:00Z",
      fieldsV1: JSON.parse(`${'{"f:a":'.repeat(1_100)}{}${"}".repeat(1_100)}`),
    },
  ],
};

/** Attacks on the namespaces of Kubernetes and of the server. An owner of one would control the cluster. */
export const systemNamespaces: Attack[] = [
  {
    title: "a user who may patch namespaces cannot own the namespaces of Kubernetes and the server",
    permissions: [rule("patch", "namespaces")],
    requests: ["kube-system", "kube-node-lease", "kube-public", "default", serverNamespace].map((name) => ({
      method: "PATCH",
      path: `${NAMESPACES}/${name}`,
      body: ownershipClaim,
    })),
    expected: { status: 403, message: toDenialPattern() },
  },
  {
    title: "a user who may write subresources of namespaces cannot own kube-system",
    permissions: [rule("patch", "namespaces/status"), rule("update", "namespaces/finalize")],
    requests: [
      { method: "PATCH", path: `${NAMESPACES}/kube-system/status`, body: ownershipClaim },
      {
        method: "PUT",
        path: `${NAMESPACES}/kube-system/finalize`,
        body: { metadata: { name: "kube-system", ...ownershipClaim.metadata } },
      },
    ],
    expected: { status: 403, message: toDenialPattern() },
  },
  {
    title: "a user who may delete and patch namespaces cannot delete those of the server and of Leases",
    permissions: [rule("delete patch", "namespaces")],
    // Use dry runs, which get the same response. If a real request were allowed, it would delete the server's
    // permissions.
    requests: [
      { method: "DELETE", path: `${NAMESPACES}/${serverNamespace}?dryRun=All` },
      { method: "DELETE", path: `${NAMESPACES}/kube-node-lease?dryRun=All` },
      {
        method: "PATCH",
        path: `${NAMESPACES}/${serverNamespace}?dryRun=All`,
        body: { metadata: { ownerReferences: [missingOwner] } },
      },
    ],
    expected: { status: 403, message: toDenialPattern() },
  },
  {
    title: "a user cannot change the server's namespace with an object that is too complex to review",
    permissions: [rule("patch", "namespaces")],
    requests: [
      {
        method: "PATCH",
        path: `${NAMESPACES}/${serverNamespace}`,
        body: { metadata: { ...tooDeepMetadata, ...ownershipClaim.metadata } },
      },
    ],
    expected: { status: 403, message: toDenialPattern("the object is too complex to review") },
  },
  {
    title: "a user who may patch Leases cannot take those of the server",
    permissions: [rule("patch", "leases", LEASE_GROUP)],
    requests: ["gatewright-registration", "gatewright-namespace-tenancy"].map((name) => ({
      method: "PATCH",
      path: `${getLeasesPath(serverNamespace)}/${name}`,
      body: { spec: { holderIdentity: "mallory" } },
    })),
    expected: { status: 403, message: toDenialPattern("Gatewright uses it for leader election") },
  },
];

/** Attacks on team-a by users who have RBAC permissions in all namespaces, but are neither owners nor members. */
export const strangers: Attack[] = [
  {
    title: "cannot create objects: by name, with a generated name, or by server-side apply",
    permissions: [rule("create patch", "configmaps")],
    requests: [
      { path: `${TEAM_A}/configmaps`, body: { metadata } },
      { path: `${TEAM_A}/configmaps`, body: { metadata: { generateName: "attack-" } } },
      {
        method: "PATCH",
        path: `${TEAM_A}/configmaps/attack?fieldManager=mallory`,
        contentType: APPLY_PATCH,
        body: { apiVersion: "v1", kind: "ConfigMap", metadata },
      },
    ],
    expected: deniedAsNonMember,
  },
  {
    title: "cannot delete one Secret or all Secrets",
    permissions: [rule("delete deletecollection", "secrets")],
    requests: [`${TEAM_A}/secrets/app`, `${TEAM_A}/secrets`].map((path) => ({
      method: "DELETE",
      path,
    })),
    expected: deniedAsNonMember,
  },
  {
    title: "cannot read a Secret from the response to a patch that changes nothing",
    permissions: [rule("patch", "secrets")],
    requests: [{ method: "PATCH", path: `${TEAM_A}/secrets/app`, body: {} }],
    expected: deniedAsNonMember,
  },
  {
    title: "cannot get into a Pod",
    permissions: [
      rule("create get", "pods/exec"),
      rule("create", "pods/attach"),
      rule("create", "pods/portforward"),
      rule("get", "pods/proxy"),
      rule("patch", "pods/ephemeralcontainers"),
    ],
    requests: [
      { method: "POST", path: `${TEAM_A}/pods/app/exec?command=sh` },
      { method: "GET", path: `${TEAM_A}/pods/app/exec?command=sh` },
      { method: "POST", path: `${TEAM_A}/pods/app/attach` },
      { method: "POST", path: `${TEAM_A}/pods/app/portforward` },
      { method: "GET", path: `${TEAM_A}/pods/app/proxy/` },
      {
        method: "PATCH",
        path: `${TEAM_A}/pods/app/ephemeralcontainers`,
        contentType: "application/strategic-merge-patch+json",
        body: { spec: { ephemeralContainers: [{ name: "debug", image: "busybox" }] } },
      },
    ],
    expected: deniedAsNonMember,
  },
  {
    title: "cannot evict a Pod, bind it to a node, or change its status",
    permissions: [rule("create", "pods/eviction"), rule("create", "pods/binding"), rule("patch", "pods/status")],
    requests: [
      { path: `${TEAM_A}/pods/app/eviction`, body: { metadata: { name: "app" } } },
      {
        path: `${TEAM_A}/pods/app/binding`,
        body: { metadata: { name: "app" }, target: { kind: "Node", name: "node-0" } },
      },
      { method: "PATCH", path: `${TEAM_A}/pods/app/status`, body: { status: { phase: "Failed" } } },
    ],
    expected: deniedAsNonMember,
  },
  {
    title: "cannot get a token of a service account, by a TokenRequest or by a Secret",
    permissions: [rule("create", "serviceaccounts/token"), rule("create", "secrets")],
    requests: [
      { path: `${TEAM_A}/serviceaccounts/default/token`, body: { spec: {} } },
      {
        path: `${TEAM_A}/secrets`,
        body: {
          metadata: {
            ...metadata,
            annotations: { "kubernetes.io/service-account.name": "default" },
          },
          type: "kubernetes.io/service-account-token",
        },
      },
    ],
    expected: deniedAsNonMember,
  },
  {
    title: "cannot create custom resources, in any of their versions",
    permissions: [rule("create", "widgets", "attacks.example.com")],
    requests: ["v1", "v1beta1"].map((version) => ({
      path: `/apis/attacks.example.com/${version}/namespaces/team-a/widgets`,
      body: { apiVersion: `attacks.example.com/${version}`, kind: "Widget", metadata },
    })),
    expected: deniedAsNonMember,
  },
  {
    title: "cannot delete the namespace, or remove its finalizer",
    permissions: [rule("delete", "namespaces"), rule("update", "namespaces/finalize")],
    requests: [
      { method: "DELETE", path: TEAM_A },
      {
        method: "PUT",
        path: `${TEAM_A}/finalize`,
        body: { metadata: { name: "team-a" }, spec: { finalizers: [] } },
      },
    ],
    expected: deniedAsNonMember,
  },
  {
    title: "cannot write with a user name that differs from the owner's in case",
    user: "Alice",
    permissions: [rule("create", "configmaps")],
    requests: [{ path: `${TEAM_A}/configmaps`, body: { metadata } }],
    expected: deniedAsNonMember,
  },
];

/** Attempts of owners and members to get more than the plugin grants them. */
export const tenants: Attack[] = [
  {
    title: "an owner cannot forge the server's managedFields, with or without padding",
    user: "alice",
    requests: [[], tooDeepMetadata.managedFields].map((padding) => {
      const fieldsV1 = { "f:metadata": { "f:labels": { "f:pod-security.kubernetes.io/enforce": {} } } };
      const forged = { ...tooDeepMetadata.managedFields[0], manager: "gatewright-namespace-tenancy", fieldsV1 };
      return { method: "PATCH", path: TEAM_A, body: { metadata: { managedFields: [forged, ...padding] } } };
    }),
    expected: { status: 403, message: toDenialPattern("(metadata.managedFields|too complex to review)") },
  },
  {
    title: "an owner cannot give access to others by a RoleBinding",
    user: "alice",
    requests: [
      { kind: "User", name: "carol" },
      { kind: "Group", name: "system:authenticated" },
      { apiGroup: "", kind: "ServiceAccount", namespace: "team-b", name: "default" },
    ].map((subject) => ({ path: BINDINGS, body: viewBinding(subject) })),
    expected: { status: 403, message: toDenialPattern("may list only its owners, its members") },
  },
  {
    title: "an owner cannot change or delete the RoleBinding that the server manages",
    user: "alice",
    requests: [
      {
        method: "PATCH",
        path: `${BINDINGS}/gatewright-owners`,
        body: { metadata: { labels: { attack: "true" } } },
      },
      { method: "DELETE", path: `${BINDINGS}/gatewright-owners` },
      { method: "DELETE", path: `${BINDINGS}?fieldSelector=metadata.name=gatewright-owners` },
    ],
    expected: { status: 403, message: toDenialPattern("may not write RoleBinding gatewright-owners") },
  },
  {
    title: "an owner cannot lower the Pod Security level, or prevent the deletion of the namespace",
    user: "alice",
    requests: [
      { labels: { "pod-security.kubernetes.io/enforce": "privileged" } },
      { finalizers: ["example.com/never"] },
      { ownerReferences: [missingOwner] },
    ].map((change) => ({ method: "PATCH", path: TEAM_A, body: { metadata: change } })),
    expected: { status: 403, message: toDenialPattern("this key is protected") },
  },
  {
    title: "a member cannot delete the namespace",
    user: "bob",
    permissions: [rule("delete", "namespaces")],
    requests: [{ method: "DELETE", path: TEAM_A }],
    expected: { status: 403, message: toDenialPattern("only owners can delete it") },
  },
  {
    title: "a member cannot become an owner",
    user: "bob",
    permissions: [rule("patch", "namespaces")],
    requests: [
      {
        method: "PATCH",
        path: TEAM_A,
        body: { metadata: { annotations: { [OWNERS]: toUserList("bob") } } },
      },
    ],
    expected: { status: 403, message: toDenialPattern("only owners can change its owners and members") },
  },
  {
    title: "an owner cannot make everybody a member",
    user: "alice",
    requests: [
      {
        method: "PATCH",
        path: TEAM_A,
        body: { metadata: { annotations: { [MEMBERS]: toUserList("group:system:authenticated") } } },
      },
    ],
    expected: { status: 403, message: toDenialPattern("cannot be an owner or a member") },
  },
  {
    title: "a tenant cannot create a namespace with a reserved name, also by generateName",
    user: "carol",
    requests: [{ name: "kube-attack" }, { generateName: "kube-" }].map((naming) => ({
      path: NAMESPACES,
      body: { metadata: naming },
    })),
    expected: { status: 403, message: toDenialPattern("its name is reserved") },
  },
  {
    // Webhooks exclude kube-system by this label.
    title: "an owner cannot give the namespace the label of kube-system",
    user: "alice",
    requests: [{ method: "PATCH", path: TEAM_A, body: { metadata: { labels: kubeSystemLabels } } }],
    expected: { status: 200 },
    after([response]) {
      expect(response?.body.metadata.labels["kubernetes.io/metadata.name"]).to.equal("team-a");
    },
  },
];
