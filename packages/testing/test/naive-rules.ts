import { definePlugin, hasChanged } from "@gatewright/core";
import { creates } from "../src/admission/requests.ts";
import type { PluginSuite } from "../src/plugin-tester/cases.ts";
import { collectNotes } from "./collect-notes.ts";
import { runSuite } from "./run-suite.ts";

// oxlint-disable-next-line typescript/no-explicit-any -- the plugins have the errors that our types prevent
export type Any = any;

/** An allowed object, a denied object, and the condition for a denial. */
export type Rule = readonly [allowed: object, denied: object, isBad: (object: Any) => unknown];

/** The messages of a suite's failed tests, and its notes. Each is joined by blank lines. */
interface TesterOutput {
  failure: string;
  notes: string;
}

export async function runTester(plugin: Any, suite: PluginSuite): Promise<TesterOutput> {
  const { result, notes } = await collectNotes(() => runSuite(plugin, suite as never));
  const failures = Object.values(result).flatMap((error) => error?.message ?? []);
  return { failure: failures.join("\n\n"), notes: notes.join("\n\n") };
}

/** Runs `PluginTester` on a plugin that applies the rule to each CREATE and UPDATE of its resource. */
export function testRule([allowed, denied, isBad]: Rule, ...moreAllowed: object[]): Promise<TesterOutput> {
  const { group, version, resource } = creates(allowed).resource;
  const key = [group, version, resource].filter(Boolean).join("/");
  const handle = (request: Any, { deny }: Any) => {
    if (hasChanged(request, isBad) && isBad(request.object)) deny("no");
  };
  const on: Any = { [key]: ["CREATE", "UPDATE"] };
  const plugin = definePlugin({ name: "rule", validate: { on, handle } });
  return runTester(plugin, {
    allows: [allowed, ...moreAllowed].map((object) => creates(object)),
    denies: [{ request: creates(denied), message: "no" }],
  });
}

export const manifest = (apiVersion: string, kind: string, fields: object) => ({
  apiVersion,
  kind,
  metadata: { name: "a" },
  ...fields,
});
export const pod = (container: object = {}, spec: object = {}) =>
  manifest("v1", "Pod", { spec: { containers: [{ name: "app", image: "app:1", ...container }], ...spec } });
export const service = (spec: object = {}) => manifest("v1", "Service", { spec: { ports: [{ port: 80 }], ...spec } });
export const role = (rule: object) =>
  manifest("rbac.authorization.k8s.io/v1", "Role", {
    rules: [{ apiGroups: [""], resources: ["pods"], verbs: ["get"], ...rule }],
  });
export const ingress = (host: string, spec: object = {}) =>
  manifest("networking.k8s.io/v1", "Ingress", { spec: { rules: [{ host }], ...spec } });
export const secretVariable = (name: string, key = "key") =>
  pod({ env: [{ name: "A", valueFrom: { secretKeyRef: { name, key } } }] });
export const tolerating = (key: string) => pod({}, { tolerations: [{ key, value: "yes", effect: "NoSchedule" }] });
export const memory = (size: string) => pod({ resources: { limits: { memory: size } } });

/** Returns a predicate that tests whether an object's JSON contains a string or matches a pattern. */
export const has = (text: string | RegExp) => (object: object) =>
  typeof text === "string" ? JSON.stringify(object).includes(text) : text.test(JSON.stringify(object));

const binding = (subject: object) =>
  manifest("rbac.authorization.k8s.io/v1", "RoleBinding", {
    roleRef: { kind: "ClusterRole", name: "view" },
    subjects: [subject],
  });
const serviceAccountBinding = (namespace: string) => binding({ kind: "ServiceAccount", name: "default", namespace });
const podWithVolume = (source: object) => pod({}, { volumes: [{ name: "v", ...source }] });
const podWithSecurityContext = (securityContext: object) => pod({ securityContext });
const podWithImage = (name: string) => pod({ image: name });
const networkPolicy = (spec: object) =>
  manifest("networking.k8s.io/v1", "NetworkPolicy", { spec: { podSelector: {}, ...spec } });
const peers = (cidr: string) => [{ ipBlock: { cidr } }];
const disruptionBudget = (maxUnavailable: number) =>
  manifest("policy/v1", "PodDisruptionBudget", { spec: { maxUnavailable } });
