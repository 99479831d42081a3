import { Registry } from "@prometheus-io/client";
import { type Logger, silentLogger } from "../diagnostics/logger.ts";
import { assertSupportedNode } from "../diagnostics/node-version.ts";
import { type ClusterSource, openCluster } from "../features/cluster/open-cluster.ts";
import { createScopedCluster } from "../features/cluster/scoped-cluster.ts";
import { guardPlugin } from "../features/guards/guard-plugin.ts";
import { getWatchdog, startWatchdog } from "../features/guards/watchdog.ts";
import type { LeaderElectionOptions } from "../features/reconcile/leader-election.ts";
import { startControllers } from "../features/reconcile/manager.ts";
import { checkReconcileOptIn } from "../features/reconcile/opt-in.ts";
import type { ServiceOpener } from "../features/services/open-services.ts";
import { addExceptionMetrics } from "../features/telemetry/exception-metrics.ts";
import type { PolicyRule } from "../k8s/resource.ts";
import type { HandlerObserver } from "../review/handler/review-scope.ts";
import { createReviewers, type Reviewer } from "../review/reviewer.ts";
import { loadWebhooks } from "../webhook/load-webhooks.ts";
import type { LoadedPlugin, LoadedWebhook } from "../webhook/loaded-plugin.ts";
import type { WebhookOptions } from "../webhook/options.ts";
import { getNamespacedPolicyRules, getPolicyRules } from "../webhook/rbac.ts";
import type { RunningPlugin, RunningWebhook, SecretGuard } from "../webhook/running-plugin.ts";
import { needsNamespaceLabels } from "../webhook/template-mutators.ts";
import { addPipelineLayers } from "./compose-layers.ts";
import type { ServerOptions } from "./options.ts";
import { closePlugins, type PluginStates, setUpPlugins } from "./plugin-lifecycle.ts";
import { createReadiness } from "./plugin-readiness.ts";

/**
 * The started plugins of all webhooks, without an HTTP server. A review passes only through one of the `reviewers`.
 * Don't implement this type: most of its members are internal. Call `createPipeline` instead.
 */
export interface Pipeline {
  /** The webhooks with their started plugins. @internal */
  readonly webhooks: readonly RunningWebhook[];
  /** The reviewer for each phase of each webhook. The key is the `path` of the phase's endpoint. @internal */
  readonly reviewers: ReadonlyMap<string, Reviewer>;
  /** The namespace of the connection in `cluster`. Undefined if the pipeline started without a connection. @internal */
  readonly namespace: string | undefined;
  /** RBAC rules that the plugins need. @internal */
  readonly policyRules: readonly PolicyRule[];
  /**
   * More RBAC rules, for a Role in each of these namespaces. The key of the server's own namespace is empty.
   * @internal
   */
  readonly namespacedPolicyRules: ReadonlyMap<string, readonly PolicyRule[]>;
  /** Resources that a plugin reads with `optional: true`. @internal */
  readonly optionalResources: readonly string[];
  /**
   * Returns the names of the plugins that are not ready. A plugin that does not respond within 0.9 s is not ready. If
   * the caches of a plugin's `reads` are stale, the resources follow the plugin's name:
   * `quota (cannot watch v1/namespaces)`.
   *
   * @param options - with `ignoreUnserved`, a custom or aggregated resource that the API server can't serve is
   *   tolerated even if its cache has never worked
   * @internal
   */
  unready(options?: { ignoreUnserved: boolean }): Promise<string[]>;
  /**
   * Returns the enforced plugins that can't read in another namespace yet, which `unready` tolerates:
   * `quota (needs a Role for v1/configmaps in team-a)`.
   * @internal
   */
  listMissingRoles(): string[];
  /** Returns the names of the plugins that haven't recovered from a termination by the watchdog. @internal */
  deadlocked(): string[];
  /** The metrics of the plugins, of their calls to the cluster, and of reconciling. @internal */
  readonly registry: Registry;
  /**
   * Reconciles all objects until no work is left, without a Lease. Use it in tests, with a pipeline that was created
   * with `reconcile: false`. The method does not wait for `requeueAfterSeconds`.
   *
   * @throws the first error of a plugin's `reconcile.handle`; Error if an object is reconciled more than 100 times.
   * @internal
   */
  reconcile(): Promise<void>;
  /** Stops reconciling and releases the Leases, so that another server can take over. Reviews continue. @internal */
  stopReconciling(): Promise<void>;
  /** Stops reconciling and closes each plugin once, in reverse order. Errors of plugins are logged. */
  close(): Promise<void>;
}

