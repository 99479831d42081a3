/** Finds common errors for which the API server rejects an object. Plugins would allow such objects, or throw. */
import { type AdmissionObject, builtinResources } from "@gatewright/core";
import { asArray, getPath, getPlural, isRecord, KUBERNETES_VERSION, toApiVersion } from "@gatewright/core/k8s";
import { getTemplatePath } from "../defaults/defaults.ts";
import { OBJECTS } from "../defaults/defaults-table.ts";
import { checkFields, type FieldIssue } from "./check-fields.ts";
import { findMisspelling } from "./find-misspelling.ts";

/** Matches what can be a kind or an `apiVersion`, or has a variable. */
const TYPE_NAME = /^[\w./-]+$|\$/;

export interface ManifestIssue {
  readonly field: string;
  readonly message: string;
}

interface ManifestContext {
  readonly isKustomized?: boolean | undefined;
  /** Whether a CustomResourceDefinition defines the object's kind. */
  readonly hasCrd?: boolean;
}

/** SOPS can replace any value by a string, and the object is decrypted before it's applied. */
const isEncrypted = (object: AdmissionObject): boolean => "sops" in object;

/** Returns the first reason why the API server rejects an object, and its first variable, such as `${TAG}`. */
export function checkManifest(
  object: AdmissionObject,
  { isKustomized = false, hasCrd = false }: ManifestContext = {},
): Record<"error" | "variable", ManifestIssue | undefined> {
  // Unlike kubectl, kustomize reads `yes` and `off` as strings.
  const mayBeText = ({ typeError }: FieldIssue) => isKustomized && typeError?.endsWith("a string, not a boolean");
  const issues = isEncrypted(object) ? [] : checkFields(object).filter((issue) => !mayBeText(issue));
  const field = issues.find(({ isVariable }) => isVariable)?.field;
  const remedy = "substitute it first, as in envsubst < FILE | gatewright review -, or with flux envsubst";
  const variable = field === undefined ? undefined : { field, message: `${field} has a variable: ${remedy}` };
  return { error: findError(object, issues, hasCrd), variable };
}

function findError(object: AdmissionObject, issues: readonly FieldIssue[], hasCrd: boolean): ManifestIssue | undefined {
  const { apiVersion = "", kind = "" } = object;
  for (const [field, value] of Object.entries({ apiVersion, kind })) {
    if (!TYPE_NAME.test(value) && !isEncrypted(object))
      return { field, message: `${JSON.stringify(value)} is not a valid ${field}` };
  }
  const misspelling = hasCrd ? undefined : findMisspelling(apiVersion, kind);
  if (misspelling !== undefined) return misspelling;
  const removal = describeRemovedVersion(apiVersion, kind);
  if (removal !== undefined) return { field: "apiVersion", message: removal };
  for (const { field, typeError, isVariable } of issues) {
    // kustomize, and so Flux, turns the values of an object's own annotations into strings.
    const isConverted = /^metadata\.annotations[.[]/.test(field);
    if (typeError !== undefined && !isVariable && !isConverted) return { field, message: typeError };
  }
  const type = `${apiVersion} ${kind}`;
  return Object.hasOwn(OBJECTS, type) ? findMissingContainers(object, [...getTemplatePath(type), "spec"]) : undefined;
}

function findMissingContainers(object: AdmissionObject, path: readonly string[]): ManifestIssue | undefined {
  const spec = getPath(object, ...path);
  if (!isRecord(spec) || typeof spec["containers"] === "string") return undefined;
  const field = `${path.join(".")}.containers`;
  const containers = asArray(spec["containers"]);
  if (containers.length === 0) return { field, message: `${field} is required` };
  const index = containers.indexOf(null);
  return index === -1 ? undefined : { field: `${field}[${index}]`, message: `${field}[${index}] must be a map` };
}

/**
 * Returns an error message if Kubernetes no longer serves this version of a built-in resource, such as
 * `extensions/v1beta1/ingresses`.
 */
function describeRemovedVersion(apiVersion: string, kind: string): string | undefined {
  const [version = "", group = ""] = apiVersion.split("/").toReversed();
  const isBuiltin = builtinResources.some((resource) => resource.group === group);
  // The group `extensions` was removed entirely, so no built-in resource has it.
  if (!isBuiltin && group !== "extensions") return undefined;
  const plural = getPlural(kind);
  const served = builtinResources.filter(({ resource }) => resource === plural);
  if (served.some((resource) => resource.group === group && resource.versions.includes(version))) return undefined;
  const replacement = served.find((resource) => resource.group === group) ?? served[0];
  // Accept an unknown kind outside beta versions, because some distributions add resources such as `v1/templates`.
  if (replacement === undefined && !version.includes("beta")) return undefined;
  const hint = replacement === undefined ? "" : `: use ${toApiVersion(replacement.group, replacement.versions[0])}`;
  return `Kubernetes ${KUBERNETES_VERSION} has no ${kind} in ${apiVersion}${hint}`;
}
