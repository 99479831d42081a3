import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import type { WebhookEndpoint } from "@gatewright/core";
import { createLogger } from "@gatewright/core/diagnostics";
import { type RecordedReview, ReviewStore, startInspector } from "@gatewright/inspector";
import { type WebhookConfiguration, webhookConfigurations } from "@gatewright/kubernetes";
import {
  checkCustomResources,
  findReachabilityError,
  reachabilityEndpoint,
  readConfigurations,
  removeConfigurations,
  writeConfigurations,
} from "@gatewright/kubernetes/registration";
import type { ServerIdentity } from "../arguments/cluster.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { createConversionRegistration } from "./register-conversions.ts";
import { checkTypes } from "./check-types.ts";
import { explainMatch } from "../inspect/explain-match.ts";
import { formatReview } from "./format-review.ts";
import { type Forwarder, forwardRequests } from "./forward-requests.ts";
import { findMissingReads, formatMissingReads, type PluginRead } from "./missing-resources.ts";
import { type DevCluster, type DevOptions, openUserCluster, startOwnCluster } from "./open-cluster.ts";
import { PluginRunner } from "./plugin-runner.ts";

const REPLAY_MS = 35_000;

/** Runs `gatewright dev` until Ctrl-C or SIGTERM. */
export async function runDev(terminal: Terminal, options: DevOptions): Promise<void> {
  const folder = resolve(terminal.cwd, ".gatewright");
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await writeFile(join(folder, ".gitignore"), "*\n");
  // Functions that close the parts in reverse order.
  const opened: (() => unknown)[] = [];
  let isStarted = false;
  try {
    const ended = Promise.race([once(process, "SIGINT"), once(process, "SIGTERM")]);
    const starting = start(terminal, options, folder, opened).then((text) => {
      isStarted = true;
      terminal.stdout.write(text);
    });
    // A signal also ends the start, which can take minutes for a download.
    await Promise.race([starting, ended]);
    await ended;
    terminal.stderr.write("\nclosing\n");
  } finally {
    for (const close of opened.toReversed()) {
      try {
        await close();
      } catch (error) {
        terminal.stderr.write(`${(error as Error).message}\n`);
      }
    }
  }
  // What is still starting ends with this process.
  if (!isStarted) process.exit();
}

