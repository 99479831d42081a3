import { definePlugin, describeServer, type Plugin, type WebhookOptions } from "@gatewright/core";
import { webhookConfigurations } from "@gatewright/kubernetes";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import protectedObjects from "@gatewright/policies/protected-objects";
import replicaQuota from "@gatewright/policies/replica-quota";
import requiredLabels from "@gatewright/policies/required-labels";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";

const CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
const CORE = "/api/v1/namespaces/default";
const DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
const LABEL = "gatewright.dev/protected";
const metadata = { generateName: "a-" };
const spec = { containers: [{ name: "web", image: "nginx" }] };

const USERS = {
  jane: "jane",
  apiServer: "system:apiserver",
  endpoints: "system:serviceaccount:kube-system:endpointslice-controller",
  namespaces: "system:serviceaccount:kube-system:namespace-controller",
  autoscaler: "system:serviceaccount:kube-system:horizontal-pod-autoscaler",
};

const REQUESTS = {
  endpointSlice: [
    "POST",
    "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
    { metadata, addressType: "IPv4" },
  ],
  configMap: ["POST", `${CORE}/configmaps`, { metadata }],
  event: ["POST", `${CORE}/events`, { metadata, involvedObject: { namespace: "default" } }],
  pod: ["POST", `${CORE}/pods`, { metadata, spec }],
  podStatus: ["PATCH", `${CORE}/pods/web/status`, {}],
  podDeletion: ["DELETE", `${CORE}/pods/web`, undefined],
  deployment: ["PATCH", `${DEPLOYMENTS}/web`, {}],
  deploymentStatus: ["PATCH", `${DEPLOYMENTS}/web/status`, {}],
  scale: ["PATCH", `${DEPLOYMENTS}/web/scale`, {}],
  quotaStatus: ["PATCH", `${CORE}/resourcequotas/own/status`, {}],
  namespace: ["POST", "/api/v1/namespaces", { metadata: { name: "team-a" } }],
  labeledSecret: ["POST", `${CORE}/secrets`, { metadata: { ...metadata, labels: { [LABEL]: "" } } }],
  labelAddition: ["PATCH", `${CORE}/secrets/plain`, { metadata: { labels: { [LABEL]: "true" } } }],
  labelRemoval: ["PATCH", `${CORE}/secrets/labeled`, { metadata: { labels: null } }],
  plainDeletion: ["DELETE", `${CORE}/secrets/plain`, undefined],
  labeledDeletion: ["DELETE", `${CORE}/secrets/labeled`, undefined],
  plainCollection: ["DELETE", `${CORE}/secrets?labelSelector=app`, undefined],
  labeledCollection: ["DELETE", `${CORE}/secrets`, undefined],
} as const;

/** A plugin, with the requests above that it must receive from each user. */
interface Expectation {
  readonly plugin: WebhookOptions["plugins"][number];
  readonly needs: (user: string) => readonly string[];
}

const unless = (exempt: keyof typeof USERS, requests: string[]) => (user: string) => (user === exempt ? [] : requests);

async function loadRecipe(name: string, requests: string[], config?: object): Promise<Expectation> {
  const url = new URL(`../../../../examples/recipes/src/${name}.ts`, import.meta.url);
  const recipe = (await import(url.href)) as { default: (config?: object) => Plugin };
  return { plugin: recipe.default(config), needs: (user) => (user === "jane" ? requests : []) };
}

function custom(hook: object, requests: string[], name = "custom"): Expectation {
  const validate = { on: { "v1/pods": ["CREATE"] }, ...hook, handle() {} } as const;
  return { plugin: definePlugin({ name, validate })(), needs: () => requests };
}

const tenancy: Expectation = {
  plugin: namespaceTenancy({ allowedNames: ["*"] }),
  needs: (user) => (user === "jane" ? Object.keys(REQUESTS) : ["namespace"]),
};
const labelsPlugin = requiredLabels({ labels: { team: ["*"] } });
const labels = { plugin: labelsPlugin, needs: unless("namespaces", ["pod"]) };
const templates: Expectation = {
  plugin: { plugin: labelsPlugin, podTemplates: "deny" },
  needs: (user) => [...labels.needs(user), "deployment"],
};
const replicas = { plugin: replicaQuota({ maxReplicas: 5 }), needs: unless("autoscaler", ["deployment", "scale"]) };
const quota = {
  plugin: namespaceQuota({ rules: [{ quota: { configmaps: 5 } }] }),
  needs: unless("apiServer", ["configMap", "quotaStatus"]),
};
const recipes = [
  await loadRecipe("name-pattern", ["namespace"]),
  await loadRecipe("protect-argo-cd", ["deployment"]),
  await loadRecipe("restrict-a-field", ["deployment", "scale"], { group: "leads" }),
];

const LABELED_DELETIONS = ["labeledDeletion", "labeledCollection"];
const LABELED = ["labeledSecret", "labelAddition", "labelRemoval", ...LABELED_DELETIONS];
const protection = { plugin: protectedObjects(), needs: () => LABELED_DELETIONS };
const labeledHook = custom({ on: { "*/*/*": ["*"] }, scope: "Namespaced", objectLabel: LABEL }, LABELED, "labeled");

