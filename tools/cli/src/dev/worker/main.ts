/**
 * Process that runs the plugins of a configuration file for `gatewright dev`. Each reload needs a new process, because
 * Node.js can't re-import a module.
 */
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { close as closeDebugger, open as openDebugger } from "node:inspector";
import { registerHooks } from "node:module";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { ClusterConnection, Logger, ServerOptions, Webhooks } from "@gatewright/core";
import { loadWebhooks } from "@gatewright/core/config";
import { handleUncaughtErrors, onPluginCode, silentLogger } from "@gatewright/core/diagnostics";
import { createLogger } from "@gatewright/core/logger";
import { createDedicatedWebhooks } from "@gatewright/core/review";
import { recordReviews } from "@gatewright/inspector";
import { connectCluster } from "@gatewright/kubernetes";
import { getNamespaceSelectors, type InspectedConfigFile, inspectConfigFile } from "@gatewright/server/config";
import Koa from "koa";
import { getServerIdentity } from "../../arguments/cluster.ts";
import { configLoaders, findTsconfig, registerTsxForDebugging } from "../../arguments/config-loaders.ts";
import type { PluginRead } from "../missing-resources.ts";
import { startCrdWebhook } from "./keep-conversion-url.ts";
import { withoutDuplicates } from "./log.ts";
import type { FromWorker, LoadMessage, PreparedCluster, ReplayMessage, ToWorker } from "./messages.ts";
import { withoutReconcile } from "./without-reconcile.ts";

/** What `gatewright dev` uses instead of the settings in the configuration file. */
interface DevSettings {
  readonly cluster: PreparedCluster["cluster"];
  readonly isLocalCluster: boolean;
  readonly log: Logger;
}

const send = (message: FromWorker): void => void process.send?.(message);

/** Tells the parent process to watch a file of the project. */
function reportFile(url: string): void {
  if (url.startsWith("file:") && !url.includes("/node_modules/")) send({ type: "file", path: fileURLToPath(url) });
}

// Report files when they are resolved rather than loaded, because tsx loads CommonJS files without Node's `load` hook.
registerHooks({
  resolve(specifier, context, next) {
    try {
      const resolved = next(specifier, context);
      reportFile(resolved.url);
      return resolved;
    } catch (error) {
      // Watch a missing file too, so that creating it triggers a reload.
      reportFile((error as { url?: string }).url ?? "");
      throw error;
    }
  },
});

/** Loads the plugins and serves them. Then reports `ready`, and handles the commands of the parent process. */
async function load(message: LoadMessage): Promise<void> {
  const { config, isLocalCluster, secretPath } = message;
  onPluginCode((plugin) => send({ type: "loading", plugin }));
  const tsconfig = findTsconfig(config);
  if (tsconfig !== undefined) {
    send({ type: "file", path: tsconfig });
    await registerTsxForDebugging(tsconfig);
  }
  const inspected = await loadConfig(message);
  const { file } = inspected;
  const { webhooks: selected, skippedPlugins } = isLocalCluster
    ? { webhooks: inspected.options.webhooks, skippedPlugins: [] }
    : withoutReconcile(inspected.options.webhooks);
  const options = { ...inspected.options, webhooks: selected };
  const logger = createLogger("warn");
  handleUncaughtErrors(logger, () => process.exit(1));
  const requirements = { server: getServerIdentity(file), reads: await listReads(options) };
  send({ type: "prepare", requirements });
  // The next message is `prepared`. If the preparation fails, the parent process kills this one instead.
  const [{ cluster, missing }] = (await once(process, "message")) as [PreparedCluster];
  const log = withoutDuplicates(logger, missing);
  const webhooks = await startWebhooks({ ...inspected, options }, { cluster, isLocalCluster, log });
  onPluginCode(undefined);
  const { endpoints, conversions } = webhooks;
  const crdWebhook = isLocalCluster && conversions.length > 0 ? await startCrdWebhook() : undefined;
  const server = await listen(webhooks, crdWebhook, options, secretPath);
  process.on("message", (command: ToWorker) => {
    if (command.type === "debug") openDebugger(command.port, "127.0.0.1");
    if (command.type === "replay") void replay(webhooks, command);
    if (command.type === "close") void shutDown(server, webhooks);
  });
  const { port } = server.address() as AddressInfo;
  const ownEndpoints = crdWebhook?.endpoints ?? [];
  send({ type: "ready", requirements, port, endpoints, ownEndpoints, conversions, skippedPlugins });
}

