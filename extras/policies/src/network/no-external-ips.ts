import { BlockList, isIP } from "node:net";
import { type ConfigurationIssue, definePlugin } from "@gatewright/core";
import { toText } from "../shapes.ts";

const ADDRESS_BITS = { ipv4: 32, ipv6: 128 };
/** V8 hashes longer strings by their length only. */
const MAX_LENGTH = 16_383;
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
      const ips = (object.spec?.externalIPs ?? []).map(toText);
      // Leave out what can't be an address, because a Set of very long strings takes quadratic time.
      const newIps = new Set(ips.filter((ip) => ip.length <= MAX_LENGTH));
      for (const ip of oldObject?.spec?.externalIPs ?? []) newIps.delete(ip);
      for (const [index, ip] of ips.entries()) {
        const family = getFamily(ip);
        const isOld = ip.length <= MAX_LENGTH && !newIps.has(ip);
        if (isOld || allowlists[family].check(ip, family)) continue;
        deny(`${ip} is not allowed: use a Service of type LoadBalancer, or an Ingress`, {
          field: `spec.externalIPs[${index}]`,
        });
      }
    },
  },
});
