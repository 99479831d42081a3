import type { AdmissionRequest } from "@gatewright/core";
import { listObjectLabels, OBJECT_LABELS_CONDITION } from "@gatewright/core/config";
import { isRecord } from "@gatewright/core/k8s";
import { Environment } from "@marcbachmann/cel-js";
import type { ParsedCondition } from "./interceptors.ts";

/**
 * Data that can be different in a cluster. A match condition that depends on such data evaluates to `maybe`.
 * - `object`: all fields of the objects except their name, namespace and labels
 * - `missing-fields`: fields that the objects don't have, because the API server could add them. It adds no labels or
 *   annotations
 * - `kind`: the kind of the request
 * - `rbac`: the permissions of users. Otherwise, only the group `system:masters` has permissions
 * @internal
 */
export type UnknownData = "object" | "missing-fields" | "kind" | "rbac";

/** Whether all match conditions of a webhook are true, and otherwise why not. @internal */
export type ConditionsResult =
  | { readonly answer: "yes" }
  | {
      /** `error`: a condition also fails in a cluster, because it reads the missing field `missingKey`. */
      readonly answer: "no" | "maybe" | "error";
      readonly reason: string;
      readonly missingKey?: string;
      /** The name of the condition that is false. */
      readonly excludedBy?: string;
    };

/**
 * Matches the parts of a CEL expression that read only known data of an object, such as `object.metadata.name`,
 * `has(object.metadata)` or `oldObject == null`.
 */
const KNOWN_OBJECT_READS =
  /\b(?:object|oldObject)(?:\.metadata(?:\.(?:name|namespace|labels)\b|\s*\))|(?:\.metadata)?\s*[!=]= *null)/g;
