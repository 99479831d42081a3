import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { isEqualData, toApiVersion } from "@gatewright/core/k8s";
import type { EditRequest } from "../../protocol/api.ts";
import { ANY_PLACEHOLDER } from "../../protocol/placeholders.ts";
import { createSubject } from "./create-subject.ts";
import { InputError } from "./input-error.ts";
import { createFieldError, type ParsedObject, parseObject } from "./parse-object.ts";

/**
 * Returns a recorded request with an edited object.
 *
 * @throws InputError if the API server wouldn't send that object to a webhook
 */
export function editRequest({ request, text }: EditRequest): AdmissionRequest {
  const key = request.object === null ? "oldObject" : "object";
  const recorded = request[key] ?? {};
  const source = parseObject(text);
  if (isEqualData(source.object, recorded)) return request;
  checkEdit(source, recorded, request);
  const { object } = source;
  // The name of a subresource's request is that of its parent.
  if (request.subResource) return { ...request, [key]: object };

  const { name: recordedName, namespace: recordedNamespace, ...attributes } = request;
  const { namespace: enteredNamespace, ...metadata } = object.metadata ?? {};
  // The DELETE of a collection has no name, and neither has a CREATE with `generateName`.
  const name = metadata.name === recorded.metadata?.name ? recordedName : metadata.name;
  const isNamespace = request.resource.group === "" && request.resource.resource === "namespaces";
  // The API server fills in a missing namespace, and drops that of a cluster-scoped object.
  const objectNamespace = isNamespace ? undefined : recordedNamespace && (enteredNamespace || recordedNamespace);
  const namespace = isNamespace ? name : objectNamespace;
  return {
    ...attributes,
    ...(name && { name }),
    ...(namespace && { namespace }),
    [key]: { ...object, metadata: { ...metadata, ...(objectNamespace && { namespace: objectNamespace }) } },
  };
}

function checkEdit(source: ParsedObject, recorded: AdmissionObject, request: AdmissionRequest): void {
  const { object } = source;
  const before = createSubject({ object: withoutPlaceholders(recorded) });
  const { validationError, variable } = createSubject({ ...source, object: withoutPlaceholders(object) });
  // The API server has sent the recorded object, so only what the edit adds is an error.
  if (validationError && validationError.message !== before.validationError?.message) {
    throw new InputError(validationError.message, validationError.place);
  }
  if (variable && variable.field !== before.variable?.field) {
    throw createFieldError(source, variable.field, variable.message);
  }
  const { group, version, kind } = request.kind;
  const apiVersion = toApiVersion(group, version);
  if (object.apiVersion === apiVersion && object.kind === kind) return;
  const message = `a request for a ${kind} in ${apiVersion} cannot contain a ${object.kind} in ${object.apiVersion}`;
  throw createFieldError(source, object.kind === kind ? "apiVersion" : "kind", message);
}

/** Replaces hidden values with null, which fits a field of any type. */
function withoutPlaceholders(object: AdmissionObject): AdmissionObject {
  const isPlaceholder = (value: unknown) => typeof value === "string" && ANY_PLACEHOLDER.exec(value)?.[0] === value;
  const { apiVersion, kind } = object;
  const text = JSON.stringify(object, (_key, value: unknown) => (isPlaceholder(value) ? null : value));
  return { ...JSON.parse(text), apiVersion, kind } as AdmissionObject;
}
