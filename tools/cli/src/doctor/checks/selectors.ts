import { matchesLabels, NAME_LABEL } from "@gatewright/core/k8s";
import { type Check, type CheckContext, createProblem, type Problem } from "../check.ts";
import type { Location } from "../finding.ts";
import {
  type Interceptor,
  type InterceptorRule,
  type NamedObject,
  type Selector,
  formatSelector,
  toSelector,
} from "@gatewright/simulator";
import { getPath } from "@gatewright/simulator/unstructured";
import { matchesInterceptorRule, type Request, requestFor, requestText } from "../request.ts";
import { getDisplayName, isValidating } from "../webhooks.ts";
import { createLocation, getLocation } from "../location.ts";
import { ruleFor } from "./find-rule.ts";
import { getEssentialNamespaces } from "../outage/scenarios.ts";
import { conditionsYaml, excludeNamespaces, selectorYaml } from "./cluster-recovery.ts";

const MATCHING = "kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/";

/** Requests for a pod, such as evictions, that do not contain the labels of the pod. */
const labelless: readonly Request[] = [
  requestFor("v1/pods/eviction"),
  requestFor("v1/pods/binding"),
  ...["exec", "attach", "portforward", "proxy"].map((subresource) =>
    requestFor(`v1/pods/${subresource}`, { operation: "CONNECT" }),
  ),
];

type SelectorField = "namespaceSelector" | "objectSelector";

const BINDING = "ValidatingAdmissionPolicyBinding";

/**
 * Finds selectors by which users can exclude objects from webhooks and policies. Policies also have selectors in their
 * bindings.
 */
function* findOpenSelectors(context: CheckContext, field: SelectorField): Iterable<Problem> {
  const { interceptors, objects } = context;
  for (const interceptor of interceptors.filter(isValidating)) {
    // The API server does not store the objects of this group, so users gain nothing if they exclude them.
    const isNotStored = ({ apiGroups }: InterceptorRule) => apiGroups.join() === "authentication.k8s.io";
    if (interceptor.rules.length > 0 && interceptor.rules.every(isNotStored)) continue;
    const title = getDisplayName(interceptor);
    const where = getLocation(interceptor, selectorPointer(interceptor, field));
    const fix = selectByNames(interceptor, context);
    yield* describeSelector(field, interceptor[field], where, title, fix);
    if (interceptor.client !== undefined) continue;
    const bindings = objects
      .all(BINDING)
      .filter(({ object }) => getPath(object, "spec", "policyName") === interceptor.name);
    const getSelector = ({ object }: NamedObject, selectorField: SelectorField) =>
      toSelector(getPath(object, "spec", "matchResources", selectorField));
    const isForAll = (object: NamedObject) =>
      getSelector(object, "namespaceSelector").length + getSelector(object, "objectSelector").length === 0;
    // A binding without selectors covers everything that the other bindings leave out.
    if (bindings.some(isForAll)) continue;
    for (const binding of bindings) {
      const { sourceObject, name } = binding;
      const where = createLocation(sourceObject, `${BINDING}/${name}`, `/spec/matchResources/${field}`);
      const selector = getSelector(binding, field);
      const selectors = { namespaceSelector: [], objectSelector: [], [field]: selector };
      const fix = selectByNames({ ...interceptor, ...selectors }, context);
      yield* describeSelector(field, selector, where, `${title}, bound by ${name},`, fix);
    }
  }
}

function describeSelector(
  field: SelectorField,
  selector: Selector,
  where: Location,
  title: string,
  fix: string,
): Problem[] {
  const isObject = field === "objectSelector";
  // Users cannot change the label with the name of a namespace.
  const open = selector.filter(({ key }) => isObject || key !== NAME_LABEL);
  if (open.length === 0) return [];
  const excluded = isObject ? "an object" : "a namespace";
  const how = matchesLabels(open, {}) ? "with another label" : "without these labels";
  const what = `${title} selects ${formatSelector(open)}: ${excluded} ${how} is excluded`;
  return [{ where, what, fix }];
}

/**
 * Returns selectors in YAML that select namespaces by their names, which users cannot change. They do not let an outage
 * of the webhook block more operations of the cluster.
 */
