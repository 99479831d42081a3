import type {
  AdmissionObject,
  AdmissionRequest,
  ClusterConnection,
  ErrorCode,
  PluginEntry,
  WebhookOptions,
} from "@gatewright/core";
import { getPath } from "@gatewright/simulator/unstructured";
import { isEqualJson, type JsonPatchOperation } from "../admission/json.ts";
import { resolveResource } from "./definitions.ts";

/** A text that a test case expects: a string that must be equal, or a pattern that must match. */
export type ExpectedText = string | RegExp;

/** The settings of the plugin's webhook that decide which requests the plugin gets. */
export type CaseWebhookOptions = Pick<
  WebhookOptions,
  "namespaceSelector" | "objectSelector" | "matchConditions" | "matchPolicy" | "disableDefaultExclusions"
>;

/** The common fields of all test cases that send a request to a plugin. */
export interface RequestCase<Config> {
  /** @default the request in one line, such as `CREATE pods shop/web` */
  name?: string;
  /** Created by `creates`, `updates`, `deletes`, `evicts` or `connects`. */
  request: AdmissionRequest;
  /** @default the configuration of the suite */
  config?: Config;
  /** Creates the cluster of this case, for plugins with `reads` or `writes`. @default the suite's `cluster` */
  cluster?: () => ClusterConnection | Promise<ClusterConnection>;
  /** Such as `{ disableDefaultExclusions: ["kube-system"] }`. @default the suite's `webhook` */
  webhook?: CaseWebhookOptions;
  /** The labels of the request's namespace, for a `namespaceSelector`. @default those of the Namespace in `cluster` */
  namespaceLabels?: Readonly<Record<string, string>>;
  /**
   * Results for calls of the plugin, as "Copy as test" of the inspector writes them. Other calls go to `cluster`.
   * @default none
   * @example
   * recordedReads: [{ method: "get", args: ["v1/namespaces", "shop"], result: { frozen: true } }]
   */
  recordedReads?: readonly {
    method: "get" | "list" | "username" | "can";
    args: readonly unknown[];
    result?: unknown;
  }[];
  /** All expected warnings, in order. @default none */
  warnings?: readonly ExpectedText[];
  /** All expected audit annotations, by the plugin's own keys. @default none */
  auditAnnotations?: Readonly<Record<string, ExpectedText>>;
  /** The timeout of the plugin, as `PluginEntry.timeoutSeconds`. Fractions are allowed. @default 10 */
  timeoutSeconds?: number;
  /** Whether a plugin for Pods reviews the workload in the request, as `PluginEntry.podTemplates`. @default "off" */
  podTemplates?: PluginEntry["podTemplates"];
}

/**
 * A test case with a request that the plugin must allow without changes.
 * The list `allows` can also contain the request itself, instead of `{ request }`.
 */
export interface AllowCase<Config = unknown> extends RequestCase<Config> {}

/** One denial that a test case expects. The test compares only the given fields. */
export interface ExpectedDenial {
  message: ExpectedText;
  field?: string;
  reason?: string;
}

/**
 * A test case with a request that the plugin must deny.
 * Either `message` or `messages` is required, and the plugin must return no other denials.
 */
export interface DenyCase<Config = unknown> extends RequestCase<Config> {
  /** The message of the only denial. */
  message?: ExpectedText;
  /** The field of the only denial, such as `spec.hostNetwork`. */
  field?: string;
  /** The reason of the only denial, such as `Invalid`. */
  reason?: string;
  /** Several denials, in the order of the `deny` calls. Replaces `message`. */
  messages?: readonly (ExpectedText | ExpectedDenial)[];
  /** The HTTP status of the denial. @default any */
  code?: number;
}

/** A test case with a request whose object the plugin must change. `patch` or `object` is required. */
export interface PatchCase<Config = unknown> extends RequestCase<Config> {
  /** The whole JSON Patch, with all operations in order. Its paths are those of the object with default values. */
  patch?: readonly JsonPatchOperation[];
  /**
   * The changed object, or a function that checks the changed object and throws an error if it is wrong.
   * The object has your fields and the changes of the plugin, but no default values.
   * The namespace can be omitted if `creates` or another builder added it.
   */
  // oxlint-disable-next-line typescript/no-explicit-any -- a test reaches for the one field it is about
  object?: object | ((object: any) => void);
}

