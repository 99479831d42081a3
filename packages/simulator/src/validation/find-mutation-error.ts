import type { AdmissionObject, AdmissionRequest, AdmissionStatus } from "@gatewright/core";
import { checkFields } from "./check-fields.ts";

const LABEL_NAME = "[A-Za-z0-9](?:[\\w.-]{0,61}[A-Za-z0-9])?";
const DNS_LABEL = "[a-z0-9](?:[a-z0-9-]*[a-z0-9])?";
/** Matches a name with an optional DNS subdomain as its prefix, such as `example.com/team`. */
const LABEL_KEY = new RegExp(`^(?:(?=[^/]{1,253}/)${DNS_LABEL}(?:\\.${DNS_LABEL})*/)?${LABEL_NAME}$`);
const LABEL_VALUE = new RegExp(`^(?:${LABEL_NAME})?$`);
const LABEL_RULE = 'at most 63 letters, digits, "-", "_" and ".", and must start and end with a letter or a digit';

type ListProblems = (
  request: AdmissionRequest,
  mutated: AdmissionObject,
) => [code: keyof typeof REASONS, detail: string][];

const REASONS = { 400: "BadRequest", 422: "Invalid", 500: "InternalError" };

/** Returns the error with which the API server would reject a webhook's patch, because it can't decode the result. */
export function findDecodingError(
  request: AdmissionRequest,
  mutated: AdmissionObject | null,
): AdmissionStatus | undefined {
  return findNewProblem(request, mutated, listDecodingProblems);
}

/** Returns the error with which the API server would reject the identity or the metadata of a mutated object. */
export function findMutationError(
  request: AdmissionRequest,
  mutated: AdmissionObject | null,
): AdmissionStatus | undefined {
  return findNewProblem(request, mutated, listMetadataProblems);
}

/** Ignores what the original object already has, because test objects are often incomplete. */
function findNewProblem(
  request: AdmissionRequest,
  mutated: AdmissionObject | null,
  listProblems: ListProblems,
): AdmissionStatus | undefined {
  const { object } = request;
  if (object === null || mutated === null || mutated === object) return undefined;
  // A mutator that inserts an element moves the later ones.
  const withoutIndexes = (detail: string) => detail.replaceAll(/\[\d+\]/g, "");
  const isNew = (detail: string) =>
    listProblems(request, object).every(([, known]) => withoutIndexes(known) !== withoutIndexes(detail));
  const [code, detail] = listProblems(request, mutated).find(([, text]) => isNew(text)) ?? [];
  if (code === undefined) return undefined;
  const message = `the API server rejects the mutated object: ${detail}`;
  return { status: "Failure", code, reason: REASONS[code], message };
}

const listDecodingProblems: ListProblems = ({ object }, mutated) => {
  if (mutated.kind !== object?.kind || mutated.apiVersion !== object?.apiVersion) {
    return [[500, "a mutator cannot change kind or apiVersion"]];
  }
  return checkFields(mutated).flatMap(({ typeError }) => (typeError === undefined ? [] : [[500, typeError]]));
};

const listMetadataProblems: ListProblems = ({ object, operation }, { metadata = {} }) => {
  const problems: ReturnType<ListProblems> = [];
  const { name, namespace, labels, annotations } = metadata;
  const original = object?.metadata ?? {};
  // Compare only if both are set: the API server fills in a missing namespace, and clears it for cluster-scoped
  // objects.
  if (namespace && original.namespace && namespace !== original.namespace) {
    problems.push([400, "a mutator cannot change metadata.namespace"]);
  }
  if (operation === "UPDATE" && name !== original.name) {
    problems.push([422, "a mutator cannot change metadata.name in an update"]);
  }
  for (const [key, value] of Object.entries(labels ?? {})) {
    if (LABEL_VALUE.test(value ?? "")) continue;
    problems.push([422, `the value ${JSON.stringify(value)} of the label ${key} must have ${LABEL_RULE}`]);
  }
  // Lowercase annotation keys, because unlike label keys, they may have capital letters in their prefix.
  const annotationKeys = Object.keys(annotations ?? {}).map((key) => key.toLowerCase());
  for (const key of [...Object.keys(labels ?? {}), ...annotationKeys]) {
    if (LABEL_KEY.test(key)) continue;
    problems.push([422, `after an optional prefix such as example.com/, the key "${key}" must have ${LABEL_RULE}`]);
  }
  return problems;
};
