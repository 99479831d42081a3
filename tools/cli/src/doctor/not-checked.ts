/** Describes the limits of a run of `gatewright doctor`, so that "nothing found" isn't mistaken for "no problem". */
import { NAME_LABEL } from "@gatewright/core/k8s";
import { readCertificates } from "@gatewright/core/tls";
import { getServerAddress } from "./certificates.ts";
import type { CheckContext } from "./check.ts";

/** These always exist, and only administrators are expected to have access to them. */
const SYSTEM_NAMESPACES = ["kube-system", "kube-node-lease", "kube-public"];

const OTHER_SOFTWARE =
  "Requests that network plugins, CSI drivers and operators send themselves, such as Calico's requests for its " +
  "token. An outage can block them even if their pods start, so exclude their namespaces.";

const OTHER_WEBHOOKS =
  "The cluster's other webhooks. Two servers can block each other's pods, so also run this command on the cluster.";

const UNKNOWN_PLUGINS =
  "What the webhook servers do and need, such as plugins in warn or audit mode, or Roles in other namespaces. " +
  "For a Gatewright server, also run this command with --config.";

/**
 * Returns what the checks could not see, as one paragraph for each subject.
 *
 * @param skip - the ids in `--skip`
 */
export function listNotChecked(context: CheckContext, skip: readonly string[]): string[] {
  const subjects = [OTHER_SOFTWARE, describePlugins(context)];
  if (!context.snapshot.complete) subjects.push(OTHER_WEBHOOKS);
  const servers = listServersWithUnknownCertificate(context);
  if (servers.length > 0) {
    subjects.push(`Whether the served certificates are valid and match the caBundle, for: ${servers.join(", ")}.`);
  }
  const excluded = listExcludedNamespaces(context);
  if (excluded.length > 0) {
    subjects.push(
      `Who can create or write to the excluded namespaces, and so bypass a webhook or policy: ${excluded.join(", ")}.`,
    );
  }
  if (skip.length > 0) subjects.push(`The findings that you skipped: ${skip.join(", ")}.`);
  return subjects;
}

function describePlugins({ snapshot: { server } }: CheckContext): string {
  if (server === undefined) return UNKNOWN_PLUGINS;
  // The empty key stands for the server's own namespace.
  const namespaces = [...server.namespacedPolicyRules.keys()].filter((namespace) => namespace !== "");
  if (namespaces.length === 0) return "Whether the plugins work, and have the RBAC permissions that they need.";
  return (
    `Whether the server's Roles exist in ${namespaces.join(", ")}. A namespace's administrators can delete them, ` +
    "which breaks the plugins that read there."
  );
}

function listServersWithUnknownCertificate({ webhooks, servedChains }: CheckContext): string[] {
  return [...new Set(webhooks.map(getServerAddress))].filter(
    (address) => address !== "" && readCertificates(servedChains.get(address) ?? "").certificates.length === 0,
  );
}

/** Returns the namespaces that selectors exclude by name, and marks those that are known not to exist. */
function listExcludedNamespaces({ interceptors, objects, snapshot }: CheckContext): string[] {
  const names = interceptors
    .flatMap(({ namespaceSelector }) => namespaceSelector)
    .filter(({ key, operator }) => key === NAME_LABEL && operator === "NotIn")
    .flatMap(({ values }) => values)
    .filter((name) => !SYSTEM_NAMESPACES.includes(name));
  const knowsAllNamespaces = snapshot.complete && !objects.unread.has("Namespace");
  return [...new Set(names)].map((name) =>
    knowsAllNamespaces && objects.get("Namespace", "", name) === undefined ? `${name} (doesn't exist yet)` : name,
  );
}
