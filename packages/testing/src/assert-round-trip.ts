import { AssertionError } from "node:assert";
import { ConfigurationError, type Conversion, type KubernetesObject } from "@gatewright/core";
import { validateConversions } from "@gatewright/core/config";
import { copyJson, getPath, isEqualData, isRecord } from "@gatewright/core/k8s";
import { convertObject } from "@gatewright/core/review";
import { formatPath, listFields, omit, type Path, setAt } from "./objects/changes.ts";

interface PartialObject {
  /** Such as `without spec.size`. */
  readonly description: string;
  readonly object: KubernetesObject;
}

/**
 * Asserts that a conversion is lossless by converting each sample to every other version and back. Only fields present
 * in a sample are checked, so provide a fully populated sample for each version, including `status`. Schemas aren't
 * taken into account, although a real API server also prunes fields that a version's schema doesn't define.
 *
 * Each sample is also converted with one field removed at a time, because server-side apply sends partial objects. If
 * the conversion preserves a field in a label or annotation, users of a version that has the field must not be able to
 * set it that way. If a field's type differs between the samples, each version also gets the other's value, which the
 * conversion must not replace with an unrelated one.
 *
 * @throws AssertionError that names each problem, such as a version without a sample
 * @throws ConfigurationError if a server would reject the conversion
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
  const problems: string[] = [];
  // Normalize the samples to what an API server sends: plain JSON that always has metadata.
  const objects = samples.map((sample) => copyJson<KubernetesObject>({ ...sample, metadata: sample.metadata ?? {} }));
  for (const [index, sample] of objects.entries()) {
    const sampleVersion = getVersion(sample);
    const label = `${sample.kind} ${sample.metadata?.name ?? `at index ${index}`}`;
    for (const otherVersion of versions.filter((version) => version !== sampleVersion)) {
      const trip = `${label}, ${sampleVersion} → ${otherVersion} → ${sampleVersion}`;
      for (const problem of findRoundTripProblems(conversion, sample, otherVersion))
        problems.push(`${trip}: ${problem}`);
      for (const problem of findInventedValues(conversion, sample, otherVersion, objects))
        problems.push(`${label}, ${sampleVersion} → ${otherVersion}: ${problem}`);
    }
  }
  for (const version of versions.filter((name) => !samples.some((sample) => getVersion(sample) === name))) {
    problems.push(`${version} has no sample, so the loss of its own fields would not be found`);
  }
  if (problems.length === 0) return;
  const message = [`the round trip of ${conversion.resource} failed:`, ...problems].join("\n  ");
  throw new AssertionError({ message, stackStartFn: assertRoundTrip });
}

/** Converts a sample to another version and back. If the conversion throws, its error is the only problem. */
function findRoundTripProblems(conversion: Conversion, sample: KubernetesObject, otherVersion: string): string[] {
  const sampleVersion = getVersion(sample);
  try {
    const converted = convertObject(conversion, sample, otherVersion);
    return [
      ...findDifferences(sample, convertObject(conversion, converted, sampleVersion), ""),
      ...findPartialFailures(conversion, sample, otherVersion),
      // Check the converted object too, because only it has the annotations that the conversion writes.
      ...findPartialFailures(conversion, converted, sampleVersion),
      ...findMetadataBypasses(conversion, sample, converted),
    ];
  } catch (error) {
    return [(error as Error).message];
  }
}

function getVersion({ apiVersion }: KubernetesObject): string {
  return apiVersion.slice(apiVersion.indexOf("/") + 1);
}

/** Returns the object without each of its fields, and with null or `{}` in the place of each nested object. */
function listPartialObjects(object: KubernetesObject): PartialObject[] {
  const { apiVersion, kind, metadata } = object;
  const paths = listFields(object).filter(([first]) => first !== "apiVersion" && first !== "kind");
  const nested = paths.filter((path) => typeof getPath(object, ...path) === "object");
  const emptied = nested.filter((path) => isRecord(getPath(object, ...path)));
  return [
    ...paths.map((path) => ({ description: `without ${formatPath(path)}`, object: omit(object, path) })),
    ...nested.map((path) => ({ description: `with null as ${formatPath(path)}`, object: setAt(object, path, null) })),
    ...emptied.map((path) => ({ description: `with an empty ${formatPath(path)}`, object: setAt(object, path, {}) })),
    { description: "with only metadata", object: { apiVersion, kind, metadata } },
  ];
}

/**
 * Converts partial copies of an object, as server-side apply does, and returns the failures. The results aren't
 * compared with the input, because a correct conversion can add a field that the other version requires.
 */
function findPartialFailures(conversion: Conversion, complete: KubernetesObject, version: string): string[] {
  // The text "undefined" results from interpolating a missing field into a string.
  const hasUndefinedText = (object: KubernetesObject) => JSON.stringify(object).includes("undefined");
  // Report each reason only once, because many partial objects fail in the same way.
  const failures = new Map<string, string>();
  for (const { description, object } of listPartialObjects(complete)) {
    const add = (reason: string) => {
      if (failures.has(reason)) return;
      failures.set(reason, `the API server can send ${getVersion(complete)} ${description}, and then ${reason}`);
    };
    try {
      const converted = convertObject(conversion, object, version);
      if (hasUndefinedText(converted) && !hasUndefinedText(complete)) add('the result has the text "undefined"');
    } catch (error) {
      add((error as Error).message);
    }
  }
  return [...failures.values()];
}

/**
 * Forges each label and annotation that the conversion adds, in an object of the sample's own version, and reports
 * those that change a field after a round trip. Such a value would bypass that version's schema and validators.
 */
