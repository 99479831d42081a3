import { findUnservedVersions } from "../configurations/find-unserved-versions.ts";
import type { RegistrationTask } from "../registration/registrar.ts";
import { createSyncLoop } from "../wait.ts";

/** Warns when the cluster stops serving the API versions that a webhook selects, once per change. */
export async function watchVersions({ connection, endpoints, log, signal, timings }: RegistrationTask): Promise<void> {
  let logged = new Set<string>();
  await createSyncLoop(signal).run(async () => {
    const { warnings, failures } = await findUnservedVersions(endpoints, connection);
    for (const warning of warnings) if (!logged.has(warning)) log.warn(warning);
    // Failed discovery isn't a change, so don't repeat a warning after it.
    logged = new Set(failures.length === 0 ? warnings : [...logged, ...warnings]);
    return timings.checkMs;
  });
}
