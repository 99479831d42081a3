import type { KubernetesObject } from "@gatewright/core";
import { createReachabilityEndpoint } from "@gatewright/kubernetes/registration";
import { describeOmittedNamespace } from "../../manifests/formats.ts";
import type { Installation } from "../../manifests/installation.ts";
import { createManifests } from "../../manifests/manifests.ts";
import { planInstallation } from "../../manifests/plan-installation.ts";
import { planRegistration, type RegistrationPlan } from "../../registration/plan-registration.ts";
import { assertCaFileIsUsed } from "../../registration/register-webhooks.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { addMark } from "./mark.ts";

export interface ReleaseOptions {
  readonly config: string;
  readonly image?: string;
  readonly caFile?: string;
}

/** What a configuration file and an image ask for. */
export interface Release {
  readonly server: Installation;
  readonly registration: RegistrationPlan;
  /** The manifests, in the order in which they must be applied. */
  readonly objects: readonly KubernetesObject[];
  /** How to create the namespace, if the manifests leave it out. */
  readonly namespaceNote: string | undefined;
}

/**
 * Reads all files up front, so that an error in one, or an edit during the rollout, can't affect a later step.
 *
 * @throws ConfigurationError with all errors in the file
 */
export async function planRelease(terminal: Terminal, { config, image, caFile }: ReleaseOptions): Promise<Release> {
  const { installation: server, warnings } = await planInstallation(terminal, config, image);
  for (const warning of warnings) terminal.stderr.write(`${warning}\n`);
  const plan = await planRegistration(terminal, config, caFile);
  assertCaFileIsUsed(plan, caFile);
  const ca = plan.isSelfRegistering ? undefined : await plan.findCa();
  const registration = ca === undefined ? plan : { ...plan, findCa: async () => ca };
  const namespaceNote = describeOmittedNamespace("yaml", server);
  const webhooks = listWebhooks(registration);
  const objects = (createManifests(server) as KubernetesObject[])
    .filter(({ kind }) => kind !== "Namespace" || namespaceNote === undefined)
    .map((object) => addMark(object, webhooks));
  return { server, registration, objects, namespaceNote };
}

/** Returns the names of the webhooks in the file. */
function listWebhooks({ endpoints, settings }: RegistrationPlan): string[] {
  const names = new Set(endpoints.map(({ name, configuredName = name }) => configuredName));
  names.delete(createReachabilityEndpoint(settings.name).name);
  return [...names];
}
