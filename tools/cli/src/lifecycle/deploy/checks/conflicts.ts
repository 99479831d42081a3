import type { KubernetesObject } from "@gatewright/core";
import { shellQuote } from "@gatewright/core/diagnostics";
import { describe, findOtherNamespace, findTool, type Server, selectOwn } from "../../own-objects.ts";
import type { Installed } from "../installed.ts";
import { FIELD_MANAGER } from "../mark.ts";
import type { Run } from "../run.ts";

/** Returns why applying the release would change what isn't ours. No option waives these. */
export function findConflicts(run: Run, { objects, deployment, hasNamespace }: Installed): string[] {
  const { server, namespaceNote } = run.release;
  const tool = findTool(deployment);
  if (tool !== undefined) return [`${tool}: upgrade it there, with the output of gatewright manifests`];
  const existing = [...objects.values()];
  const other = existing.map((object) => findOtherNamespace(object, server)).find(Boolean);
  if (other !== undefined) {
    return [
      `the installation in namespace ${other} has the same name: choose another deployment.name, or uninstall it`,
    ];
  }
  if (namespaceNote !== undefined && !hasNamespace) {
    return [`Namespace ${server.namespace} doesn't exist`, namespaceNote];
  }
  const foreign = findForeignObjects(existing, server);
  return foreign.length > 0 || deployment === undefined ? foreign : findOtherWriters(run, deployment);
}

function findForeignObjects(existing: readonly KubernetesObject[], server: Server): string[] {
  const own = new Set(selectOwn(existing, server).map(describe));
  return existing.flatMap((object) => {
    if (own.has(describe(object))) return [];
    if (object.kind !== "Namespace") return [`${describe(object)} is not Gatewright's: choose another deployment.name`];
    if (object.metadata?.labels?.["app.kubernetes.io/name"] === "gatewright") return [];
    const command = `kubectl label --overwrite namespace ${server.namespace} app.kubernetes.io/name=gatewright`;
    return [`${describe(object)} is not Gatewright's. If you created it for this server, run ${command}`];
  });
}

/** Reports a Deployment from Terraform, a client-side apply or the like, because we couldn't remove their fields. */
function findOtherWriters({ options, release }: Run, deployment: KubernetesObject): string[] {
  const managers = deployment.metadata?.managedFields ?? [];
  if (managers.some(({ manager, operation }) => manager === FIELD_MANAGER && operation === "Apply")) return [];
  const writers = managers.flatMap(({ manager }) => (manager === "kube-controller-manager" ? [] : manager));
  const { config, kubeconfig, context } = options;
  const cluster = Object.entries({ kubeconfig, context })
    .map(([flag, value]) => (value === undefined ? "" : ` --${flag} ${shellQuote(value)}`))
    .join("");
  const manifests = `gatewright manifests -c ${shellQuote(config)} --image ${shellQuote(release.server.image)}`;
  return [
    `${describe(deployment)} was written by ${writers.join(", ") || "another tool"}. To take it over, run this once:`,
    `  ${manifests} | kubectl apply${cluster} --server-side --force-conflicts -f -`,
  ];
}
