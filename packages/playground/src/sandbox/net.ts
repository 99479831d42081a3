/** The parts of `node:net` that the policy no-external-ips uses. */
import ipaddr from "ipaddr.js";

export function isIP(address: string): number {
  if (ipaddr.IPv4.isValidFourPartDecimal(address)) return 4;
  return ipaddr.IPv6.isValid(address) ? 6 : 0;
}

export class BlockList {
  readonly #ranges: ReturnType<typeof ipaddr.parseCIDR>[] = [];

  addSubnet(address: string, length: number): void {
    if (isIP(address) === 0) throw new Error("invalid address");
    this.#ranges.push(ipaddr.parseCIDR(`${address}/${length}`));
  }

  check(address: string): boolean {
    return isIP(address) !== 0 && this.#ranges.some((range) => ipaddr.parse(address).match(range));
  }
}
