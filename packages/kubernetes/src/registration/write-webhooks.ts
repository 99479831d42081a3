/** The steps with which both a server and `gatewright register` write the webhook configurations. */
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import type { WebhookConfiguration, WebhookConfigurationsOptions } from "../configurations/webhook-configurations.ts";
import { ensureRegistrationOwner } from "./ensure-owner.ts";
import { checkFirstInstallation, isFirstInstallation } from "./first-installation.ts";
import type { ProbeOptions } from "./reachability.ts";
import type { RegistrationSettings } from "./registration-settings.ts";
import {
  findNameConflict,
  type LiveConfigurations,
  readConfigurations,
  writeConfigurations,
} from "./write-configurations.ts";

/** The registered configurations, and the options for their replacement, which still lack a CA. */
interface Claim {
  readonly state: "claimed";
  readonly live: LiveConfigurations;
  readonly options: WebhookConfigurationsOptions;
}

/** The configurations that are about to be written. */
export interface WebhookPlan {
  readonly state: "planned";
  readonly desired: WebhookConfiguration[];
  readonly live: LiveConfigurations;
  readonly options: WebhookConfigurationsOptions;
}

/** Why a writer must not write now. */
interface Obstacle {
  readonly state: "failed" | "waiting" | "standby";
}

interface WriteOptions<Plan, Stop> extends ProbeOptions {
  /** Returns the plan again after the check of a first installation, because the cluster can change during it. */
  readonly prepareAgain: () => Promise<Plan | Stop>;
  /** Whether missing webhooks are drift, which doesn't wait for the check of a first installation. @default false */
  readonly wasRegistered?: boolean;
  /** Called if a first installation cannot check whether the API server can call the server. */
  readonly onCheckSkipped: (reason: string) => void;
}

export interface WrittenWebhooks<Plan> {
  readonly state: "written";
  readonly plan: Plan;
  readonly isChanged: boolean;
  /** The API server's warnings, such as one about a rule that has no effect. */
  readonly warnings: readonly string[];
}

/**
 * Checks that nobody else has configurations of this name, and sets the owner references of the installation.
 *
 * @throws Error as `ensureRegistrationOwner`
 */
export async function claimConfigurations(
  connection: ClusterConnection,
  settings: RegistrationSettings,
  deployment: KubernetesObject | undefined,
): Promise<Claim | { readonly state: "failed"; readonly reason: string }> {
  const live = await readConfigurations(connection, settings.name);
  const conflict = findNameConflict(live, settings);
  if (conflict !== undefined) return { state: "failed", reason: conflict };
  const owner = await ensureRegistrationOwner(connection, settings, deployment);
  return { state: "claimed", live, options: { ...settings, ownerReferences: [owner] } };
}

/**
 * Writes the planned configurations. A first installation gets the webhooks of its plugins only after the API server
 * has called the server.
 *
 * @throws ClusterError if a call to the API server fails
 */
export async function writeWebhooks<Plan extends WebhookPlan, Stop extends Obstacle>(
  connection: ClusterConnection,
  firstPlan: Plan,
  { prepareAgain, wasRegistered = false, onCheckSkipped, ...probeOptions }: WriteOptions<Plan, Stop>,
): Promise<WrittenWebhooks<Plan> | { readonly state: "unreachable"; readonly reason: string } | Stop> {
  let plan = firstPlan;
  if (!wasRegistered && isFirstInstallation(plan.desired, plan.live)) {
    const check = await checkFirstInstallation(connection, plan.options, { ...probeOptions, live: plan.live });
    if (check.state === "unreachable") return { state: "unreachable", reason: check.reason };
    if (check.state === "skipped") onCheckSkipped(check.reason);
    const next = await prepareAgain();
    if (next.state !== "planned") return next;
    plan = next;
  }
  const warnings: string[] = [];
  const isChanged = await writeConfigurations(connection, plan.desired, plan.live, (text) => warnings.push(text));
  return { state: "written", plan, isChanged, warnings };
}
