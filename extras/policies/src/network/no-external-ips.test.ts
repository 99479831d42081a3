import { creates, PluginTester, updates } from "@gatewright/testing";
import { service } from "../../test/service.ts";
import plugin from "./no-external-ips.ts";

const old = service({ externalIPs: ["8.8.8.8"] });
const withRepeatedIp = (ip: string) => service({ externalIPs: Array<string>(50_000).fill(ip) });

PluginTester.run(plugin, {
  config: { allowed: ["192.0.2.10"] },
  allows: [
    creates(service({ externalIPs: ["192.0.2.10"] })),
    {
      name: "addresses in allowed ranges",
      config: { allowed: ["10.0.0.0/8", "2001:DB8::/32"] },
      request: creates(service({ externalIPs: ["10.1.2.3", "2001:db8::1"] })),
    },
    {
      name: "replacing so many addresses that a quadratic search would time out",
      request: updates(withRepeatedIp("192.100.100.100"), withRepeatedIp("192.100.100.101")),
      config: { allowed: ["192.100.100.101"] },
    },
    { name: "a Service without addresses", request: creates(service({ externalIPs: null })) },
  ],
  denies: [
    {
      name: "a new address on a Service that predates the policy",
      request: updates(old, service({ externalIPs: ["8.8.8.8", "1.1.1.1"] })),
      field: "spec.externalIPs[1]",
      message: /^1\.1\.1\.1 is not allowed/,
    },
    {
      name: "an IPv4 address if all IPv6 addresses are allowed",
      config: { allowed: ["::/0"] },
      request: creates(service({ externalIPs: ["1.1.1.1"] })),
      message: /^1\.1\.1\.1 is not allowed/,
    },
  ],
  rejectsConfig: ["10.*", "10.0.0.0/", "10.0.0.0/33", "example.com"].map((range) => ({
    config: { allowed: [range] },
    pointer: "/allowed/0",
    message: "must be an IP address, or a range: 192.0.2.0/24",
  })),
});
