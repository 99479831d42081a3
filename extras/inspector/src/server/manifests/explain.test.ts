import { createFakeCluster, creates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import type { ManifestRequest } from "../../protocol/api.ts";
import { explainManifest, explainRecorded } from "./explain.ts";
import type { InputError } from "./input-error.ts";
import type { RegisteredWebhooks } from "./registration.ts";

describe("explainRecorded(request, registration)", () => {
  it("names the rule, the selector or the condition that excludes the request", async () => {
    const toRules = (resource: string) => [
      { apiGroups: [""], apiVersions: ["v1"], resources: [resource], operations: ["CREATE"] },
    ];
    const rules = toRules("pods");
    const configuration = {
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "ValidatingWebhookConfiguration",
      metadata: { name: "gatewright" },
      webhooks: [
        { name: "a", rules, namespaceSelector: { matchLabels: { team: "a" } } },
        { name: "b", rules, namespaceSelector: { matchLabels: { team: "b" } } },
        { name: "c", rules: toRules("secrets") },
        { name: "d", rules, matchConditions: [{ name: "scheduled", expression: "has(object.spec.nodeName)" }] },
        { name: "e", rules, matchConditions: [{ name: "skip", expression: "object.metadata.labels.skip != 'a'" }] },
        { name: "f", rules, matchConditions: [{ name: "ip", expression: "object.status.podIP != ''" }] },
      ],
    };
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop", labels: { team: "a" } } };
    const request = creates({ apiVersion: "v1", kind: "Pod", metadata: { name: "web", namespace: "shop" }, spec: {} });
    const connection = createFakeCluster({ objects: [namespace] });
    const matches = await explainRecorded(request, { configurations: [configuration], connection });
    expect(matches.map(({ answer, reason }) => reason ?? answer)).to.deep.equal([
      "called",
      'the namespaceSelector excludes the namespace shop, by "team in (b)"',
      'no plugin has pods with CREATE in "on"',
      "the match condition scheduled excludes the request: has(object.spec.nodeName)",
      "expression 'object.metadata.labels.skip != 'a'' resulted in error: no such key: labels",
      "the match condition ip cannot be evaluated without a cluster: No such key: status",
    ]);
    expect(matches.slice(-2).map(({ answer }) => answer)).to.deep.equal(["rejected", "unchecked"]);
  });
});

describe("explainManifest(input, registration)", () => {
  const toWebhook = (name: string, group: string, resource: string, fields = {}) => ({
    name,
    rules: [{ apiGroups: [group], apiVersions: ["v1"], resources: [resource], operations: ["CREATE"] }],
    ...fields,
  });
  const notInSystem = {
    namespaceSelector: {
      matchExpressions: [{ key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["kube-system"] }],
    },
  };
  const configuration = {
    apiVersion: "admissionregistration.k8s.io/v1",
    kind: "ValidatingWebhookConfiguration",
    metadata: { name: "gatewright" },
    webhooks: [toWebhook("mice", "example.com", "mice", notInSystem), toWebhook("services", "", "services")],
  };
  const explain = (text: string, input: Partial<ManifestRequest> = {}, connection?: RegisteredWebhooks["connection"]) =>
    explainManifest(
      { text, operation: "CREATE", resource: "", userInfo: {}, ...input },
      { configurations: [configuration], connection },
    );
  const toText = (type: string, metadata = "{ name: a }") => {
    const [apiVersion, kind] = type.split(" ");
    return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: ${metadata}\n`;
  };

  for (const [type, resource, summary] of [
    ["v1 Endpoints", "", "CREATE v1/endpoints in the namespace default"],
    ["v1 Namespace", "", "CREATE v1/namespaces"],
    ["v1 Pod", "pods/status", "UPDATE v1/pods/status in the namespace default"],
    ["v1 Binding", "bindings", "CREATE v1/bindings in the namespace default"],
    ["policy/v1 Eviction", "pods", "CREATE v1/pods/eviction in the namespace default"],
    ["autoscaling/v1 Scale", "statefulsets", "UPDATE apps/v1/statefulsets/scale in the namespace default"],
    ["v1 PodExecOptions", "", "CONNECT v1/pods/exec in the namespace default"],
    [
      "autoscaling/v1 Scale",
      "example.com/v1/mice/scale",
      "UPDATE example.com/v1/mice/scale in the namespace default, or without one",
    ],
  ] as const) {
    it(`sends a ${type} with the resource "${resource}" as ${summary}`, async () => {
      expect((await explain(toText(type), { resource })).summary).to.equal(summary);
    });
  }

  for (const [text, resource, message, line] of [
    ["", "", "expected one object, but found none", undefined],
    ["- a\n- b", "", "expected a map with apiVersion and kind", 1],
    ["hello", "", "expected a map with apiVersion and kind", 1],
    ["a: 1\nb: c: d", "", "invalid YAML", 2],
    ["kind: Pod\napiVersion: 1", "", "apiVersion must be a string, not a number", 2],
    ["apiVersion: v1\nkind: [Pod]", "", "kind must be a string, not a list", 2],
    ["apiVersion: v1", "", "kind is missing", 1],
    [`${toText("v1 Pod")}---\n${toText("v1 Pod")}`, "", "expected one object, but found 2", 5],
    [toText("v1 Pod", "5"), "", "metadata must be a map", 3],
    [toText("example.com/v1 Mouse", "[a]"), "", "metadata must be a map", 3],
    [toText("v1 Pod", "{ name: 5 }"), "", "metadata.name must be a string", 3],
    [toText("v1 Pod", "{ name: a, namespace: 5 }"), "", "metadata.namespace must be a string", 3],
    [toText("v1 Pod", "{ name: a, labels: [a] }"), "", "metadata.labels must be a map", 3],
    [toText("v1 Pod", "{}"), "", "metadata.name is missing", 3],
    [toText("apps/v1 Deploymnet"), "", "use Deployment", 2],
    [toText("admission.k8s.io/v1 AdmissionReview"), "", "not its AdmissionReview", 2],
    [toText("v1 ConfigMap"), "pods", "a ConfigMap is sent to v1/configmaps, not to v1/pods", undefined],
    [toText("v1 Pod"), "pod", "use v1/pods", undefined],
    [toText("v1 Pod"), "pods/eviction", "must be a policy/v1 Eviction", undefined],
    [toText("autoscaling/v1 Scale"), "mice/scale", "with its API group and version", undefined],
  ] as const) {
    it(`rejects ${JSON.stringify(text)} ${resource} with "${message}"`, async () => {
      const error = (await explain(text, { resource }).catch((thrown: unknown) => thrown)) as InputError;
      expect(error.message).to.include(message);
      expect(error.line).to.equal(line);
    });
  }

  it("doesn't rely on a guessed plural, until the user enters the resource", async () => {
    const { matches, assumptions } = await explain(toText("example.com/v1 Mouse"));
    expect(matches.map(({ answer }) => answer)).to.deep.equal(["unchecked", "skipped"]);
    expect(assumptions[0]).to.include("example.com/v1/mouses is only a guess");
    const entered = await explain(toText("example.com/v1 Mouse"), { resource: "mice" });
    expect(entered.matches[0]?.answer).to.equal("called");
  });

  it("doesn't rely on a guessed scope", async () => {
    const text = toText("example.com/v1 Mouse", "{ name: a, namespace: kube-system }");
    const [match] = (await explain(text, { resource: "mice" })).matches;
    expect(match?.answer).to.equal("unchecked");
    expect(match?.reason).to.match(
      /^if the resource is namespaced, .*kube-system.*; otherwise, the webhook is called$/,
    );
  });

  it("names the API group if a rule has the resource of another group", async () => {
    const { matches } = await explain(toText("serving.knative.dev/v1 Service"));
    expect(matches[1]?.reason).to.equal('no plugin has serving.knative.dev/v1/services with CREATE in "on"');
  });

  it("says that webhook configurations are exempt", async () => {
    const { matches } = await explain(toText("admissionregistration.k8s.io/v1 MutatingWebhookConfiguration"));
    expect(matches[0]?.reason).to.equal("the API server never sends mutatingwebhookconfigurations to webhooks");
  });

  it("says if the cluster lacks the namespace or the resource", async () => {
    const cluster = createFakeCluster();
    const { missingNamespace } = await explain(toText("v1 Service", "{ name: a, namespace: shop }"), {}, cluster);
    expect(missingNamespace).to.equal("shop");
    const error = await explain(toText("example.com/v1 Mouse"), {}, cluster).catch((thrown: Error) => thrown.message);
    expect(error).to.include("The cluster doesn't serve example.com/v1/mouses");
  });
});
