import { AssertionError } from "node:assert";
import { ConfigurationError, type Conversion, type KubernetesObject } from "@gatewright/core";
import { validateConversions } from "@gatewright/core/config";
import { isRecord } from "@gatewright/core/k8s";
import { convertObject } from "@gatewright/core/review";

/**
 * Checks that a conversion loses nothing: converts each sample to each other version and back, and compares the result
 * with the sample. Only fields that a sample has are checked, so give each version a sample with all its fields, also
 * `status`. The function does not know the schemas: API servers also drop fields that a version's schema does not have.
 *
 * @throws AssertionError that names each lost, changed or added field; also if a version has no sample
 * @throws ConfigurationError if a server would refuse the conversion
 * @example
 * test("loses nothing", () => assertRoundTrip(widgets, [widgetV1, widgetV2]));
 */
export function assertRoundTrip<const Samples extends readonly KubernetesObject[]>(
  conversion: Conversion,
  samples: Samples,
): void {
  const issues = validateConversions([conversion]);
  if (issues.length > 0) throw new ConfigurationError(issues);
  const versions = [conversion.hub, ...Object.keys(conversion.versions)];
  const getVersion = ({ apiVersion }: KubernetesObject) => apiVersion.slice(apiVersion.indexOf("/") + 1);
  const problems: string[] = [];
  for (const [index, written] of samples.entries()) {
    // API servers send JSON, and always metadata.
    const sample = JSON.parse(JSON.stringify({ ...written, metadata: written.metadata ?? {} })) as KubernetesObject;
    const own = getVersion(sample);
    for (const other of versions.filter((version) => version !== own)) {
      const trip = `${sample.kind} ${sample.metadata?.name ?? `at index ${index}`}, ${own} → ${other} → ${own}`;
      try {
        const returned = convertObject(conversion, convertObject(conversion, sample, other), own);
        for (const difference of findDifferences(sample, returned, "")) problems.push(`${trip}: ${difference}`);
      } catch (error) {
        problems.push(`${trip}: ${(error as Error).message}`);
      }
    }
  }
  for (const version of versions.filter((name) => !samples.some((sample) => getVersion(sample) === name))) {
    problems.push(`${version} has no sample, so the loss of its own fields would not be found`);
  }
  if (problems.length === 0) return;
  const message = [`the round trip of ${conversion.resource} failed:`, ...problems].join("\n  ");
  throw new AssertionError({ message, stackStartFn: assertRoundTrip });
}

function* findDifferences(before: unknown, after: unknown, path: string): Generator<string> {
  if (Array.isArray(before) && Array.isArray(after)) {
    for (let index = 0; index < Math.max(before.length, after.length); index++) {
      yield* findDifferences(before[index], after[index], `${path}[${index}]`);
    }
  } else if (isRecord(before) && isRecord(after)) {
    const [own, others] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
    for (const key of new Set([...own.keys(), ...others.keys()])) {
      const member = /^\w+$/.test(key) ? `${path === "" ? "" : "."}${key}` : `[${JSON.stringify(key)}]`;
      yield* findDifferences(own.get(key), others.get(key), path + member);
    }
  } else if (before !== after) {
    const [was, is] = [JSON.stringify(before), JSON.stringify(after)];
    // API servers store no empty labels or annotations.
    if (was === "{}" && after === undefined && path.startsWith("metadata.")) return;
    if (after === undefined) yield `${path} is lost (it was ${was})`;
    else yield before === undefined ? `${path} is added (${is})` : `${path} changes from ${was} to ${is}`;
  }
}
