import type { SourceObject } from "@gatewright/simulator";
import { createGivenCluster } from "@gatewright/simulator/cluster";
import { createSubjects, type Subject } from "@gatewright/simulator/manifests";

/** As for `gatewright review`. */
export const DEFAULT_NAMESPACE = "default";

/**
 * Checks a manifest, and finds its resource and its defaults, with the code of `gatewright review`.
 *
 * @param definition - the CRD of the manifest's kind
 * @param configurations - the webhook configurations, whose rules can reveal an irregular plural
 */
export function createSubject(
  source: SourceObject,
  definition?: object,
  configurations: readonly object[] = [],
): Subject {
  const options = {
    objects: [source],
    given: definition ? [{ object: definition }] : [],
    namespace: DEFAULT_NAMESPACE,
  };
  return createSubjects(options, createGivenCluster("", DEFAULT_NAMESPACE), configurations)[0] as Subject;
}
