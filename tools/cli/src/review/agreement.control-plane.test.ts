import { join } from "node:path";
import type { KubernetesObject, UserInfo } from "@gatewright/core";
import { isCustomGroup } from "@gatewright/core/k8s";
import { inspectConfigFile } from "@gatewright/server/config";
import { applyDefaults, asAdmissionObject } from "@gatewright/simulator";
import type { ObjectReview } from "@gatewright/simulator/manifests";
import { expect } from "chai";
import jsonPatch from "fast-json-patch";
import { after, before, describe, it } from "mocha";
import { generateObjects, tenantObjects } from "../../test/review/generate-objects.ts";
import { recordRequests } from "../../test/review/record-requests.ts";
import {
  type AppliedObject,
  getApiServerWarnings,
  getWarnings,
  openReviewPlane,
  type ReviewPlane,
} from "../../test/review/review-plane.ts";
import { samples } from "../../test/review/samples.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { readObjects } from "./read-objects.ts";
import { reviewObjects } from "./review-objects.ts";

const OBJECTS_PER_KIND = 5;
const configuration = join(import.meta.dirname, "../../test/review/gatewright.yaml");
const namespace = "team-a";
const user = (username: string): UserInfo => ({ username, groups: ["system:authenticated"] });
const administrator: UserInfo = { username: "kubernetes-admin", groups: ["system:masters"] };

/** Returns the manifests of this repository, without custom resources and webhook configurations. */
async function readRepository(): Promise<KubernetesObject[]> {
  const cwd = join(import.meta.dirname, "../../../..");
  const files = ["examples/server/etcd", "tools/cli/src/manifests/snapshots"];
  const { objects } = await readObjects(createTestTerminal({ cwd }), files, {});
  return objects
    .map(({ object }) => object as KubernetesObject)
    .filter(({ apiVersion }) => {
      const [group = ""] = apiVersion.split("/");
      return !isCustomGroup(group) && group !== "admissionregistration.k8s.io";
    });
}

/** The resources that the plugins read, and those of the workloads. */
const CLUSTER_RESOURCES = [
  "api/v1/pods",
  "api/v1/replicationcontrollers",
  ...["replicasets", "deployments", "statefulsets", "daemonsets"].map((resource) => `apis/apps/v1/${resource}`),
  ...["jobs", "cronjobs"].map((resource) => `apis/batch/v1/${resource}`),
  "api/v1/namespaces",
  "api/v1/resourcequotas",
  "api/v1/limitranges",
  "apis/rbac.authorization.k8s.io/v1/rolebindings",
  "apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
  "apis/rbac.authorization.k8s.io/v1/roles",
  "apis/coordination.k8s.io/v1/leases",
];

const CLUSTER_SCOPED =
  /^(?:Namespace|PersistentVolume|\w+Class|Cluster\w+|CSIDriver|CustomResource\w+|APIService|FlowSchema|PriorityLevel\w+)$/;
const isNamespaced = ({ kind }: KubernetesObject) => !CLUSTER_SCOPED.test(kind);

/** The beginning of a warning about a denial that is not enforced, or about the Pods of a workload. */
const NOT_ENFORCED = /^([\w-]+)(?: \(not enforced\))? (?:would deny|will deny the Pods): /;
/** With `podTemplates: warn`, the server names a field of the workload, and `review` one of the Pods. */
const TEMPLATE_PATH = /^(image-policy: )spec\.(?:jobTemplate\.spec\.)?template\./;

interface Result {
  readonly isAllowed: boolean;
  readonly message: string;
  readonly warnings: readonly string[];
  readonly patch: unknown;
}

