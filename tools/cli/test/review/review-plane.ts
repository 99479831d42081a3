import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { createServer, type KubernetesObject, type Server, type UserInfo } from "@gatewright/core";
import { toAdmissionResponse } from "@gatewright/core/review";
import { connectCluster } from "@gatewright/kubernetes";
import type { InspectedConfigFile } from "@gatewright/server/config";
import type { WebhookCall } from "@gatewright/simulator";
import {
  type ApiResponse,
  type ControlPlane,
  registerServer,
  startControlPlane,
  waitUntil,
} from "@gatewright/testing/control-plane";

type RecordedCall = Pick<WebhookCall, "endpoint" | "request" | "outcome">;

/** The API server's response to a write request, and the webhook calls that this request caused. */
export interface AppliedObject {
  readonly response: ApiResponse;
  readonly calls: readonly RecordedCall[];
}

/** A control plane that calls a real webhook server, for comparing its results with those of `gatewright review`. */
export interface ReviewPlane {
  readonly plane: ControlPlane;
  /** Creates an object, or changes the existing one. Waits and tries again after a 429 response. */
  apply(
    object: KubernetesObject,
    options: { readonly userInfo: UserInfo; readonly dryRun?: boolean },
  ): Promise<AppliedObject>;
  /** Stops all processes and removes their folder. */
  close(): Promise<void>;
}

const SERVER_USER = "system:serviceaccount:gatewright-system:gatewright";

/** The controllers to start. The others don't run, because they would create further objects. */
const CONTROLLERS = [
  "clusterrole-aggregation-controller",
  "namespace-controller",
  "resourcequota-controller",
  "root-ca-certificate-publisher-controller",
  "serviceaccount-controller",
];

/**
 * Request options for server-side apply, which merges lists such as `containers` by their keys, as `kubectl apply`
 * does.
 */
const SERVER_SIDE_APPLY = { method: "PATCH", contentType: "application/apply-patch+yaml" };

/** Maximum number of attempts for a request that gets a 429 response. client-go has the same limit. */
const MAX_ATTEMPTS = 10;

/**
 * Starts a control plane, and a webhook server with the plugins of a configuration file. Registers the webhooks with
 * the same rules, selectors and conditions as in production.
 */
export async function openReviewPlane(config: InspectedConfigFile): Promise<ReviewPlane> {
  const plane = await startControlPlane({
    users: { [SERVER_USER]: ["system:masters"] },
    controllerManagerArgs: [`--controllers=${CONTROLLERS.join(",")}`],
  });
  let server: Server | undefined;
  const close = async () => {
    await server?.close();
    await plane.stop();
  };
  let recorded: RecordedCall[] = [];
  try {
    const namespace = { metadata: { name: "gatewright-system" } };
    await plane.request("/api/v1/namespaces", { body: namespace });
    await grantAccess(plane);
    server = await createServer({
      webhooks: config.options.webhooks,
      cluster: () => connectCluster({ kubeconfig: plane.kubeconfigFor(SERVER_USER) }),
      leaderElection: { namespace: namespace.metadata.name },
      port: 0,
      host: "127.0.0.1",
      log: "silent",
      shutdown: { gracePeriodSeconds: 0 },
      tls: { development: { folder: join(plane.dir, "webhooks") } },
      async aroundReview({ endpoint, request }, next) {
        const outcome = await next();
        recorded.push({ endpoint, request, outcome });
        return outcome;
      },
    });
    await registerServer(plane, server);
  } catch (error) {
    await close();
    throw error;
  }
  const findPath = createPathLookup(plane, "default");
  const endpointPaths = server.endpoints.map(({ path }) => path);

  return {
    plane,
    close,
    async apply(object, { userInfo, dryRun = false }) {
      const { username = "", groups = [] } = userInfo;
      const paths = await findPath(object);
      if (paths === undefined) throw new Error(`${object.apiVersion} has no ${object.kind}`);
      const { collectionPath, objectPath } = paths;
      const exists = objectPath !== undefined && (await plane.request(objectPath)).status === 200;
      const query = dryRun ? "dryRun=All&" : "";
      const path = exists ? `${objectPath}?${query}fieldManager=review&force=true` : `${collectionPath}?${query}`;
      const headers = { "impersonate-user": username, "impersonate-group": groups };
      for (let attempt = 1; ; attempt++) {
        recorded = [];
        const response = await plane.request(path, {
          headers,
          body: object,
          ...(exists && SERVER_SIDE_APPLY),
        });
        if (response.status === 429 && attempt < MAX_ATTEMPTS) {
          await delay(1000 * Number(response.headers["retry-after"] ?? 1));
          continue;
        }
        // The API server rejects Pods in a new namespace until its default ServiceAccount exists.
        if (object.kind === "Namespace" && response.status === 201 && !dryRun) {
          await waitForDefaultServiceAccount(plane, object);
        }
        // Ignore the calls for controllers, which write concurrently as other users.
        const calls = recorded.filter((call) => call.request.userInfo.username === username);
        return { response, calls: sortCalls(calls, endpointPaths) };
      }
    },
  };
}

