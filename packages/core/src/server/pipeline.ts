import { Gauge, Registry } from "@prometheus-io/client";
import { GatewrightError } from "../diagnostics/errors.ts";
import { describeError, formatCause } from "../diagnostics/format-cause.ts";
import { type Logger, silentLogger } from "../diagnostics/logger.ts";
import { assertSupportedNode } from "../diagnostics/node-version.ts";
import { withSafeMessage } from "../diagnostics/redact-error.ts";
import { watchPluginCode } from "../diagnostics/watch-code.ts";
import type { AroundClusterCall } from "../features/cluster/call-metrics.ts";
import { type ClusterSource, openCluster } from "../features/cluster/open-cluster.ts";
import { createCodeRunner } from "../features/guards/code-runner.ts";
import { getWatchdog, startWatchdog } from "../features/guards/watchdog.ts";
import type { LeaderElectionOptions } from "../features/reconcile/leader-election.ts";
import { startControllers } from "../features/reconcile/manager.ts";
import { checkReconcileOptIn } from "../features/reconcile/opt-in.ts";
import { createPluginMetrics } from "../features/telemetry/plugin-metrics.ts";
import type { LabelSelector } from "../k8s/label-selector.ts";
import type { PolicyRule } from "../k8s/resource.ts";
import type { DeclaredRead } from "../plugin/cluster.ts";
import type { HandlerObserver } from "../review/review-scope.ts";
import { createReviewers, type Reviewer } from "../review/reviewer.ts";
import { loadWebhooks } from "../webhook/load-webhooks.ts";
import { type LoadedPlugin, type LoadedWebhook, toLoggableError } from "../webhook/loaded-plugin.ts";
import type { WebhookOptions } from "../webhook/options.ts";
import { getNamespacedPolicyRules, getPolicyRules } from "../webhook/rbac.ts";
import { needsNamespaceLabels } from "../webhook/template-mutators.ts";
import { composeLayers, type ServerLayerOptions } from "./compose-layers.ts";
import { createReadiness } from "./plugin-readiness.ts";

/**
 * The started plugins of all webhooks, without an HTTP server. A review passes only through one of the `reviewers`.
 * Don't implement this type: most of its members are internal. Call `createPipeline` instead.
 */
export interface Pipeline {
  /** The webhooks with their started plugins. @internal */
  readonly webhooks: readonly LoadedWebhook[];
  /** The reviewer for each phase of each webhook. The key is the `path` of the phase's endpoint. @internal */
  readonly reviewers: ReadonlyMap<string, Reviewer>;
  /** Returns `reviewers` with the additional layers of a server, such as its metrics. @internal */
  withServerLayers(server: ServerLayerOptions): ReadonlyMap<string, Reviewer>;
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
  /** As in the options of `createServer`. @internal */
  otherNamespaceSelectors?: Readonly<Record<string, LabelSelector>> | undefined;
  /** As in the options of `createServer`. @internal */
  mayBeEmpty?: boolean | undefined;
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
  /**
   * Plugins with `reconcile` get their Leases when this promise resolves.
   * @default immediately
   * @internal
   */
  started?: Promise<void> | undefined;
  /** Namespace and identity for the Leases. With a kubeconfig, `reconcile` handlers run only if `namespace` is set. */
  leaderElection?: LeaderElectionOptions | undefined;
  /** Whether the server has a `registration`. @default false @internal */
  registersWebhooks?: boolean;
  /**
   * Resources that this server converts, such as `example.com/widgets`. Their caches do not count for `unready`,
   * because the API server can fill them only through a ready server.
   * @default none
   * @internal
   */
  convertedResources?: readonly string[] | undefined;
  /**
   * Starts the watchdog, as the option of `createServer` does. One that is already running is always used.
   * @default false
   * @internal
   */
  watchdog?: boolean | undefined;
  /**
   * Whether a plugin fails for a request that it selects only in another API version, so that `failurePolicy` applies.
   * @default false, which allows the request like any other that no plugin selects
   * @internal
   */
  failOnVersionMismatch?: boolean;
  /** @default silentLogger */
  log?: Logger;
  /** @default none @internal */
  observer?: HandlerObserver;
  /** @default none @internal */
  aroundClusterCall?: AroundClusterCall | undefined;
  /** Adds a `secretGuard` to a plugin. @default errors are never redacted @internal */
  guardSecrets?: (plugin: LoadedPlugin) => LoadedPlugin;
  /** Registry for the metrics. @default a new one @internal */
  registry?: Registry;
}