/** Replaces the signature of an owner, which has a time and the key of a server. */
const withoutSignature = (patch: unknown): unknown =>
  JSON.parse(JSON.stringify(patch).replaceAll(/"[^"]+\.\d+\.[\w-]{80,}"/g, '"signature"'));

/** Returns the response of the API server, and the patch that it received. */
function toApiServerResult(applied: AppliedObject): Result {
  const { response, calls } = applied;
  const { status, body } = response;
  const builtInWarnings = getApiServerWarnings(applied);
  return {
    isAllowed: status < 300,
    message: status < 300 ? "" : body.message.replace(/^admission webhook "[^"]+" denied .*?: /, ""),
    warnings: getWarnings(response)
      .filter((text) => !builtInWarnings.includes(text))
      .map((text) => text.replace(NOT_ENFORCED, "$1: ").replace(TEMPLATE_PATH, "$1"))
      .sort(),
    patch: withoutSignature(calls.flatMap(({ outcome }) => outcome.patch)),
  };
}

/**
 * Returns the result of `gatewright review` in the same format. If several webhooks deny an object, the API server
 * returns the message of only one webhook.
 */
function toReviewResult({ result, messages, patch }: ObjectReview, apiServerMessage: string): Result {
  // `review` also tells what will happen to the Pods of workloads.
  const own = messages.filter(({ ofPods }) => !ofPods);
  const enforced = own.filter((ownMessage) => ownMessage.enforcement === "enforce");
  const denials = enforced.filter(({ kind }) => kind === "denial" || kind === "unknown");
  const texts = [...Map.groupBy(denials, ({ plugin }) => plugin).values()].map((ofPlugin) =>
    ofPlugin.map(({ message }) => message).join("; "),
  );
  const warnings = own.flatMap(({ kind, plugin, enforcement, message: text }) =>
    enforcement === "warn" ? [`${plugin}: ${text}`] : kind === "warning" ? [text] : [],
  );
  // With `podTemplates: warn`, the server warns about these denials too.
  for (const { plugin, message } of messages) {
    const [, denial] = /^the Pods will be denied: (.*)/.exec(message) ?? [];
    if (plugin === "image-policy" && denial !== undefined) warnings.push(`${plugin}: ${denial}`);
  }
  return {
    isAllowed: result === "allowed" || result === "changed",
    message: texts.includes(apiServerMessage) ? apiServerMessage : (texts[0] ?? ""),
    warnings: warnings.sort(),
    patch: withoutSignature(patch),
  };
}

describe("gatewright review, compared with a real API server", () => {
  let reviewPlane: ReviewPlane;
  const config = inspectConfigFile(configuration, { importPlugin: (name) => import(name) });
  before(async () => {
    reviewPlane = await openReviewPlane(await config);
    // The webhook signs the owner, and the quota comes into effect before the first ConfigMap is created.
    for (const [kind, name] of [
      ["Namespace", namespace],
      ["ConfigMap", "first"],
    ] as const) {
      const within = kind === "Namespace" ? {} : { namespace };
      const object = { apiVersion: "v1", kind, metadata: { name, ...within } };
      const { response } = await reviewPlane.apply(object, { userInfo: user("alice") });
      expect(response.status, response.text).to.equal(201);
    }
  });
  after(() => reviewPlane?.close());

  async function readCluster(): Promise<KubernetesObject[]> {
    const lists = CLUSTER_RESOURCES.map(async (path): Promise<KubernetesObject[]> => {
      const { body } = await reviewPlane.plane.request(`/${path}`);
      const { apiVersion, kind } = body;
      const type = { apiVersion, kind: kind.replace(/List$/, "") };
      return [{ apiVersion, kind }, ...body.items.map((item: object) => ({ ...type, ...item }))];
    });
    return (await Promise.all(lists)).flat();
  }

  it("adds the default values of the API server to each object", async () => {
    const recorder = await recordRequests(reviewPlane.plane);
    const differences: string[] = [];
    try {
      for (const object of [...samples, ...generateObjects(5)]) {
        const received = JSON.stringify(await recorder.receive(object), (key, value) =>
          key === "managedFields" ? undefined : value,
        );
        const namespaced = { ...object, metadata: { ...object.metadata, namespace: "default" } };
        const expected = JSON.parse(received.replaceAll(/kube-api-access-\w+/g, "kube-api-access-x7k2p"));
        const found = applyDefaults(asAdmissionObject(isNamespaced(object) ? namespaced : object));
        for (const difference of jsonPatch.compare(found, expected)) {
          differences.push(`${object.metadata?.name}: ${JSON.stringify(difference)}`);
        }
      }
    } finally {
      await recorder.close();
    }
    expect(differences.join("\n")).to.equal("");
  });

  it("allows, denies and changes each object as the API server does", async () => {
    const all = generateObjects(OBJECTS_PER_KIND);
    // These objects exist, and are updated.
    for (const object of all.filter((_, index) => index % 9 === 0)) {
      const stored = {
        ...object,
        metadata: { ...object.metadata, namespace, labels: { app: "old" } },
      };
      await reviewPlane.apply(stored, { userInfo: user("alice") });
    }
    const given = (await readCluster()).map((object) => ({ object }));
    const repository = await readRepository();
    const subset = all.filter((_, index) => index % 8 === 0);
    const counts = new Map<string, number>();
    const add = (name: string) => counts.set(name, (counts.get(name) ?? 0) + 1);
    const differences: string[] = [];
    for (const [userInfo, objects] of [
      [user("alice"), [...all, ...samples.filter(isNamespaced), ...tenantObjects, ...repository]],
      [user("bob"), [...subset, ...tenantObjects]],
      [administrator, [...subset, ...tenantObjects]],
    ] as const) {
      const namespaced = objects.map((object) =>
        isNamespaced(object) ? { ...object, metadata: { ...object.metadata, namespace } } : object,
      );
      const reviewed = await reviewObjects({
        config: await config,
        given,
        objects: namespaced.map((object) => ({ object })),
        userInfo,
        namespace,
        showProgress() {},
      });
      for (const [index, object] of namespaced.entries()) {
        const applied = await reviewPlane.apply(object, { userInfo, dryRun: true });
        // `review` does not validate objects as the API server does before it calls validating webhooks.
        if (applied.response.status === 422) continue;
        const expected = toApiServerResult(applied);
        const found = toReviewResult(reviewed[index] as ObjectReview, expected.message);
        const { operation, result } = reviewed[index] as ObjectReview;
        for (const name of ["objects", operation, result]) add(name);
        if (JSON.stringify(found) === JSON.stringify(expected)) continue;
        const title = `${object.kind} ${object.metadata?.name} by ${userInfo.username}`;
        differences.push(`${title}\n  API server: ${JSON.stringify(expected)}\n  review:     ${JSON.stringify(found)}`);
      }
    }
    const summary = [...counts].map(([name, count]) => `${count} ${name}`).join(", ");
    console.log(`${summary}; ${differences.length} differences`);
    expect(differences.join("\n")).to.equal("");
    expect(counts.get("objects")).to.be.at.least(100);
    expect(counts.get("UPDATE")).to.be.at.least(5);
  });
});