/** A test case with a request for which the plugin must fail with an error. */
export interface ErrorCase<Config = unknown> extends RequestCase<Config> {
  /** The message of the error that the plugin throws. */
  message: ExpectedText;
  /** @default any */
  code?: ErrorCode;
}

/** A test case with a configuration that the plugin must reject. */
export interface RejectedConfigCase {
  /** @default the configuration as JSON */
  name?: string;
  config: unknown;
  /** The message of the configuration error. */
  message: ExpectedText;
  /** The JSON Pointer to the error in the configuration, such as `/runAsUser`. @default any */
  pointer?: string;
}

/**
 * The test cases of a plugin.
 * At least one case must be in the list `allows`.
 * At least one case must expect a denial, a patch, a warning or an audit annotation.
 */
export interface PluginSuite<Config = unknown> {
  /** The configuration for all cases without their own. */
  config?: Config;
  /**
   * Creates the cluster of each case without its own `cluster`, for plugins with `reads` or `writes`.
   * The cluster is closed after the case.
   * @default an empty `createFakeCluster()`
   */
  cluster?: () => ClusterConnection | Promise<ClusterConnection>;
  /**
   * A YAML or JSON file with the CustomResourceDefinitions of the cases. The tester uses their plurals, scopes and
   * default values, and learns which fields can change.
   * @default the schemas of the definitions in `cluster`
   * @example
   * crdFile: new URL("../crd.yaml", import.meta.url)
   */
  crdFile?: string | URL;
  /** The settings of the webhook for all cases without their own. @default only the default exclusions */
  webhook?: CaseWebhookOptions;
  allows?: readonly (AdmissionRequest | AllowCase<Config>)[];
  denies?: readonly DenyCase<Config>[];
  patches?: readonly PatchCase<Config>[];
  errors?: readonly ErrorCase<Config>[];
  rejectsConfig?: readonly RejectedConfigCase[];
  /**
   * The reasons why findings of the tester are intended, by the key in the message of the failure, note or skipped test.
   * An entry fails if it matches no finding, or if it has no reason.
   * @default none
   * @example
   * acceptedBypasses: { "update spec.type": "Only administrators can update Services." }
   */
  acceptedBypasses?: Readonly<Record<string, string>>;
}

/** A test case with a request, and the name of its list, such as `denies`. */
export type ListedCase = (
  | ({ list: "allows" } & AllowCase)
  | ({ list: "denies" } & DenyCase)
  | ({ list: "patches" } & PatchCase)
  | ({ list: "errors" } & ErrorCase)
) &
  Pick<PluginSuite, "crdFile">;

/**
 * Returns all test cases that have a request.
 * A case without its own configuration or cluster uses the suite's configuration or cluster.
 */
export function listCases(suite: PluginSuite): ListedCase[] {
  const bare = (item: AdmissionRequest | AllowCase): AllowCase => ("operation" in item ? { request: item } : item);
  const cases: ListedCase[] = [
    ...(suite.allows ?? []).map((item) => ({ list: "allows" as const, ...bare(item) })),
    ...(suite.denies ?? []).map((item) => ({ list: "denies" as const, ...item })),
    ...(suite.patches ?? []).map((item) => ({ list: "patches" as const, ...item })),
    ...(suite.errors ?? []).map((item) => ({ list: "errors" as const, ...item })),
  ];
  const { config, cluster, webhook, crdFile } = suite;
  const shared = { config, ...(cluster && { cluster }), ...(webhook && { webhook }), ...(crdFile && { crdFile }) };
  return cases.map((item) => {
    const testCase = { ...shared, ...item };
    // `validateCase` reports a case without a request.
    if (crdFile && item.request?.operation) testCase.request = resolveResource(item.request, crdFile);
    return testCase;
  });
}

const suiteKeys = [
  "config",
  "cluster",
  "crdFile",
  "webhook",
  "allows",
  "denies",
  "patches",
  "errors",
  "rejectsConfig",
  "acceptedBypasses",
];
const requestKeys =
  "list name request config cluster recordedReads warnings auditAnnotations timeoutSeconds podTemplates webhook namespaceLabels".split(
    " ",
  );
