/**
 * Process that runs the plugins of a configuration file for `gatewright dev`. A changed file needs a new process, because
 * Node cannot import a module again.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import { close as closeDebugger, open as openDebugger } from "node:inspector";
import { registerHooks } from "node:module";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import {
  type AdmissionRequest,
  type ClusterConnection,
  type ConversionEndpoint,
  definePlugin,
  type Logger,
  type Plugin,
  type ServerOptions,
  type WebhookEndpoint,
} from "@gatewright/core";
import { loadWebhooks } from "@gatewright/core/config";
import { createLogger, handleUncaughtErrors, onPluginCode, silentLogger } from "@gatewright/core/diagnostics";
import { createDedicatedWebhooks } from "@gatewright/core/review";
import { type RecordedReview, recordReviews } from "@gatewright/inspector";
import { connectCluster } from "@gatewright/kubernetes";
import Koa from "koa";
import { getNamespaceSelectors, inspectConfigFile } from "@gatewright/server/config";
import { getServerIdentity, type ServerIdentity } from "../arguments/cluster.ts";
import type { PluginRead } from "./missing-resources.ts";
import type { DevCluster } from "./open-cluster.ts";

/** What the plugins of a configuration file need from the cluster. */
export interface Requirements {
  readonly server: ServerIdentity;
  readonly reads: readonly PluginRead[];
}

export interface PreparedCluster {
  /** The cluster of `gatewright dev`. Plugins use it instead of the cluster in the configuration file. */
  readonly cluster: DevCluster["options"] & { readonly url: string };
  /** The reads whose resource isn't installed. */
  readonly missing: readonly PluginRead[];
}

export type ToWorker =
  | {
      readonly type: "load";
      readonly config: string;
      /** Plugins to leave out. */
      readonly skip?: readonly string[] | undefined;
      /** Whether plugins with `reconcile` may change the cluster. */
      readonly reconciles: boolean;
      /** First part of all URL paths. Without it, other users of this machine could send reviews. */
      readonly secretPath: string;
    }
  /** The response to `prepare`. */
  | ({ readonly type: "prepared" } & PreparedCluster)
  /** Opens the port for a debugger. */
  | { readonly type: "debug"; readonly port: number }
  | { readonly type: "review"; readonly path: string; readonly request: AdmissionRequest }
  | { readonly type: "close" };

export type LoadMessage = Extract<ToWorker, { type: "load" }>;

export type FromWorker =
  | { readonly type: "file"; readonly path: string }
  | { readonly type: "prepare"; readonly requirements: Requirements }
  | {
      readonly type: "ready";
      readonly requirements: Requirements;
      readonly port: number;
      readonly endpoints: readonly WebhookEndpoint[];
      readonly conversions: readonly ConversionEndpoint[];
    }
  | { readonly type: "failed"; readonly message: string }
  /** Code of this plugin runs before the worker is ready. Undefined after its end. */
  | { readonly type: "loading"; readonly plugin: string | undefined }
  | { readonly type: "review"; readonly review: RecordedReview }
  /** A request of the inspector cannot be reviewed. */
  | { readonly type: "rejected"; readonly id: string; readonly message: string };

const send = (message: FromWorker): void => void process.send?.(message);

registerHooks({
  resolve(specifier, context, next) {
    try {
      return next(specifier, context);
    } catch (error) {
      // The missing file is possibly created later.
      const { url = "" } = error as { url?: string };
      if (url.startsWith("file:")) send({ type: "file", path: fileURLToPath(url) });
      throw error;
    }
  },
  load(url, context, next) {
    if (url.startsWith("file:") && !url.includes("/node_modules/")) {
      send({ type: "file", path: fileURLToPath(url) });
    }
    return next(url, context);
  },
});

