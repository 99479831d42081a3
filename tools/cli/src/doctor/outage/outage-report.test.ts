import { expect } from "chai";
import { describe, it } from "mocha";
import {
  condition,
  createSnapshot,
  notIn,
  rule,
  server,
  validating,
  webhook,
  widgets,
} from "../../../test/doctor/cluster.ts";
import { quota } from "../../../test/doctor/servers.ts";
import { inspectWebhooks } from "../run-checks.ts";

const simulateOutage = (...args: Parameters<typeof createSnapshot>) => inspectWebhooks(createSnapshot(...args)).outage;

const everything = { rules: [rule(["*/*"], ["*"], "*", "*")], namespaceSelector: {} };

/** Returns which operations would work, by id. */
const getVerdicts = (changes: Record<string, unknown>) =>
  Object.fromEntries(
    simulateOutage([...Object.values(server()), validating(webhook(changes))]).map(({ id, works }) => [id, works]),
  );

const OPERATION_IDS = [
  "nodes-register",
  "leases-renew",
  "csrs-signed",
  "kube-system-pods",
  "serving-pods:webhook-system",
  "service-account-tokens",
  "reviews",
  "volumes",
  "namespace-deletion",
  "rbac",
  "extensions",
  "events",
  "namespaces-created",
  "pods",
  "rollouts",
  "drains",
  "webhook-configurations",
];

