import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";

const WEBHOOKS_PER_OPERATOR = 4;

/**
 * Writes the manifests of operators with `size` webhooks in total, and about twice as many objects. The webhooks for
 * Pods are opt-in: if each server blocked all others, the report itself would grow quadratically.
 *
 * @returns the arguments for `gatewright`, which exits with 1 because it has findings
 */
export async function writeDoctorInput(folder: string, size: number): Promise<string[]> {
  const count = Math.ceil(size / WEBHOOKS_PER_OPERATOR);
  const objects = Array.from({ length: count }, (_, index) => createOperator(`operator-${index}`)).flat();
  const file = join(folder, `webhooks-${size}.yaml`);
  await writeFile(file, objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join("---\n"));
  return ["doctor", file];
}

function createOperator(name: string): object[] {
  const group = `${name}.example.com`;
  const metadata = { name, namespace: name };
  const labels = { app: name };
  const createWebhook = (prefix: string, apiGroup: string, resource: string, fields: object = {}) => ({
    name: `${prefix}.${group}`,
    admissionReviewVersions: ["v1"],
    sideEffects: "None",
    clientConfig: { service: { ...metadata, path: `/${prefix}` } },
    rules: [{ apiGroups: [apiGroup], apiVersions: ["v1"], resources: [resource], operations: ["CREATE", "UPDATE"] }],
    ...fields,
  });
  const createConfiguration = (kind: string, webhooks: object[]) => ({
    apiVersion: "admissionregistration.k8s.io/v1",
    kind,
    metadata: { name },
    webhooks,
  });
  const podSpec = { containers: [{ name: "server", image: `${name}:1`, ports: [{ containerPort: 8443 }] }] };
  return [
    { apiVersion: "v1", kind: "Namespace", metadata: { name } },
    {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: `widgets.${group}` },
      spec: {
        group,
        scope: "Namespaced",
        names: { kind: "Widget", plural: "widgets" },
        versions: [{ name: "v1", served: true, storage: true }],
      },
    },
    { apiVersion: "v1", kind: "Service", metadata, spec: { selector: labels, ports: [{ port: 443 }] } },
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata,
      spec: { replicas: 2, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec } },
    },
    { apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata, spec: { selector: { matchLabels: labels } } },
    { apiVersion: "v1", kind: "ResourceQuota", metadata, spec: { hard: { pods: 10 } } },
    createConfiguration("MutatingWebhookConfiguration", [
      createWebhook("defaults", group, "widgets"),
      createWebhook("inject", "", "pods", { objectSelector: { matchLabels: { [`${group}/inject`]: "true" } } }),
    ]),
    createConfiguration("ValidatingWebhookConfiguration", [
      createWebhook("widgets", group, "widgets", { matchPolicy: "Exact" }),
      createWebhook("pods", "", "pods", {
        namespaceSelector: { matchLabels: { operator: name } },
        matchConditions: [{ name: "not-nodes", expression: '!("system:nodes" in request.userInfo.groups)' }],
      }),
    ]),
  ];
}
