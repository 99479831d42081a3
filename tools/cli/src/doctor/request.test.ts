import { expect } from "chai";
import { describe, it } from "mocha";
import { allPods, condition, createSnapshot, notIn, rule, validating, webhook } from "../../test/doctor/cluster.ts";
import { createCheckContext } from "./check.ts";
import { createExampleRequest, matchesRequest } from "./request.ts";

/** Returns whether the API server would call a webhook with these changes. */
function matchWebhook(
  changes: Record<string, unknown>,
  request: ReturnType<typeof createExampleRequest>,
  ...others: unknown[]
) {
  const context = createCheckContext(
    createSnapshot([validating(webhook({ namespaceSelector: {}, ...changes })), ...others]),
  );
  const [interceptor] = context.interceptors;
  if (interceptor === undefined) throw new Error("no webhook");
  return matchesRequest(interceptor, request, context.objects);
}

const pods = { rules: allPods };
const podIn = (namespace: string, labels = {}) => createExampleRequest("v1/pods", { namespace, labels });

describe("matchesRequest(interceptor, request, objects)", () => {
  it("compares the operation and the resource with the rules", () => {
    expect(matchWebhook(pods, podIn("a"))).to.equal("yes");
    expect(matchWebhook(pods, createExampleRequest("v1/pods", { operation: "DELETE" }))).to.equal("no");
    expect(matchWebhook(pods, createExampleRequest("v1/pods/exec", { operation: "CONNECT" }))).to.equal("no");
    const forResources = (...resources: string[]) => ({ rules: [rule(resources, ["*"], "*", "*")] });
    const status = createExampleRequest("v1/pods/status", { operation: "UPDATE" });
    expect(matchWebhook(forResources("*"), status)).to.equal("no");
    expect(matchWebhook(forResources("*/*"), status)).to.equal("yes");
    expect(matchWebhook(forResources("*/status"), status)).to.equal("yes");
    expect(matchWebhook(forResources("pods/*"), podIn("a"))).to.equal("yes");
    expect(matchWebhook(forResources("services/*"), status)).to.equal("no");
  });

  it("compares the scope of a rule", () => {
    const scoped = (scope: string) => ({ rules: [{ ...rule(["*"], ["*"], "*", "*"), scope }] });
    for (const resource of ["v1/nodes", "v1/namespaces"]) {
      expect(matchWebhook(scoped("Cluster"), createExampleRequest(resource)), resource).to.equal("yes");
      expect(matchWebhook(scoped("Namespaced"), createExampleRequest(resource)), resource).to.equal("no");
    }
    expect(matchWebhook(scoped("Namespaced"), podIn("a"))).to.equal("yes");
    expect(matchWebhook(scoped("Cluster"), podIn("a"))).to.equal("no");
  });

  it("matches other versions of a resource, but not with matchPolicy Exact", () => {
    const scaler = rule(["horizontalpodautoscalers"], ["CREATE"], "autoscaling", "v2");
    const request = createExampleRequest("autoscaling/v1/horizontalpodautoscalers");
    expect(matchWebhook({ rules: [scaler] }, request)).to.equal("yes");
    expect(matchWebhook({ rules: [scaler], matchPolicy: "Exact" }, request)).to.equal("no");
    const events = { rules: [rule(["events"], ["CREATE"])] };
    expect(matchWebhook(events, createExampleRequest("events.k8s.io/v1/events"))).to.equal("yes");
    expect(matchWebhook({ ...events, matchPolicy: "Exact" }, createExampleRequest("events.k8s.io/v1/events"))).to.equal(
      "no",
    );
  });

  it("compares the namespaceSelector with the labels and the name of the namespace", () => {
    const selector = { ...pods, namespaceSelector: notIn("kube-system") };
    expect(matchWebhook(selector, podIn("kube-system"))).to.equal("no");
    expect(matchWebhook(selector, podIn("shop"))).to.equal("yes");
    const optIn = { ...pods, namespaceSelector: { matchLabels: { judged: "yes" } } };
    const labelled = {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name: "shop", labels: { judged: "yes" } },
    };
    expect(matchWebhook(optIn, podIn("shop"))).to.equal("no");
    expect(matchWebhook(optIn, podIn("shop"), labelled)).to.equal("yes");
  });

  it("ignores the namespaceSelector for cluster-scoped objects except Namespaces", () => {
    const optIn = { matchLabels: { judged: "yes" } };
    const all = { rules: [rule(["*/*"], ["*"], "*", "*")], namespaceSelector: optIn };
    expect(matchWebhook(all, createExampleRequest("v1/nodes"))).to.equal("yes");
    expect(matchWebhook(all, createExampleRequest("v1/namespaces", { name: "a" }))).to.equal("no");
    expect(matchWebhook(all, createExampleRequest("v1/namespaces", { name: "a", labels: { judged: "yes" } }))).to.equal(
      "yes",
    );
    // For an update of the status, the labels of the stored object are used.
    const status = { name: "a", labels: { judged: "yes" }, operation: "UPDATE" } as const;
    expect(matchWebhook(all, createExampleRequest("v1/namespaces/status", status))).to.equal("no");
  });

  it("compares the objectSelector with the labels of the object, which a CONNECT request does not have", () => {
    const optOut = { matchExpressions: [{ key: "free", operator: "DoesNotExist" }] };
    const all = { rules: [rule(["*/*"], ["*"], "*", "*")], objectSelector: optOut };
    expect(matchWebhook(all, podIn("a"))).to.equal("yes");
    expect(matchWebhook(all, podIn("a", { free: "" }))).to.equal("no");
    expect(matchWebhook(all, createExampleRequest("v1/pods/eviction"))).to.equal("yes");
    expect(matchWebhook(all, createExampleRequest("v1/pods/exec", { operation: "CONNECT" }))).to.equal("no");
  });

  it("evaluates match conditions, and returns maybe for unknown data", () => {
    const when = (expression: string, request = podIn("a")) =>
      matchWebhook({ ...pods, ...condition(expression) }, request);
    expect(when('request.resource.resource != "pods"')).to.equal("no");
    expect(when('!("system:nodes" in request.userInfo.groups)')).to.equal("yes");
    expect(when("!has(object.metadata.labels.free)", podIn("a", { free: "" }))).to.equal("no");
    expect(when("!has(object.metadata.annotations)")).to.equal("maybe");
    expect(when("object.spec.hostNetwork == true")).to.equal("maybe");
    const mayCreate = 'authorizer.group("").resource("pods").check("create").allowed()';
    expect(when(mayCreate, { ...podIn("a"), groups: ["system:masters"] })).to.equal("yes");
    expect(when(mayCreate, { ...podIn("a"), groups: ["tenants"] })).to.equal("maybe");
    expect(when(`false && ${mayCreate}`, { ...podIn("a"), groups: ["tenants"] })).to.equal("no");
    expect(when("oldObject == null")).to.equal("yes");
    expect(when("((")).to.equal("maybe");
    expect(when("1")).to.equal("maybe");
    // One false condition is enough to exclude a request.
    const both = [{ expression: "object.spec.a" }, { expression: "false" }];
    expect(matchWebhook({ ...pods, matchConditions: both }, podIn("a"))).to.equal("no");
  });

  it("never matches webhook configurations and admission policies", () => {
    const all = { rules: [rule(["*/*"], ["*"], "*", "*")] };
    for (const resource of ["validatingwebhookconfigurations", "mutatingadmissionpolicybindings"]) {
      expect(matchWebhook(all, createExampleRequest(`admissionregistration.k8s.io/v1/${resource}`)), resource).to.equal(
        "no",
      );
    }
  });
});