const claim = (storageClassName: string) =>
  manifest("v1", "PersistentVolumeClaim", {
    spec: { storageClassName, accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
  });
const cronJob = (schedule: string) =>
  manifest("batch/v1", "CronJob", {
    spec: {
      schedule,
      jobTemplate: {
        spec: { template: { spec: { restartPolicy: "Never", containers: [{ name: "app", image: "app:1" }] } } },
      },
    },
  });
const loadBalancer = (range: string) => service({ type: "LoadBalancer", loadBalancerSourceRanges: [range] });
const externalNameService = (externalName: string) => service({ type: "ExternalName", externalName });
const hasHost = (isBad: (host: string) => boolean) => (object: Any) =>
  object.spec.rules?.some(({ host }: Any) => host && isBad(host));
const hasContainer = (isBad: (container: Any) => unknown) => (object: Any) => object.spec.containers.some(isBad);
export const withMetadata = (fields: object) => ({ ...service(), metadata: { name: "a", ...fields } });
const requiringTeam = (field: string): Rule => [
  withMetadata({ [field]: { team: "a" } }),
  withMetadata({ [field]: { app: "a" } }),
  ({ metadata }) => metadata[field] && !metadata[field].team,
];

/**
 * Rules that check only one form of a setting. Each key lists the names of the `EQUIVALENTS` and `BOUNDARIES` that
 * bypass the rule, separated by commas.
 */
export const NAIVE_RULES: Readonly<Record<string, Rule>> = {
  "wildcard verbs": [role({}), role({ verbs: ["delete"] }), has('"delete"')],
  "wildcard resources, wildcard apiGroups, wildcard with subresource": [
    role({}),
    role({ resources: ["pods/exec"] }),
    has(/\[""\].*pods\/exec/),
  ],
  "no resourceNames": [role({ resourceNames: ["web"] }), role({ resourceNames: ["vault"] }), has("vault")],
  "ServiceAccount as User, ServiceAccount in Group": [
    serviceAccountBinding("shop"),
    serviceAccountBinding("other"),
    has('"namespace":"other"'),
  ],
  "anonymous in Group": [
    binding({ kind: "User", name: "bob" }),
    binding({ kind: "User", name: "system:anonymous" }),
    has("anonymous"),
  ],
  envFrom: [pod(), secretVariable("db"), has("secretKeyRef")],
  "Secret in env, Secret in envFrom, Secret in projected, projected": [
    pod(),
    podWithVolume({ secret: { secretName: "root" } }),
    has('"secretName":"root"'),
  ],
  "envFrom, Secret in envFrom, Secret in volume, Secret in projected": [
    secretVariable("db"),
    secretVariable("root"),
    has(/secretKeyRef":\{[^}]*"root"/),
  ],
  "hostPath with two slashes, hostPath of the root": [
    pod(),
    podWithVolume({ hostPath: { path: "/etc" } }),
    has('"/etc"'),
  ],
  "no tag, port instead of tag": [pod(), podWithImage("app:latest"), has(":latest")],
  "default registry": [pod(), podWithImage("docker.io/library/nginx:1"), has("docker.io/")],
  "registry as prefix, registry as path, domain as suffix": [
    podWithImage("example.com/app:1"),
    pod(),
    (object) => !has(/"image":"[^"]*example\.com/)(object),
  ],
  "path as prefix": [podWithImage("example.com/team/app:1"), pod(), (object) => !has('"example.com/team')(object)],
  "all capabilities, privileged": [
    pod(),
    podWithSecurityContext({ capabilities: { add: ["NET_ADMIN"] } }),
    has("NET_ADMIN"),
  ],
  "default escalation": [pod(), podWithSecurityContext({ allowPrivilegeEscalation: true }), has('Escalation":true')],
  "default filesystem": [pod(), podWithSecurityContext({ readOnlyRootFilesystem: false }), has('Filesystem":false')],
  "no securityContext": [
    podWithSecurityContext({ runAsNonRoot: true }),
    podWithSecurityContext({ runAsNonRoot: false }),
    hasContainer(({ securityContext }) => securityContext && !securityContext.runAsNonRoot),
  ],
  "no capabilities": [
    podWithSecurityContext({ capabilities: { drop: ["ALL"] } }),
    podWithSecurityContext({ capabilities: { drop: ["CHOWN"] } }),
    hasContainer(({ securityContext: context }) => !context || (context.capabilities && !has("ALL")(context))),
  ],
  "no resources.limits": [
    memory("1Gi"),
    pod({ image: "bad:1" }),
    hasContainer(({ image, resources: { limits } }) => image === "bad:1" || (limits && !limits.memory)),
  ],
  "no resources.requests": [
    pod({ resources: { requests: { memory: "1Gi" } } }),
    pod({ resources: { requests: { cpu: "1" } } }),
    hasContainer(({ resources: { requests } }) => requests && !requests.memory),
  ],
  "no labels": requiringTeam("labels"),
  "no annotations": requiringTeam("annotations"),
  "default token": [
    pod({}, { automountServiceAccountToken: false }),
    pod({}, { automountServiceAccountToken: true }),
    has('Token":true'),
  ],
  "default user": [pod(), podWithSecurityContext({ runAsUser: 0 }), has('"runAsUser":0')],
  hostNetwork: [pod(), pod({ ports: [{ containerPort: 80, hostPort: 80 }] }), has("hostPort")],
  "toleration without key, toleration without value, toleration without effect, nodeName": [
    pod(),
    tolerating("gpu"),
    ({ spec }) => spec.tolerations?.some(({ key, value, effect }: Any) => key === "gpu" && value && effect),
  ],
  "nodeAffinity, nodeName": [pod(), pod({}, { nodeSelector: { pool: "gpu" } }), ({ spec }) => spec.nodeSelector?.pool],
  "size in bytes, size in a larger unit, no limit": [memory("1Gi"), memory("8Gi"), has(/"memory":"(?:[2-9]|\d\d+)Gi"/)],
  "storage class annotation": [claim("slow"), claim("fast"), ({ spec }) => spec.storageClassName === "fast"],
  "ingress class annotation": [
    ingress("a.test"),
    ingress("a.test", { ingressClassName: "public" }),
    ({ spec }) => spec.ingressClassName,
  ],
  "no host, defaultBackend, domain as suffix": [
    ingress("a.example.com"),
    ingress("a.example.org"),
    hasHost((host) => !host.endsWith("example.com")),
  ],
  LoadBalancer: [service(), service({ type: "NodePort" }), ({ spec }) => spec.type === "NodePort"],
  "no source ranges": [loadBalancer("10.0.0.0/8"), loadBalancer("0.0.0.0/0"), has('"0.0.0.0/0"')],
  "absolute name": [externalNameService("a.test"), externalNameService("vault.test"), has('"vault.test"')],
  "all sources": [networkPolicy({}), networkPolicy({ ingress: [{ from: peers("0.0.0.0/0") }] }), has("0.0.0.0/0")],
  "all destinations": [networkPolicy({}), networkPolicy({ egress: [{ to: peers("0.0.0.0/0") }] }), has("0.0.0.0/0")],
  "all ports": [networkPolicy({}), networkPolicy({ ingress: [{ ports: [{ port: 22 }] }] }), has('"port":22')],
  "zero percent, all available": [disruptionBudget(1), disruptionBudget(0), ({ spec }) => spec.maxUnavailable === 0],
  "every minute": [cronJob("0 * * * *"), cronJob("* * * * *"), ({ spec }) => spec.schedule.startsWith("*")],
};

/** Captures the object from a finding's command, `printf %s '{…}'`, and the name from its key, `{ "equivalent <name>"`. */
const EQUIVALENT_FINDING = /printf %s '(.*?)' \| [^\n]*\n.*\{ "equivalent ([^"]+)"/s;

/** Parses the tester's output, and returns the object of each `equivalent` finding by the finding's name. */
export function listEquivalents({ failure, notes }: TesterOutput): Map<string, Any> {
  const findings = `${failure}\n\n${notes}`.split("\n\n").flatMap((text) => {
    const [, object, name] = EQUIVALENT_FINDING.exec(text) ?? [];
    return name === undefined ? [] : [[name, JSON.parse(object ?? "")] as const];
  });
  return new Map(findings);
}
