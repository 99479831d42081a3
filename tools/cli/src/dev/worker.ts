/**
 * Process that runs the plugins of a configuration file for `gatewright dev`. Each reload needs a new process, because
 * Node.js can't re-import a module.
 */
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { close as closeDebugger, open as openDebugger } from "node:inspector";
import { registerHooks } from "node:module";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import {
  type ClusterConnection,
  definePlugin,
  type Logger,
  type Plugin,
  type ServerOptions,
  type Webhooks,
} from "@gatewright/core";
import { loadWebhooks } from "@gatewright/core/config";
import { createLogger, handleUncaughtErrors, onPluginCode, silentLogger } from "@gatewright/core/diagnostics";
import { createDedicatedWebhooks } from "@gatewright/core/review";
import { recordReviews } from "@gatewright/inspector";
import { connectCluster } from "@gatewright/kubernetes";
import Koa from "koa";
import { getNamespaceSelectors, inspectConfigFile, type InspectedConfigFile } from "@gatewright/server/config";
import { getServerIdentity, type ServerIdentity } from "../arguments/cluster.ts";
import type { PluginRead } from "./missing-resources.ts";
import { withoutDuplicates } from "./worker-log.ts";
import type { FromWorker, LoadMessage, PreparedCluster, ToWorker } from "./worker-messages.ts";

const send = (message: FromWorker): void => void process.send?.(message);

// Report the project's imported files, so that the parent process can watch them.
registerHooks({
  resolve(specifier, context, next) {
    try {
      return next(specifier, context);
    } catch (error) {
      // Watch a missing file too, so that creating it triggers a reload.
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
  const inspected = await inspectConfigFile(config, {
    importPlugin: (name) => import(name),
    env: process.env,
    skip,
  });
  const { file, options } = inspected;
  const logger = createLogger("warn");
  handleUncaughtErrors(logger, () => process.exit(1));
  const requirements = { server: getServerIdentity(file), reads: await listReads(options) };
  send({ type: "prepare", requirements });
  const [{ cluster, missing }] = (await once(process, "message")) as [PreparedCluster];
  const log = withoutDuplicates(logger, missing);
  const webhooks = await startWebhooks(inspected, { cluster, reconciles, log });
  onPluginCode(undefined);
  const server = await listen(webhooks, options, secretPath);
  process.on("message", (command: ToWorker) => {
    if (command.type === "debug") openDebugger(command.port, "127.0.0.1");
    if (command.type === "review") void replay(webhooks, command);
    if (command.type === "close") void shutDown(server, webhooks);
  });
  const { port } = server.address() as AddressInfo;
  send({ type: "ready", requirements, port, endpoints: webhooks.endpoints, conversions: webhooks.conversions });
}

/** Sets up the plugins, and sends each of their reviews to the parent process. */
function startWebhooks(
  { file, options }: InspectedConfigFile,
  { cluster, reconciles, log }: { cluster: PreparedCluster["cluster"]; reconciles: boolean; log: Logger },
): Promise<Webhooks> {
  const devOptions: Parameters<typeof createDedicatedWebhooks>[0] = {
    ...pickDefined(options, [
      "leaderElection",
      "maxRequestBytes",
      "aroundReview",
      "aroundHandler",
      "aroundClusterCall",
    ]),
    webhooks: reconciles ? options.webhooks : withoutReconcile(options.webhooks),
    conversions: options.conversions ?? [],
    otherNamespaceSelectors: getNamespaceSelectors(file),
    log,
    watchdog: options.watchdog ?? true,
  };
  if (options.cluster !== undefined) devOptions.cluster = () => connect(cluster, getServerIdentity(file));
  // Don't write Events to a shared cluster.
  if (reconciles && options.events === true) devOptions.events = true;
  return createDedicatedWebhooks(recordReviews(devOptions, (review) => send({ type: "review", review })));
}

function pickDefined<T, Key extends keyof T>(object: T, keys: readonly Key[]): Pick<T, Key> {
  const entries = keys.filter((key) => object[key] !== undefined).map((key) => [key, object[key]]);
  return Object.fromEntries(entries);
}

/** Serves the webhooks under `secretPath`, on a free loopback port. */
async function listen(webhooks: Webhooks, { middleware = [] }: ServerOptions, secretPath: string): Promise<Server> {
  const app = new Koa();
  for (const handler of [...middleware, webhooks.koaMiddleware]) app.use(handler);
  const handle = app.callback();
  const server = createServer((request, response) => {
    const { url = "" } = request;
    if (!url.startsWith(`${secretPath}/`)) return void response.writeHead(404).end();
    request.url = url.slice(secretPath.length);
    void handle(request, response);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return server;
}

async function replay(webhooks: Webhooks, { path, request }: Extract<ToWorker, { type: "review" }>): Promise<void> {
  try {
    await webhooks.review(path, request);
  } catch (error) {
    send({ type: "rejected", id: `${path}/${request.uid}`, message: (error as Error).message });
  }
}

async function shutDown(server: Server, webhooks: Webhooks): Promise<void> {
  closeDebugger();
  server.close();
  server.closeIdleConnections();
  await once(server, "close");
  await webhooks.close();
  process.exit();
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
// Don't outlive the parent process.
process.once("disconnect", () => process.exit());
// Ignore Ctrl-C, which reaches the whole process group, so that the parent controls when a worker exits.
process.on("SIGINT", () => {});