async function start(
  terminal: Terminal,
  options: DevOptions,
  folder: string,
  opened: (() => unknown)[],
): Promise<string> {
  const print = (text: string) => void terminal.stdout.write(`${text}\n`);
  const store = new ReviewStore();
  const replays = new Map<string, PromiseWithResolvers<RecordedReview>>();
  const secretPath = `/${randomBytes(16).toString("hex")}`;
  let plugins: readonly string[] = [];
  let loadError: string | undefined;
  let loading: string | undefined;
  let checking = new AbortController();
  opened.push(() => checking.abort());
  let registered: WebhookConfiguration[] = [];
  let reads: readonly PluginRead[] = [];

  // The inspector is first, because its port shows whether another `gatewright dev` runs.
  const inspector = await startInspector({
    store,
    port: options.port,
    token: randomBytes(16).toString("hex"),
    getState: () => ({
      plugins,
      ...(loadError !== undefined && { loadError }),
      ...(loading !== undefined && { loading }),
    }),
    explain: (request) => explainMatch(cluster.connection, registered, request),
    replay(path, request) {
      const id = `${path}/${request.uid}`;
      const replay = Promise.withResolvers<RecordedReview>();
      runner.review({ path, request });
      replays.set(id, replay);
      const timer = setTimeout(replay.reject, REPLAY_MS, new Error("the plugins did not respond"));
      return replay.promise.finally(() => {
        clearTimeout(timer);
        replays.delete(id);
      });
    },
  }).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "EADDRINUSE") throw error;
    const message = `port ${options.port} is in use, perhaps by another gatewright dev: choose one with --port, or npm run dev -- --port 8401`;
    throw new CommandError(message, exitCodes.rejected);
  });
  opened.push(() => inspector.close());

  const isExternal = (options.kubeconfig ?? options.context) !== undefined;
  const cluster: DevCluster = await (isExternal ? openUserCluster : startOwnCluster)(terminal, folder, options);
  opened.push(() => cluster.close());
  const owner = cluster.isOwn ? undefined : `${cluster.name}/${cluster.name}`;
  const unregister = () => removeConfigurations(cluster.connection, cluster.name, owner);
  // This runs after the runner is closed, which could still register new plugins.
  opened.push(unregister);
  const converting = createConversionRegistration(cluster, print);
  opened.push(converting.close);

  const show = (review: RecordedReview): void => {
    if (replays.has(review.id)) return;
    store.add(review);
    terminal.stdout.write(formatReview(review, terminal.colours));
  };
  const printMissingReads = async () =>
    formatMissingReads(await findMissingReads(cluster.connection, reads)).forEach(print);
  const debugPort = options.inspect === true ? 9229 : options.inspect;
  const runner = new PluginRunner({
    config: resolve(terminal.cwd, options.config),
    skip: options.skip,
    prepare: async (requirements) => ({
      cluster: { ...(await cluster.prepare(requirements.server)), url: cluster.connection.url },
      missing: await findMissingReads(cluster.connection, requirements.reads),
    }),
    reconciles: cluster.isOwn,
    secretPath,
    debugPort,
    // For plugins that create their own client.
    env: { ...terminal.env, KUBECONFIG: cluster.options.kubeconfig ?? terminal.env["KUBECONFIG"] },
    rejected: (id, message) => replays.get(id)?.reject(new Error(message)),
    review(review) {
      const replay = replays.get(review.id);
      if (replay !== undefined) replay.resolve(review);
      else show(review);
    },
    loading(plugin, saved) {
      loading = plugin;
      inspector.stateChanged();
      const what = saved === undefined ? "" : `↻ ${relative(terminal.cwd, saved)} saved: `;
      print(`${what}still loading ${plugin}; this can take a while on a busy machine`);
    },
    async loaded({ endpoints, conversions, requirements }, saved) {
      const url = `https://${cluster.host}:${forwarder.port}${secretPath}`;
      await converting.update(conversions, url, forwarder.ca);
      registered = await register(
        cluster,
        requirements.server,
        url,
        forwarder.ca,
        // At a breakpoint, the API server waits as long as it can.
        debugPort === undefined ? endpoints : endpoints.map((endpoint) => ({ ...endpoint, timeoutSeconds: 30 })),
      );
      loadError = loading = undefined;
      plugins = [...new Set(endpoints.flatMap((endpoint) => endpoint.plugins))];
      inspector.stateChanged();
      checking.abort();
      checking = new AbortController();
      void checkTypes(terminal.cwd, checking.signal).then((errors) => errors.forEach(print));
      const count = `${plugins.length} ${plugins.length === 1 ? "plugin runs" : "plugins run"}`;
      print(saved === undefined ? count : `↻ ${relative(terminal.cwd, saved)} saved: ${count}`);
      reads = requirements.reads;
      // At startup, `--sample` can still install the CRDs.
      if (saved !== undefined) await printMissingReads();
      const optional = reads.filter((read) => read.optional).map(({ resource }) => resource);
      await checkCustomResources(endpoints, cluster.connection, createLogger("warn"), optional);
    },
    crashed(reason) {
      loadError = `the plugin process exited (${reason}); restarting it`;
      inspector.stateChanged();
      print(`✕ ${loadError}`);
      for (const replay of replays.values()) replay.reject(new Error(loadError));
    },
    failed(message) {
      loadError = message;
      loading = undefined;
      inspector.stateChanged();
      // The error can be in another file than the saved one.
      const rest = plugins.length > 0 ? "; the previous version is still active" : "";
      print(`✕ the plugins failed to load${rest}\n${message}`);
    },
  });
  opened.push(() => runner.close());
  const forwarder: Forwarder = await forwardRequests(
    folder,
    {
      host: cluster.isOwn ? "127.0.0.1" : "0.0.0.0",
      hosts: [...new Set(["localhost", "127.0.0.1", cluster.host])],
      secretPath,
    },
    (path) => runner.getPort(path),
  );
  opened.push(() => forwarder.close());
  // A previous process was possibly killed, and its address no longer responds.
  await unregister();
  await runner.load();
  if (registered.length > 0) await expectCalls(cluster, forwarder);
  await cluster.createSamples?.();
  await printMissingReads();
  const kubectl = cluster.exportCommand ? `\nIn another terminal:  ${cluster.exportCommand}` : "";
  return `${cluster.description}${kubectl}\nInspector: ${inspector.url}\n`;
}

async function register(
  { connection, name, isOwn, limit }: DevCluster,
  server: ServerIdentity,
  url: string,
  ca: string,
  endpoints: readonly WebhookEndpoint[],
): Promise<WebhookConfiguration[]> {
  const desired = webhookConfigurations([...limit(endpoints), reachabilityEndpoint(name)], {
    name,
    // In a shared cluster, the configurations must not claim to belong to the real installation.
    deployment: isOwn ? server.name : name,
    namespace: isOwn ? server.namespace : name,
    caBundle: ca,
    clientConfig: { url },
  });
  const live = await readConfigurations(connection, name);
  await writeConfigurations(connection, desired, live);
  return desired;
}

/** @throws CommandError with advice if the API server cannot call this machine */
async function expectCalls({ connection, name, host }: DevCluster, { port }: Forwarder): Promise<void> {
  const webhook = [{ name: "reachable.gatewright.dev" }];
  const reason = await findReachabilityError(connection, { name, namespace: "kube-system" }, webhook);
  if (reason === undefined) return;
  const advice = [
    `the API server cannot call https://${host}:${port}: ${reason}`,
    "Use --host to set an address at which the API server can reach this machine:",
    "  kind, k3d     the gateway of the Docker network: docker network inspect kind",
    "  minikube      host.minikube.internal, as in: minikube ssh 'getent hosts host.minikube.internal'",
    "  a remote one  an address in its network, or run gatewright dev without --context",
  ];
  throw new CommandError(advice.join("\n"), exitCodes.rejected);
}
