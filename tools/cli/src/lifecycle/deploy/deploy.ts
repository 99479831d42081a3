import type { KubernetesObject } from "@gatewright/core";
import { isUnregistered } from "@gatewright/kubernetes/registration";
import { registerWebhooks } from "../../registration/register-webhooks.ts";
import { describe } from "../own-objects.ts";
import { checkRelease } from "./checks/check-release.ts";
import { getImage, type Installed, readInstalled } from "./installed.ts";
import { prune, withoutMounted } from "./obsolete.ts";
import {
  applyBlocked,
  assertNotUnregistered,
  assertUnchanged,
  readDeployment,
  startRollout,
  waitForNewReplicas,
  waitForOldReplicas,
} from "./rollout.ts";
import { fail, type Run, say } from "./run.ts";
import { findLateDifferences } from "./stale-image.ts";

/** Installs or upgrades a server. Stores no progress, so running it again finishes an interrupted run. */
export async function deploy(run: Run): Promise<void> {
  const installed = await readInstalled(run);
  announce(run, installed);
  const { manifests, obsolete } = await checkRelease(run, installed);
  if (run.options.dryRun) return;

  const applied = await startRollout(run, installed, manifests);
  // An obsolete NetworkPolicy can't wait, because it could keep the new replicas from ever becoming ready.
  await prune(run, obsolete.filter(isNetworkPolicy));
  const blocked = manifests.filter(({ action }) => action === "blocked").map(({ object }) => object);
  await waitForNewReplicas(run, applied, getStallAdvice(installed, blocked));
  await applyBlocked(run, installed, blocked);

  const assertDeployment = (current: KubernetesObject | undefined) => {
    assertUnchanged(current, applied);
    assertNotUnregistered(current);
  };
  const reported = await register(run, assertDeployment);
  await waitForOldReplicas(run);
  const differences = reported.length > 0 ? reported : await findLateDifferences(run, installed);

  const unused = (await withoutMounted(run, obsolete)).filter((object) => !isNetworkPolicy(object));
  assertDeployment(await readDeployment(run));
  await prune(run, unused);
  conclude(run, differences);
}

function announce(run: Run, { deployment }: Installed): void {
  const { name, namespace, image } = run.release.server;
  const images = new Set([getImage(deployment) ?? image, image]);
  say(
    run,
    `${deployment === undefined ? "installing" : "upgrading"} ${namespace}/${name}: ${[...images].join(" -> ")}`,
  );
  if (isUnregistered(deployment)) say(run, "warning: the webhooks stay unregistered until you run gatewright register");
}

function isNetworkPolicy({ kind }: KubernetesObject): boolean {
  return kind === "NetworkPolicy";
}

function getStallAdvice({ deployment }: Installed, blocked: readonly KubernetesObject[]): string[] {
  const rollback = deployment === undefined ? "" : ", or deploy the previous file and image";
  const advice = `Kubernetes keeps trying. Fix the cause and deploy again${rollback}`;
  if (blocked.length === 0) return [advice];
  const names = blocked.map(describe).join(", ");
  return [
    `the server's webhooks still block ${names}. If the Pods need those, first run gatewright unregister`,
    advice,
  ];
}

/** Does what `gatewright register` does, and returns the differences of an image that is older than the files. */
async function register(
  { terminal, release, options }: Run,
  assertDeployment: (current: KubernetesObject | undefined) => void,
): Promise<readonly string[]> {
  const differences: string[] = [];
  const hooks = { assertDeployment, onStaleImage: (found: readonly string[]) => differences.push(...found) };
  await registerWebhooks(terminal, release.registration, { ...options, wait: true, output: "table" }, hooks);
  return differences;
}

function conclude(run: Run, differences: readonly string[]): void {
  const { name, namespace, image } = run.release.server;
  if (differences.length > 0 && run.options.force !== true) {
    fail(
      `${namespace}/${name} is deployed, but ${image} enforces other rules than the files:`,
      ...differences.map((difference) => `  ${difference}`),
      "if you meant to roll back to that image, use --force, or check out its files",
    );
  }
  for (const difference of differences) say(run, `warning: ${difference}`);
  say(run, `${namespace}/${name} is deployed`);
}
