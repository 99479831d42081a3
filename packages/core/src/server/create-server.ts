import { createServer as createHttpsServer } from "node:https";
import { limitConnections, listen } from "../http/listen.ts";
import { closeNow, createShutdown } from "./shutdown.ts";
import type { ConversionEndpoint } from "../conversion/endpoint.ts";
import { BadRequestError } from "../errors.ts";
import type { Logger } from "../logger.ts";
import type { PolicyRule } from "../k8s/resource.ts";
import type { Registration } from "./registration.ts";
import type { ServerOptions } from "./options.ts";
import { addCertificateMetrics } from "../tls/certificate-health.ts";
import type { Certificate } from "../tls/certificate.ts";
import { clientIsAuthorized, applyCertificate, tlsOptions } from "../tls/client-auth.ts";
import { openCertificates } from "../tls/open-certificate.ts";
import { findTrustError } from "../tls/verify-chain.ts";
import type { WebhookEndpoint } from "../webhook/endpoint.ts";
import { createAdmissionRoute } from "../http/admission-route.ts";
import { createHttpHandler } from "../http/http-handler.ts";
import { createRemovedWebhookHandlers } from "../http/metrics-and-log.ts";
import { createReadinessCheck } from "./readiness.ts";
import { createSelfTest } from "./self-test.ts";
import { openMetrics, startWebhooks } from "./start-webhooks.ts";

/** A running webhook server, returned by `createServer`. */
export interface Server {
  /** The server's URL, such as `https://127.0.0.1:8443`. Uses the loopback address when listening on all addresses. */
  readonly url: string;
  readonly port: number;
  /** The port that serves `/metrics`, or undefined if the `metrics` option isn't set. */
  readonly metricsPort: number | undefined;
  /** CA file of the development certificate; undefined for other certificates. */
  readonly caFile: string | undefined;
  /** The mutating and validating endpoints of all webhooks, with their registration settings. */
  readonly endpoints: readonly WebhookEndpoint[];
  /** The conversion webhooks, with their registration settings. */
  readonly conversions: readonly ConversionEndpoint[];
  /** RBAC rules that the plugins need. */
  readonly policyRules: readonly PolicyRule[];
  /** Additional RBAC rules for Roles, keyed by namespace. The empty key stands for the server's own namespace. */
  readonly namespacedPolicyRules: ReadonlyMap<string, readonly PolicyRule[]>;
  readonly log: Logger;
  /**
   * Shuts down gracefully. The server keeps serving for the grace period, drains in-flight reviews, and then closes the
   * plugins in reverse order. A second call skips the rest of the grace period.
   */
  close(): Promise<void>;
}

// Time after which the server closes an idle connection. kube-apiserver closes idle connections after 90 s (client-go's
// transport). If the server closed a connection first, a new call could fail. Node's default is 5 s.
const KEEP_ALIVE_MS = 100_000;

// Maximum number of open connections. One client gets half of them. An API server opens at most 600: one for each
// request in flight.
const MAX_CONNECTIONS = 2_000;

/**
 * Starts the plugins and an HTTPS server that handles admission requests. Resolves once the server is listening, which
 * can be before `/readyz` succeeds.
 *
 * @throws ConfigurationError listing all issues, before anything is started.
 * @throws GatewrightError `GW_NODE_TOO_OLD`, `GW_CLUSTER_CONFIG`, `GW_PLUGIN_SETUP`, `GW_CERTIFICATE` or `GW_LISTEN`,
 *   after closing everything that was started.
 */
export function createServer(options: ServerOptions): Promise<Server> {
  return startServer(options, () => false);
}

