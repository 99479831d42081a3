import type { Registry } from "prom-client";
import type { Conversion } from "../conversion/define-conversion.ts";
import type { LabelSelector } from "../k8s/label-selector.ts";
import type { ClientCertificateOptions } from "../tls/client-auth.ts";
import type { TlsOptions } from "../tls/open-certificate.ts";
import type { Middleware } from "koa";
import type { AroundReview } from "../http/metrics-and-log.ts";
import type { AroundHandler } from "../admission/run-handler.ts";
import type { LeaderElectionOptions } from "../reconcile/leader-election.ts";
import type { Logger, LogLevel } from "../logger.ts";
import type { AroundClusterCall } from "../cluster/call-metrics.ts";
import type { ClusterConnection } from "../cluster/connection.ts";
import type { ClusterSource } from "../pipeline/open-cluster.ts";
import type { CertificateProvider } from "../tls/certificate-source.ts";
import type { RegistrationProvider } from "./registration.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import type { Outcome } from "../admission/outcome.ts";
import type { WebhookEndpoint } from "../webhook/endpoint.ts";
import type { WebhookOptions } from "../webhook/options.ts";

/** The running plugins, for the option `onStart`. @internal */
export interface StartedPlugins {
  readonly endpoints: readonly WebhookEndpoint[];
  readonly log: Logger;
  /** The registry of the metrics that the server shows at `/metrics`. */
  readonly registry: Registry;
  /** Returns the server's connection to the cluster. Rejects if the server has no `cluster`. */
  connection(): Promise<ClusterConnection>;
  /** Reviews a request without HTTP, as a call of the API server to this URL path would. */
  review(path: string, request: AdmissionRequest): Promise<Outcome>;
}

/**
 * Only `webhooks` is required. By default, the server listens on port 8443 with a development certificate, and does not
 * register its webhooks.
 */
export interface ServerOptions {
  /** Webhooks by name: `{ "pods.example.com": { plugins: [noHostNetwork()] } }`. */
  webhooks: Readonly<Record<string, WebhookOptions>>;
  /**
   * Results of `defineConversion`, one for each custom resource with several versions. With a conversion, `webhooks`
   * can be empty.
   * @default none
   */
  conversions?: readonly Conversion[];
  /**
   * The `namespaceSelector` of webhooks and admission policies outside of this server, by their names. Plugins get them
   * in `namespaceSelectors`, so that namespace-tenancy also protects their labels.
   * @default none. A configuration file sets those of its policies with `runs: api-server`
   * @internal
   */
  otherNamespaceSelectors?: Readonly<Record<string, LabelSelector>>;
  /**
   * Port to listen on. 0 selects a free port.
   * @default 8443
   */
  port?: number;
  /**
   * Address to listen on.
   * @default all addresses
   */
  host?: string;
  /**
   * Certificate files, a development certificate, or a function that opens another certificate. For example,
   * `selfManagedCertificate()` of `@gatewright/kubernetes` stores a certificate in a Secret.
   * @default a development certificate in `.gatewright`
   */
  tls?: TlsOptions | CertificateProvider;
  /** Client certificates that callers of webhooks need. @default callers need no certificate */
  clientCertificates?: ClientCertificateOptions;
  /**
   * Registers the webhooks, reverts manual changes, and removes the webhooks on uninstall. Use `registerWebhooks()` of
   * `@gatewright/kubernetes`.
   * @default none: register the webhooks in another way
   */
  registration?: RegistrationProvider;
  /**
   * Separate plain-HTTP listener for `GET /metrics`. It listens on all addresses without `host`, and on a free port if
   * `port` is 0.
   * @default none
   */
  metrics?: { port: number; host?: string };
  /**
   * Function that connects to the cluster, or a connection. Plugins with `reads`, `writes` or `reconcile` need it. The
   * server calls the function only if needed, and closes the created connection at the end. A connection that you
   * created stays open.
   *
   * @default none: a server with such a plugin does not start
   * @example
   * cluster: () => connectCluster()
   */
  cluster?: ClusterSource;
  /** Namespace and identity for the Leases of plugins with `reconcile`. */
  leaderElection?: LeaderElectionOptions;
  /** Logger, or the lowest level that pino writes to standard output. @default "info" */
  log?: Logger | LogLevel;
  /**
   * Maximum size of a request body in bytes. A larger body is refused with 413.
   * @default 20971520 (20 MiB), more than kube-apiserver sends
   */
  maxRequestBytes?: number;
  /**
   * Starts a thread that terminates a handler after 2.5 s of CPU time without yielding to the event loop. Where
   * termination isn't safe, the process exits instead. It's disabled while the inspector is open. See `docs/limits.md`.
   * @default true in `serve`; false in `createServer` and `createWebhooks`, whose process belongs to your application
   */
  watchdog?: boolean;
  shutdown?: {
    /**
     * Minimum time for which the server still answers reviews during its shutdown, in seconds. In this time, kube-proxy
     * and API servers stop sending new calls.
     * @default 10
     */
    gracePeriodSeconds?: number;
    /**
     * Time that open reviews can take after the grace period, in seconds. The server then closes their connections.
     * @default 30
     */
    drainSeconds?: number;
  };
  /**
   * Writes a Kubernetes Event about each denied request, so that users and later servers can see the denials. The server
   * needs `cluster`, and the rights to create and patch Events.
   * @default false
   */
  events?: boolean;
  /**
   * Wraps the review of each request by all plugins of a webhook, for example for tracing. An error of this function is
   * answered with HTTP 500.
   */
  aroundReview?: AroundReview;
  /** Wraps each call of a plugin's `handle`, for example for a span of each plugin. */
  aroundHandler?: AroundHandler;
  /** Wraps each call to the API server by a plugin or its caches. A read from a cache is no such call. */
  aroundClusterCall?: AroundClusterCall;
  /**
   * Called when the plugins have started, for example to open another listener. The server calls the returned function
   * before it closes the plugins.
   * @internal
   */
  onStart?: (started: StartedPlugins) => Promise<() => Promise<void>>;
  /**
   * Koa middleware that runs before every request, including reviews: a request log, or a route such as `GET /version`.
   * After `await next()`, it can read and change `ctx.status`, the headers and `ctx.body`. The body is the AdmissionReview
   * as an object, or the text of an error. Middleware that reads the request's body must keep it in `ctx.request.rawBody`.
   * @example
   * middleware: [async (ctx, next) => (ctx.path === "/version" ? void (ctx.body = "1.2.3") : next())]
   */
  middleware?: readonly Middleware[];
}
