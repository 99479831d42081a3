import type { ObjectToWrite } from "@gatewright/core";
import { CLOSE_TIMEOUT_MS } from "@gatewright/core/config";
import { REPLACEMENT_TIMEOUT_SECONDS } from "@gatewright/kubernetes/registration";
import { type Installation, paths } from "../installation.ts";
import { getHeapMebibytes } from "../resources.ts";
import { getCertificateSecretName } from "./certificate.ts";
import { namespacedMetadata, objectLabels, selectorLabels } from "./metadata.ts";
import { getRulesAnnotation } from "./rbac.ts";

/**
 * Returns the server's Deployment. A rollout stops an old replica only when its replacement is ready, except with
 * `hostNetwork`.
 */
export function createDeployment(installation: Installation) {
  const { replicas, hostNetwork, port } = installation;
  // With host ports, only one replica fits on a node, so an old replica may have to stop to make room. Kubernetes
  // rounds the percentage down, so the last replica is never stopped before its replacement is ready.
  const maxUnavailable = hostNetwork ? "50%" : 0;
  const labels = { ...installation.podLabels, ...objectLabels(installation) };
  const annotations = {
    // API servers are outside of any mesh, so they can't call the webhooks through a sidecar that requires mTLS.
    "traffic.sidecar.istio.io/excludeInboundPorts": String(port),
    "config.linkerd.io/skip-inbound-ports": String(port),
    ...installation.podAnnotations,
    ...getRulesAnnotation(installation),
  };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    // Label the Deployment like its Pods, because a policy that requires a label usually checks the workload.
    metadata: { ...namespacedMetadata(installation), labels },
    spec: {
      ...(replicas !== null && { replicas }),
      strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1, maxUnavailable } },
      selector: { matchLabels: selectorLabels(installation) },
      template: {
        metadata: { labels: { ...labels }, annotations },
        spec: createPodSpec(installation),
      },
    },
  } satisfies ObjectToWrite<"apps/v1/deployments">;
}

function createPodSpec(installation: Installation) {
  const { imagePullSecrets, nodeSelector, tolerations } = installation;
  return {
    serviceAccountName: installation.name,
    automountServiceAccountToken: installation.usesCluster,
    // Nothing reads the environment variables for the namespace's Services.
    enableServiceLinks: false,
    ...(installation.hostNetwork && {
      hostNetwork: true,
      // Otherwise, plugins could not resolve the names of Services.
      dnsPolicy: "ClusterFirstWithHostNet" as const,
    }),
    priorityClassName: installation.priorityClassName,
    // No preStop hook: after SIGTERM, the server continues to serve for its grace period, until no API server sends new
    // calls. A hook that sleeps would only delay the shutdown.
    terminationGracePeriodSeconds:
      Math.ceil(installation.shutdownSeconds) + REPLACEMENT_TIMEOUT_SECONDS + CLOSE_TIMEOUT_MS / 1_000,
    securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" as const } },
    ...(imagePullSecrets.length > 0 && {
      imagePullSecrets: imagePullSecrets.map((name) => ({ name })),
    }),
    // Windows nodes often have no taint, and the image can't start there.
    nodeSelector: { "kubernetes.io/os": "linux", ...nodeSelector },
    ...(tolerations.length > 0 && { tolerations }),
    topologySpreadConstraints: [
      createSpreadConstraint(installation, "kubernetes.io/hostname", "DoNotSchedule"),
      createSpreadConstraint(installation, "topology.kubernetes.io/zone", "ScheduleAnyway"),
    ],
    containers: [createContainer(installation)],
    volumes: getVolumes(installation).map(({ name, source }) => ({ name, ...source })),
  };
}

/**
 * Returns a constraint that distributes the server's replicas over nodes or zones. If the cluster has only one node,
 * all replicas run on this node.
 */
