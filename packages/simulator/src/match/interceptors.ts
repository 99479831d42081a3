import {
  type AnyRule,
  asArray,
  asNumber,
  asObject,
  asString,
  asStringMap,
  asStrings,
  DEFAULT_TIMEOUT_SECONDS,
  getPath,
  isRecord,
} from "@gatewright/core/k8s";
import { type Selector, toSelector } from "../objects/label-selector.ts";
import type { SourceObject } from "../objects/source-object.ts";

// The API server's default.
const DEFAULT_SERVICE_PORT = 443;

/** Ends the name of the webhook with which a server checks its registration. That webhook receives only this check. */
const REACHABILITY_SUFFIX = ".reachable.gatewright.dev";

/**
 * A rule that selects requests for a webhook or policy (`RuleWithOperations` in the Kubernetes API), and the location
 * of the rule in the object.
 * @internal
 */
export interface InterceptorRule extends AnyRule {
  readonly scope: string;
  /** JSON pointer to the rule within the object. */
  readonly pointer: string;
}

/** A CEL expression that a request must match to reach the interceptor. @internal */
export interface ParsedCondition {
  readonly name: string;
  readonly expression: string;
  /** JSON pointer to the condition within the object. */
  readonly pointer: string;
}

/** The address and the CA of a webhook server, parsed from `clientConfig`. @internal */
export interface Client {
  readonly service?: { readonly namespace: string; readonly name: string; readonly port: number };
  /** Empty for a Service. */
  readonly url: string;
  /** In base64, as written in the object. */
  readonly caBundle: string;
}

/** The kind of the object that declares an interceptor. @internal */
export type InterceptorKind =
  "MutatingWebhookConfiguration" | "ValidatingWebhookConfiguration" | "ValidatingAdmissionPolicy";

/** A webhook from a webhook configuration, or a ValidatingAdmissionPolicy, with its parsed fields. @internal */
export interface Interceptor {
  readonly kind: InterceptorKind;
  /** The name of the webhook configuration or of the policy. */
  readonly configuration: string;
  /** The name of the webhook. For a policy, the same as `configuration`. */
  readonly name: string;
  /** JSON pointer to the webhook, or to the policy's spec, within the object. */
  readonly pointer: string;
  readonly sourceObject: SourceObject;
  /** Fields of the webhook or of the policy's spec, as written in the object. */
  readonly fields: Readonly<Record<string, unknown>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly rules: readonly InterceptorRule[];
  /** This field and the next three have the API server's defaults: Fail, Equivalent, 10 and Never. */
  readonly failurePolicy: string;
  readonly matchPolicy: string;
  readonly timeoutSeconds: number;
  readonly reinvocationPolicy: string;
  readonly namespaceSelector: Selector;
  readonly objectSelector: Selector;
  readonly matchConditions: readonly ParsedCondition[];
  /** Undefined for a policy, which the API server evaluates itself. */
  readonly client: Client | undefined;
}

/**
 * Parses all webhooks and ValidatingAdmissionPolicies among the objects, except `*.reachable.gatewright.dev`. Mutating
 * webhooks are first. Configurations of the same kind are sorted by name, as in the API server.
 * @internal
 */
export function parseInterceptors(objects: readonly SourceObject[]): Interceptor[] {
  // The sort is stable, so the webhooks of one configuration stay in their order.
  return objects
    .flatMap(parseObject)
    .filter(({ name }) => !name.endsWith(REACHABILITY_SUFFIX))
    .toSorted((a, b) =>
      a.kind === b.kind ? compareNames(a.configuration, b.configuration) : compareNames(a.kind, b.kind),
    );
}

/** Parses the webhooks of configurations that have no file. */
export function parseWebhooks(configurations: readonly object[]): Interceptor[] {
  return parseInterceptors(configurations.map((object) => ({ object })));
}

export function getPhase({ kind }: Interceptor): "mutate" | "validate" {
  return kind === "MutatingWebhookConfiguration" ? "mutate" : "validate";
}

/** Returns the interceptors that one object declares. */
function parseObject(sourceObject: SourceObject): Interceptor[] {
  const { object } = sourceObject;
  const kind = asString(getPath(object, "kind"));
  const group = asString(getPath(object, "apiVersion"))?.split("/")[0];
  if (group !== "admissionregistration.k8s.io") return [];
  if (kind === "ValidatingAdmissionPolicy") {
    return [parseInterceptor(sourceObject, kind, asObject(getPath(object, "spec")), "/spec")];
  }
  if (kind !== "MutatingWebhookConfiguration" && kind !== "ValidatingWebhookConfiguration") return [];
  return asArray(getPath(object, "webhooks")).flatMap((webhook, index) =>
    isRecord(webhook) ? [parseInterceptor(sourceObject, kind, webhook, `/webhooks/${index}`)] : [],
  );
}

/** Compares two names by their character codes, as the API server does. */
function compareNames(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Parses a webhook, or the `spec` of a ValidatingAdmissionPolicy. */
function parseInterceptor(
  sourceObject: SourceObject,
  kind: InterceptorKind,
  fields: Interceptor["fields"],
  pointer: string,
): Interceptor {
  const metadata = asObject(getPath(sourceObject.object, "metadata"));
  const configuration = asString(metadata["name"]) ?? "";
  const isPolicy = kind === "ValidatingAdmissionPolicy";
  const constraints = isPolicy ? asObject(fields["matchConstraints"]) : fields;
  return {
    kind,
    configuration,
    pointer,
    sourceObject,
    fields,
    name: isPolicy ? configuration : (asString(fields["name"]) ?? ""),
    annotations: asStringMap(metadata["annotations"]),
    rules: isPolicy
      ? parseRules(constraints["resourceRules"], `${pointer}/matchConstraints/resourceRules`)
      : parseRules(fields["rules"], `${pointer}/rules`),
    failurePolicy: asString(fields["failurePolicy"]) ?? "Fail",
    matchPolicy: asString(constraints["matchPolicy"]) ?? "Equivalent",
    timeoutSeconds: asNumber(fields["timeoutSeconds"]) ?? DEFAULT_TIMEOUT_SECONDS,
    reinvocationPolicy: asString(fields["reinvocationPolicy"]) ?? "Never",
    namespaceSelector: toSelector(constraints["namespaceSelector"]),
    objectSelector: toSelector(constraints["objectSelector"]),
    matchConditions: asArray(fields["matchConditions"]).map((item, index) => ({
      name: asString(getPath(item, "name")) ?? "",
      expression: asString(getPath(item, "expression")) ?? "",
      pointer: `${pointer}/matchConditions/${index}`,
    })),
    client: isPolicy ? undefined : parseClient(fields["clientConfig"]),
  };
}

function parseRules(value: unknown, pointer: string): InterceptorRule[] {
  return asArray(value).map((item, index) => {
    const { apiGroups, apiVersions, resources, operations, scope } = asObject(item);
    return {
      apiGroups: asStrings(apiGroups),
      apiVersions: asStrings(apiVersions),
      resources: asStrings(resources),
      operations: asStrings(operations),
      scope: asString(scope) ?? "*",
      pointer: `${pointer}/${index}`,
    };
  });
}

function parseClient(value: unknown): Client {
  const { name, namespace, port } = asObject(getPath(value, "service"));
  const hasService = typeof name === "string" && typeof namespace === "string";
  return {
    ...(hasService && { service: { name, namespace, port: asNumber(port) ?? DEFAULT_SERVICE_PORT } }),
    url: asString(getPath(value, "url")) ?? "",
    caBundle: asString(getPath(value, "caBundle")) ?? "",
  };
}