const ALL_OBJECT_READS = /\b(?:object|oldObject)\b/g;
/** Matches the variables that hold objects, but not fields of the same name, such as `object.spec.params`. */
const OBJECT_VARIABLE = /(?<!\.\??)\b(?:object|oldObject|namespaceObject|params|variables)\b/;
/** Matches a read of an object's labels, or of a key in its annotations. */
const METADATA_READ = /^(?:object|oldObject)\b[^(]*\.metadata\.(?:labels\b|annotations[.[])/;
/** Matches a read of a field that an offline request has exactly if the real one has it. */
const REQUEST_READ =
  /^(?:request\.(?:name|namespace|subResource|requestSubResource)|(?:object|oldObject)\.metadata)\.?$/;
const STRING_LITERALS = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g;

const environment = new Environment({
  unlistedVariablesAreDyn: true,
  enableOptionalTypes: true,
  homogeneousAggregateLiterals: false,
});

/** Value of the CEL variable `authorizer` in match conditions. */
class Authorizer {
  /** Undefined if the permissions of the user are unknown. */
  readonly isAuthorized: boolean | undefined;
  /** In CEL, `authorizer.requestResource` is a check that is preset to the resource of the request. */
  readonly requestResource = this;

  constructor(isAuthorized: boolean | undefined) {
    this.isAuthorized = isAuthorized;
  }
}

environment.registerType("Authorizer", Authorizer);
environment.registerVariable("authorizer", "Authorizer");
// RBAC isn't simulated, so the builder methods ignore their arguments. Source: apiserver/pkg/cel/library/authz.go
for (const method of ["group", "resource", "subresource", "namespace", "name", "path", "check"]) {
  environment.registerFunction(`Authorizer.${method}(string): Authorizer`, (authorizer: Authorizer) => authorizer);
}
environment.registerFunction("Authorizer.allowed(): bool", ({ isAuthorized }: Authorizer) => {
  if (isAuthorized !== undefined) return isAuthorized;
  throw new Error("the RBAC permissions of the requesting user are unknown");
});

const programs = new Map<string, ReturnType<Environment["parse"]>>();

/** Parses a CEL expression, and caches the result. Throws if the expression is invalid. */
function compile(expression: string): ReturnType<Environment["parse"]> {
  let program = programs.get(expression);
  if (program === undefined) {
    program = environment.parse(expression);
    programs.set(expression, program);
  }
  return program;
}

/**
 * Evaluates the match conditions of a webhook for a request. An expression with a function of Kubernetes' own CEL
 * libraries, such as `quantity`, evaluates to `maybe`.
 *
 * Source: apiserver/pkg/admission/plugin/webhook/matchconditions/matcher.go
 * @internal
 */
export function evaluateMatchConditions(
  conditions: readonly ParsedCondition[],
  request: AdmissionRequest,
  unknownData: readonly UnknownData[] = [],
): ConditionsResult {
  if (conditions.length === 0) return { answer: "yes" };
  const variables = createVariables(conditions, request, unknownData);
  const results = conditions.map((condition) => evaluate(condition, variables, unknownData));
  const findAnswer = (wanted: ConditionsResult["answer"]) => results.find(({ answer }) => answer === wanted);
  // One false condition is enough, even if other conditions fail (KEP-3716).
  return findAnswer("no") ?? findAnswer("maybe") ?? findAnswer("error") ?? { answer: "yes" };
}

function evaluate(
  { name, expression }: ParsedCondition,
  variables: Record<string, unknown>,
  unknownData: readonly UnknownData[],
): ConditionsResult {
  const toMaybe = (detail: string) => ({ answer: "maybe", reason: `the match condition ${name} ${detail}` }) as const;
  if (readsUnknownObjects(expression, unknownData)) return toMaybe("needs data that only the cluster has");
  try {
    const result: unknown = compile(expression)(variables);
    if (result === true) return { answer: "yes" };
    if (result !== false) return toMaybe("does not return a boolean");
    const cause =
      name === OBJECT_LABELS_CONDITION
        ? `the object lacks the label that a hook names in objectLabel (${listObjectLabels({ name, expression }).join(", ")})`
        : expression;
    return { answer: "no", reason: `the match condition ${name} excludes the request: ${cause}`, excludedBy: name };
  } catch (error) {
    const [message = ""] = (error instanceof Error ? error.message : String(error)).split("\n");
    // Parse the fixed message of cel-js, because its error has a code but no field with the missing key.
    const missingKey = /^No such key: (.+)/.exec(message)?.[1];
    if (missingKey === undefined || (unknownData.includes("missing-fields") && !failsInCluster(expression, error))) {
      return toMaybe(`cannot be evaluated without a cluster: ${message}`);
    }
    const reason = `expression '${expression}' resulted in error: no such key: ${missingKey}`;
    return { answer: "error", reason, missingKey };
  }
}

/** Returns whether a read has failed for a key that the cluster's request lacks too. */
function failsInCluster(expression: string, error: unknown): boolean {
  const { start = 0, end = 0 } = (error as { node?: { start: number; end: number } }).node ?? {};
  // `kubectl apply` adds the map of annotations, so that counts as missing only if a key in it is read.
  const path = expression.slice(start, end) + (/^(?:\[|\.\w+\b(?![()]))/.test(expression.slice(end)) ? "." : "");
  const read = path.replaceAll(/\[["'](\w+)["']\]/g, ".$1");
  return METADATA_READ.test(read) || REQUEST_READ.test(read);
}

/** Returns whether an expression reads objects, or fields of objects, that only a cluster has. */
function readsUnknownObjects(expression: string, unknownData: readonly UnknownData[]): boolean {
  // Remove strings, and the reads that can be evaluated here. Any object variable that remains needs a cluster.
  const knownReads = unknownData.includes("object") ? KNOWN_OBJECT_READS : ALL_OBJECT_READS;
  return OBJECT_VARIABLE.test(expression.replaceAll(STRING_LITERALS, "''").replaceAll(knownReads, ""));
}

function createVariables(
  conditions: readonly ParsedCondition[],
  request: AdmissionRequest,
  unknownData: readonly UnknownData[],
): Record<string, unknown> {
  const needsObjects = conditions.some(({ expression }) => OBJECT_VARIABLE.test(expression));
  const { uid: _, object, oldObject, kind, requestKind = kind, ...fields } = request;
  const isAdministrator = request.userInfo.groups?.includes("system:masters") === true;
  const isAuthorizationKnown = isAdministrator || !unknownData.includes("rbac");
  return {
    request: toCel({ ...fields, ...(!unknownData.includes("kind") && { kind, requestKind }) }),
    authorizer: new Authorizer(isAuthorizationKnown ? isAdministrator : undefined),
    ...(needsObjects && { object: toCel(object), oldObject: toCel(oldObject) }),
  };
}

/** Copies JSON for CEL, which has different types for integers and other numbers. */
function toCel(value: unknown): unknown {
  if (Number.isSafeInteger(value)) return BigInt(value as number);
  if (Array.isArray(value)) return value.map(toCel);
  if (!isRecord(value)) return value;
  const entries = Object.entries(value).filter(([, member]) => member !== undefined);
  // cel-js finds the type of an object by its `constructor`, which a label of that name would hide.
  return new Map(entries.map(([key, member]) => [key, toCel(member)]));
}
