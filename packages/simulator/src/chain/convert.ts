import type { AdmissionObject, AdmissionRequest, Conversion } from "@gatewright/core";
import { asObject, getPath, isEqualData } from "@gatewright/core/k8s";
import { convertObject } from "@gatewright/core/review";
import jsonPatch from "fast-json-patch";
import { applyFieldDefaults } from "../defaults/defaults.ts";
import { getVersionSchema } from "../defaults/schema-defaults.ts";
import type { ClusterObjects } from "../objects/cluster-objects.ts";
import { asAdmissionObject, asKubernetesObject } from "../objects/source-object.ts";

/**
 * Returns an object in another API version, or undefined if its fields in that version are unknown.
 *
 * @throws Error if one of the server's conversions fails
 */
export type Convert = (object: AdmissionObject, apiVersion: string) => AdmissionObject | undefined;

/** What is known about the other API versions of an object. @internal */
export interface VersionOptions {
  /** The Namespaces and CustomResourceDefinitions of the cluster. */
  readonly objects: ClusterObjects;
  /** The server's conversions. @default none */
  readonly conversions?: readonly Conversion[] | undefined;
  /** The object as a cluster has listed it in one or more versions. @default none */
  readonly copies?: readonly AdmissionObject[];
  /** Whether only `apiVersion` changes if nothing else is known, as `admit` documents. @default false */
  readonly assumesSameFields?: boolean;
}

export function findConversion(
  conversions: readonly Conversion[] = [],
  { group, resource }: { group: string; resource: string },
): Conversion | undefined {
  return conversions.find((conversion) => conversion.resource === `${group}/${resource}`);
}

export function convertWith(conversion: Conversion, object: AdmissionObject, apiVersion: string): AdmissionObject {
  return asAdmissionObject(convertObject(conversion, asKubernetesObject(object), getVersion(apiVersion)));
}

export function createConvert(
  { resource }: AdmissionRequest,
  { objects, conversions, copies = [], assumesSameFields = false }: VersionOptions,
): Convert {
  return (object, apiVersion) => {
    const conversion = findConversion(conversions, resource);
    if (conversion !== undefined) return convertWith(conversion, object, apiVersion);
    const versions = [object.apiVersion ?? "", apiVersion];
    const [from, to] = versions.map((version) => copies.find((copy) => copy.apiVersion === version));
    if (from && to && isEqualData(getContent(from), getContent(object))) return withMetadataChanges(to, from, object);

    const definition = objects.getDefinition(resource);
    const [fromSchema, toSchema] = versions.map((version) => getVersionSchema(definition, getVersion(version)));
    // Without a conversion webhook, only `apiVersion` changes. But each version prunes the fields that it lacks,
    // and adds its own defaults.
    const keepsFields =
      definition !== undefined &&
      getPath(definition, "spec", "conversion", "strategy") !== "Webhook" &&
      (from && to ? hasAllFields(from, to) : isEqualData(fromSchema, toSchema));
    return keepsFields || assumesSameFields ? { ...object, apiVersion } : undefined;
  };
}

/** Adds the defaults, as the API server does after each patch. A new object's status is empty. */
function getContent(object: AdmissionObject): object {
  return { ...applyFieldDefaults(object), apiVersion: 0, metadata: 0, status: 0 };
}

function hasAllFields(object: AdmissionObject, other: AdmissionObject): boolean {
  return jsonPatch.compare(getContent(other), getContent(object)).every(({ op }) => op === "add");
}

/** Applies the changes of metadata key by key, because a version can keep its conversion's data in annotations. */
function withMetadataChanges(
  target: AdmissionObject,
  before: AdmissionObject,
  after: AdmissionObject,
): AdmissionObject {
  const [own, old, changed] = [target, before, after].map(({ metadata }) => asObject(metadata?.annotations));
  const annotations = Object.fromEntries(
    Object.keys({ ...own, ...changed })
      .map((key) => [key, old?.[key] === changed?.[key] ? own?.[key] : changed?.[key]] as const)
      .filter((entry): entry is [string, string] => entry[1] !== undefined),
  );
  const { annotations: _, ...metadata } = after.metadata ?? {};
  return {
    ...target,
    metadata: { ...metadata, ...(Object.keys(annotations).length > 0 && { annotations }) },
    ...(after["status"] !== undefined && { status: after["status"] }),
  };
}

/** Returns the version in an `apiVersion`, such as `v1` in `apps/v1`. */
function getVersion(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf("/") + 1);
}
