import { getPath, matchesLabels, NAME_LABEL } from "@gatewright/core/k8s";
import { formatSelector, type Interceptor, type NamedObject, type Selector, toSelector } from "@gatewright/simulator";
import { type Check, type CheckContext, createProblem, type Problem } from "../check.ts";
import type { Location } from "../finding.ts";
import { createLocation, getLocation } from "../location.ts";
import { createExampleRequest, formatRequest, matchesInterceptorRule, type Request } from "../request.ts";
import { getDisplayName, isValidating, isWebhook } from "../webhooks.ts";
import { findRule } from "./find-rule.ts";

const MATCHING_DOCS = "kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/";

/** Requests for a pod, such as evictions, that do not contain the labels of the pod. */
const requestsWithoutPodLabels: readonly Request[] = [
  createExampleRequest("v1/pods/eviction"),
  createExampleRequest("v1/pods/binding"),
  ...["exec", "attach", "portforward", "proxy"].map((subresource) =>
    createExampleRequest(`v1/pods/${subresource}`, { operation: "CONNECT" }),
  ),
];

type SelectorField = "namespaceSelector" | "objectSelector";

const BINDING_KIND = "ValidatingAdmissionPolicyBinding";

const getSelectorPointer = (interceptor: Interceptor, field: SelectorField) =>
  isWebhook(interceptor) ? `/${field}` : `/spec/matchConstraints/${field}`;

/**
 * Finds selectors by which users can exclude objects from webhooks and policies. Policies also have selectors in their
 * bindings.
 */
function* findBypassableSelectors(context: CheckContext, field: SelectorField): Iterable<Problem> {
  const bindings = Map.groupBy(context.objects.list(BINDING_KIND), ({ object }) =>
    getPath(object, "spec", "policyName"),
  );
  for (const interceptor of context.interceptors.filter(isValidating)) {
    // The objects of this group aren't stored, so users gain nothing by excluding them.
    if (receivesOnlyGroup(interceptor, "authentication.k8s.io")) continue;
    const subject = getDisplayName(interceptor);
    const where = getLocation(interceptor, getSelectorPointer(interceptor, field));
    yield* checkSelector(field, interceptor[field], { where, subject });
    if (!isWebhook(interceptor)) yield* checkBindings(interceptor, field, bindings.get(interceptor.name) ?? []);
  }
}

function receivesOnlyGroup({ rules }: Interceptor, group: string): boolean {
  return rules.length > 0 && rules.every(({ apiGroups }) => apiGroups.join() === group);
}

function* checkBindings(
  policy: Interceptor,
  field: SelectorField,
  bindings: readonly NamedObject[],
): Iterable<Problem> {
  const getSelector = ({ object }: NamedObject, selectorField: SelectorField) =>
    toSelector(getPath(object, "spec", "matchResources", selectorField));
  const selectsEverything = (object: NamedObject) =>
    getSelector(object, "namespaceSelector").length + getSelector(object, "objectSelector").length === 0;
  // A binding without selectors covers everything that the other bindings leave out.
  if (bindings.some(selectsEverything)) return;
  for (const binding of bindings) {
    const { sourceObject, name } = binding;
    const where = createLocation(sourceObject, `${BINDING_KIND}/${name}`, `/spec/matchResources/${field}`);
    const selector = getSelector(binding, field);
    const subject = `${getDisplayName(policy)}, bound by ${name},`;
    yield* checkSelector(field, selector, { where, subject });
  }
}

/**
 * Returns a problem if the selector uses labels that users can set, and otherwise an empty list. The problem's message
 * begins with `subject`, which names the webhook or the policy.
 */
function checkSelector(
  field: SelectorField,
  selector: Selector,
  { where, subject }: { where: Location; subject: string },
): Problem[] {
  const isObjectSelector = field === "objectSelector";
  // Ignore a namespace's name label, which users can't change.
  const userControlled = selector.filter(({ key }) => isObjectSelector || key !== NAME_LABEL);
  if (userControlled.length === 0) return [];
  const excluded = isObjectSelector ? "an object" : "a namespace";
  const how = isOptIn(userControlled) ? "without these labels" : "with another label";
  const what = `${subject} selects ${formatSelector(userControlled)}: ${excluded} ${how} is excluded`;
  return [{ where, what }];
}

