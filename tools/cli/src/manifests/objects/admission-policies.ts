import { createHash } from "node:crypto";
import { ConfigurationError, describeServer, type LabelSelector } from "@gatewright/core";
import { createIssue, loadWebhooks, type LocatedIssue } from "@gatewright/core/config";
import { isRecord, workloadRules } from "@gatewright/core/k8s";
import {
  findForbiddenExclusions,
  registrationSettings,
  toRegisteredWebhook,
} from "@gatewright/kubernetes/registration";
import { DEFAULT_NAMESPACE } from "../../arguments/cluster.ts";
import { type FileEntry, hasServer, type InspectedConfigFile } from "@gatewright/server/config";
import { type CelSource, type NamedExpression, readCelSource } from "@gatewright/server/policies";
import { toLiteral, toRegularExpression } from "./cel-literals.ts";
import { clusterScoped, type ManifestObject } from "./metadata.ts";

type LoadedPlugin = Awaited<ReturnType<typeof loadWebhooks>>[number]["plugins"][number];

/** The annotation with a hash of the `spec` of a policy or binding, without the API server's defaults. */
export const CONTENT = "gatewright.dev/content";
/** The annotation with the name that `gatewright manifests` has given to a policy or binding. An overlay can rename them. */
export const ORIGINAL_NAME = "gatewright.dev/name";

/** Match conditions that exempt the server. Without a server, any user could take its names. */
const FOR_SERVER = ["gatewright-not-itself", "gatewright-not-own-reports"];

const ACTIONS = { enforce: ["Deny"], warn: ["Warn", "Audit"], audit: ["Audit"] } as const;
const TEMPLATE = "(request.kind.kind == 'CronJob' ? workload.spec.jobTemplate.spec.template : workload.spec.template)";

/** A kubelet creates only mirror Pods of its static Pods, which run already. */
const NOT_MIRROR_POD = {
  name: "gatewright-not-mirror-pods",
  expression:
    "!(request.operation == 'CREATE' && request.resource.resource == 'pods' && " +
    "request.userInfo.username.startsWith('system:node:') && 'system:nodes' in request.userInfo.groups)",
};

/** Like `findNewPodTemplate` of core. */
const NEW_TEMPLATE = {
  name: "gatewright-new-pod-template",
  expression:
    "!object.metadata.?ownerReferences.orValue([]).exists(owner, " +
    "owner.apiVersion == 'batch/v1' && owner.kind == 'CronJob' || " +
    "owner.apiVersion == 'apps/v1' && owner.kind == 'Deployment' && owner.?controller.orValue(false)) && " +
    `(oldObject == null || [object].map(workload, ${TEMPLATE}) != [oldObject].map(workload, ${TEMPLATE}))`,
};

/** Returns the admission policies and bindings for the plugins with `runs: api-server`, and warnings about them. */
export async function createAdmissionPolicies(
  config: InspectedConfigFile,
): Promise<{ objects: ManifestObject[]; warnings: LocatedIssue[] }> {
  const objects: ManifestObject[] = [];
  const warnings: LocatedIssue[] = [];
  for (const entry of config.entries.filter(({ inApiServer }) => inApiServer)) {
    const cel = readCelSource(entry.specifier) as CelSource;
    const [webhook] = await loadWebhooks(entry.alone);
    const plugin = webhook?.plugins[0] as LoadedPlugin;
    objects.push(...(await toObjects(config, entry, plugin, cel)));
    const warn = (message: string) => warnings.push(createIssue(entry.pointer, message));
    const since = cel.since ?? (cel.patch === undefined ? undefined : "1.36");
    if (since !== undefined) {
      warn(`needs Kubernetes ${since}. Older clusters do not enforce the policy: remove runs for those clusters`);
    }
  }
  return { objects, warnings };
}