/** Only `webhooks` is required. Plugins that read or write objects also need `cluster`. */
export interface PipelineOptions {
  webhooks: Readonly<Record<string, WebhookOptions>>;
  /**
   * Connection to the cluster, or a function that creates a connection. Plugins with `reads`, `writes` or `reconcile`
   * need it. The function is called only if a plugin needs the cluster, and the created connection is closed after the
   * plugins. A connection that you created stays open.
   *
   * @default none
   */
  cluster?: ClusterSource | undefined;
  /**
   * Whether plugins with `reconcile` run automatically while this server holds their Leases.
   * @default true
   */
  reconcile?: boolean;
  /** Namespace and identity for the Leases. With a kubeconfig, `reconcile` handlers run only if `namespace` is set. */
  leaderElection?: LeaderElectionOptions | undefined;
  /** @default silentLogger */
  log?: Logger;
}

/** What the program that runs a pipeline adds to it: a server, the tester or the CLI. @internal */
export interface PipelineHost {
  /** As in the options of `createServer`. */
  readonly otherNamespaceSelectors?: ServerOptions["otherNamespaceSelectors"] | undefined;
  /** Starts the watchdog. One that is already running is always used. */
  readonly watchdog?: boolean | undefined;
  /** Plugins with `reconcile` get their Leases when this promise resolves. */
  readonly started?: Promise<void>;
  readonly observer?: HandlerObserver;
  readonly server?: HostServer;
}

/** What only a server adds. Its plugins also fail for a request that they select only in another API version. @internal */
export interface HostServer {
  readonly mayBeEmpty?: boolean | undefined;
  readonly aroundClusterCall?: ServerOptions["aroundClusterCall"] | undefined;
  readonly registry: Registry;
  readonly registersWebhooks: boolean;
  /**
   * Resources that this server converts, such as `example.com/widgets`. Their caches do not count for `unready`,
   * because the API server can fill them only through a ready server.
   */
  readonly convertedResources: readonly string[];
  createSecretGuard(plugin: LoadedPlugin): SecretGuard;
}

/**
 * Starts the plugins of all webhooks and returns a `Pipeline`. The pipeline reviews admission requests like a server,
 * but without TLS and HTTP.
 *
 * @throws ConfigurationError before any plugin is set up.
 * @throws GatewrightError `GW_NODE_TOO_OLD` or `GW_CLUSTER_CONFIG`; `GW_PLUGIN_SETUP` after closing the plugins that
 *   were set up.
 */
export function createPipeline(options: PipelineOptions): Promise<Pipeline> {
  return startPipeline(options, {});
}