function* findMetadataBypasses(
  conversion: Conversion,
  sample: KubernetesObject,
  converted: KubernetesObject,
): Generator<string> {
  const roundTrip = (object: KubernetesObject) => {
    const intermediate = convertObject(conversion, object, getVersion(converted));
    return omit(convertObject(conversion, intermediate, getVersion(sample)), ["metadata"]);
  };
  // Such a path has the form ["metadata", "labels", key].
  const isMapEntry = (path: Path) => path.length === 3;
  const added = listFields(converted.metadata, ["metadata"]).filter(
    (path) => isMapEntry(path) && getPath(sample, ...path) === undefined,
  );
  for (const path of added) {
    for (const { object } of listPartialObjects(sample)) {
      const forged = setAt(object, path, getPath(converted, ...path));
      let difference: string | undefined;
      try {
        [difference] = findDifferences(roundTrip(object), roundTrip(forged), "");
      } catch {
        // `findPartialFailures` reports this object.
      }
      if (difference === undefined) continue;
      const sampleVersion = getVersion(sample);
      yield `a user of ${sampleVersion} can set ${formatPath(path)}, and then ${difference} without validation; ` +
        `overwrite or remove this key in each conversion from ${sampleVersion}`;
      break;
    }
  }
}

/**
 * Gives a sample the values that have another type in the samples of other versions, as a user does who changes only
 * `apiVersion`. The API server converts such a request for mutators before it validates the schema.
 */
function* findInventedValues(
  conversion: Conversion,
  sample: KubernetesObject,
  version: string,
  samples: readonly KubernetesObject[],
): Generator<string> {
  const convertWith = (path: Path, value: unknown) => {
    try {
      // Leave out the metadata, because a copy of the value in an annotation doesn't make the field correct.
      return omit(convertObject(conversion, setAt(sample, path, value), version), ["metadata"]);
    } catch {
      return undefined;
    }
  };
  for (const other of samples.filter(({ apiVersion }) => apiVersion !== sample.apiVersion)) {
    for (const path of listTypeChanges(sample, other)) {
      const value = getPath(other, ...path);
      const result = convertWith(path, value);
      const isKept = isEqualData(getPath(result, ...path), value);
      const isIgnored = !isEqualData(value, alter(value)) && isEqualData(result, convertWith(path, alter(value)));
      if (result === undefined || isKept || !isIgnored) continue;
      // A value of the result stands for this field if a valid input leads to a different one.
      const validValue = getPath(sample, ...path);
      const validResults = [validValue, alter(validValue)].flatMap((input) => convertWith(path, input) ?? []);
      const invented = listScalars(result).find((place) =>
        validResults.some((validResult) => getPath(validResult, ...place) !== getPath(result, ...place)),
      );
      if (invented === undefined) continue;
      yield `a user can send the ${getVersion(other)} value ${JSON.stringify(value)} as ${formatPath(path)}, ` +
        `but the conversion ignores it and sets ${formatPath(invented)} ` +
        `to ${JSON.stringify(getPath(result, ...invented))}; throw an error if the value has the wrong type`;
    }
  }
}

function listChildren(value: unknown): [key: string | number, child: unknown][] {
  if (Array.isArray(value)) return [...value.entries()];
  return isRecord(value) ? Object.entries(value) : [];
}

/** Returns the paths of the fields and list elements that both values have, but with different types. */
function listTypeChanges(a: unknown, b: unknown, path: Path = []): Path[] {
  if (a === null || b === null || b === undefined) return [];
  if (typeof a !== typeof b || Array.isArray(a) !== Array.isArray(b)) return [path];
  return listChildren(a).flatMap(([key, child]) => listTypeChanges(child, getPath(b, key), [...path, key]));
}

/** Returns the paths of all strings, numbers and booleans. */
function listScalars(value: unknown, path: Path = []): Path[] {
  if (typeof value !== "object") return [path];
  return listChildren(value).flatMap(([key, child]) => listScalars(child, [...path, key]));
}

/** Changes each string, number and boolean in a value. A string with digits keeps its format, such as `10Gi`. */
function alter(value: unknown): unknown {
  if (typeof value === "boolean") return !value;
  if (typeof value === "number") return value + 1;
  if (typeof value === "string") {
    return /\d/.test(value) ? value.replaceAll(/\d/g, (digit) => (digit === "1" ? "2" : "1")) : `${value}x`;
  }
  if (Array.isArray(value)) return value.map(alter);
  return isRecord(value) ? Object.fromEntries(listChildren(value).map(([key, child]) => [key, alter(child)])) : value;
}

function* findDifferences(before: unknown, after: unknown, path: string): Generator<string> {
  if (Array.isArray(before) && Array.isArray(after)) {
    for (let index = 0; index < Math.max(before.length, after.length); index++) {
      yield* findDifferences(before[index], after[index], `${path}[${index}]`);
    }
  } else if (isRecord(before) && isRecord(after)) {
    const oldFields = new Map(Object.entries(before));
    const newFields = new Map(Object.entries(after));
    for (const key of new Set([...oldFields.keys(), ...newFields.keys()])) {
      yield* findDifferences(oldFields.get(key), newFields.get(key), appendKey(path, key));
    }
  } else if (before !== after) {
    const oldJson = JSON.stringify(before);
    const newJson = JSON.stringify(after);
    // Losing an empty map of labels or annotations is harmless, because API servers don't store it either.
    if (oldJson === "{}" && after === undefined && path.startsWith("metadata.")) return;
    if (after === undefined) yield `${path} is lost (it was ${oldJson})`;
    else if (before === undefined) yield `${path} is added (${newJson})`;
    else yield `${path} changes from ${oldJson} to ${newJson}`;
  }
}

function appendKey(path: string, key: string): string {
  if (!/^\w+$/.test(key)) return `${path}[${JSON.stringify(key)}]`;
  return path === "" ? key : `${path}.${key}`;
}