async function load(message: LoadMessage): Promise<void> {
  const { config, skip, reconciles, secretPath } = message;
  onPluginCode((plugin) => send({ type: "loading", plugin }));
  const { file, options } = await inspectConfigFile(config, {
    importPlugin: (name) => import(name),
    env: process.env,
    skip,
  });
  const { leaderElection, maxRequestBytes, aroundReview, aroundHandler, aroundClusterCall, middleware = [] } = options;
  const logger = createLogger("warn");
  handleUncaughtErrors(logger, () => process.exit(1));
  const requirements = { server: getServerIdentity(file), reads: await listReads(options) };
  send({ type: "prepare", requirements });
  const [{ cluster, missing }] = (await once(process, "message")) as [PreparedCluster];
  const log = withoutDuplicates(logger, missing);
  const webhooks = await createDedicatedWebhooks(
    recordReviews(
      {
        webhooks: reconciles ? options.webhooks : withoutReconcile(options.webhooks),
        conversions: options.conversions ?? [],
        otherNamespaceSelectors: getNamespaceSelectors(file),
        log,
        watchdog: options.watchdog ?? true,
        ...(options.cluster !== undefined && { cluster: () => connect(cluster, requirements.server) }),
        // In a cluster with other users, `gatewright dev` writes nothing.
        ...(reconciles && options.events === true && { events: true }),
        ...(leaderElection !== undefined && { leaderElection }),
        ...(maxRequestBytes !== undefined && { maxRequestBytes }),
        ...(aroundReview !== undefined && { aroundReview }),
        ...(aroundHandler !== undefined && { aroundHandler }),
        ...(aroundClusterCall !== undefined && { aroundClusterCall }),
      },
      (review) => send({ type: "review", review }),
    ),
  );
  onPluginCode(undefined);
  const app = new Koa();
  for (const handler of [...middleware, webhooks.koaMiddleware]) app.use(handler);
  const handle = app.callback();
  const server = createServer((request, response) => {
    const { url = "" } = request;
    if (!url.startsWith(`${secretPath}/`)) return void response.writeHead(404).end();
    request.url = url.slice(secretPath.length);
    void handle(request, response);
  });
  const review = async ({ path, request }: Extract<ToWorker, { type: "review" }>) => {
    try {
      await webhooks.review(path, request);
    } catch (error) {
      const id = `${path}/${request.uid}`;
      send({ type: "rejected", id, message: (error as Error).message });
    }
  };
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const close = async (): Promise<void> => {
    closeDebugger();
    server.close();
    server.closeIdleConnections();
    await once(server, "close");
    await webhooks.close();
    process.exit();
  };
  process.on("message", (message: ToWorker) => {
    if (message.type === "debug") openDebugger(message.port, "127.0.0.1");
    if (message.type === "review") void review(message);
    if (message.type === "close") void close();
  });
  const { port } = server.address() as AddressInfo;
  send({ type: "ready", requirements, port, endpoints: webhooks.endpoints, conversions: webhooks.conversions });
}

async function listReads({ webhooks, conversions = [] }: ServerOptions): Promise<PluginRead[]> {
  const loaded = await loadWebhooks(webhooks, silentLogger, conversions.length > 0);
  return loaded
    .flatMap(({ plugins }) => plugins)
    .flatMap(({ name, access }) =>
      [...access.reads.values()].map(({ resource, optional = false }) => ({ plugin: name, resource, optional })),
    );
}

/** @throws Error if the options now select another cluster */
async function connect(
  { url, ...options }: PreparedCluster["cluster"],
  { namespace }: ServerIdentity,
): Promise<ClusterConnection> {
  const connection = await connectCluster(options);
  if (connection.url === url) return { ...connection, namespace };
  await connection.close();
  throw new Error(
    `the kubeconfig's current context is now ${connection.url}, but the webhooks are registered in ${url}: ` +
      "switch back, or restart gatewright dev",
  );
}

/** Returns a logger without the lines about failed reviews and missing resources, which `gatewright dev` prints itself. */
function withoutDuplicates(log: Logger, missing: readonly PluginRead[]): Logger {
  const isMissingResource = (fields: object | string): boolean => {
    const { resource, err } = (fields ?? {}) as { resource?: string; err?: { status?: number } };
    return err?.status === 404 && missing.some((read) => read.resource === resource);
  };
  const without =
    (level: "warn" | "error", message: string) =>
    (...line: [object | string, string?]): void => {
      if (line[1] !== message && !isMissingResource(line[0])) (log[level] as (...given: unknown[]) => void)(...line);
    };
  return {
    debug: log.debug.bind(log),
    info: log.info.bind(log),
    warn: without("warn", "slow plugin"),
    error: without("error", "plugin error"),
    child: (fields) => withoutDuplicates(log.child(fields), missing),
  };
}

/** Returns the webhooks without the background work of their plugins, which would change the whole cluster. */
function withoutReconcile(webhooks: ServerOptions["webhooks"]): ServerOptions["webhooks"] {
  const strip = ({ definition, config }: Plugin): Plugin => {
    const { reconcile: _, ...rest } = definition;
    return (definePlugin(rest as never) as unknown as (config: unknown) => Plugin)(config);
  };
  return Object.fromEntries(
    Object.entries(webhooks).map(([name, webhook]) => [
      name,
      {
        ...webhook,
        plugins: webhook.plugins.map((entry) =>
          "plugin" in entry ? { ...entry, plugin: strip(entry.plugin) } : strip(entry),
        ),
      },
    ]),
  );
}

process.once("message", (message: ToWorker) => {
  if (message.type !== "load") process.exit();
  load(message).catch((error: unknown) => {
    send({ type: "failed", message: error instanceof Error ? error.message : String(error) });
  });
});
// The parent process has ended.
process.once("disconnect", () => process.exit());
// Ctrl-C in a terminal reaches all processes, but `gatewright dev` decides when a worker ends.
process.on("SIGINT", () => {});