function createSpreadConstraint(
  installation: Installation,
  topologyKey: string,
  whenUnsatisfiable: "DoNotSchedule" | "ScheduleAnyway",
) {
  return {
    maxSkew: 1,
    topologyKey,
    whenUnsatisfiable,
    // Nodes with taints that the pods do not tolerate do not count (KEP-3094).
    nodeTaintsPolicy: "Honor" as const,
    labelSelector: { matchLabels: selectorLabels(installation) },
    // Only replicas of the same rollout count (KEP-3243).
    matchLabelKeys: ["pod-template-hash"],
  };
}

function createContainer(installation: Installation) {
  const { image, imagePullPolicy, port, metricsPort, resources } = installation;
  const heapMebibytes = getHeapMebibytes(resources);
  const nodeOptions = { name: "NODE_OPTIONS", value: `--max-old-space-size=${heapMebibytes}` };
  const env = [...(heapMebibytes === undefined ? [] : [nodeOptions]), ...installation.env];
  return {
    name: "gatewright",
    image,
    imagePullPolicy,
    // A configuration module needs no arguments, because the image's own command loads it.
    ...(installation.configText !== undefined && {
      args: ["--config", `${paths.config}/${paths.configFile}`],
    }),
    ...(env.length > 0 && { env }),
    ports: [
      createPort(installation, "https", port),
      ...(metricsPort === undefined ? [] : [createPort(installation, "metrics", metricsPort)]),
    ],
    // Plugins fill their caches before the server listens. This takes up to two minutes in a large cluster.
    startupProbe: createProbe("/healthz", { periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 60 }),
    // `/readyz` asks the plugins, which have a second to respond.
    readinessProbe: createProbe("/readyz", { periodSeconds: 5, timeoutSeconds: 3, failureThreshold: 2 }),
    // Be lenient, so that only a hung server is restarted: a busy one would face the same load again. The grace period
    // is short, because a hung server ignores SIGTERM.
    livenessProbe: createProbe("/healthz", {
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 6,
      terminationGracePeriodSeconds: 10,
    }),
    resources,
    // `kubectl describe pod` and `gatewright status` then show why the server could not start.
    terminationMessagePolicy: "FallbackToLogsOnError" as const,
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
    volumeMounts: getVolumes(installation).map(({ name, mountPath }) => ({
      name,
      mountPath,
      readOnly: true,
    })),
  };
}

function createPort({ hostNetwork }: Installation, name: string, port: number) {
  // With `hostPort`, the scheduler never puts two replicas on one node, so they need no anti-affinity.
  return {
    name,
    containerPort: port,
    ...(hostNetwork && { hostPort: port }),
    protocol: "TCP" as const,
  };
}

function createProbe(path: string, timing: Record<string, number>) {
  return { httpGet: { path, port: "https", scheme: "HTTPS" as const }, ...timing };
}

/** A volume of the Pod, together with its path in the container. */
interface MountedVolume {
  readonly name: string;
  readonly mountPath: string;
  readonly source: object;
}

function getVolumes({ name, configText, configMapName, issuerRef, volumes }: Installation): MountedVolume[] {
  const mounts: MountedVolume[] = [];
  if (configText !== undefined) {
    mounts.push({ name: "config", mountPath: paths.config, source: { configMap: { name: configMapName } } });
  }
  if (issuerRef !== undefined) {
    const source = { secret: { secretName: getCertificateSecretName(name) } };
    mounts.push({ name: "certificate", mountPath: paths.certificate, source });
  }
  for (const [index, { secret, configMap, path }] of volumes.entries()) {
    const source = secret === undefined ? { configMap: { name: configMap } } : { secret: { secretName: secret } };
    mounts.push({ name: `files-${index}`, mountPath: path, source });
  }
  return mounts;
}

/**
 * Returns a PodDisruptionBudget, so that a node drain evicts only one replica at a time. Replicas that are not ready
 * never block a drain.
 */
export function createPodDisruptionBudget(installation: Installation) {
  return {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: namespacedMetadata(installation),
    spec: {
      maxUnavailable: 1,
      unhealthyPodEvictionPolicy: "AlwaysAllow",
      selector: { matchLabels: selectorLabels(installation) },
    },
  } as const satisfies ObjectToWrite<"policy/v1/poddisruptionbudgets">;
}
