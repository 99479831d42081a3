import type { KubernetesObject } from "@gatewright/core";
import type { WebhookConfiguration } from "@gatewright/kubernetes";
import type { V1Pod } from "@kubernetes/client-node";
import { findServerContainer } from "../../status/pod-client.ts";
import { listConfigurations } from "../../status/read-installation.ts";
import { describe, getResource, ignoreNotFound } from "../own-objects.ts";
import type { Run } from "./run.ts";

/** What the cluster had when a run began. */
export interface Installed {
  /** The objects that have the names of the release's, regardless of their owner, by `describe`. */
  readonly objects: ReadonlyMap<string, KubernetesObject>;
  readonly deployment: KubernetesObject | undefined;
  readonly hasNamespace: boolean;
  /** The installation's webhook configurations, including those of a former `registration.name`. */
  readonly configurations: readonly (KubernetesObject & Partial<Pick<WebhookConfiguration, "webhooks">>)[];
}

export async function readInstalled({ connection, release }: Run): Promise<Installed> {
  const reads = release.objects.map(({ kind, metadata: { name = "", namespace } }) =>
    connection.get(getResource({ kind }), name, { namespace }).catch(ignoreNotFound),
  );
  const [found, namespace, configurations] = await Promise.all([
    Promise.all(reads),
    connection.get("v1/namespaces", release.server.namespace),
    listConfigurations(connection, release.registration.settings.installation),
  ]);
  const objects = found.filter((object) => object !== undefined);
  return {
    objects: new Map(objects.map((object) => [describe(object), object])),
    deployment: objects.find(({ kind }) => kind === "Deployment"),
    hasNamespace: namespace !== undefined,
    configurations,
  };
}

export function getImage(deployment: KubernetesObject | undefined): string | undefined {
  return deployment && findServerContainer(getTemplate(deployment))?.image;
}

export function getTemplate(workload: KubernetesObject): V1Pod {
  return (workload["spec"] as { template: V1Pod }).template;
}
