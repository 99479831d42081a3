import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { createRandom, type Random } from "./random.ts";

const OBJECTS_PER_FILE = 10;
/** Every seventh workload violates one rule. */
const VIOLATION_INTERVAL = 7;
const VIOLATIONS = ["registry", "tag", "label", "memory"] as const;
const APPS = ["cart", "checkout", "search", "billing", "mail", "catalog", "gateway", "reports"];
const TEAMS = ["shop", "payments", "platform", "data"];

/** The rules of `peers/conftest/policy.rego`. */
const PLUGINS = [
  { plugin: "@gatewright/policies/allowed-registries", config: { registries: ["registry.example.com"] } },
  { plugin: "@gatewright/policies/no-latest-tag" },
  { plugin: "@gatewright/policies/required-labels", config: { labels: { team: ["*"] } } },
  { plugin: "@gatewright/policies/required-resources", config: { requests: ["cpu", "memory"], limits: ["memory"] } },
];

interface App {
  readonly name: string;
  readonly team: string;
  readonly violation: (typeof VIOLATIONS)[number] | undefined;
  readonly random: Random;
}

/** Writes `gatewright.yaml` with four policies. */
export function writeConfig(folder: string): void {
  const webhooks = { "policies.example.com": { podTemplates: "deny", plugins: PLUGINS } };
  const deployment = { image: "registry.example.com/gatewright:1" };
  writeFileSync(join(folder, "gatewright.yaml"), stringify({ deployment, webhooks }));
}

/** Writes `pod.yaml` with a Pod that violates one rule. */
export function writePod(folder: string): void {
  const pod = createPod({ name: "cart", team: "shop", violation: "label", random: createRandom(1) });
  writeFileSync(join(folder, "pod.yaml"), stringify(pod));
}

/**
 * Writes `gatewright.yaml` and the folder `manifests`, in which four of ten objects are workloads.
 *
 * @returns the number of objects that violate a rule
 */
export function writeReviewInput(folder: string, count: number): number {
  const random = createRandom(count);
  mkdirSync(join(folder, "manifests"), { recursive: true });
  writeConfig(folder);
  let workloads = 0;
  let violations = 0;
  for (let file = 0; file < count / OBJECTS_PER_FILE; file++) {
    const team = random.pick(TEAMS);
    const createApp = (index: number, violation?: App["violation"]): App => ({
      name: `${random.pick(APPS)}-${file}-${index}`,
      team,
      violation,
      random,
    });
    const objects = [
      createDeployment,
      createDeployment,
      random.pick([createStatefulSet, createCronJob]),
      createPod,
    ].map((create, index) => {
      const violates = workloads++ % VIOLATION_INTERVAL === 0;
      return create(createApp(index, violates ? VIOLATIONS[violations++ % VIOLATIONS.length] : undefined));
    });
    const others = [createService, createService, createConfigMap, createServiceAccount, createRole, createIngress];
    objects.push(...others.map((create, index) => create(createApp(index))));
    const documents = objects.map((object) => stringify(object, { aliasDuplicateObjects: false }));
    writeFileSync(join(folder, "manifests", `app-${file}.yaml`), documents.join("---\n"));
  }
  return violations;
}

function createObject(apiVersion: string, kind: string, app: App, fields: object): object {
  const annotations = app.random.chance(0.4) ? { "example.com/owner": `${app.team}@example.com` } : undefined;
  const metadata = { name: app.name, namespace: app.team, labels: getLabels(app), annotations };
  return { apiVersion, kind, metadata, ...fields };
}

function getLabels({ name, team, violation }: App): object {
  return { app: name, "app.kubernetes.io/part-of": team, team: violation === "label" ? undefined : team };
}