function selectByNames(interceptor: Interceptor, { objects, scenarios }: CheckContext): string {
  const { namespaceSelector, objectSelector } = interceptor;
  const [closed = [], open = []] = [true, false].map((isClosed) =>
    namespaceSelector.filter(({ key }) => (key === NAME_LABEL) === isClosed),
  );
  const isOptIn = !matchesLabels([...open, ...objectSelector], {});
  const known = objects
    .all("Namespace")
    .map(({ name }) => name)
    .filter((name) => matchesLabels(namespaceSelector, objects.namespaceLabels(name)) === isOptIn);
  const isNamespaceOptIn = !matchesLabels(open, {});
  const included = isNamespaceOptIn && known.length > 0 ? known : ["my-namespace"];
  const excluded = [...getEssentialNamespaces(scenarios), ...known];
  const selector = isOptIn
    ? [{ key: NAME_LABEL, operator: "In", values: included }]
    : excludeNamespaces(closed, excluded);
  const lines = [selectorYaml(selector)];
  if (objectSelector.length > 0) lines.unshift("objectSelector: {}");
  const isClusterScoped = scenarios
    .flatMap(({ requests }) => requests)
    .filter(({ namespace, resource }) => namespace === "" && resource !== "namespaces")
    .some((request) =>
      interceptor.rules.some((rule) => matchesInterceptorRule(rule, request, objects, interceptor.matchPolicy)),
    );
  if (isOptIn && objectSelector.length > 0 && isClusterScoped) {
    const expression = 'has(request.namespace) || has(request.name) && request.name in ["my-name"]';
    lines.push(conditionsYaml([...interceptor.matchConditions, { name: "by-name", expression }]));
  }
  return lines.join("\n");
}

const selectorPointer = (interceptor: Interceptor, which: SelectorField) =>
  interceptor.client === undefined ? `/spec/matchConstraints/${which}` : `/${which}`;

export const selectorChecks: readonly Check[] = [
  {
    id: "GWD110-object-selector-subresource",
    severity: "error",
    title: "the objectSelector never matches evictions, bindings and connections",
    why: "The objectSelector applies to the request's object, not to the pod. Evictions and Bindings usually have no labels; the options of exec, attach, portforward and proxy cannot have labels.",
    source: "k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/object/matcher.go",
    *find(context) {
      const { interceptors, objects } = context;
      for (const interceptor of interceptors) {
        if (interceptor.objectSelector.length === 0) continue;
        const missed = labelless.filter((request) => {
          const isNamed = interceptor.rules.some(
            (rule) =>
              rule.resources.includes(`pods/${request.subresource}`) &&
              matchesInterceptorRule(rule, request, objects, interceptor.matchPolicy),
          );
          return isNamed && !(request.labels && matchesLabels(interceptor.objectSelector, request.labels));
        });
        if (missed.length === 0) continue;
        yield createProblem(
          interceptor,
          selectorPointer(interceptor, "objectSelector"),
          `never receives ${missed.map(requestText).join(", ")}, because these objects do not match ${formatSelector(interceptor.objectSelector)}`,
          { fix: selectByNames(interceptor, context) },
        );
      }
    },
  },
  {
    id: "GWD111-object-selector",
    severity: "warning",
    title: "users can bypass the objectSelector",
    why: "Users control the labels on their objects, so they can opt out of the webhook. Use --skip if your software ignores the excluded objects.",
    source: `${MATCHING} ("Matching requests: objectSelector")`,
    find: (context) => findOpenSelectors(context, "objectSelector"),
  },
  {
    id: "GWD112-namespace-incoming-labels",
    severity: "warning",
    title: "users can relabel a namespace to bypass the webhook",
    why: "For CREATE and UPDATE of a Namespace, the namespaceSelector applies to the labels in the request. Users who can write the namespace can set any label except kubernetes.io/metadata.name.",
    source: "k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/namespace/matcher.go",
    *find(context) {
      for (const interceptor of context.interceptors) {
        const keys = interceptor.namespaceSelector.map(({ key }) => key).filter((key) => key !== NAME_LABEL);
        if (!isValidating(interceptor) || keys.length === 0) continue;
        const writes = [requestFor("v1/namespaces"), requestFor("v1/namespaces", { operation: "UPDATE" })];
        if (!writes.some((request) => ruleFor([interceptor], request, context))) continue;
        yield createProblem(
          interceptor,
          selectorPointer(interceptor, "namespaceSelector"),
          `receives namespaces, but users can bypass it with the labels ${keys.join(", ")}`,
          { fix: selectByNames(interceptor, context) },
        );
      }
    },
  },
  {
    id: "GWD113-namespace-selector",
    severity: "warning",
    title: "the namespaceSelector uses labels that users can set",
    why: "Users who can label a namespace can exclude its objects from the webhook. Use --skip if another webhook protects the label, for example Gatewright with the namespace-tenancy plugin and protectedKeys.",
    source: `${MATCHING} ("Matching requests: namespaceSelector")`,
    find: (context) => findOpenSelectors(context, "namespaceSelector"),
  },
];
