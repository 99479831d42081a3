import type { ClusterError, KubernetesObject } from "@gatewright/core";
import {
  belongsToInstallation,
  createReachabilityEndpoint,
  findInvalidConfiguration,
  isProbeRejected,
  readConfigurations,
} from "@gatewright/kubernetes/registration";
import { findDependents } from "../../dependents.ts";
import { describe } from "../../own-objects.ts";
import type { Installed } from "../installed.ts";
import { listMarkedWebhooks } from "../mark.ts";
import { type Run, refuse, say } from "../run.ts";

/** Has the API server check the new webhooks, because an upgrade would roll out even if it rejects them. */
export async function assertValidWebhooks(run: Run): Promise<void> {
  const { connection, release } = run;
  const { name, installation } = release.registration.settings;
  const live = Object.values(await readConfigurations(connection, name)).filter((found) => found !== undefined);
  const foreign = live.filter((configuration) => !belongsToInstallation(configuration, installation));
  refuse(foreign.map((other) => `${describe(other)} is not this installation's: choose another registration.name`));
  const reason = await findInvalidConfiguration({ ...release.registration, connection }).catch(
    (error: ClusterError) => {
      // A policy can reject the dry run, and still accept the server's own write.
      if (!isProbeRejected(error)) throw error;
      say(run, `warning: cannot check the new webhooks: ${error.message}`);
    },
  );
  if (reason) refuse([`the API server rejects the new webhooks: ${reason}`]);
}

/** Returns what the release would take away from the cluster, which needs `--force`. */
export async function findLosses(
  run: Run,
  installed: Installed,
  obsolete: readonly KubernetesObject[],
): Promise<string[]> {
  const { registration, objects } = run.release;
  const live = [...installed.objects.values(), ...obsolete];
  const next = { objects, crds: (registration.conversions ?? []).map(({ crd }) => crd) };
  const dependents = await findDependents(run.connection, registration.settings.installation, live, next).catch(
    (error: ClusterError) => {
      // Don't require more permissions than kubectl does.
      if (error.status !== 403) throw error;
      say(run, `warning: cannot check what depends on the server: ${error.message}`);
      return [];
    },
  );
  return [...findOtherProject(run, installed), ...dependents];
}

/** Returns a reason if the file shares no webhook with the server. Two projects can both have the default name. */
function findOtherProject(run: Run, { configurations, deployment }: Installed): string[] {
  const registered = configurations.flatMap(({ metadata: { name: owner = "" }, webhooks = [] }) =>
    webhooks.map(({ name }) => name).filter((name) => name !== createReachabilityEndpoint(owner).name),
  );
  const current = new Set(registered.length > 0 ? registered : listMarkedWebhooks(deployment));
  const next = run.release.registration.endpoints.flatMap(({ name, configuredName = name }) => [name, configuredName]);
  if (current.size === 0 || next.some((name) => current.has(name))) return [];
  return [
    `the file has none of the server's webhooks (${[...current].join(", ")}). If the server is another project's, choose another deployment.name`,
  ];
}
