import { type AdmissionObject, type AdmissionRequest, GatewrightError } from "@gatewright/core";
import { describeError } from "@gatewright/core/diagnostics";
import { isCustomGroup, isEqualData, isRecord } from "@gatewright/core/k8s";
import type { AdmissionResult } from "../admission/admit.ts";
import {
  applyChanges,
  type Change,
  formatPath,
  getAt,
  listFields,
  omit,
  type Path,
  setAt,
  toFieldName,
} from "../objects/changes.ts";
import { getName, kubectl, toCreateCommand, toKubectlName, toUpdateCommand } from "../objects/commands.ts";
import { type CustomFields, findCustomFields } from "./custom-fields.ts";
import { findWriters } from "../objects/fields.ts";
import { getShapes, isKnownKind, listParts, toSent } from "../objects/shapes.ts";
import { listSubresourceRequests } from "./subresources.ts";
import { type Finding, toStored, type Attempt, type Variant, vary, withName } from "./attempt.ts";
import { createValidator, isValidUpdate, listIssues } from "../objects/validation.ts";

const CONTAINER = [
  "args",
  "command",
  "env",
  "envFrom",
  "lifecycle",
  "livenessProbe",
  "ports",
  "readinessProbe",
  "resources",
  "securityContext",
  "startupProbe",
  "volumeMounts",
];

/**
 * The fields without which an object stays valid, by type. `*` stands for all fields that are not required. The OpenAPI
 * is not enough: it calls a container's image optional, for example. `validation.ts` has the exceptions.
 */
const OPTIONAL: Readonly<Record<string, readonly string[]>> = {
  "rbac.authorization.k8s.io/v1 ClusterRole": ["rules"],
  "rbac.authorization.k8s.io/v1 ClusterRoleBinding": ["subjects"],
  "rbac.authorization.k8s.io/v1 Role": ["rules"],
  "rbac.authorization.k8s.io/v1 RoleBinding": ["subjects"],
  "discovery.k8s.io/v1 EndpointSlice": ["endpoints", "ports"],
  "storage.k8s.io/v1 StorageClass": ["parameters", "allowVolumeExpansion"],
  "v1 ConfigMap": ["data", "binaryData"],
  "v1 Secret": ["data", "stringData"],
  "v1 ServiceAccount": ["automountServiceAccountToken", "imagePullSecrets", "secrets"],
  Affinity: ["*"],
  Capabilities: ["*"],
  Container: CONTAINER,
  ContainerPort: ["name", "hostPort"],
  CronJobSpec: ["*"],
  DeploymentSpec: ["*"],
  EnvVar: ["*"],
  HorizontalPodAutoscalerSpec: ["behavior"],
  IngressRule: ["*"],
  IngressSpec: ["*"],
  IngressTLS: ["*"],
  JobSpec: ["activeDeadlineSeconds", "ttlSecondsAfterFinished"],
  Lifecycle: ["*"],
  NetworkPolicyEgressRule: ["*"],
  NetworkPolicyIngressRule: ["*"],
  NetworkPolicySpec: ["ingress", "egress"],
  ObjectMeta: ["labels", "annotations", "finalizers", "ownerReferences"],
  PersistentVolumeClaimSpec: ["storageClassName", "selector"],
  PodDisruptionBudgetSpec: ["*"],
  PodSecurityContext: ["*"],
  PodSpec: [
    "affinity",
    "automountServiceAccountToken",
    "hostAliases",
    "imagePullSecrets",
    "initContainers",
    "nodeName",
    "nodeSelector",
    "priorityClassName",
    "runtimeClassName",
    "securityContext",
    "tolerations",
    "topologySpreadConstraints",
    "volumes",
  ],
  ResourceQuotaSpec: ["hard"],
  ResourceRequirements: ["limits", "requests"],
  ScaleSpec: ["replicas"],
  SecurityContext: ["*"],
  ServicePort: ["name"],
  ServiceSpec: ["externalIPs", "loadBalancerClass", "loadBalancerSourceRanges", "ports", "selector"],
  StatefulSetSpec: ["volumeClaimTemplates"],
  Volume: ["*"],
};

/** Maps in which each key is optional, too. */
const MAPS = new Set(["annotations", "data", "labels", "limits", "nodeSelector", "requests", "stringData"]);

/** The API server sets these fields, or the tester removes them in another way. */
const SET_BY_SERVER = /^(?:apiVersion|kind|status|metadata\.(?!labels|annotations|finalizers|ownerReferences).*)$/;

/** An object without one of its fields. */
export interface Omission {
  readonly path: Path;
  readonly object: AdmissionObject;
  /** Whether validators are known to get such an object. If not, the tester sends it only to mutators. */
  readonly isValid: boolean;
}

