import type { DeepReadonly, Kinds } from "@gatewright/core";
import { toText } from "../shapes.ts";

type Ingress = DeepReadonly<Kinds["networking.k8s.io/v1/ingresses"]>;

/** Lists the host of each rule. A rule without a host has an empty one. */
export function listHosts(ingress: Ingress | null): string[] {
  if (ingress === null) return [];
  // Treat an Ingress without rules like a rule without a host, because its default backend receives all traffic.
  const { rules = [{}] } = ingress.spec ?? {};
  // Only a forged host has more than 253 characters, and a Set of very long strings takes quadratic time.
  return rules.map(({ host = "" }) => toText(host).slice(0, 253));
}

/**
 * Returns a function that finds one of `hosts` that overlaps with a host in `others`. In an Ingress, `*.example.com`
 * includes `a.example.com`, but not `a.b.example.com`.
 */
export function createOverlapFinder(hosts: readonly string[]): (others: readonly string[]) => string | undefined {
  const toWildcard = (host: string) => host.replace(/^[^.]+/, "*");
  // Index the hosts, because comparing thousands of them pairwise would block the event loop.
  const hostSet = new Set(hosts);
  const hostByWildcard = new Map(hosts.map((host) => [toWildcard(host), host]));
  // `other` can be one of the hosts, be covered by a wildcard among them, or be a wildcard that covers one.
  const findOverlap = (other: string) =>
    [other, toWildcard(other)].find((candidate) => hostSet.has(candidate)) ?? hostByWildcard.get(other);
  return (others) => others.map(findOverlap).find((host) => host !== undefined);
}