describe("outage table", () => {
  it("has a row for each operation, and shows which ones a webhook for ConfigMaps blocks", () => {
    const verdicts = getVerdicts({});
    expect(Object.keys(verdicts)).to.deep.equal(OPERATION_IDS);
    const stopped = Object.keys(verdicts).filter((id) => verdicts[id] !== "yes");
    expect(stopped).to.deep.equal(["namespaces-created", "rollouts"]);
  });

  it("allows only changes of webhook configurations if a webhook receives all resources", () => {
    const verdicts = getVerdicts(everything);
    expect(Object.keys(verdicts).filter((id) => verdicts[id] === "yes")).to.deep.equal(["webhook-configurations"]);
  });

  it("allows all operations if the webhook has failurePolicy Ignore", () => {
    const verdicts = getVerdicts({ ...everything, failurePolicy: "Ignore" });
    expect(new Set(Object.values(verdicts))).to.deep.equal(new Set(["yes"]));
  });

  it("maps each blocked write of a Kubernetes component to the operations that need it", () => {
    const blocked: Record<string, string> = {
      "UPDATE nodes/status": "nodes-register volumes",
      "CREATE csinodes storage.k8s.io": "nodes-register",
      "UPDATE leases coordination.k8s.io": "leases-renew serving-pods:webhook-system",
      "UPDATE certificatesigningrequests/approval certificates.k8s.io": "csrs-signed",
      "CREATE serviceaccounts/token": "service-account-tokens pods",
      "CREATE tokenreviews authentication.k8s.io": "reviews",
      "UPDATE volumeattachments storage.k8s.io": "volumes",
      "UPDATE persistentvolumeclaims": "volumes namespace-deletion",
      "DELETE configmaps": "namespace-deletion",
      "UPDATE clusterroles rbac.authorization.k8s.io": "rbac",
      "UPDATE customresourcedefinitions/status apiextensions.k8s.io": "extensions",
      "CREATE serviceaccounts": "namespaces-created",
      "UPDATE replicasets apps": "kube-system-pods serving-pods:webhook-system pods rollouts",
      "CREATE jobs batch": "rollouts",
      "UPDATE poddisruptionbudgets/status policy": "drains",
      "CREATE bindings": "",
    };
    for (const [write, ids] of Object.entries(blocked)) {
      const [operation = "", resource = "", group] = write.split(" ");
      const verdicts = getVerdicts({ rules: [rule([resource], [operation], group)], namespaceSelector: {} });
      const rejected = Object.keys(verdicts).filter((id) => verdicts[id] === "no");
      expect(rejected.join(" "), write).to.equal(ids);
    }
  });

  it('says "unless" for namespace deletion only if a webhook blocks deleting namespaced custom resources', () => {
    const getDeletionRow = (changes: Record<string, unknown>, ...others: object[]) =>
      simulateOutage([...others, validating(webhook(changes))]).find(({ id }) => id === "namespace-deletion");
    const widgetDeletions = { rules: [rule(["widgets"], ["DELETE"], "example.com", "*")] };
    const customGroups = condition('request.resource.group.endsWith(".com")');
    const crd = widgets({ name: "v1", served: true });
    for (const row of [
      getDeletionRow(widgetDeletions, crd),
      getDeletionRow({ rules: [rule(["*/*"], ["*"], "*", "*")], ...customGroups }),
    ]) {
      expect(row?.works).to.equal("unless");
      expect(row?.blockedBy[0]?.requests.join()).to.match(/DELETE \w+\.example\.com/);
    }
    const getVerdictWithRule = (changes: object) =>
      getDeletionRow({ rules: [{ ...widgetDeletions.rules[0], ...changes }] })?.works;
    expect(getVerdictWithRule({ resources: ["widgets/status"] })).to.equal("yes");
    expect(getVerdictWithRule({ scope: "Cluster" })).to.equal("yes");
  });

  it('says "unless" if a webhook blocks only certain objects or namespaces', () => {
    const rules = [rule(["configmaps"], ["DELETE"]), rule(["pods"], ["CREATE"])];
    const getUnlessIds = (changes: Record<string, unknown>) => {
      const verdicts = getVerdicts({ rules, namespaceSelector: {}, ...changes });
      return Object.keys(verdicts).filter((id) => verdicts[id] === "unless");
    };
    const matchLabels = { team: "a" };
    const pods = ["kube-system-pods", "pods", "rollouts"];
    const userOperations = ["namespace-deletion", "pods", "rollouts"];
    expect(getUnlessIds({ namespaceSelector: { matchLabels } })).to.deep.equal(userOperations);
    expect(getUnlessIds(condition('request.namespace == "a"'))).to.deep.equal(userOperations);
    for (const changes of [
      { objectSelector: { matchLabels } },
      condition('has(request.name) && request.name == "a"'),
    ]) {
      expect(getUnlessIds(changes)).to.have.members([...pods, "namespace-deletion"]);
    }
  });

  it('says "maybe" if a match condition fails for requests without a name', () => {
    const rules = [rule(["configmaps"], ["DELETE"]), rule(["pods"], ["CREATE"])];
    const verdicts = getVerdicts({ rules, ...condition('request.name == "a"') });
    expect(verdicts["namespace-deletion"]).to.equal("maybe");
  });

  it("names the selected namespaces if a webhook blocks only objects in them", () => {
    const namespaceSelector = { matchLabels: { team: "a" } };
    const rows = simulateOutage([validating(webhook({ ...everything, namespaceSelector }))]);
    const pods = rows.find(({ id }) => id === "pods");
    expect(pods?.works).to.equal("unless");
    expect(pods?.blockedBy[0]?.only).to.equal("objects in namespaces with team in (a)");
    // The namespaceSelector does not exclude Nodes and other cluster-scoped objects.
    expect(rows.find(({ id }) => id === "drains")?.works).to.equal("no");
  });

  it("names the webhook and the blocked requests", () => {
    const row = simulateOutage([
      validating(webhook({ rules: [rule(["pods"], ["CREATE"])], namespaceSelector: notIn("x") })),
    ]).find(({ id }) => id === "kube-system-pods");
    expect(row?.blockedBy).to.deep.equal([
      {
        by: "webhook configmaps.example.com (ValidatingWebhookConfiguration/example)",
        requests: ["CREATE pods in kube-system"],
      },
    ]);
  });

  it("includes the tokens that kubelets request for the pods of a network plugin", () => {
    const calico = { apiVersion: "v1", kind: "Namespace", metadata: { name: "calico-system" } };
    const tokens = validating(webhook({ rules: [rule(["serviceaccounts/token"], ["CREATE"])] }));
    expect(simulateOutage([calico, tokens]).find(({ id }) => id === "network-pods")?.works).to.equal("no");
  });

  it("names a ResourceQuota that rejects the pods of a webhook server", () => {
    const objects = [...Object.values(server()), validating(webhook()), quota("webhook-system")];
    const row = simulateOutage(objects).find(({ id }) => id.startsWith("serving-pods:"));
    expect(row).to.deep.include({
      works: "no",
      blockedBy: [{ by: "ResourceQuota/webhook-system/cpu", requests: ["CREATE pods in webhook-system"] }],
    });
  });

  it("doesn't assume that users, operators or webhook servers have break-glass access", () => {
    const breakGlass = condition('!("system:masters" in request.userInfo.groups)');
    for (const [id, blocking, verdict] of [
      ["rollouts", rule(["deployments"], ["CREATE"], "apps"), "no"],
      ["namespace-deletion", rule(["widgets"], ["UPDATE"], "example.com"), "unless"],
      ["serving-pods:webhook-system", rule(["secrets"], ["UPDATE"]), "no"],
    ] as const) {
      expect(getVerdicts({ rules: [blocking], namespaceSelector: {}, ...breakGlass })[id], id).to.equal(verdict);
    }
  });

  it("lets a webhook server update its Secret if its service account is exempt", () => {
    const objects = server();
    objects.deployment.spec.template.spec["serviceAccountName"] = "hook";
    const exempt = condition('request.userInfo.username != "system:serviceaccount:webhook-system:hook"');
    const secrets = webhook({ rules: [rule(["secrets"], ["UPDATE"])], namespaceSelector: {}, ...exempt });
    const rows = simulateOutage([...Object.values(objects), validating(secrets)]);
    expect(rows.find(({ id }) => id.startsWith("serving-pods:"))?.works).to.equal("yes");
  });
});