/** Returns the variants of an object that lack one optional field. */
export function listOmissions(object: AdmissionObject, isWanted: (path: Path) => boolean = () => true): Omission[] {
  const isValid = createValidator(object);
  const sent = toSent(object);
  // A plugin may rely on required fields. In an incomplete object, another branch of its code could miss them.
  const isComplete = isKnownKind(object) && !listIssues(object).some((issue) => issue.includes(" lacks "));
  const omissions: Omission[] = [];
  for (const { path: parent, type, fields } of listParts(object)) {
    if (!isComplete && type !== "ObjectMeta") continue;
    const optional = OPTIONAL[type] ?? [];
    for (const [field, value] of Object.entries(fields)) {
      const shape = getShapes(type).get(field);
      // A Secret of another type needs certain keys.
      const isKnown =
        (optional.includes("*") || optional.includes(field)) &&
        !shape?.isRequired &&
        (type !== "v1 Secret" || sent["type"] === "Opaque");
      if (SET_BY_SERVER.test([...parent, field].join("."))) continue;
      // Go sends an empty value for some fields. Only `null` lacks the methods and the fields of the type.
      if (shape?.empty !== null && (shape?.isRequired || (shape?.empty !== undefined && !isKnown))) continue;
      const keys = MAPS.has(field) && isRecord(value) ? Object.keys(value) : [];
      for (const path of [[...parent, field], ...keys.map((key) => [...parent, field, key])]) {
        if (!isWanted(path)) continue;
        const variant = applyChanges(omit(object, path), listSubstitutes(object, path));
        // The field can have a default.
        if (isEqualData(toSent(variant), sent)) continue;
        // The API server adds labels to a Job between the mutators and the validators.
        const isAdded = object.kind === "Job" && path.at(-1) === "labels";
        omissions.push({ path, object: variant, isValid: isKnown && !isAdded && isValid(variant) });
      }
    }
  }
  return omissions;
}

/** Returns the fields with which an object can do without a field that it usually has. */
function listSubstitutes(object: AdmissionObject, path: Path): Change[] {
  const set = (field: string, value: unknown) =>
    getAt(object, ["spec", field]) === undefined ? [{ path: ["spec", field], value }] : [];
  switch (`${object.kind} ${toFieldName(path)}`) {
    case "Service spec.ports":
      return getAt(object, ["spec", "type"]) === "ExternalName" ? [] : set("clusterIP", "None");
    case "Ingress spec.rules":
      return set("defaultBackend", { service: { name: "default", port: { number: 80 } } });
    case "Pod spec.volumes":
    case "Pod spec.containers.volumeMounts":
      return set("automountServiceAccountToken", false);
    default:
      return [];
  }
}

/** A request that an author may not have thought of. */
interface Surprise {
  readonly key: string;
  /** Such as `has no metadata.labels`. */
  readonly feature: string;
  readonly variant: Variant;
  /** The object whose subresource the request writes. The plugin can read it from the cluster. */
  readonly parent?: AdmissionObject | undefined;
  readonly command?: string | undefined;
  readonly isValid: boolean;
}

/** Number of requests for one test case. */
const MAX_SURPRISES = 60;

/**
 * Sends variants of a test case that an API server can send, and returns those for which the plugin throws.
 *
 * @param tried - the variants of earlier cases, which are not sent again. This function adds its own.
 * @param cases - the requests of all cases
 */
export async function findUnhandledObjects(
  attempt: Attempt,
  tried: Set<string>,
  cases: readonly AdmissionRequest[],
): Promise<Finding[]> {
  const { request } = attempt;
  const findings: Finding[] = [];
  const isNew = (path: Path) => {
    const id = `${request.operation} ${request.kind.kind} ${toFieldName(path)}`;
    return !tried.has(id) && Boolean(tried.add(id));
  };
  const custom = await findCustomFields(attempt);
  const surprises = [
    ...listSurprises(request, isNew).slice(0, MAX_SURPRISES),
    ...listTypos(request, isNew, custom),
    ...listOtherRequests(attempt, cases, custom),
  ];
  for (const { key, feature, variant, parent, command, isValid } of surprises) {
    const sent = vary(request, variant);
    // Validators get the generated name.
    const errors =
      isValid && key !== "generateName"
        ? (await attempt.send(sent, parent && toStored(parent))).errors
        : await attempt.sendToMutators(sent);
    const error = errors.find((found) => isProgrammingError(found) || (parent && isOwnError(found)))?.cause;
    if (error === undefined) continue;
    // No API server sends the author's incomplete object.
    if (key === "defaults" && listIssues(variant.object ?? variant.oldObject ?? {}).length > 0) break;
    // The stack of this error does not have the plugin's line, because the patch is made after the handler.
    const place = isNotJson(error) ? error.message : describeError(error);
    const kind = parent?.kind ?? sent.kind.kind;
    findings.push({
      key,
      place,
      story: `The API server can send ${/^[AEIOU]/.test(kind) ? "an" : "a"} ${kind} that ${feature}`,
      commands: parent && command ? [toCreateCommand(parent), command] : listCommands(request, variant),
      permissions: toPermissions(request, variant),
      advice: [
        `The plugin throws: ${place}`,
        isValid
          ? "With failurePolicy: Fail, this valid request is rejected. With Ignore, it is admitted unchecked."
          : "Mutators get an object before the API server completes and validates it, so they must allow for this.",
      ],
    });
    // All other variants have the defaults, too.
    if (key === "defaults") break;
  }
  return findings;
}

