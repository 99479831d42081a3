import type { Outcome } from "../admission/outcome.ts";
import type { ConversionEndpoint } from "../conversion/endpoint.ts";
import { BadRequestError, ConfigurationError, createIssue } from "../errors.ts";
import { createHttpHandler, type HttpHandler } from "../http/http-handler.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import type { PolicyRule } from "../k8s/resource.ts";
import type { WebhookEndpoint } from "../webhook/endpoint.ts";
import type { ServerOptions } from "./options.ts";
import { openMetrics, startWebhooks } from "./start-webhooks.ts";

const SERVER_OPTIONS = ["port", "host", "tls", "clientCertificates", "registration", "shutdown", "middleware"] as const;

/**
 * Options of `createWebhooks`: the options of `createServer`, except those for the HTTPS server and for the
 * registration in the cluster.
 */
export type CreateWebhooksOptions = Omit<ServerOptions, (typeof SERVER_OPTIONS)[number]>;

/**
 * HTTP handlers that answer admission requests in an application with its own HTTP server. `createWebhooks` returns
 * this object.
 */
export interface Webhooks extends HttpHandler {
  /** The mutating and validating phases of all webhooks, with the fields for their registration. */
  readonly endpoints: readonly WebhookEndpoint[];
  /** The conversion webhooks, with the fields for their registration. */
  readonly conversions: readonly ConversionEndpoint[];
  /** RBAC rules that the plugins need. */
  readonly policyRules: readonly PolicyRule[];
  /** More RBAC rules, for a Role in each of these namespaces. The key of the server's own namespace is empty. */
  readonly namespacedPolicyRules: ReadonlyMap<string, readonly PolicyRule[]>;
  /** Port of `/metrics`; undefined without the option `metrics`. */
  readonly metricsPort: number | undefined;
  /**
   * Reviews a request without HTTP, as a call of the API server to this URL path would.
   * @throws RangeError if there is no webhook at the path
   */
  review(path: string, request: AdmissionRequest): Promise<Outcome>;
  /** Returns why the webhooks are not ready, for the application's readiness probe. Empty if they are ready. */
  notReady(): Promise<string[]>;
  /** Closes the plugins. Close the application's server first. */
  close(): Promise<void>;
}

/**
 * Starts the plugins and returns HTTP handlers for admission requests. Use these handlers in an application with Koa,
 * Express, Fastify or `node:http`.
 *
 * @throws ConfigurationError with all mistakes, before anything is started.
 * @throws GatewrightError `GW_NODE_TOO_OLD`, `GW_CLUSTER_CONFIG` or `GW_PLUGIN_SETUP`; `GW_LISTEN` for the port of
 *   `metrics`.
 * @example
 * const webhooks = await createWebhooks({ webhooks: { "images.example.com": { plugins: [noLatest()] } } });
 * app.use(webhooks.koaMiddleware);
 */
export async function createWebhooks(options: CreateWebhooksOptions): Promise<Webhooks> {
  // An ignored `clientCertificates` would suggest a protection that does not exist.
  const message = "is only an option of createServer(); configure the application's own server";
  const issues = SERVER_OPTIONS.filter((key) => key in options).map((key) => createIssue(`/${key}`, message));
  if (issues.length > 0) throw new ConfigurationError(issues);
  const webhooks = await startWebhooks(options);
  const { log, metrics, pipeline, handlers, unready } = webhooks;
  let isClosed = false;
  const handler = createHttpHandler({
    handlers,
    log,
    metrics,
    maxRequestBytes: options.maxRequestBytes,
    notReady: unready,
    deadlocked: pipeline.deadlocked,
    isDraining: () => isClosed,
    authorize() {
      if (isClosed) throw new BadRequestError(503, "the webhooks are closed");
    },
  });
  const scrapes = await openMetrics(webhooks, options.metrics).catch(async (error: unknown) => {
    await webhooks.close();
    throw error;
  });
  return {
    ...handler,
    endpoints: webhooks.endpoints,
    conversions: webhooks.conversions,
    policyRules: pipeline.policyRules,
    namespacedPolicyRules: pipeline.namespacedPolicyRules,
    metricsPort: scrapes.port,
    review: webhooks.review,
    notReady: async () => (isClosed ? ["shutting down"] : unready()),
    async close() {
      isClosed = true;
      await scrapes.close();
      await webhooks.close();
    },
  };
}