/** Returns the policy and the binding of one plugin, and with `podTemplates` a second pair for workloads. */
async function toObjects(
  config: InspectedConfigFile,
  { alone }: FileEntry,
  plugin: LoadedPlugin,
  cel: CelSource,
): Promise<ManifestObject[]> {
  const settings = registrationSettings(config.registration, { namespace: DEFAULT_NAMESPACE });
  const { endpoints } = await describeServer({ webhooks: alone });
  const [endpoint] = endpoints as [(typeof endpoints)[number]];
  const forbidden = findForbiddenExclusions(endpoints, settings.namespace);
  if (forbidden.length > 0) throw new ConfigurationError(forbidden.map(config.locate), config.path);
  const { enforcement, podTemplates, mutate, validate } = plugin;
  const kind = `${cel.patch === undefined ? "Validating" : "Mutating"}AdmissionPolicy`;
  const toPair = (isForWorkloads: boolean): ManifestObject[] => {
    const rules = isForWorkloads ? workloadRules : ((validate ?? mutate)?.rules ?? []);
    const name = `${settings.deployment}.${plugin.name}${isForWorkloads ? "-workloads" : ""}.${endpoint.name}`;
    // The selectors, conditions and default exclusions are those of a webhook with only this plugin.
    const webhook = toRegisteredWebhook({ ...endpoint, rules }, settings, settings);
    const { namespaceSelector, objectSelector, matchPolicy, matchConditions = [] } = webhook;
    const policy = {
      // A policy has no outage. But any user can make its expressions fail, with an object that exceeds their cost limit.
      failurePolicy: "Fail",
      matchConstraints: {
        resourceRules: cel.reviewsStatus && !isForWorkloads ? webhook.rules?.map(addStatus) : webhook.rules,
        matchPolicy,
        namespaceSelector,
        objectSelector,
      },
      matchConditions: [
        ...selectConditions(config, matchConditions),
        ...(isForWorkloads ? [NEW_TEMPLATE, ...selectTemplates(objectSelector)] : [NOT_MIRROR_POD]),
        ...(cel.matchConditions ?? []).map((condition) => ({ ...condition, name: `gatewright-${condition.name}` })),
      ],
      variables: [...listVariables(plugin.config, cel, isForWorkloads), ...(cel.variables ?? [])],
      ...(cel.patch === undefined
        ? { validations: cel.validations?.map((validation) => ({ ...validation, reason: "Forbidden" })) }
        : {
            reinvocationPolicy: webhook.reinvocationPolicy,
            mutations: [{ patchType: "JSONPatch", jsonPatch: { expression: cel.patch } }],
          }),
    };
    const isLimited = isForWorkloads && podTemplates === "warn" && enforcement === "enforce";
    const binding = {
      policyName: name,
      ...(cel.patch === undefined && {
        validationActions: ACTIONS[isLimited ? "warn" : enforcement],
      }),
    };
    const metadata = clusterScoped({ name: settings.deployment }, name);
    return Object.entries({ [kind]: policy, [`${kind}Binding`]: binding }).map(([kind, spec]) => {
      const hash = createHash("sha256").update(JSON.stringify(spec)).digest("hex").slice(0, 16);
      const apiVersion = "admissionregistration.k8s.io/v1";
      return {
        apiVersion,
        kind,
        metadata: {
          ...metadata,
          annotations: {
            [CONTENT]: hash,
            [ORIGINAL_NAME]: name,
            "gatewright.dev/policy-of": settings.installation,
          },
        },
        spec,
      };
    });
  };
  return [...toPair(false), ...(podTemplates === "off" ? [] : toPair(true))];
}

/** Returns a rule that also matches the `status` of its resources. */
function addStatus<Rule extends { readonly resources?: readonly string[] }>(rule: Rule): Rule {
  const resources = rule.resources?.flatMap((name) => (name.includes("/") ? name : [name, `${name}/status`]));
  return { ...rule, resources };
}

/** Returns the match conditions of a webhook that apply to a configuration, which can be without a server. */
export function selectConditions(
  { file }: InspectedConfigFile,
  conditions: readonly NamedExpression[],
): NamedExpression[] {
  return conditions.filter(({ name }) => hasServer(file) || !FOR_SERVER.includes(name));
}

/** Returns the variables that `CelSource` describes. */
function listVariables(config: unknown, cel: CelSource, isForWorkloads: boolean): NamedExpression[] {
  const listTexts = (value: unknown): string[] => {
    if (Array.isArray(value)) return value.flatMap(listTexts);
    if (isRecord(value)) return Object.entries(value).flatMap(listTexts);
    return typeof value === "string" ? [value] : [];
  };
  const patterns = listTexts(config).map((text) => [text, toRegularExpression(text)]);
  const variables = {
    config: `dyn(${toLiteral(config ?? {})})`,
    patterns: `dyn(${toLiteral(Object.fromEntries(patterns))})`,
    objects: isForWorkloads
      ? `[dyn(object)].map(workload, ${TEMPLATE})`
      : "oldObject == null ? [dyn(object)] : [dyn(object), dyn(oldObject)]",
    isNew: isForWorkloads ? "true" : "oldObject == null",
  };
  return Object.entries(variables)
    .filter(([name]) => JSON.stringify(cel).includes(`variables.${name}`))
    .map(([name, expression]) => ({ name, expression }));
}

/** Returns the condition that the labels of a Pod template match a selector. They can differ from those of the workload. */
function selectTemplates({ matchLabels = {}, matchExpressions = [] }: LabelSelector): NamedExpression[] {
  const requirements = [
    ...Object.entries(matchLabels).map(([key, value]) => ({
      key,
      operator: "In",
      values: [value],
    })),
    ...matchExpressions,
  ].map(({ key, operator, values }) => {
    const label = `${TEMPLATE}.?metadata.?labels[?${toLiteral(key)}]`;
    const isIn = values === undefined ? "" : ` && ${label}.value() in ${toLiteral(values)}`;
    return `${["In", "Exists"].includes(operator) ? "" : "!"}(${label}.hasValue()${isIn})`;
  });
  if (requirements.length === 0) return [];
  const expression = `[object].all(workload, ${requirements.join(" && ")})`;
  return [{ name: "gatewright-selected-pods", expression }];
}
