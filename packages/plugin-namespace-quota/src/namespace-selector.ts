import { type LabelSelector, matchesLabelSelector } from "@gatewright/core";

/** Label of each Namespace with its name. Users cannot change it. */
const NAME_LABEL = "kubernetes.io/metadata.name";

/**
 * Returns a function that checks whether a webhook's `namespaceSelector` selects the namespace with a given name.
 *
 * @throws Error if the selector uses another label. The API server matches it against a Namespace's new labels, so the
 *   webhook would never see the update with which a user leaves the selector
 */
export function createNamespaceFilter(webhook: string, selector: LabelSelector = {}): (name: string) => boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const label = [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)].find(
    (key) => key !== NAME_LABEL,
  );
  if (label !== undefined) {
    throw new Error(
      `the namespaceSelector of webhook ${webhook} uses the label "${label}", so users could escape their quota by ` +
        `relabeling their namespace: select namespaces by ${NAME_LABEL}, or give namespace-quota its own webhook ` +
        "without that label",
    );
  }
  return (name) => matchesLabelSelector(selector, { [NAME_LABEL]: name });
}
