import { type ConversionEndpoint, toConversionEndpoint } from "../conversion/endpoint.ts";
import { validateConversions } from "../conversion/validate-conversions.ts";
import { ConfigurationError } from "../errors.ts";
import { silentLogger } from "../logger.ts";
import type { PolicyRule } from "../k8s/resource.ts";
import { listRbacNotes, namespacedPolicyRules, policyRules } from "../webhook/rbac.ts";
import type { OutboundConnection } from "../plugin/resolve-definition.ts";
import type { ServerOptions } from "./options.ts";
import { loadWebhooks } from "../webhook/load-webhooks.ts";
import { listEndpoints, type WebhookEndpoint } from "../webhook/endpoint.ts";
import { readsNamespaces } from "../webhook/template-mutators.ts";
import { listUntested, type UntestedPlugin } from "./self-test-requests.ts";

/**
 * Result of `describeServer`: the webhook endpoints and RBAC rules of a server, and the resources and services that
 * its plugins use.
 */
export interface ServerDescription {
  /**
   * The mutating and validating phases of all webhooks, with the fields for their registration, in the configured
   * order.
   */
  readonly endpoints: readonly WebhookEndpoint[];
  /** The conversion webhooks, with the fields for their registration. */
  readonly conversions: readonly ConversionEndpoint[];
  /** RBAC rules that the plugins need. */
  readonly policyRules: readonly PolicyRule[];
  /**
   * More RBAC rules, for a Role in each of these namespaces. They cover resources whose `reads` have `namespaces`
   * or `ownNamespace`. The key of the server's own namespace is empty.
   */
  readonly namespacedPolicyRules: ReadonlyMap<string, readonly PolicyRule[]>;
  /** A sentence for each declared limit that RBAC can't express, such as a label selector. */
  readonly rbacNotes: readonly string[];
  /** Resources that the plugins read, such as `v1/namespaces`. */
  readonly reads: readonly string[];
  /** Services that the plugins call, apart from the API server. */
  readonly connections: readonly OutboundConnection[];
  /** Enforced plugins whose errors do not stop a rollout, because the self-test of a new replica cannot find them. */
  readonly untested: readonly UntestedPlugin[];
}

/**
 * Returns the webhook endpoints and RBAC rules of a server without starting the server. Use this function to generate
 * manifests or documentation.
 *
 * @throws ConfigurationError with all mistakes in webhooks and plugins, or in conversions.
 */
export async function describeServer({
  webhooks,
  conversions = [],
  cluster,
}: Pick<ServerOptions, "webhooks" | "conversions" | "cluster">): Promise<ServerDescription> {
  const issues = validateConversions(conversions);
  if (issues.length > 0) throw new ConfigurationError(issues);
  const loaded = await loadWebhooks(webhooks, silentLogger, conversions.length > 0);
  const plugins = loaded.flatMap((webhook) => webhook.plugins);
  return {
    endpoints: loaded.flatMap(listEndpoints),
    conversions: conversions.map(toConversionEndpoint),
    policyRules: policyRules(plugins, cluster !== undefined, readsNamespaces(loaded)),
    namespacedPolicyRules: namespacedPolicyRules(plugins),
    rbacNotes: plugins.flatMap(({ access }) => listRbacNotes(access)),
    reads: [...new Set(plugins.flatMap(({ access }) => [...access.reads.keys()]))],
    connections: plugins.flatMap(({ connections }) => connections),
    untested: loaded.flatMap(listUntested),
  };
}
