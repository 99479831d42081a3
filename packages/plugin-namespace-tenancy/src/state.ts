import { type LabelSelector, matchesLabelSelector, type SetupContext } from "@gatewright/core";
import type { Config } from "./config.ts";

/** Label of each Namespace with its name. Users cannot change it. */
const NAME_LABEL = "kubernetes.io/metadata.name";

/** One condition of a label selector. */
type Requirement = NonNullable<LabelSelector["matchExpressions"]>[number];

/** One condition of a webhook's `namespaceSelector`. */
type WebhookRequirement = Requirement & { readonly webhook: string };

/** A value in `allowedValues` that tenants can't use in a label. */
interface UnusableValue {
  readonly label: string;
  readonly value: string;
  readonly bypassedWebhooks: readonly string[];
}

/** The sender of a write, by which the plugin limits approvals. Hashes keep an approval small. */
export interface Sender {
  readonly userHash: string;
  /** Identifies an existing namespace, and the owner that the user acts as. Empty for a new namespace. */
  readonly ownerHash: string;
}

/** Data that the webhooks and the reconciler of the plugin share. */
export interface State {
  /** False in warn and audit mode, where the reconciler writes only approvals. */
  readonly isEnforced: boolean;
  /** Namespaces that the `namespaceSelector` of this webhook excludes by their names. */
  readonly excludedNamespaces: readonly string[];
  /** Namespaces that any webhook of this server excludes by name. Whoever creates one bypasses that webhook. */
  readonly excludedByAnyWebhook: readonly string[];
  /** The webhooks' requirements for Namespace labels. These labels are protected, because they could bypass a webhook. */
  readonly labelRequirements: readonly WebhookRequirement[];
  readonly unusableValues: readonly UnusableValue[];
  /** Namespaces that this replica has allowed recently, by name. The cache may not have them yet. */
  readonly reservations: Map<string, { readonly creatorHash: string; readonly time: number }>;
  /** Approvals that this replica is writing. The cache does not have them yet. */
  readonly inFlightApprovals: Set<Sender>;
}

/** Returns the `matchLabels` and `matchExpressions` of a selector as one list. */
function listRequirements({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): Requirement[] {
  const equalities = Object.entries(matchLabels).map(
    ([key, value]): Requirement => ({ key, operator: "In", values: [value] }),
  );
  return [...equalities, ...matchExpressions];
}

/** Returns the namespaces that the requirements exclude by their names. */
function listExcludedNamespaces(requirements: readonly Requirement[]): string[] {
  return requirements
    .filter(({ key, operator }) => key === NAME_LABEL && operator === "NotIn")
    .flatMap(({ values = [] }) => values);
}

/**
 * Returns the allowed values that fail a webhook's requirement which a namespace would meet without the label, or with
 * another allowed value, which a mutating webhook might set by default.
 *
 * Each requirement counts by itself, because an administrator may add the rest of the selector's labels later.
 */
function findUnusableValues({ allowedValues }: Config, requirements: readonly WebhookRequirement[]): UnusableValue[] {
  const matches = (requirement: Requirement, labels: Record<string, string>) =>
    matchesLabelSelector({ matchExpressions: [requirement] }, labels);
  return Object.entries(allowedValues).flatMap(([label, values]) => {
    const alternatives = [{}, ...values.map((value) => ({ [label]: value }))];
    const satisfiable = requirements.filter(
      (requirement) => requirement.key === label && alternatives.some((labels) => matches(requirement, labels)),
    );
    return values.flatMap((value) => {
      const failed = satisfiable.filter((requirement) => !matches(requirement, { [label]: value }));
      return failed.length === 0 ? [] : [{ label, value, bypassedWebhooks: listWebhooks(failed) }];
    });
  });
}

export function listWebhooks(requirements: readonly WebhookRequirement[]): string[] {
  return [...new Set(requirements.map(({ webhook }) => webhook))];
}

export function createState({ config, log, webhook, enforcement, namespaceSelectors }: SetupContext<Config>): State {
  const requirements = Object.entries(namespaceSelectors).flatMap(([name, selector]) =>
    listRequirements(selector).map((requirement) => ({ ...requirement, webhook: name })),
  );
  const labelRequirements = requirements.filter(({ key }) => key !== NAME_LABEL);
  const unusableValues = findUnusableValues(config, labelRequirements);
  // Don't reject the configuration, because a reasonable selector can make even a default value unusable.
  for (const unusable of unusableValues) {
    log.warn(
      unusable,
      "tenants can't use this value of allowedValues, because it would bypass a webhook; " +
        "have an administrator set the label, or change the webhook's namespaceSelector",
    );
  }
  return {
    isEnforced: enforcement === "enforce",
    excludedNamespaces: listExcludedNamespaces(listRequirements(namespaceSelectors[webhook])),
    excludedByAnyWebhook: listExcludedNamespaces(requirements),
    labelRequirements,
    unusableValues,
    reservations: new Map(),
    inFlightApprovals: new Set(),
  };
}
