import type { RecordedReview } from "../src/protocol/recorded-review.ts";

const containers = [
  {
    name: "web",
    image: "registry.example.com/shop/web:1.4.2",
    ports: [{ containerPort: 8080 }],
    env: [{ name: "DATABASE_URL", value: "(removed)" }],
    resources: { limits: { memory: "256Mi" }, requests: { cpu: "100m", memory: "256Mi" } },
  },
];

const pods = { group: "", version: "v1", resource: "pods" };

/** Returns a recorded review of a Pod that uses the host's network. */
export function deniedPod(change: Partial<RecordedReview> = {}): RecordedReview {
  return {
    id: "/validate/pods.example.com/1",
    time: new Date().toISOString(),
    path: "/validate/pods.example.com",
    phase: "validate",
    webhook: "pods.example.com",
    result: "denied",
    milliseconds: 2.4,
    timeoutMs: 10_000,
    request: {
      uid: "1",
      kind: { group: "", version: "v1", kind: "Pod" },
      resource: pods,
      requestResource: pods,
      name: "web",
      namespace: "team-a",
      operation: "CREATE",
      userInfo: { username: "jane", groups: ["developers", "system:authenticated"] },
      object: {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: "web", namespace: "team-a", labels: { app: "web" } },
        spec: { hostNetwork: true, containers },
      },
      oldObject: null,
      dryRun: false,
      options: { kind: "CreateOptions", apiVersion: "meta.k8s.io/v1" },
    },
    findings: [
      {
        plugin: "no-host-network",
        kind: "denial",
        message: "host network is not allowed",
        field: "spec.hostNetwork",
      },
    ],
    patch: [],
    plugins: [
      { name: "no-host-network", milliseconds: 0.3, log: [], reads: [] },
      {
        name: "namespace-quota",
        milliseconds: 2.1,
        log: [{ level: "info", message: "Quota checked", fields: { used: 3, limit: 10 } }],
        reads: [
          {
            method: "get",
            args: ["v1/namespaces", "team-a"],
            result: { name: "team-a" },
          },
        ],
      },
    ],
    ...change,
  };
}