/**
 * Starts the plugins of all webhooks and returns a `Pipeline`. The pipeline reviews admission requests like a server,
 * but without TLS and HTTP. Servers and tests use this function.
 *
 * @throws ConfigurationError before any plugin is set up.
 * @throws GatewrightError `GW_NODE_TOO_OLD` or `GW_CLUSTER_CONFIG`; `GW_PLUGIN_SETUP` after closing the plugins that
 *   were set up.
 */
export async function createPipeline(options: PipelineOptions): Promise<Pipeline> {
  assertSupportedNode();
  const { log = silentLogger, observer = {}, registry = new Registry(), convertedResources = [] } = options;
  const hasConversions = convertedResources.length > 0;
  const hasCluster = options.cluster !== undefined;
  const loaded = await loadWebhooks(options.webhooks, log, hasConversions || options.mayBeEmpty);
  const withRunners = mapPlugins(loaded, (plugin) =>
    withCodeRunner(options.guardSecrets?.(plugin) ?? plugin, observer),
  );
  const cluster = await openCluster(withRunners, options.cluster, {
    log,
    registry,
    aroundCall: options.aroundClusterCall,
    isConverted: (key) => convertedResources.includes(removeVersion(key)),
  });
  const connected = mapPlugins(withRunners, cluster.connectPlugin);
  let reconcile: boolean;
  let withState: LoadedWebhook[];
  try {
    // Check this first, because `setup` can write.
    reconcile = checkReconcileOptIn(
      connected.flatMap((webhook) => webhook.plugins),
      cluster.backend?.connection,
      options,
    );
    withState = await setUpPlugins(connected, registry, options);
  } catch (error) {
    await cluster.close();
    throw error;
  }
  // The watchdog starts after `setup`, which may block the event loop for a long time.
  const stopWatchdog = options.watchdog ? startWatchdog(log) : undefined;
  const webhooks = mapPlugins(withState, attachWatchdog);
  const plugins = webhooks.flatMap((webhook) => webhook.plugins);
  addExceptionMetrics(registry, plugins);
  const controllers = startControllers(plugins, cluster.backend, { ...options, reconcile, registry });
  const close = async (): Promise<void> => {
    await controllers.close();
    await closePlugins(plugins);
    await cluster.close();
    stopWatchdog?.();
  };
  // A connection from the caller has a namespace even if no plugin needs it. A function may not have been called.
  const connection = typeof options.cluster === "function" ? cluster.backend?.connection : options.cluster;
  const reviewers = createReviewers(webhooks, observer, cluster.backend?.connection, options.failOnVersionMismatch);
  const isWatched = plugins.some(({ watchdog }) => watchdog !== undefined);
  let closing: Promise<void> | undefined;
  return {
    webhooks,
    reviewers: composeLayers(reviewers, { log, isWatched }),
    withServerLayers: (server) => composeLayers(reviewers, { log, isWatched, server }),
    namespace: connection?.namespace,
    registry,
    policyRules: getPolicyRules(plugins, hasCluster, needsNamespaceLabels(webhooks)),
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

/** Turns `example.com/v1/widgets` into `example.com/widgets`. */
function removeVersion(resourceKey: string): string {
  return resourceKey.replace(/\/[^/]+\//, "/");
}

function mapPlugins(webhooks: readonly LoadedWebhook[], map: (plugin: LoadedPlugin) => LoadedPlugin): LoadedWebhook[] {
  return webhooks.map((webhook) => ({ ...webhook, plugins: webhook.plugins.map(map) }));
}

/** Returns a copy of a plugin whose uncaught errors are attributed to it, including those of its `reads` functions. */
function withCodeRunner(plugin: LoadedPlugin, observer: HandlerObserver): LoadedPlugin {
  const run = createCodeRunner(plugin.name, plugin.log, observer.createErrorHandler?.(plugin));
  const reads = new Map<string, DeclaredRead>();
  for (const [resource, read] of plugin.access.reads) {
    reads.set(resource, { ...read, keep: (object) => run(() => read.keep(object)) });
  }
  return { ...plugin, run, access: { ...plugin.access, reads } };
}

function attachWatchdog(plugin: LoadedPlugin): LoadedPlugin {
  const watchdog = getWatchdog(plugin.log);
  return { ...plugin, watchdog, openCluster: (scope) => plugin.openCluster({ watchdog, ...scope }) };
}

/** Adds a gauge with the expiry of each exception. Expired exceptions are left out. */
function addExceptionMetrics(registry: Registry, plugins: readonly LoadedPlugin[]): void {
  new Gauge({
    name: "gatewright_exception_expiry_timestamp_seconds",
    help: "Expiry of a plugin's exception, in Unix time",
    labelNames: ["webhook", "plugin", "exception"],
    registers: [registry],
    collect() {
      this.reset();
      for (const { webhook, name: plugin, exceptions } of plugins) {
        // Go backwards, so that among exceptions with the same labels, the first one wins. It expires last.
        for (const { namespace, name, endsAt } of exceptions.toReversed()) {
          const labels = { webhook, plugin, exception: `${namespace}/${name}` };
          if (endsAt > Date.now()) this.set(labels, endsAt / 1000);
        }
      }
    },
  });
}

/** Calls each plugin's `setup` in turn. Returns copies of the webhooks whose plugins have their `state`. */
async function setUpPlugins(
  webhooks: readonly LoadedWebhook[],
  registry: Registry,
  { otherNamespaceSelectors }: PipelineOptions,
): Promise<LoadedWebhook[]> {
  const ownSelectors = Object.fromEntries(
    webhooks.flatMap(({ name, registration: { namespaceSelector } }) =>
      namespaceSelector === undefined ? [] : [[name, namespaceSelector]],
    ),
  );
  const namespaceSelectors = { ...otherNamespaceSelectors, ...ownSelectors };
  const started: LoadedWebhook[] = [];
  try {
    for (const webhook of webhooks) {
      const plugins: LoadedPlugin[] = [];
      // Add the webhook before its plugins, so that the ones that are already set up get closed after a failure.
      started.push({ ...webhook, plugins });
      for (const plugin of webhook.plugins) plugins.push(await setUpPlugin(plugin, registry, namespaceSelectors));
    }
    return started;
  } catch (error) {
    await closePlugins(started.flatMap((webhook) => webhook.plugins));
    throw error;
  }
}

const SLOW_SETUP_MS = 10_000;

async function setUpPlugin(
  plugin: LoadedPlugin,
  registry: Registry,
  namespaceSelectors: Readonly<Record<string, LabelSelector>>,
): Promise<LoadedPlugin> {
  const { name, config, definition, webhook } = plugin;
  const log = plugin.secretGuard?.setupLog ?? plugin.log;
  const slowWarningTimer = setTimeout(
    () => log.warn(`setup() is still running after ${SLOW_SETUP_MS / 1_000} s; startup is blocked until it finishes`),
    SLOW_SETUP_MS,
  );
  try {
    const metrics = createPluginMetrics(registry, plugin);
    const context = { config, log, webhook, enforcement: plugin.enforcement, namespaceSelectors, metrics };
    const state: unknown = await watchPluginCode(name, () => plugin.run(() => definition.setup?.(context)));
    return { ...plugin, state };
  } catch (cause) {
    const message = `plugin "${name}" failed in setup(): ${describeError(cause)}`;
    throw new GatewrightError("GW_PLUGIN_SETUP", message, { cause });
  } finally {
    clearTimeout(slowWarningTimer);
  }
}

/** Timeout for each plugin's `close`. `gatewright manifests` adds the same time to `terminationGracePeriodSeconds`. */
const CLOSE_TIMEOUT_MS = 10_000;

async function closePlugins(plugins: readonly LoadedPlugin[]): Promise<void> {
  for (const plugin of plugins.toReversed()) {
    const { definition, state, run } = plugin;
    const timeout = Promise.withResolvers<never>();
    const timer = setTimeout(
      timeout.reject,
      CLOSE_TIMEOUT_MS,
      withSafeMessage(new Error(`timed out after ${CLOSE_TIMEOUT_MS} ms`)),
    ).unref();
    try {
      await Promise.race([run(() => definition.close?.(state)), timeout.promise]);
    } catch (error) {
      plugin.log.error({ cause: formatCause(toLoggableError(plugin, error)) }, "close() failed");
    } finally {
      clearTimeout(timer);
    }
  }
}
