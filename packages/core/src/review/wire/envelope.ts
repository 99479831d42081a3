/**
 * Validates the envelope of a review, but hardly the objects inside. Unknown fields pass, because newer API servers can
 * add some.
 *
 * Source: `k8s.io/api/admission/v1/types.go`. `v1beta1` has the same fields.
 */
import { Ajv, type ErrorObject } from "ajv";
import { BadRequestError } from "../../diagnostics/errors.ts";
import type { AdmissionRequest, AdmissionReviewVersion } from "../../k8s/admission-review.ts";

/** Maximum length of a uid, a namespace or a username, because the server and its plugins keep them after a review. */
const MAX_NAME_LENGTH = 4_096;

export const text = { type: "string" };
const nonEmptyText = { type: "string", minLength: 1 };
export const name = { type: "string", maxLength: MAX_NAME_LENGTH };
export const anyObject = { type: "object" };

export const orNull = (schema: object) => ({ ...schema, nullable: true });

export function objectWith(required: Record<string, object>, optional: Record<string, object> = {}): object {
  return { type: "object", required: Object.keys(required), properties: { ...required, ...optional } };
}

const groupVersionKind = objectWith({ group: text, version: text, kind: text });
const groupVersionResource = objectWith({ group: text, version: nonEmptyText, resource: nonEmptyText });

// Plugins copy these maps. If a forged one were a string or a list, each character or item would become a key.
const metadata = orNull(objectWith({}, { labels: orNull(anyObject), annotations: orNull(anyObject) }));
const reviewedObject = orNull(objectWith({}, { metadata }));

const admissionRequest = objectWith(
  {
    uid: name,
    kind: groupVersionKind,
    resource: groupVersionResource,
    operation: { enum: ["CREATE", "UPDATE", "DELETE", "CONNECT"] },
    // Don't look inside `extra`, because the path of an error would quote its keys.
    userInfo: objectWith(
      {},
      { username: name, uid: orNull(text), groups: orNull({ type: "array", items: text }), extra: orNull(anyObject) },
    ),
  },
  {
    subResource: orNull(text),
    requestKind: orNull(groupVersionKind),
    requestResource: orNull(groupVersionResource),
    requestSubResource: orNull(text),
    name: orNull(text),
    namespace: name,
    object: reviewedObject,
    oldObject: reviewedObject,
    options: orNull(anyObject),
    dryRun: orNull({ type: "boolean" }),
  },
);

const ajv = new Ajv({
  // Stop at the first error, because a forged body can have a million.
  allErrors: false,
  // Ignore inherited fields, because prototype pollution is only reverted after decoding.
  ownProperties: true,
  // The meta-schema and optimized code would slow down each start.
  meta: false,
  validateSchema: false,
  code: { optimize: false },
});

/** Creates the validator for a kind of review, in `v1` and `v1beta1` of its API group. */
export function createEnvelopeValidator<Envelope>(
  kind: string,
  group: string,
  request: object,
): (body: unknown) => Envelope {
  const validate = ajv.compile<Envelope>(
    objectWith({ kind: { enum: [kind] }, apiVersion: { enum: [`${group}/v1`, `${group}/v1beta1`] }, request }),
  );
  return (body) => {
    if (validate(body)) return body;
    throw new BadRequestError(400, `invalid ${kind}: ${describeSchemaError(validate.errors?.[0] as ErrorObject)}`);
  };
}

/** Names the field, and never quotes its value, which may be part of a Secret. */
function describeSchemaError({ keyword, instancePath, params, message }: ErrorObject): string {
  const pointer = keyword === "required" ? `${instancePath}/${params["missingProperty"]}` : instancePath;
  const field =
    pointer
      .slice(1)
      .replaceAll(/\/(\d+)/g, "[$1]")
      .replaceAll("/", ".") || "the body";
  if (keyword === "required") return `${field} is required`;
  if (keyword === "enum") return `${field} must be ${params["allowedValues"].join(" or ")}`;
  if (keyword === "minLength") return `${field} must not be empty`;
  return `${field} ${message}`;
}

/** @throws BadRequestError with status 400, for the first invalid field */
export const validateAdmissionReview = createEnvelopeValidator<{
  apiVersion: AdmissionReviewVersion;
  request: AdmissionRequest;
}>("AdmissionReview", "admission.k8s.io", admissionRequest);
