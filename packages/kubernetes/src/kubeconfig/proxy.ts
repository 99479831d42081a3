// Chooses a proxy by the rules of kubectl, which are those of Go's net/http. undici's `EnvHttpProxyAgent` would choose
// differently: it sends loopback addresses to the proxy, and ignores CIDRs in `NO_PROXY`.
import { BlockList, isIP } from "node:net";

const LOOPBACK = ["127.0.0.0/8", "::1"];

/**
 * Returns the proxy that the environment variables select for a server, or undefined for a direct connection.
 * @internal
 */
export function findProxy(server: URL, env: NodeJS.ProcessEnv): string | undefined {
  const read = (name: string) => env[name] || env[name.toLowerCase()] || "";
  const isHttps = server.protocol === "https:";
  const proxy = read(isHttps ? "HTTPS_PROXY" : "HTTP_PROXY");
  const host = removeBrackets(server.hostname);
  const port = server.port || (isHttps ? "443" : "80");
  if (proxy === "" || host === "localhost") return undefined;
  const exclusions = [...LOOPBACK, ...read("NO_PROXY").toLowerCase().split(",")];
  if (exclusions.some((entry) => isExcluded(host, port, entry.trim()))) return undefined;
  return proxy.includes("://") ? proxy : `http://${proxy}`;
}

/**
 * Checks the URL of a proxy, and returns it in the form that undici accepts.
 *
 * @throws Error without the URL, which can contain a password
 * @internal
 */
export function normalizeProxyUrl(proxy: string): string {
  // Go lets the proxy resolve the host name with either scheme, and so does undici.
  const url = proxy.replace(/^socks5h:/, "socks5:");
  if (/^(https?|socks5):\/\//i.test(url) && URL.canParse(url)) return url;
  throw new Error("the proxy in proxy-url, HTTPS_PROXY or HTTP_PROXY is not a valid http, https or socks5 URL");
}

/** Returns whether an entry of `NO_PROXY` matches a server. */
function isExcluded(host: string, port: string, entry: string): boolean {
  if (entry === "*") return true;
  const [, network, prefix] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  if (network !== undefined) return isInSubnet(host, network, Number(prefix));

  // An IPv6 address needs brackets to have a port.
  const [, name = entry, entryPort = port] = /^(\[.+\]|[^:]+):(\d+)$/.exec(entry) ?? [];
  if (name === "" || entryPort !== port) return false;
  if (isIP(host) > 0) return isInSubnet(host, removeBrackets(name));
  // `.example.com` and `*.example.com` match only subdomains, and `example.com` also matches itself.
  const domain = name.replace(/^\*\./, ".");
  return domain.startsWith(".") ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

/** Without `prefix`, checks whether both addresses are the same. Returns false for a name or an invalid subnet. */
function isInSubnet(host: string, network: string, prefix?: number): boolean {
  const version = isIP(host);
  const bits = version === 4 ? 32 : 128;
  if (version === 0 || version !== isIP(network) || (prefix ?? bits) > bits) return false;
  const family = version === 4 ? "ipv4" : "ipv6";
  const subnet = new BlockList();
  subnet.addSubnet(network, prefix ?? bits, family);
  return subnet.check(host, family);
}

function removeBrackets(host: string): string {
  return host.replace(/^\[|\]$/g, "");
}