/** Arithmetic with a missing number gives NaN, and a division by 0 gives Infinity. */
function isNotJson(error: unknown): error is GatewrightError {
  return error instanceof GatewrightError && error.code === "GW_PATCH_NOT_JSON";
}

/** A plugin can throw on purpose, or because a service is down. `fetch` then throws a TypeError with a cause. */
function isProgrammingError({ cause }: AdmissionResult["errors"][number]): boolean {
  const { name, message = "", cause: reason } = (cause ?? {}) as Partial<Error>;
  if (isNotJson(cause)) return true;
  if (name === "SyntaxError") return message.includes('"undefined" is not valid JSON');
  return name === "TypeError" && reason === undefined && /\b(?:undefined|null)\b|is not iterable/.test(message);
}

/** Returns whether the handler itself threw. The errors of the network and the cluster have a cause or a code. */
function isOwnError({ cause }: AdmissionResult["errors"][number]): boolean {
  return typeof cause === "object" && cause !== null && !("cause" in cause || "code" in cause);
}

function listSurprises(
  { operation, subResource, object, oldObject, resource }: AdmissionRequest,
  isNew: (path: Path) => boolean,
): Surprise[] {
  const subject = object ?? oldObject;
  if (subject === null || operation === "CONNECT" || (subResource !== undefined && subResource !== "scale")) return [];
  const same = { operation, subResource, object, oldObject };
  const surprises: Surprise[] = [
    { key: "defaults", feature: "has the default values, which the test case lacks", variant: same, isValid: true },
  ];
  const hasNoNewIssue = createValidator(subject);
  for (const { path, object: changed, isValid } of listOmissions(subject, isNew)) {
    // Mutators get such an object, but the API server rejects it afterwards, whether they throw or not.
    if (!hasNoNewIssue(changed)) continue;
    const isNull = getAt(toSent(changed), path) === null;
    const key = `${isNull ? "null" : "missing"} ${toFieldName(path)}`;
    const lack = isNull ? `null as ${formatPath(path)}` : `no ${formatPath(path)}`;
    const add = (feature: string, objects: Partial<Variant>) =>
      surprises.push({ key, feature, variant: { ...same, ...objects }, isValid });
    if (object === null) {
      if (isValid) add(`has ${lack}`, { oldObject: changed });
    } else if (oldObject === null || subResource === "scale") add(`has ${lack}`, { object: changed });
    else if (isValid) {
      const old = omit(oldObject, path);
      if (!createValidator(oldObject)(old)) continue;
      add(`has ${lack}`, { object: changed, oldObject: old });
      if (!findWriters(resource, path)?.includes("update") || isEqualData(old, oldObject)) continue;
      if (isValidUpdate(oldObject, changed)) add(`has ${lack} after an update`, { object: changed });
      if (isValidUpdate(old, object)) add(`has ${lack} before an update`, { oldObject: old });
    }
  }
  // The name of a CustomResourceDefinition or an APIService follows from its spec.
  if (
    operation === "CREATE" &&
    getName(subject) !== "" &&
    isNew(["metadata", "name"]) &&
    !/^api(?:extensions|registration)\./.test(resource.group)
  ) {
    const metadata = { ...subject.metadata, name: undefined, generateName: `${getName(subject)}-` };
    const variant = { ...same, object: setAt(subject, ["metadata"], metadata) };
    surprises.push({ key: "generateName", feature: "has generateName, and no name yet", variant, isValid: true });
  }
  return surprises;
}

/** Returns the object of a case, if it is complete enough for other requests. */
function findStored({ resource, subResource, name, namespace, object, oldObject }: AdmissionRequest) {
  const subject = object ?? oldObject;
  const isWhole = subResource === undefined || (oldObject !== null && subResource !== "scale");
  // The object of a DELETE often has only its metadata.
  if (subject && isWhole && (isKnownKind(subject) ? listIssues(subject).length === 0 : object !== null))
    return withName(subResource === undefined ? subject : (oldObject ?? subject));
  if (resource.group !== "" || resource.resource !== "pods") return undefined;
  const metadata = { name: name ?? "app", namespace, ...subject?.metadata };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata,
    spec: { containers: [{ name: "app", image: "app:1" }] },
  } as AdmissionObject;
}

