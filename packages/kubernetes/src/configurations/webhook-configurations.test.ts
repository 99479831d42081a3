import { generateKeyPairSync } from "node:crypto";
import type { Rule } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { endpoint, everything, pods } from "../../test/endpoints.ts";
import { issueCertificate } from "../../test/registering.ts";
import { CONTENT_ANNOTATION, NOT_ENFORCED_ANNOTATION, webhookConfigurations } from "./webhook-configurations.ts";

const { ca } = await issueCertificate("localhost");
const service = { name: "hook", namespace: "gatewright-system" };
const options = {
  name: "gatewright",
  clientConfig: { service },
  caBundle: ca,
  namespace: "gatewright-system",
};
const getWebhook = (more: Parameters<typeof endpoint>[2], overrides: object = {}) =>
  webhookConfigurations([endpoint("a.example.com", "validate", more)], { ...options, ...overrides })[0]?.webhooks[0];
const getConditionNames = (rules: Rule[], more: object = {}) =>
  (getWebhook({ rules, ...more })?.matchConditions ?? []).map(({ name }) => name);
const rule = (group: string, resource: string, scope?: "Cluster" | "Namespaced"): Rule => ({
  apiGroups: [group],
  apiVersions: ["v1"],
  resources: [resource],
  operations: ["*"],
  ...(scope !== undefined && { scope }),
});