async function loadConfig({ config, skip, service, cwd }: LoadMessage): Promise<InspectedConfigFile> {
  const inspected = await inspectConfigFile(config, { ...configLoaders, env: process.env, skip });
  if (service === undefined) return inspected;
  const { isUrl, replaceServices } = await import("../../services/replace-services.ts");
  // Watch a missing mock too, so that creating it triggers a reload.
  for (const [, target] of service) if (!isUrl(target)) send({ type: "file", path: resolve(cwd, target) });
  return replaceServices(inspected, service, cwd);
}

/** Sets up the plugins, and sends each of their reviews to the parent process. */
function startWebhooks(
  { file, options }: InspectedConfigFile,
  { cluster, isLocalCluster, log }: DevSettings,
): Promise<Webhooks> {
  const devOptions: Parameters<typeof createDedicatedWebhooks>[0] = {
    ...pickDefined(options, ["maxRequestBytes", "aroundReview", "aroundHandler", "aroundClusterCall"]),
    webhooks: options.webhooks,
    // Keep running if every plugin is skipped, because a reload may add another one.
    mayBeEmpty: true,
    conversions: options.conversions ?? [],
    otherNamespaceSelectors: getNamespaceSelectors(file),
    log,
    watchdog: options.watchdog ?? true,
  };
  if (options.cluster !== undefined) devOptions.cluster = () => connect(cluster, file);
  if (isLocalCluster) {
    devOptions.leaderElection = { namespace: getServerIdentity(file).namespace, ...options.leaderElection };
  }
  // Don't write Events to a shared cluster.
  if (isLocalCluster && options.events === true) devOptions.events = true;
  return createDedicatedWebhooks(recordReviews(devOptions, (review) => send({ type: "review", review })));
}

function pickDefined<T, Key extends keyof T>(object: T, keys: readonly Key[]): Pick<T, Key> {
  const entries = keys.filter((key) => object[key] !== undefined).map((key) => [key, object[key]]);
  return Object.fromEntries(entries);
}

/** Serves the webhooks under `secretPath`, on a free loopback port. */
async function listen(
  webhooks: Webhooks,
  crdWebhook: Webhooks | undefined,
  { middleware = [] }: ServerOptions,
  secretPath: string,
): Promise<Server> {
  const app = new Koa();
  for (const handler of [...middleware, webhooks.koaMiddleware]) app.use(handler as Koa.Middleware);
  const handle = app.callback();
  const server = createServer((request, response) => {
    const { url = "" } = request;
    if (!url.startsWith(secretPath)) return void response.writeHead(404).end();
    // The API server drops a trailing slash, so the path `/` arrives as the secret alone.
    request.url = url.slice(secretPath.length).replace(/^\/?/, "/");
    const [path] = request.url.split("?");
    if (crdWebhook?.endpoints.some((endpoint) => endpoint.path === path)) crdWebhook.nodeHandler(request, response);
    else void handle(request, response);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return server;
}

async function replay(webhooks: Webhooks, { path, request }: ReplayMessage): Promise<void> {
  try {
    await webhooks.review(path, request);
  } catch (error) {
    send({ type: "replayFailed", id: `${path}/${request.uid}`, message: (error as Error).message });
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

async function listReads({ webhooks }: ServerOptions): Promise<PluginRead[]> {
  const mayBeEmpty = true;
  const loaded = await loadWebhooks(webhooks, silentLogger, mayBeEmpty);
  return loaded
    .flatMap(({ plugins }) => plugins)
    .flatMap(({ name, access }) =>
      [...access.reads.values()].map(({ resource, optional = false }) => ({ plugin: name, resource, optional })),
    );
}

/**
 * Connects the plugins to the cluster of `gatewright dev`, with the server's namespace as the default.
 *
 * @throws Error if the kubeconfig now selects another cluster
 */
async function connect(
  { url, ...options }: PreparedCluster["cluster"],
  file: InspectedConfigFile["file"],
): Promise<ClusterConnection> {
  const connection = await connectCluster({ ...options, ...pickDefined(file.cluster ?? {}, ["timeoutMs"]) });
  if (connection.url === url) return { ...connection, namespace: getServerIdentity(file).namespace };
  await connection.close();
  throw new Error(
    `the kubeconfig's current context is now ${connection.url}, but the webhooks are registered in ${url}: ` +
      "switch back, or restart gatewright dev",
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
// Ignore Ctrl-C and a closed terminal, which reach the whole process group, so that the parent decides when to exit.
for (const signal of ["SIGINT", "SIGHUP"]) process.on(signal, () => {});