const ownKeys: Readonly<Record<ListedCase["list"], readonly string[]>> = {
  allows: [],
  denies: ["message", "field", "reason", "messages", "code"],
  patches: ["patch", "object"],
  errors: ["message", "code"],
};

/**
 * Checks that a test suite has no unknown keys.
 *
 * @throws TypeError for an unknown key, such as a misspelled list
 */
export function expectSuite(suite: PluginSuite): void {
  const unknown = Object.keys(suite).find((key) => !suiteKeys.includes(key));
  if (unknown === undefined) return;
  throw new TypeError(`unknown key "${unknown}" in the suite; known keys: ${suiteKeys.join(", ")}`);
}

/** Returns an error message if a field of a test case is missing or unknown, otherwise undefined. */
export function validateCase(testCase: ListedCase): string | undefined {
  const known = [...requestKeys, ...ownKeys[testCase.list]];
  const unknown = Object.keys(testCase).find((key) => key !== "crdFile" && !known.includes(key));
  if (unknown !== undefined) {
    return `unknown key "${unknown}" of a case in ${testCase.list}; known keys: ${known.slice(1).join(", ")}`;
  }
  const { list, request } = testCase;
  if (request?.operation === undefined) return "a case needs a request: request: creates(pod)";
  if (list === "denies" && (testCase.message === undefined) === (testCase.messages === undefined)) {
    return "a case in denies needs message or messages";
  }
  if (list === "patches" && testCase.patch === undefined && testCase.object === undefined) {
    return "a case in patches needs patch or object";
  }
  if (list === "errors" && testCase.message === undefined) return "a case in errors needs message";
  return undefined;
}

/** Returns why the API server refuses a request, whatever the plugin answers. Such a case proves nothing. */
export function findImpossible({ operation, subResource, object, oldObject }: AdmissionRequest): string | undefined {
  if (object === null) return undefined;
  const isChanged = (...path: string[]) => !isEqualJson(getPath(object, ...path), getPath(oldObject, ...path));
  if (operation === "UPDATE") {
    const changed = [["apiVersion"], ["kind"], ["metadata", "name"]].find((path) => isChanged(...path));
    if (changed !== undefined)
      return `an update cannot change ${changed.join(".")}; use the same value in both objects`;
  }
  if (object.apiVersion !== "v1" || object.kind !== "Pod") return undefined;
  const listEphemeral = (pod: unknown) => getPath(pod, "spec", "ephemeralContainers") ?? [];
  if (subResource === undefined && !isEqualJson(listEphemeral(object), listEphemeral(oldObject))) {
    return (
      "only the subresource ephemeralcontainers adds ephemeral containers to a Pod; " +
      'write updates(pod, debugged, { subResource: "ephemeralcontainers" }), and add "v1/pods/ephemeralcontainers": ["UPDATE"] to on'
    );
  }
  if (operation === "CREATE" && subResource !== undefined) {
    const update = `updates(pod, changed, { subResource: "${subResource}" })`;
    return `pods/${subResource} has no CREATE of a Pod; write evicts(pod) for an eviction, connects() for a connection, or ${update} for an update`;
  }
  return undefined;
}

/** Describes a request in one line, such as `CREATE pods/eviction shop/web by bob`. Omits the default user `alice`. */
export function describeRequest(request: AdmissionRequest | undefined): string {
  if (request?.operation === undefined) return "no request";
  const { operation, resource, subResource, namespace, userInfo, dryRun } = request;
  const object: AdmissionObject | null = request.object ?? request.oldObject;
  const { name, generateName } = object?.metadata ?? {};
  const of = [namespace, request.name ?? name ?? generateName].filter(Boolean);
  // The namespace of a Namespace is its own name.
  const place = of[0] === of[1] ? of[1] : of.join("/");
  const what = [resource.resource, subResource].filter(Boolean).join("/");
  const by = userInfo.username === "alice" ? "" : ` by ${userInfo.username}`;
  return `${operation} ${what} ${place}${by}${dryRun ? ", dry run" : ""}`;
}
