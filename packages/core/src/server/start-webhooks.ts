import type { AddressInfo } from "node:net";
import type { Logger } from "../diagnostics/logger.ts";
import { type LazyConnection, shareConnection } from "../features/cluster/open-cluster.ts";
import { createConversionRoutes } from "../features/conversion/conversion-route.ts";
import { type ConversionEndpoint, toConversionEndpoint } from "../features/conversion/endpoint.ts";
import { createSecretGuard } from "../features/guards/guard-secrets.ts";
import { createSanityCheck } from "../features/guards/sanity-check.ts";
import { addDefaultPaths } from "../features/rollout/default-paths.ts";
import { REACHABILITY_PATH } from "../features/rollout/reachability.ts";
import { reachabilityRoute } from "../features/rollout/reachability-route.ts";
import { isInSelfTest, limitSelfTestLog } from "../features/rollout/self-test/limit-log.ts";
import { createLogger } from "../features/telemetry/create-logger.ts";
import { createHandlerObserver } from "../features/telemetry/handler-observer.ts";
import { listenForMetrics } from "../features/telemetry/metrics-listener.ts";
import { createMetrics, type Metrics } from "../features/telemetry/server-metrics.ts";
import { createAdmissionRoute } from "../http/admission-route.ts";
import type { Route } from "../http/route-runner.ts";
import { isDryRun } from "../k8s/dry-run.ts";
import type { Reviewer } from "../review/reviewer.ts";
import type { WebhookEndpoint } from "../webhook/endpoint.ts";
import { addServerLayers } from "./compose-layers.ts";
import type { ServerOptions, StartedPlugins } from "./options.ts";
import { type Pipeline, startPipeline } from "./pipeline.ts";
import { closeNow } from "./shutdown.ts";
import { validateOptions } from "./validate-options.ts";

/** The running plugins, and the functions that review the requests of each webhook. */
export interface StartedWebhooks extends StartedPlugins {
  readonly metrics: Metrics;
  /** The connection that the plugins, the certificate and the registration share. */
  readonly cluster: LazyConnection;
  readonly pipeline: Pipeline;
  /** The pipeline's reviewers with the layers of a server. */
  readonly reviewers: ReadonlyMap<string, Reviewer>;
  readonly conversions: readonly ConversionEndpoint[];
  /** The routes of admission webhooks and conversions by their URL paths. */
  readonly routes: ReadonlyMap<string, Route>;
  /** Undefined without the watchdog, the only other part that may exit the process. */
  readonly sanityCheck: (() => void) | undefined;
  /** Returns the plugins that are not ready, as `plugin quota`. */
  readonly unready: Pipeline["unready"];
  close(): Promise<void>;
}

export interface StartOptions {
  /** Whether the webhook configurations are kept in sync with the plugins, by this server or by `gatewright dev`. */
  readonly isSelfRegistering: boolean;
  /** Resolves when the server handles requests. Only then may plugins acquire Leases. @default immediately */
  readonly started?: Promise<void>;
}

/** Starts the plugins of all webhooks, and creates their routes. */
export async function startWebhooks(
  options: ServerOptions,
  { isSelfRegistering, started = Promise.resolve() }: StartOptions,
): Promise<StartedWebhooks> {
  validateOptions(options);
  const { log: logOption = "info", webhooks, conversions = [], leaderElection, aroundReview } = options;
  const log = typeof logOption === "string" ? createLogger(logOption) : logOption;
  const metrics = createMetrics();
  const cluster = shareConnection(options.cluster);
  const pipeline = await startPipeline(
    {
      webhooks,
      leaderElection,
      log: limitSelfTestLog(log),
      // Pass the user's own connection as it is, because the pipeline closes one that it gets from a function.
      cluster: typeof options.cluster === "function" ? cluster.connection : options.cluster,
    },
    {
      otherNamespaceSelectors: options.otherNamespaceSelectors,
      watchdog: options.watchdog,
      started,
      observer: { ...createHandlerObserver(metrics), aroundHandler: options.aroundHandler },
      server: {
        mayBeEmpty: options.mayBeEmpty,
        aroundClusterCall: options.aroundClusterCall,
        registry: metrics.registry,
        registersWebhooks: options.registration !== undefined,
        convertedResources: conversions.map(({ resource }) => resource),
        createSecretGuard: (plugin) => createSecretGuard(plugin, isInSelfTest),
      },
    },
  );
  const endpoints = [...pipeline.reviewers.values()].map(({ endpoint }) => endpoint);
  const conversionEndpoints = conversions.map(toConversionEndpoint);
  if (!isSelfRegistering) warnAboutSplitWebhooks(endpoints, log);
  const connectForEvents = options.events ? cluster.connection : undefined;
  const reviewers = addServerLayers(pipeline.reviewers, { metrics, log, connectForEvents, aroundReview });
  const routes = new Map([
    [REACHABILITY_PATH, reachabilityRoute],
    ...createConversionRoutes(conversions, metrics, log),
  ]);
  for (const [path, { review }] of reviewers) routes.set(path, createAdmissionRoute(review));
  if (isSelfRegistering) addDefaultPaths(routes, endpoints, conversionEndpoints);
  const startedPlugins: StartedPlugins = {
    log,
    endpoints,
    async review(path, request) {
      const reviewer = reviewers.get(path);
      if (reviewer === undefined) throw new RangeError(`there is no webhook at ${path}`);
      return reviewer.review(isDryRun(request) ? { ...request, dryRun: true } : request);
    },
  };
  const closePlugins = async (): Promise<void> => {
    await pipeline.close();
    await cluster.close();
  };
  const undoOnStart = await options.onStart?.(startedPlugins).catch(async (error: unknown) => {
    await closePlugins();
    throw error;
  });
  return {
    ...startedPlugins,
    metrics,
    cluster,
    pipeline,
    reviewers,
    conversions: conversionEndpoints,
    routes,
    sanityCheck: options.watchdog ? createSanityCheck() : undefined,
    unready: async (tolerance) => (await pipeline.unready(tolerance)).map((name) => `plugin ${name}`),
    async close() {
      try {
        await undoOnStart?.();
      } finally {
        await closePlugins();
      }
    },
  };
}

/** Warns about each webhook that was split off, because a hand-written registration doesn't know its path. */
function warnAboutSplitWebhooks(endpoints: readonly WebhookEndpoint[], log: Logger): void {
  for (const { configuredName, path, plugins } of endpoints) {
    if (configuredName === undefined) continue;
    log.warn(
      { webhook: configuredName, path, plugins },
      "these plugins select other API versions than the rest of their webhook, so they're only called at this path; " +
        "register it, or list them in a separate webhook",
    );
  }
}

/** Starts the HTTP server for `/metrics`, if the options have one. */
export async function startMetricsServer(
  { log, metrics }: StartedWebhooks,
  address: ServerOptions["metrics"],
): Promise<{ port: number | undefined; close(): Promise<void> }> {
  if (address === undefined) return { port: undefined, close: async () => {} };
  const onError = (err: unknown) => log.error({ err }, "cannot create the response for /metrics");
  const server = await listenForMetrics(metrics.registry, address, onError);
  const { port } = server.address() as AddressInfo;
  return { port, close: () => closeNow(server) };
}