function createContainer({ name, violation, random }: App, index: number): object {
  const port = random.integer(3000, 9000);
  const registry = violation === "registry" ? "docker.io/example" : "registry.example.com/apps";
  const tag = violation === "tag" ? "latest" : `${random.integer(1, 9)}.${random.integer(0, 30)}.0`;
  const memory = `${random.pick([64, 128, 256, 512])}Mi`;
  const env = Array.from({ length: random.integer(0, 8) }, (_, number) =>
    random.chance(0.3)
      ? { name: `SECRET_${number}`, valueFrom: { secretKeyRef: { name, key: `key-${number}` } } }
      : { name: `OPTION_${number}`, value: String(random.integer(0, 1e6)) },
  );
  return {
    name: `container-${index}`,
    image: `${registry}/${name}:${tag}`,
    args: random.chance(0.5) ? [`--port=${port}`, "--log-format=json"] : undefined,
    ports: [{ name: `http-${index}`, containerPort: port }],
    env,
    resources: {
      requests: { cpu: `${random.integer(1, 10) * 50}m`, memory },
      limits: violation === "memory" ? undefined : { memory },
    },
    readinessProbe: random.chance(0.7) ? { httpGet: { path: "/ready", port }, periodSeconds: 5 } : undefined,
    securityContext: random.chance(0.6)
      ? { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } }
      : undefined,
    volumeMounts: [{ name: "config", mountPath: "/etc/app", readOnly: true }],
  };
}

function createPodSpec(app: App, restartPolicy?: string): object {
  return {
    restartPolicy,
    securityContext: { runAsNonRoot: true, runAsUser: app.random.integer(1000, 2000) },
    containers: Array.from({ length: app.random.pick([1, 1, 1, 2, 3]) }, (_, index) => createContainer(app, index)),
    volumes: [{ name: "config", configMap: { name: app.name } }],
  };
}

function createTemplate(app: App, restartPolicy?: string): object {
  return { metadata: { labels: getLabels(app) }, spec: createPodSpec(app, restartPolicy) };
}

function createReplicatedSpec(app: App): object {
  const selector = { matchLabels: { app: app.name } };
  return { replicas: app.random.integer(1, 5), selector, template: createTemplate(app) };
}

function createPod(app: App): object {
  return createObject("v1", "Pod", app, { spec: createPodSpec(app) });
}

function createDeployment(app: App): object {
  return createObject("apps/v1", "Deployment", app, { spec: createReplicatedSpec(app) });
}

function createStatefulSet(app: App): object {
  return createObject("apps/v1", "StatefulSet", app, { spec: { serviceName: app.name, ...createReplicatedSpec(app) } });
}

function createCronJob(app: App): object {
  const jobTemplate = { spec: { template: createTemplate(app, "Never") } };
  const schedule = `${app.random.integer(0, 59)} * * * *`;
  return createObject("batch/v1", "CronJob", app, { spec: { schedule, jobTemplate } });
}

function createService(app: App): object {
  const ports = [{ name: "http", port: 80, targetPort: app.random.integer(3000, 9000) }];
  return createObject("v1", "Service", app, { spec: { selector: { app: app.name }, ports } });
}

function createConfigMap(app: App): object {
  const lines = Array.from({ length: app.random.integer(3, 30) }, (_, index) => `${app.name}.option${index}=true\n`);
  return createObject("v1", "ConfigMap", app, { data: { "app.properties": lines.join(""), level: "info" } });
}

function createServiceAccount(app: App): object {
  return createObject("v1", "ServiceAccount", app, { automountServiceAccountToken: app.random.chance(0.5) });
}

function createRole(app: App): object {
  const resources = ["configmaps", "pods", "services", "events"].slice(0, app.random.integer(1, 4));
  const rules = resources.map((resource) => ({ apiGroups: [""], resources: [resource], verbs: ["get", "list"] }));
  return createObject("rbac.authorization.k8s.io/v1", "Role", app, { rules });
}

function createIngress(app: App): object {
  const paths = [{ path: "/", pathType: "Prefix", backend: { service: { name: app.name, port: { number: 80 } } } }];
  const rules = [{ host: `${app.name}.example.com`, http: { paths } }];
  return createObject("networking.k8s.io/v1", "Ingress", app, { spec: { rules } });
}
