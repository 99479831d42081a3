import type { LabelSelector, ServiceMock, ServiceSettings } from "@gatewright/core";
import { createIssue, type LocatedIssue, toJsonPointer } from "@gatewright/core/config";
import { asObject, listRequirements, matchesLabels, NAME_LABEL } from "@gatewright/core/k8s";
import type { NetworkPolicyEgressRule } from "@gatewright/kubernetes-types/networking/v1";
import type { ConfigFile } from "@gatewright/server";
import type { Installation } from "../installation.ts";
import { createNetworkPolicy } from "../objects/network-policy.ts";
import { checkFile, checkUrl } from "./check-plugins.ts";

/** Captures the namespace in the host name of a Service. */
const SERVICE_HOST = /\.([a-z0-9-]+)\.svc(?:\.cluster\.local)?\.?$/;

/** Finds settings in the plugins' `services` that won't work in the server's pods. */
export function checkServices(file: ConfigFile, installation: Installation): LocatedIssue[] {
  // Read `file`, because the server's options have paths that were resolved on this machine.
  return Object.entries(file.webhooks).flatMap(([webhook, { plugins }]) =>
    plugins.flatMap(({ services = {} }, index) =>
      Object.entries(services as Record<string, ServiceSettings | ServiceMock>).flatMap(([name, service]) => {
        const pointer = toJsonPointer("webhooks", webhook, "plugins", index, "services", name);
        if (typeof service === "function") {
          return createIssue(pointer, `is a mock, which would also answer in the cluster: use --service ${name}=FILE`);
        }
        const problems = {
          url: checkUrl(service.url) ?? checkEgress(new URL(service.url), installation),
          tokenFile: checkFile(service.tokenFile, file),
          caFile: checkFile(service.caFile, file),
          certFile: checkFile(service.certFile, file),
          keyFile: checkFile(service.keyFile, file),
        };
        return Object.entries(problems).flatMap(([key, text]) => (text ? createIssue(`${pointer}/${key}`, text) : []));
      }),
    ),
  );
}

/** Returns a warning unless a rule may allow the URL. It can't be added for the user, who alone knows the Pods' port. */
function checkEgress(url: URL, installation: Installation): string | undefined {
  const { networkPolicy, namespace: ownNamespace, env } = installation;
  if (networkPolicy?.egress === undefined) return undefined;
  const rules = networkPolicy.egress as readonly NetworkPolicyEgressRule[];
  const { hostname, protocol } = url;
  const advice = "add a rule to deployment.networkPolicy.egress";
  const namespace = /^[\w-]+$/.test(hostname) ? ownNamespace : SERVICE_HOST.exec(hostname)?.[1];
  if (namespace !== undefined) {
    if (rules.some((rule) => mayReachNamespace(rule, namespace, ownNamespace))) return undefined;
    return `the NetworkPolicy has no rule for this service: ${advice} for the namespace ${namespace}, with the Pods' port`;
  }
  const hasProxy = env.some((variable) => /^https_proxy$/i.test(String(asObject(variable)["name"])));
  if (protocol === "https:" && hasProxy && rules.length > 0) return undefined;
  // A name such as `scanner.security` can be a Service, too.
  const shortNamespace = /^[\w-]+\.([\w-]+)$/.exec(hostname)?.[1];
  if (shortNamespace && rules.some((rule) => selectsNamespace(rule, shortNamespace, ownNamespace))) return undefined;
  const port = Number(url.port || (protocol === "https:" ? 443 : 80));
  // The rule for the API server allows its ports at any address, unless `apiServer` is set.
  const { egress: allRules = [] } = createNetworkPolicy(installation, networkPolicy).spec;
  const candidates = networkPolicy.apiServer === undefined ? (allRules as readonly NetworkPolicyEgressRule[]) : rules;
  if (candidates.some((rule) => mayReachAddress(rule, port))) return undefined;
  return `the NetworkPolicy has no rule for this service: ${advice} for port ${port} of ${hostname}`;
}

/** Ignores the rule's ports, because they're those of the Pods, and the URL has that of the Service. */
function mayReachNamespace(rule: NetworkPolicyEgressRule, namespace: string, ownNamespace: string): boolean {
  const { to = [] } = rule;
  return to.length === 0 || to.some(({ ipBlock }) => ipBlock) || selectsNamespace(rule, namespace, ownNamespace);
}

function selectsNamespace({ to = [] }: NetworkPolicyEgressRule, namespace: string, ownNamespace: string): boolean {
  return to.some(({ namespaceSelector, podSelector }) => {
    if (namespaceSelector === undefined) return podSelector !== undefined && namespace === ownNamespace;
    // A namespace's other labels aren't known.
    const requirements = listRequirements(namespaceSelector as LabelSelector).filter(({ key }) => key === NAME_LABEL);
    return matchesLabels(requirements, { [NAME_LABEL]: namespace });
  });
}

function mayReachAddress({ to = [], ports = [] }: NetworkPolicyEgressRule, wanted: number): boolean {
  const allowsPort = ports.some(
    ({ port, endPort = port, protocol = "TCP" }) =>
      protocol === "TCP" && (port === undefined || (Number(port) <= wanted && wanted <= Number(endPort))),
  );
  return (to.length === 0 || to.some(({ ipBlock }) => ipBlock)) && (ports.length === 0 || allowsPort);
}