/** Implements `createPipeline`. @internal */
export async function startPipeline(options: PipelineOptions, host: PipelineHost): Promise<Pipeline> {
  assertSupportedNode();
  const { log = silentLogger } = options;
  const { observer = {}, started, server } = host;
  const { registry = new Registry(), convertedResources = [] } = server ?? {};
  const loaded = await loadWebhooks(options.webhooks, log, convertedResources.length > 0 || server?.mayBeEmpty);
  const guarded = mapPlugins(loaded, (plugin) => guardPlugin(plugin, observer, server?.createSecretGuard(plugin)));
  const openServices = await loadServiceClient(loaded, registry);
  const cluster = await openCluster(guarded, options.cluster, {
    log,
    registry,
    aroundCall: server?.aroundClusterCall,
    isConverted: (key) => convertedResources.includes(removeVersion(key)),
  });
  let reconcile: boolean;
  let states: PluginStates;
  try {
    // Check this first, because `setup` can write.
    reconcile = checkReconcileOptIn(guarded, cluster.backend?.connection, options, server?.registersWebhooks);
    states = await setUpPlugins(guarded, registry, host.otherNamespaceSelectors);
  } catch (error) {
    await cluster.close();
    throw error;
  }
  // The watchdog starts after `setup`, which may block the event loop for a long time.
  const stopWatchdog = host.watchdog ? startWatchdog(log) : undefined;
  const webhooks = mapPlugins(
    guarded,
    (plugin): RunningPlugin => ({
      ...plugin,
      state: states.get(plugin),
      openCluster: createScopedCluster(plugin.name, plugin.access, cluster.backend),
      connect: cluster.connect,
      services: openServices?.(plugin),
      watchdog: getWatchdog(plugin.log),
    }),
  );
  const plugins = webhooks.flatMap((webhook) => webhook.plugins);
  addExceptionMetrics(registry, plugins);
  const controllers = startControllers(plugins, cluster.backend, { ...options, reconcile, started, registry });
  const close = async (): Promise<void> => {
    await controllers.close();
    await closePlugins(states);
    for (const { services } of plugins) services?.close();
    await cluster.close();
    stopWatchdog?.();
  };
  // A connection from the caller has a namespace even if no plugin needs it. A function may not have been called.
  const connection = typeof options.cluster === "function" ? cluster.backend?.connection : options.cluster;
  const reviewers = createReviewers(webhooks, observer, server !== undefined);
  const isWatched = plugins.some(({ watchdog }) => watchdog !== undefined);
  let closing: Promise<void> | undefined;
  return {
    webhooks,
    reviewers: addPipelineLayers(reviewers, log, isWatched),
    namespace: connection?.namespace,
    registry,
    policyRules: getPolicyRules(plugins, options.cluster !== undefined, needsNamespaceLabels(webhooks)),
    namespacedPolicyRules: getNamespacedPolicyRules(plugins),
    optionalResources: plugins.flatMap(({ access }) =>
      [...access.reads.values()].filter(({ optional }) => optional).map(({ resource }) => resource),
    ),
    unready: createReadiness(plugins, cluster.getStaleReads),
    listMissingRoles: () =>
      plugins.flatMap(({ name, enforcement, access }) => {
        const reads = enforcement === "enforce" ? cluster.getPendingForeignReads(access) : [];
        return reads.length === 0 ? [] : `${name} (needs a Role for ${reads.join(", ")})`;
      }),
    deadlocked: () => plugins.filter(({ watchdog }) => watchdog?.isDeadlocked()).map(({ name }) => name),
    reconcile: controllers.reconcile,
    stopReconciling: controllers.close,
    close: () => (closing ??= close()),
  };
}

/** Imports the client only if a plugin declares a service, so that other servers don't pay for it. */
async function loadServiceClient(
  webhooks: readonly LoadedWebhook[],
  registry: Registry,
): Promise<ServiceOpener | undefined> {
  if (!webhooks.some(({ plugins }) => plugins.some(({ definition }) => definition.services?.length))) return undefined;
  const { createServiceOpener } = await import("../features/services/open-services.ts");
  return createServiceOpener(registry);
}

/** Turns `example.com/v1/widgets` into `example.com/widgets`. */
function removeVersion(resourceKey: string): string {
  return resourceKey.replace(/\/[^/]+\//, "/");
}

function mapPlugins<From extends LoadedPlugin, To extends LoadedPlugin>(
  webhooks: readonly LoadedWebhook<From>[],
  map: (plugin: From) => To,
): LoadedWebhook<To>[] {
  return webhooks.map((webhook) => ({ ...webhook, plugins: webhook.plugins.map(map) }));
}