/** Returns whether a selector excludes objects that have no labels. */
function isOptIn(selector: Selector): boolean {
  return !matchesLabels(selector, {});
}

/** Returns whether a rule names the Pod subresource of a request, but the objectSelector excludes the request. */
function isHiddenBySelector(interceptor: Interceptor, request: Request, { objects }: CheckContext): boolean {
  const { rules, matchPolicy, objectSelector } = interceptor;
  const isNamedInRules = rules.some(
    (rule) =>
      rule.resources.includes(`pods/${request.subresource}`) &&
      matchesInterceptorRule(rule, request, objects, matchPolicy),
  );
  // An object that can't have labels, such as the options of a CONNECT, matches no selector.
  const isSelected = request.labels !== undefined && matchesLabels(objectSelector, request.labels);
  return isNamedInRules && !isSelected;
}

export const selectorChecks: readonly Check[] = [
  {
    id: "GWD110-object-selector-subresource",
    severity: "error",
    title: "the objectSelector never matches evictions, bindings and connections",
    why: "The objectSelector applies to the request's object, not to the pod. Evictions and Bindings usually have no labels; the options of exec, attach, portforward and proxy cannot have labels.",
    source: "k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/object/matcher.go",
    fix: "If the webhook needs these requests, move their rules to a separate webhook without an objectSelector, whose handler looks up the pod's labels. Keep the namespaceSelector in both webhooks, and the objectSelector for the other rules.",
    *find(context) {
      for (const interceptor of context.interceptors) {
        if (interceptor.objectSelector.length === 0) continue;
        const missed = requestsWithoutPodLabels.filter((request) => isHiddenBySelector(interceptor, request, context));
        if (missed.length === 0) continue;
        const requests = missed.map(formatRequest).join(", ");
        const selector = formatSelector(interceptor.objectSelector);
        yield createProblem(
          interceptor,
          getSelectorPointer(interceptor, "objectSelector"),
          `never receives ${requests}, because these objects do not match ${selector}`,
        );
      }
    },
  },
  {
    id: "GWD111-object-selector",
    severity: "warning",
    title: "users can bypass the objectSelector",
    why: "Users control the labels on their objects, so they can opt out of the webhook. Use --skip if your software ignores the excluded objects.",
    source: `${MATCHING_DOCS} ("Matching requests: objectSelector")`,
    fix: "If users must not be able to opt out, enforce these labels with another webhook or policy. Keep the selector if the software ignores other objects, or needs the exclusion to recover from an outage.",
    find: (context) => findBypassableSelectors(context, "objectSelector"),
  },
  {
    id: "GWD112-namespace-incoming-labels",
    severity: "warning",
    title: "users can relabel a namespace to bypass the webhook",
    why: "For CREATE and UPDATE of a Namespace, the namespaceSelector applies to the labels in the request. Users who can write the namespace can set any label except kubernetes.io/metadata.name.",
    source: "k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/namespace/matcher.go",
    fix: "If untrusted users can write namespaces, protect these labels with a separate webhook or policy that doesn't select by them. Keep this selector for the other rules.",
    *find(context) {
      for (const interceptor of context.interceptors) {
        const keys = interceptor.namespaceSelector.map(({ key }) => key).filter((key) => key !== NAME_LABEL);
        if (!isValidating(interceptor) || keys.length === 0) continue;
        const writes = [
          createExampleRequest("v1/namespaces"),
          createExampleRequest("v1/namespaces", { operation: "UPDATE" }),
        ];
        if (!writes.some((request) => findRule([interceptor], request, context))) continue;
        yield createProblem(
          interceptor,
          getSelectorPointer(interceptor, "namespaceSelector"),
          `receives namespaces, but users can bypass it with the labels ${keys.join(", ")}`,
        );
      }
    },
  },
  {
    id: "GWD113-namespace-selector",
    severity: "warning",
    title: "the namespaceSelector uses labels that users can set",
    why: "Users who can label a namespace can exclude its objects from the webhook. Use --skip if another webhook protects the label, for example Gatewright with the namespace-tenancy plugin and protectedKeys.",
    source: `${MATCHING_DOCS} ("Matching requests: namespaceSelector")`,
    fix: "If untrusted users can create or label namespaces, protect these labels with another webhook or policy. Keep an opt-in label, because a list of names would leave new namespaces unchecked.",
    find: (context) => findBypassableSelectors(context, "namespaceSelector"),
  },
];