describe("webhookConfigurations(endpoints, options)", () => {
  it("returns one configuration for each phase, with explicit defaults", () => {
    const [mutating, validating] = webhookConfigurations(
      [endpoint("a.example.com", "mutate"), endpoint("a.example.com", "validate")],
      options,
    );
    const values = ["gatewright-system", "kube-system", "kube-node-lease"];
    const getEntry = (path: string) => ({
      name: "a.example.com",
      clientConfig: {
        service: { ...service, path, port: 443 },
        caBundle: btoa(ca),
      },
      rules: [{ ...pods, scope: "*" }],
      failurePolicy: "Fail",
      matchPolicy: "Equivalent",
      namespaceSelector: {
        matchExpressions: [{ key: "kubernetes.io/metadata.name", operator: "NotIn", values }],
      },
      objectSelector: {},
      sideEffects: "None",
      timeoutSeconds: 10,
      admissionReviewVersions: ["v1"],
    });
    expect(mutating?.kind).to.equal("MutatingWebhookConfiguration");
    expect(mutating?.metadata.name).to.equal("gatewright");
    expect(mutating?.metadata.labels).to.include({ "app.kubernetes.io/managed-by": "gatewright" });
    expect(mutating?.webhooks).to.deep.equal([
      { ...getEntry("/mutate/a.example.com"), reinvocationPolicy: "IfNeeded" },
    ]);
    expect(validating?.kind).to.equal("ValidatingWebhookConfiguration");
    expect(validating?.webhooks).to.deep.equal([getEntry("/validate/a.example.com")]);
  });

  it("keeps the order of the endpoints, appends their paths to a URL, and omits an unknown caBundle", () => {
    const found = webhookConfigurations(
      ["z.example.com", "a.example.com"].map((name) => endpoint(name, "validate")),
      { ...options, caBundle: undefined, clientConfig: { url: "https://10.0.0.1:8443/" } },
    );
    expect(found).to.have.length(1);
    expect(found[0]?.webhooks.map(({ clientConfig }) => clientConfig)).to.deep.equal([
      { url: "https://10.0.0.1:8443/validate/z.example.com" },
      { url: "https://10.0.0.1:8443/validate/a.example.com" },
    ]);
  });

  it("lists the webhooks that are not enforced in an annotation", () => {
    const [configuration] = webhookConfigurations(
      [
        endpoint("a.example.com", "validate", { notEnforced: ["a-plugin"] }),
        endpoint("b.example.com", "validate"),
        endpoint("c.example.com", "validate", { notEnforced: ["a-plugin"] }),
      ],
      options,
    );
    expect(configuration?.metadata.annotations?.[NOT_ENFORCED_ANNOTATION]).to.equal("a.example.com,c.example.com");
  });

  it("uses the settings of an endpoint, and extends its namespaceSelector", () => {
    const exists = { key: "env", operator: "Exists" as const };
    const namespaceSelector = { matchLabels: { team: "a" }, matchExpressions: [exists] };
    const overrides = {
      failurePolicy: "Ignore" as const,
      matchPolicy: "Exact" as const,
      reinvocationPolicy: "Never" as const,
      timeoutSeconds: 3,
      objectSelector: { matchLabels: { a: "b" } },
      matchConditions: [{ name: "mine", expression: "true" }],
    };
    const [configuration] = webhookConfigurations(
      [endpoint("a.example.com", "mutate", { ...overrides, namespaceSelector })],
      options,
    );
    expect(configuration?.webhooks[0]).to.deep.include(overrides);
    const selector = configuration?.webhooks[0]?.namespaceSelector;
    expect(selector?.matchLabels).to.deep.equal({ team: "a" });
    expect(selector?.matchExpressions?.map(({ key }) => key)).to.deep.equal(["env", "kubernetes.io/metadata.name"]);
  });

  it("adds match conditions for the default exclusions that the rules match, before the given ones", () => {
    const matchConditions = [{ name: "mine", expression: "true" }];
    expect(getConditionNames([everything], { matchConditions })).to.deep.equal([
      "gatewright-not-system-namespaces",
      "gatewright-not-nodes",
      "gatewright-not-certificatesigningrequests",
      "gatewright-not-leases",
      "gatewright-not-reviews",
      "gatewright-not-kubelets",
      "gatewright-not-ended-pods",
      "gatewright-not-itself",
      "gatewright-not-apiserver",
      "mine",
    ]);
    for (const [singleRule, expected] of [
      [pods, []],
      [rule("", "nodes/status"), ["gatewright-not-nodes"]],
      [rule("", "*", "Namespaced"), ["gatewright-not-kubelets", "gatewright-not-ended-pods"]],
      [rule("", "pods/status"), []],
      [rule("coordination.k8s.io", "*", "Cluster"), ["gatewright-not-apiserver"]],
    ] as const) {
      expect(getConditionNames([singleRule]), JSON.stringify(singleRule)).to.deep.equal(expected);
    }
  });

  it("excludes system namespaces by a match condition if the rules match Namespaces", () => {
    const found = getWebhook({ rules: [rule("", "namespaces")] });
    expect(found?.namespaceSelector).to.deep.equal({});
    expect(found?.matchConditions).to.deep.equal([
      {
        name: "gatewright-not-system-namespaces",
        expression:
          '!(has(request.namespace) && request.namespace in ["gatewright-system", "kube-system", "kube-node-lease"])',
      },
    ]);
  });

  it("uses that match condition for a custom resource named namespaces, unless only a wildcard matches it", () => {
    for (const [singleRule, usesCondition] of [
      [rule("bus.example.com", "namespaces"), true],
      [rule("bus.example.com", "namespaces/*"), true],
      [rule("*", "namespaces", "Namespaced"), true],
      [rule("bus.example.com", "*"), false],
      [rule("*", "*", "Namespaced"), false],
    ] as const) {
      const rules = [pods, singleRule];
      const found = {
        hasCondition: getConditionNames(rules)?.includes("gatewright-not-system-namespaces"),
        hasSelector: getWebhook({ rules })?.namespaceSelector?.matchExpressions !== undefined,
      };
      expect(found, JSON.stringify(singleRule)).to.deep.equal({
        hasCondition: usesCondition,
        hasSelector: !usesCondition,
      });
    }
  });

  it("omits the exclusions in disableDefaultExclusions", () => {
    const disableDefaultExclusions = ["kube-system", "nodes", "leases", "reviews"] as const;
    expect(getConditionNames([everything], { disableDefaultExclusions })).to.deep.equal([
      "gatewright-not-system-namespaces",
      "gatewright-not-certificatesigningrequests",
      "gatewright-not-itself",
      "gatewright-not-apiserver",
    ]);
    const { matchExpressions } = getWebhook({ disableDefaultExclusions: ["own-namespace"] })?.namespaceSelector ?? {};
    expect(matchExpressions?.[0]?.values).to.deep.equal(["kube-system", "kube-node-lease"]);
  });

  it("removes empty fields from selectors, as the API server does", () => {
    const exists = { key: "a", operator: "Exists" } as const;
    const found = getWebhook({
      objectSelector: { matchLabels: {}, matchExpressions: [{ ...exists, values: [] }] },
    });
    expect(found?.objectSelector).to.deep.equal({ matchExpressions: [exists] });
  });

  it("writes only the certificates to the caBundle, in their order", async () => {
    const other = (await issueCertificate("localhost")).ca;
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const key = privateKey.export({ type: "pkcs8", format: "pem" });
    for (const secret of [
      key,
      privateKey.export({ type: "sec1", format: "pem" }),
      privateKey.export({ type: "sec1", format: "pem", cipher: "aes-256-cbc", passphrase: "secret" }),
      key.replaceAll("PRIVATE KEY", "CERTIFICATE"),
      `${JSON.stringify(privateKey.export({ format: "jwk" }))}\n`,
      "# password: secret\n",
    ]) {
      const pem = [secret, ca, secret, other, secret].join("");
      for (const caBundle of [pem, pem.replaceAll("\n", "\r\n")]) {
        expect(atob(getWebhook({}, { caBundle })?.clientConfig.caBundle ?? "")).to.equal(ca + other);
      }
    }
  });

  it("stores a hash of the webhooks in an annotation, without their CA", () => {
    const getHash = (optionOverrides: object, endpointOverrides: object = {}) =>
      webhookConfigurations([endpoint("a.example.com", "validate", endpointOverrides)], {
        ...options,
        ...optionOverrides,
      })[0]?.metadata.annotations?.[CONTENT_ANNOTATION];
    expect(getHash({ caBundle: ca + ca })).to.equal(getHash({}));
    expect(getHash({}, { timeoutSeconds: 9 })).to.not.equal(getHash({}));
  });
});
