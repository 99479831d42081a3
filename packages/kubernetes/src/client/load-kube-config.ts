import "../load-undici.ts";
import type { ClientRequest, IncomingHttpHeaders } from "node:http";
import type { RequestOptions } from "node:https";
import { isIP } from "node:net";
import { KubeConfig, type RequestContext } from "@kubernetes/client-node";
import { type ConnectionPools, createConnectionPools, toTlsOptions } from "./connection-pools.ts";
import type { CredentialProvider } from "./credentials.ts";
import type { Login } from "./kubeconfig.ts";
import { type ConnectClusterOptions, logIn } from "./open-connection.ts";

/**
 * Returns a `KubeConfig` that connects as `connectCluster` does. Prefer this to `KubeConfig.loadFromDefault`, which can
 * choose a different cluster, user or proxy than kubectl.
 *
 * @throws GatewrightError `GW_CLUSTER_CONFIG`
 * @internal
 */
export async function loadKubeConfig(options: ConnectClusterOptions): Promise<KubeConfig> {
  const { login, credentials } = await logIn(options);
  return new LoggedInKubeConfig(login, credentials);
}

/** A `KubeConfig` without credentials of its own. It gets them, and the TLS options, from a `CredentialProvider`. */
class LoggedInKubeConfig extends KubeConfig {
  readonly #credentials: CredentialProvider;
  readonly #pools: ConnectionPools;
  readonly #server: string;

  constructor({ server, proxyUrl }: Login, credentials: CredentialProvider) {
    super();
    this.#credentials = credentials;
    this.#server = server;
    // Nothing has to close the pools, because idle connections don't keep the process running.
    this.#pools = createConnectionPools(server);
    // `KubeConfig` rejects an http: URL without `skipTLSVerify`.
    const cluster = { name: "cluster", server, skipTLSVerify: server.startsWith("http:") };
    // With `socks5`, its agent would resolve the server's name locally.
    const proxy = proxyUrl && { proxyUrl: proxyUrl.replace(/^socks5:/, "socks5h:") };
    this.loadFromClusterAndUser({ ...cluster, ...proxy }, { name: "user" });
  }

  /** Called for each request of a typed client. */
  override async applySecurityAuthentication(context: RequestContext): Promise<void> {
    const credentials = await this.#credentials.current();
    // Add the headers after `fetch`, which would join several impersonated groups into one.
    const dispatcher = this.#pools.get(credentials, "calls").compose((dispatch) => (request, handler) => {
      const headers = { ...(request.headers as IncomingHttpHeaders), ...credentials.headers };
      return dispatch({ ...request, headers: headers as IncomingHttpHeaders }, handler);
    });
    context.setDispatcher(dispatcher);
  }

  /** Called for each WebSocket, such as a port forward. */
  override async applyToHTTPSOptions(options: RequestOptions): Promise<void> {
    const { headers, tls } = await this.#credentials.current();
    Object.assign(options, toTlsOptions(this.#server, tls), { headers });
    // This adds an agent for the proxy.
    await super.applyToHTTPSOptions(options);
    if (!options.agent) return;
    const agent = options.agent as unknown as TunnelAgent;
    omitAddressFromSni(agent);
    acceptEarlyHandshake(agent);
  }
}

type OnSocket = (error: Error | null, socket?: { _handle?: { hasPendingRead?: unknown } }) => void;

/** The members of client-node's agents. Only hpagent's, for HTTP and HTTPS proxies, has the optional ones. */
interface TunnelAgent {
  createSocket(request: ClientRequest, options: RequestOptions, onSocket: OnSocket): void;
  proxy?: Pick<URL, "protocol" | "hostname" | "port" | "username" | "password">;
  proxyRequestOptions?: RequestOptions;
}

/**
 * Node.js fails a request with "socket hang up" if its socket has unread data, which protects sockets that are reused.
 * But a new tunnel has already begun its TLS handshake, whose answer can arrive first on a busy machine.
 */
function acceptEarlyHandshake(agent: TunnelAgent): void {
  // Call the prototype's method, because client-node returns the same agent again.
  const prototype = Object.getPrototypeOf(agent) as TunnelAgent;
  agent.createSocket = (request, options, onSocket) => {
    prototype.createSocket.call(agent, request, options, (error, socket) => {
      if (socket?._handle) socket._handle.hasPendingRead = undefined;
      onSocket(error, socket);
    });
  };
}

/** The agent always sends its proxy's `hostname` as SNI, where Node.js rejects an IP address. */
function omitAddressFromSni(agent: TunnelAgent): void {
  if (agent.proxy?.protocol !== "https:" || isIP(agent.proxy.hostname) === 0) return;
  const { protocol, hostname, port, username, password } = agent.proxy;
  agent.proxyRequestOptions = { ...agent.proxyRequestOptions, hostname };
  agent.proxy = { protocol, hostname: "", port, username, password };
}
