import { isDeepStrictEqual } from "node:util";
import type { KubernetesObject } from "@gatewright/core";
import { compareRegistration, readRecord } from "@gatewright/kubernetes/registration";
import { waitWhile } from "../wait-for-pods.ts";
import { getImage, type Installed } from "./installed.ts";
import type { Run } from "./run.ts";

/** How long a new replica may need to become the leader, once the old ones have exited. */
const HANDOVER_MS = 15_000;

/**
 * Returns how a new image differs from the files, if `register` was too early to tell. In a rollback with today's
 * files, the previous image's record matches them until a new replica replaces it. Call it once the old Pods are gone.
 */
export async function findLateDifferences(run: Run, installed: Installed): Promise<readonly string[]> {
  const { terminal, connection, options, release } = run;
  const { registration, server } = release;
  const previous = listRecordedSources(installed.configurations);
  const isNewImage = getImage(installed.deployment) !== server.image;
  if (registration.sources === undefined || previous.length === 0 || !isNewImage) return [];
  let differences: readonly string[] = [];
  // An image with the same sources writes the same record, so only waiting tells the two apart.
  const waitMs = Math.min(registration.settings.settleMs + HANDOVER_MS, options.timeout * 1_000);
  await waitWhile(terminal, performance.now() + waitMs, async () => {
    const comparison = await compareRegistration(connection, registration);
    if (comparison.state === "failed") return comparison.reason;
    differences = comparison.isImageStale ? comparison.differences : [];
    const isPrevious = isDeepStrictEqual(listRecordedSources(comparison.configurations), previous);
    return isPrevious ? "waiting until the new replicas have reported their source files" : undefined;
  });
  return differences;
}

function listRecordedSources(configurations: readonly KubernetesObject[]): unknown[] {
  return configurations.flatMap((configuration) => readRecord(configuration)?.sources ?? []);
}