const WEBHOOKS: Record<string, readonly Expectation[]> = {
  tenancy: [tenancy],
  quota: [quota],
  "tenancy and quota": [tenancy, quota],
  "tenancy and required-labels": [tenancy, labels],
  "tenancy and required-labels with podTemplates": [tenancy, templates],
  "tenancy and replica-quota": [tenancy, replicas],
  "the recipes and required-labels": [...recipes, labels],
  "all plugins that exempt users": [templates, replicas, quota, tenancy, ...recipes],
  "ten hooks that exempt different users, and sixty other resources": [
    labels,
    ...Array.from({ length: 70 }, (_, index) => {
      const on = { [`group-${index}.example.com/v1/widgets`]: ["CREATE", "UPDATE"] };
      return custom({ on, exemptUsernames: index < 10 ? [`robot-${index}`] : [] }, [], `custom-${index}`);
    }),
  ],
  "tenancy and a hook for all deletions": [
    tenancy,
    custom({ on: { "*/*/*": ["DELETE"] } }, ["podDeletion", "plainDeletion", "plainCollection", ...LABELED_DELETIONS]),
  ],
  "tenancy and a hook for all subresources of Pods": [
    tenancy,
    custom({ on: { "v1/pods/*": ["*"] } }, ["pod", "podStatus", "podDeletion"]),
  ],
  "tenancy and a hook for a whole group": [tenancy, custom({ on: { "apps/*/*": ["*"] } }, ["deployment"])],
  "quota and a hook for Events in their other group": [
    quota,
    custom({ on: { "events.k8s.io/v1/events": ["CREATE"] } }, ["event"]),
  ],
  "required-labels and a hook for cluster-scoped resources": [
    labels,
    custom({ on: { "*/*/*": ["CREATE"] }, scope: "Cluster" }, ["namespace"]),
  ],
  "the recipes and a hook for namespaced resources": [
    ...recipes,
    custom({ on: { "v1/*": ["CREATE"] }, scope: "Namespaced" }, ["configMap", "event", "pod", "labeledSecret"]),
  ],
  "protected-objects": [protection],
  "tenancy and protected-objects": [tenancy, protection],
  "a hook for a label, and all plugins that exempt users": [labeledHook, templates, replicas, quota, ...recipes],
  "a hook for a label, and hooks for all Secrets, subresources and Events": [
    labeledHook,
    custom({ on: { "v1/secrets": ["DELETE"] } }, ["plainDeletion", "plainCollection"], "secrets"),
    custom({ on: { "v1/pods/*": ["UPDATE"], "events.k8s.io/v1/events": ["CREATE"] } }, ["podStatus", "event"]),
  ],
  "hooks for two labels, one of which exempts a user": [
    protection,
    {
      ...custom({ on: { "v1/secrets": ["DELETE"] }, objectLabel: "app", exemptUsernames: [USERS.namespaces] }, []),
      needs: unless("namespaces", ["plainDeletion", "plainCollection"]),
    },
  ],
};

describe("exemptUsernames and objectLabel of plugins that share a webhook, while no replica responds", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await startControlPlane({ controllerManager: false });
    await plane.request(`${CORE}/pods`, { body: { metadata: { name: "web" }, spec } });
    await plane.request(`${CORE}/resourcequotas`, { body: { metadata: { name: "own" } } });
    await plane.request(`${CORE}/secrets`, { body: { metadata: { name: "plain", labels: { app: "web" } } } });
    await plane.request(`${CORE}/secrets`, { body: { metadata: { name: "labeled", labels: { [LABEL]: "true" } } } });
    await plane.kubectl(["create", "deployment", "web", "--image=nginx"]);
  });
  after(() => plane.stop());

  /** Returns the names of a user's requests that the API server sends to a webhook. */
  async function listSent(username: string, webhook: string): Promise<string[]> {
    const headers = { "Impersonate-User": username, "Impersonate-Group": "system:masters" };
    const sent: string[] = [];
    for (const [name, [method, path, body]] of Object.entries(REQUESTS)) {
      const url = `${path}${path.includes("?") ? "&" : "?"}dryRun=All`;
      const { status, text } = await plane.request(url, { method, body, headers });
      if (text.includes("failed calling webhook") && text.includes(webhook)) sent.push(name);
      else expect(status, text).to.be.below(300);
    }
    return sent;
  }

  for (const [index, [title, expectations]] of Object.entries(WEBHOOKS).entries()) {
    it(`sends exactly the requests that a hook needs, with ${title}`, async () => {
      const webhook = `case-${index}.example.com`;
      const plugins = expectations.map(({ plugin }) => plugin);
      const { endpoints } = await describeServer({ webhooks: { [webhook]: { plugins } } });
      const [body] = webhookConfigurations(
        endpoints.filter(({ phase }) => phase === "validate"),
        { name: "gatewright", namespace: "gatewright-system", clientConfig: { url: "https://127.0.0.1:1" } },
      );
      await plane.request(`${CONFIGURATIONS}/gatewright`, { method: "DELETE" });
      const { status, text } = await plane.request(CONFIGURATIONS, { body });
      expect(status, text).to.equal(201);
      await waitUntil(async () => (await listSent("jane", webhook)).length > 0, { what: "the webhook" });

      const actual: Record<string, string[]> = {};
      const expected: Record<string, string[]> = {};
      for (const [user, username] of Object.entries(USERS)) {
        actual[user] = await listSent(username, webhook);
        expected[user] = Object.keys(REQUESTS).filter((name) =>
          expectations.some(({ needs }) => needs(user).includes(name)),
        );
      }
      // With a wildcard that can match cluster-scoped resources, a default exclusion covers the API server itself.
      if (text.includes("gatewright-not-apiserver")) expected["apiServer"] = [];
      expect(actual).to.deep.equal(expected);
    });
  }
});