async function waitForDefaultServiceAccount(plane: ControlPlane, namespace: KubernetesObject): Promise<void> {
  const path = `/api/v1/namespaces/${namespace.metadata?.name}/serviceaccounts/default`;
  await waitUntil(async () => (await plane.request(path)).status === 200, { what: path });
}

/** Puts mutating calls first, and sorts the validating ones by endpoint, because they run in parallel. */
function sortCalls(calls: readonly RecordedCall[], endpointPaths: readonly string[]): RecordedCall[] {
  const mutating = calls.filter(({ endpoint }) => endpoint.phase === "mutate");
  const validating = calls.filter(({ endpoint }) => endpoint.phase === "validate");
  validating.sort((a, b) => endpointPaths.indexOf(a.endpoint.path) - endpointPaths.indexOf(b.endpoint.path));
  return [...mutating, ...validating];
}

/** Returns a function that finds the API paths of an object, such as `/api/v1/namespaces/shop/pods/web`. */
export function createPathLookup({ request }: Pick<ControlPlane, "request">, defaultNamespace: string) {
  const resourcesByKind = new Map<string, { name: string; namespaced: boolean }>();
  return async ({ apiVersion, kind, metadata }: KubernetesObject) => {
    const root = apiVersion.includes("/") ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
    const key = `${apiVersion} ${kind}`;
    if (!resourcesByKind.has(key)) {
      const { body } = await request(root);
      for (const served of body?.resources ?? []) {
        // Skip subresources, which can have the same kind as their resource.
        if (!served.name.includes("/")) resourcesByKind.set(`${apiVersion} ${served.kind}`, served);
      }
    }
    const resource = resourcesByKind.get(key);
    if (resource === undefined) return undefined;
    const namespace = resource.namespaced ? (metadata?.namespace ?? defaultNamespace) : undefined;
    const scope = namespace === undefined ? "" : `namespaces/${namespace}/`;
    const collectionPath = `${root}/${scope}${resource.name}`;
    // With `generateName`, an object has no path of its own yet.
    const objectPath = metadata?.name === undefined ? undefined : `${collectionPath}/${metadata.name}`;
    return { collectionPath, objectPath };
  };
}

/** Allows all users to write all objects, except webhook configurations. */
async function grantAccess(plane: ControlPlane): Promise<void> {
  const { body } = await plane.request("/apis");
  // Users with permission to delete webhook configurations bypass some webhooks.
  const apiGroups = ["", ...body.groups.map((group: { name: string }) => group.name)].filter(
    (group) => group !== "admissionregistration.k8s.io",
  );
  const verbs = ["get", "list", "create", "update", "patch", "delete", "bind", "escalate"];
  const path = "/apis/rbac.authorization.k8s.io/v1";
  const metadata = { name: "review" };
  await plane.request(`${path}/clusterroles`, {
    body: { metadata, rules: [{ apiGroups, resources: ["*"], verbs }] },
  });
  await plane.request(`${path}/clusterrolebindings`, {
    body: {
      metadata,
      roleRef: { kind: "ClusterRole", name: metadata.name },
      subjects: [{ kind: "Group", name: "system:authenticated" }],
    },
  });
}

/**
 * Returns the warnings that come from the API server and not from webhooks, such as warnings about deprecated API
 * versions.
 */
export function getApiServerWarnings({ response, calls }: AppliedObject): string[] {
  const webhookWarnings = calls.flatMap(({ request, outcome }) => toAdmissionResponse(request, outcome).warnings ?? []);
  return getWarnings(response).filter((message) => !webhookWarnings.includes(message));
}

/** Parses the `Warning` header of an API server's response: `299 - "text", 299 - "text"`. */
export function getWarnings({ headers }: ApiResponse): string[] {
  const header = [headers["warning"] ?? []].flat().join(", ");
  return [...header.matchAll(/299 \S+ ("(?:[^"\\]|\\.)*")/g)].map(([, quoted = ""]) =>
    quoted.slice(1, -1).replaceAll(/\\(.)/g, "$1"),
  );
}
