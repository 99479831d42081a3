import { resolve } from "node:path";
import { type ClusterConnection, ClusterError, type KubernetesObject } from "@gatewright/core";
import { getPlural } from "@gatewright/core/internal";
import { findConfig } from "../config-file/find-config.ts";
import { inspectConfigFile } from "../config-file/load-config-file.ts";
import { readServerNames } from "../config-file/server-names.ts";
import { objectLabels } from "../manifests/manifest.ts";
import type { StatusRow } from "../status/read-status.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { CONTENT, createAdmissionPolicies } from "./admission-policies.ts";

type Named = Pick<KubernetesObject, "kind" | "metadata">;

const KINDS = ["Validating", "Mutating"].flatMap((phase) => [
  `${phase}AdmissionPolicy`,
  `${phase}AdmissionPolicyBinding`,
]);

/** Returns the name of an object for kubectl, such as `validatingadmissionpolicy/a`. */
const getId = ({ kind, metadata }: Named) => `${kind.toLowerCase()}/${metadata?.name}`;

/** Returns the command that deletes these objects. */
export const toDeleteCommand = (objects: readonly Named[]): string =>
  `kubectl delete ${objects.map(getId).join(" ")}`;

/** Lists the admission policies and bindings in the cluster that are from the manifests of an installation. */
export async function listInstalled(connection: ClusterConnection, name: string): Promise<Named[]> {
  const labels = Object.entries(objectLabels({ name })).map((pair) => pair.join("="));
  const lists = KINDS.map(async (kind) => {
    const resource = `admissionregistration.k8s.io/v1/${getPlural(kind)}`;
    try {
      const { items } = await connection.list(resource, { labelSelector: labels.join(",") });
      return items.map(({ metadata = {} }) => ({ kind, metadata }));
    } catch (error) {
      // Kubernetes before 1.36 has no MutatingAdmissionPolicy.
      if (error instanceof ClusterError && error.status === 404) return [];
      throw error;
    }
  });
  return (await Promise.all(lists)).flat();
}

/**
 * Returns the rows of `gatewright status`: those of the server, if the configuration file has one, and the differences
 * between the admission policies of the file and of the cluster.
 */
export async function readStatusWithPolicies(
  terminal: Pick<Terminal, "cwd">,
  connection: ClusterConnection,
  { name, config: given }: { readonly name: string; readonly config?: string },
  readServer: () => Promise<StatusRow[]>,
): Promise<StatusRow[]> {
  const read = async () => {
    const config = given ?? findConfig(terminal.cwd);
    return { config, found: await readServerNames(terminal, config) };
  };
  // The status of the server must not depend on a valid file, or on its plugins.
  const { config, found } = await read().catch(() => ({ config: "", found: undefined }));
  const path = resolve(terminal.cwd, config);
  // With --name, the file in this folder can belong to another installation.
  const file = (found?.deployment?.name ?? "gatewright") === name ? found : undefined;
  const places = Object.values(file?.webhooks ?? {})
    .flatMap((webhook) => webhook?.plugins ?? [])
    .map((entry) => entry?.runs);
  const hasPolicies = places.includes("api-server");
  const hasServer = !hasPolicies || places.some((one) => one !== "api-server");
  const ofServer = hasServer ? await readServer() : [];
  const rows: StatusRow[] = [];
  const add = (status: StatusRow["status"], details: string) =>
    rows.push({ subject: "api-server", status, details });
  try {
    const installed = await listInstalled(connection, name);
    const importPlugin = (specifier: string) => import(specifier);
    const { objects = [] } = hasPolicies
      ? await createAdmissionPolicies(await inspectConfigFile(path, { importPlugin }))
      : {};
    const contents = new Map(
      installed.map((one) => [getId(one), one.metadata?.annotations?.[CONTENT]]),
    );
    const differing = objects.filter(
      (one) => contents.get(getId(one)) !== one.metadata.annotations?.[CONTENT],
    );
    for (const [name, [one]] of Map.groupBy(differing, ({ metadata }) => metadata.name)) {
      const needs = one?.kind.startsWith("Mutating") ? " to Kubernetes 1.36 or newer" : "";
      const problem = one && contents.has(getId(one)) ? "is outdated" : "is missing";
      add("error", `${name} ${problem}: create the manifests, and apply them${needs}`);
    }
    const ids = new Set(objects.map(getId));
    const removed = file?.webhooks ? installed.filter((one) => !ids.has(getId(one))) : [];
    if (removed.length > 0) {
      add(
        "error",
        `policies that are not in ${config} are still installed: run ${toDeleteCommand(removed)}`,
      );
    }
    const count = new Set(installed.map(({ metadata }) => metadata?.name)).size;
    if (rows.length === 0 && count > 0) add("ok", `admission policies: ${count}`);
  } catch (error) {
    if (hasPolicies) add("unknown", (error as Error).message);
  }
  return [...ofServer, ...rows];
}
