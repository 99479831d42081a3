import type { KubernetesObject } from "@gatewright/core";
import { webhookConfigurations } from "@gatewright/kubernetes";
import { findForbidden } from "../../access-review.ts";
import { describe } from "../../own-objects.ts";
import type { Installed } from "../installed.ts";
import type { Release } from "../release.ts";
import type { Run } from "../run.ts";

type Access = readonly [verb: string, object: KubernetesObject];

/** Returns what the user may not do in the steps after the rollout. The dry run checks the manifests. */
export async function findMissingPermissions(
  { connection, release }: Run,
  installed: Installed,
  obsolete: readonly KubernetesObject[],
): Promise<string[]> {
  const needed = [
    ...(await listRegistrationAccess(release, installed)),
    ...obsolete.map((object): Access => ["delete", object]),
  ];
  return (await Promise.all(needed.map(([verb, object]) => findForbidden(connection, verb, [object])))).flat();
}

async function listRegistrationAccess({ registration }: Release, installed: Installed): Promise<Access[]> {
  const { isSelfRegistering, endpoints, settings, conversions = [] } = registration;
  if (isSelfRegistering) return [];
  const configurations = webhookConfigurations(endpoints, settings) as KubernetesObject[];
  const access = configurations.map((configuration): Access => ["patch", configuration]);
  const registered = new Set(installed.configurations.map(describe));
  for (const configuration of configurations) {
    if (!registered.has(describe(configuration))) access.push(["create", configuration]);
  }
  for (const { crd: name } of conversions) {
    const apiVersion = "apiextensions.k8s.io/v1";
    access.push(["patch", { apiVersion, kind: "CustomResourceDefinition", metadata: { name } }]);
  }
  const ca = await registration.findCa();
  if (ca.kind === "secret") {
    const metadata = { name: ca.name, namespace: settings.namespace };
    access.push(["get", { apiVersion: "v1", kind: "Secret", metadata }]);
  }
  return access;
}