/** Implements `createServer`. The readiness probe fails once `hasCrashed` returns true. */
export async function startServer(options: ServerOptions, hasCrashed: () => boolean): Promise<Server> {
  const { port = 8443, host, tls = {}, clientCertificates } = options;
  const started = Promise.withResolvers<void>();
  const webhooks = await startWebhooks(options, started.promise);
  const { log, metrics, cluster, pipeline, endpoints } = webhooks;
  const onCertificateError = (err: unknown): void => {
    metrics.certificateReloadFailures.inc();
    log.error({ err }, "cannot load the certificate; keeping the current one");
  };
  // Functions that close the parts of the server. They are called in reverse order, after an error below or at the end.
  const opened: (() => Promise<void>)[] = [webhooks.close];
  try {
    const { source, caFile } = await openCertificates(tls, {
      connection: cluster.connection,
      log,
      onError: onCertificateError,
      onReload: ({ notAfter, fingerprint256 }) => log.info({ notAfter, fingerprint256 }, "certificate reloaded"),
    });
    opened.push(() => source.close());
    addCertificateMetrics(metrics.registry, source);

    // The registration starts last, because the API server must be able to call the server.
    let registration: Registration | undefined;
    /** Fingerprint of the certificate for new connections. */
    let served = "";
    // Reconciling ends while the server still responds, because one of the server's own webhooks can review changes to
    // the server's Leases.
    const drain = createShutdown(options.shutdown, async () => {
      await Promise.all([pipeline.stopReconciling(), registration?.close()]);
    });
    const selfTest = createSelfTest(pipeline.reviewers, log);
    let url = "";
    const getRemovedHandler = createRemovedWebhookHandlers(metrics, log);
    const handler = createHttpHandler({
      log,
      metrics,
      middleware: options.middleware,
      maxRequestBytes: options.maxRequestBytes,
      routes: webhooks.routes,
      findFallback(path) {
        const review =
          selfTest.findHandler(path) ?? (registration?.removed().has(path) ? getRemovedHandler(path) : undefined);
        return review && createAdmissionRoute(review);
      },
      isDraining: drain.isDraining,
      deadlocked: pipeline.deadlocked,
      authorize({ socket }, path) {
        if (clientIsAuthorized(socket, clientCertificates)) return;
        // Only this server knows the paths of its self-test.
        if (selfTest.findHandler(path) !== undefined) return;
        // API servers have no credentials for conversions: `newWebhookConverterFactory` in apiextensions-apiserver reads
        // no kubeconfig. A conversion has no side effects, and reads only its request.
        if (webhooks.routes.get(path)?.kind === "conversion") return;
        throw new BadRequestError(403, "send a client certificate that the server accepts");
      },
      notReady: createReadinessCheck({
        hasCrashed,
        plugins: webhooks.unready,
        certificate: () => ({ source, served }),
        registration: () => (options.registration === undefined ? "none" : registration),
        selfTest: () => selfTest.run(url),
      }),
    });
    const scrapes = await openMetrics(webhooks, options.metrics);
    opened.push(scrapes.close);

    const https = createHttpsServer(
      {
        ...tlsOptions(source.current(), clientCertificates),
        keepAliveTimeout: KEEP_ALIVE_MS,
        // Longer than keepAliveTimeout, or Node closes a connection on which a request has just begun.
        headersTimeout: KEEP_ALIVE_MS + 5_000,
        requestTimeout: 120_000,
        // API servers open many connections at the same time, and a busy server needs seconds for them.
        handshakeTimeout: 30_000,
      },
      (request, response) => handler.nodeHandler(request, response),
    );
    // Closes connections of clients that do not read their response.
    https.timeout = 120_000;
    limitConnections(https, MAX_CONNECTIONS);
    drain.watch(https);
    https.on("tlsClientError", (err) => {
      metrics.tlsHandshakeFailures.inc();
      log.debug({ err }, "TLS handshake failed");
    });
    served = source.current().fingerprint256;
    let caBundle = source.caBundle?.();
    const useCertificate = async (changed: Certificate): Promise<void> => {
      const isNewCa = findTrustError(changed.cert, { caBundle }) !== undefined;
      // Until API servers trust the new CA, they would reject the certificate.
      if (isNewCa && (await registration?.trusted?.()) === false) return;
      if (changed !== source.current()) return;
      caBundle = source.caBundle?.();
      applyCertificate(https, changed, clientCertificates);
      served = changed.fingerprint256;
    };
    source.onChange((changed) => void useCertificate(changed).catch(onCertificateError));

    const boundPort = await listen(https, { port, host });
    url = `https://${formatHost(host)}:${boundPort}`;
    https.on("error", (err) => log.error({ err }, "cannot accept a connection"));
    let isStarted = false;
    // A server that could not start has no clients, and needs no grace period.
    opened.push(() => (isStarted ? drain.close(https) : closeNow(https)));
    registration = await options.registration?.({
      connection: cluster.connection,
      endpoints,
      conversions: webhooks.conversions,
      port: boundPort,
      certificate: source,
      log,
      registry: metrics.registry,
      unready: webhooks.unready,
      roleNamespaces: [options.leaderElection?.namespace ?? [], ...pipeline.namespacedPolicyRules.keys()]
        .flat()
        .filter((namespace) => namespace !== ""),
      optionalResources: pipeline.optionalResources,
    });
    isStarted = true;
    started.resolve();
    let closing: Promise<void> | undefined;
    return {
      port: boundPort,
      url,
      caFile,
      endpoints,
      conversions: webhooks.conversions,
      log,
      metricsPort: scrapes.port,
      policyRules: pipeline.policyRules,
      namespacedPolicyRules: pipeline.namespacedPolicyRules,
      close() {
        if (closing === undefined) closing = closeInReverse(opened, log);
        else void drain.close(https);
        return closing;
      },
    };
  } catch (error) {
    await closeInReverse(opened, log);
    throw error;
  }
}

async function closeInReverse(opened: readonly (() => Promise<void>)[], log: Logger): Promise<void> {
  for (const close of opened.toReversed()) {
    try {
      await close();
    } catch (err) {
      log.error({ err }, "a shutdown step failed; continuing to shut down");
    }
  }
}

function formatHost(host: string | undefined): string {
  if (host === undefined || host === "::" || host === "0.0.0.0") return "127.0.0.1";
  return host.includes(":") ? `[${host}]` : host;
}
