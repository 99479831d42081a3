import { BlockList, isIP } from "node:net";
import { type ConfigurationIssue, definePlugin } from "@gatewright/core";

const ADDRESS_BITS = { ipv4: 32, ipv6: 128 };
/** An address with an optional prefix length, such as `192.0.2.0/24`. */
const RANGE = /^([^/]+)(?:[/](\d+))?$/;

const getFamily = (address: string) => (isIP(address) === 6 ? "ipv6" : "ipv4");

/** Parses addresses and CIDR ranges into allowlists, and reports the invalid ones as issues. */
function parseRanges(ranges: readonly string[]): {
  lists: Record<"ipv4" | "ipv6", BlockList>;
  issues: ConfigurationIssue[];
} {
  // Keep the families apart, because in a shared list, ::/0 would also match all IPv4 addresses.
  const lists = { ipv4: new BlockList(), ipv6: new BlockList() };
  const issues: ConfigurationIssue[] = [];
  for (const [index, range] of ranges.entries()) {
    const [, address = "", prefixLength] = RANGE.exec(range) ?? [];
    const family = getFamily(address);
    try {
      lists[family].addSubnet(address, Number(prefixLength ?? ADDRESS_BITS[family]), family);
    } catch {
      issues.push({ path: ["allowed", index], message: "must be an IP address, or a range: 192.0.2.0/24" });
    }
  }
  return { lists, issues };
}

export default definePlugin({
  name: "no-external-ips",
  description: "Denies addresses in a Service's spec.externalIPs, unless you allow them (CVE-2020-8554)",
  config: {
    type: "object",
    additionalProperties: false,
    properties: {
      allowed: {
        description: "IP addresses and ranges, such as `192.0.2.0/24`, for `externalIPs`.",
        type: "array",
        items: { type: "string" },
        default: [],
      },
    },
  },
  checkConfig: ({ allowed }) => parseRanges(allowed).issues,
  setup: ({ config }) => parseRanges(config.allowed).lists,
  validate: {
    on: { "v1/services": ["CREATE", "UPDATE"] },
    handle({ object, oldObject }, { state: allowlists, deny }) {
      const oldIps = new Set(oldObject?.spec?.externalIPs);
      for (const [index, ip] of (object.spec?.externalIPs ?? []).entries()) {
        const family = getFamily(ip);
        if (oldIps.has(ip) || allowlists[family].check(ip, family)) continue;
        deny(`${ip} is not allowed: use a Service of type LoadBalancer, or an Ingress`, {
          field: `spec.externalIPs[${index}]`,
        });
      }
    },
  },
});
