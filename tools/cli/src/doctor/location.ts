import type { Location } from "./finding.ts";
import type { AdmissionHook, SourceObject } from "@gatewright/simulator";

/**
 * Returns the location of a field in a webhook or policy, for the report of a problem.
 *
 * @param below - JSON pointer, relative either to the webhook or policy, or to the whole object
 */
export function getLocation(hook: AdmissionHook, below = ""): Location {
  const pointer = below.startsWith(hook.pointer) ? below : `${hook.pointer}${below}`;
  return createLocation(hook.sourceObject, `${hook.kind}/${hook.configuration}`, pointer, hook);
}

export function createLocation(
  { file, placeOf }: SourceObject,
  object: string,
  pointer: string,
  hook?: AdmissionHook,
): Location {
  return {
    object,
    ...(hook?.client !== undefined && { webhook: hook.name }),
    pointer,
    ...(file !== undefined && { file }),
    ...placeOf?.(pointer),
  };
}
