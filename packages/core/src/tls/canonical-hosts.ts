import { isIP, isIPv6 } from "node:net";
import { GatewrightError } from "../diagnostics/errors.ts";

const LABEL = "[a-z\\d_](?:[a-z\\d_-]{0,61}[a-z\\d_])?";
/**
 * Matches a DNS name (RFC 1123), such as `example.com` or `*.example.com`. Underscores are allowed, because names of
 * containers can have them. The last label is not a number, so `10.0.0.256` is rejected as an invalid address.
 */
const DNS_NAME = new RegExp(`^(?=.{1,253}$)(?:\\*\\.)?(?:${LABEL}\\.)*(?!\\d+$)${LABEL}$`, "i");

/**
 * Checks host names and IP addresses, and returns each of them in its standard form, so that they can be compared.
 *
 * @throws GatewrightError `GW_CONFIG_INVALID` if there is no host, or a host is not a DNS name or an IP address.
 * @internal
 */
export function toCanonicalHosts(hosts: readonly string[]): string[] {
  if (hosts.length === 0) throw createConfigError("hosts is empty: add at least one host");
  return hosts.map((host) => {
    // Reject an IPv6 zone (`fe80::1%eth0`), which is local to one machine and can't appear in a certificate.
    const isAddress = isIP(host) > 0 && !host.includes("%");
    if (isAddress || DNS_NAME.test(host)) return toCanonicalHost(host);
    throw createConfigError(`${JSON.stringify(host)} is not a DNS name or an IP address`);
  });
}

/**
 * Returns the standard form of a host name or IP address: `localhost` for `LocalHost`, and `::1` for `0:0:0:0:0:0:0:1`.
 */
export function toCanonicalHost(host: string): string {
  // `URL` normalizes an IPv6 address, and returns it in brackets.
  return isIPv6(host) ? new URL(`http://[${host}]`).hostname.slice(1, -1) : host.toLowerCase();
}

function createConfigError(message: string): GatewrightError {
  return new GatewrightError("GW_CONFIG_INVALID", message);
}