/** Returns the other requests in `on` for the object of a case, if no case has them. */
function listOtherRequests(attempt: Attempt, cases: readonly AdmissionRequest[], custom?: CustomFields): Surprise[] {
  const { request } = attempt;
  const { resource } = request;
  const stored = findStored(request);
  if (stored === undefined) return [];
  const variants: (Variant & { command?: string })[] = [
    { operation: "CREATE", object: stored },
    { operation: "UPDATE", object: stored, oldObject: stored },
    { operation: "DELETE", oldObject: stored },
    ...listSubresourceRequests(resource, stored, custom),
  ];
  const similar = cases.filter((other) => isEqualData(other.resource, resource));
  return variants
    .filter(
      (variant) =>
        !similar.some((other) => other.operation === variant.operation && other.subResource === variant.subResource),
    )
    .filter((variant) => attempt.selects(vary(request, variant)))
    .map(({ command, ...variant }) => {
      const name = [variant.operation, variant.subResource].filter(Boolean).join(" ");
      const kind = variant.subResource ? `${variant.object?.kind} as its object` : undefined;
      const content = kind ?? (variant.object ? (variant.oldObject ? "both objects" : "no oldObject") : "no object");
      const feature = `is in a request that no case has: ${name}, with ${content}`;
      return {
        key: `operation ${name}`,
        feature,
        variant,
        command,
        parent: variant.subResource ? stored : undefined,
        isValid: true,
      };
    });
}

/**
 * Returns the variants of a custom resource in which one field is missing or empty. If a mutator throws for such an
 * object, the user gets an internal error instead of the schema's message. Validators get those without an optional field.
 */
function listTypos(
  { operation, subResource, object, oldObject, resource }: AdmissionRequest,
  isNew: (path: Path) => boolean,
  custom: CustomFields | undefined,
): Surprise[] {
  const subject = object ?? oldObject;
  if (subject === null || !isCustomGroup(resource.group) || subResource === "scale") return [];
  const surprises: Surprise[] = [];
  const add = (key: string, feature: string, objects: Partial<Variant>, isValid = false) =>
    surprises.push({ key, feature, variant: { operation, subResource, object, oldObject, ...objects }, isValid });
  for (const path of listFields(subject)) {
    if (["apiVersion", "kind", "metadata"].includes(String(path[0])) || !isNew(path)) continue;
    const [name, value] = [toFieldName(path), getAt(object, path)];
    const isOptional = subResource === undefined && custom?.isOptional(path) === true;
    const [key, lack] = [`missing ${name}`, `has no ${formatPath(path)}`];
    if (oldObject !== null && isOptional)
      add(key, lack, { object: object && omit(object, path), oldObject: omit(oldObject, path) }, true);
    if (object === null) continue;
    add(key, lack, { object: omit(object, path) }, isOptional);
    if (oldObject !== null && isOptional)
      add(key, `${lack} before an update`, { oldObject: omit(oldObject, path) }, true);
    const empty = Array.isArray(value) ? [] : EMPTY_VALUES[typeof value];
    if (empty === undefined) continue;
    add(`empty ${name}`, `has ${JSON.stringify(empty)} as ${formatPath(path)}`, { object: setAt(object, path, empty) });
  }
  return surprises;
}

const EMPTY_VALUES: Readonly<Record<string, unknown>> = { number: 0, string: "", object: {} };

function toPermissions({ resource }: AdmissionRequest, { operation, subResource }: Variant): string {
  const verb = {
    CREATE: "create",
    UPDATE: subResource === "finalize" ? "update" : "patch",
    DELETE: "delete",
    CONNECT: "get and create",
  }[operation];
  return `${verb} ${[resource.resource, subResource].filter(Boolean).join("/")}`;
}

function listCommands({ resource }: AdmissionRequest, { subResource, object, oldObject }: Variant): string[] {
  if (!oldObject) return object ? [toCreateCommand(object)] : [];
  if (subResource === "scale") {
    const replicas = getAt(object, ["spec", "replicas"]) ?? 0;
    return [kubectl(oldObject, ["scale", resource.resource, getName(oldObject), "--replicas", replicas])];
  }
  if (!object)
    return [
      toCreateCommand(oldObject),
      kubectl(oldObject, ["delete", toKubectlName(resource, oldObject), getName(oldObject)]),
    ];
  // kubectl sends no empty patch.
  const changed = isEqualData(oldObject, object)
    ? setAt(object, ["metadata", "annotations", "example.com/seen"], "true")
    : object;
  return [toCreateCommand(oldObject), toUpdateCommand(resource, oldObject, changed)];
}
