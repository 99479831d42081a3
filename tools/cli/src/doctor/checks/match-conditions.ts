import { listObjectLabels } from "@gatewright/core/config";
import type { Interceptor } from "@gatewright/simulator";
import { type Check, type CheckContext, createProblem } from "../check.ts";
import { createExampleRequest, findMissingField, formatRequest, type Request } from "../request.ts";
import { isValidating } from "../webhooks.ts";
import { findRule } from "./find-rule.ts";

/** Example requests with different missing fields. For example, a request for a Node has no namespace. */
const EXAMPLE_REQUESTS: readonly Request[] = [
  "v1/pods",
  "v1/pods/status",
  "v1/configmaps",
  "v1/secrets",
  "v1/services",
  "apps/v1/deployments",
  "v1/nodes",
  "v1/namespaces",
  "rbac.authorization.k8s.io/v1/clusterroles",
].flatMap((resource) => [
  createExampleRequest(resource),
  createExampleRequest(resource, { operation: "UPDATE" }),
  createExampleRequest(resource, { operation: "DELETE" }),
  // The deletion of a collection has no name.
  createExampleRequest(resource, { operation: "DELETE", name: "" }),
]);

/** Matches `object.metadata.labels` or `namespaceObject.?metadata.?annotations`, for example, but not `oldObject`. */
const USER_CONTROLLED_METADATA = /(?<!\w)(?:object|namespaceObject)\.\??metadata\.\??(?:labels|annotations)\b/;
/** Matches `namespaceObject.metadata.labels["kubernetes.io/metadata.name"]` in a CEL expression. */
const NAMESPACE_NAME_LABEL_ACCESS = /namespaceObject\.metadata\.labels\[(["'])kubernetes\.io\/metadata\.name\1\]/g;

/** Returns the example requests that match the rules of a webhook or policy. */
function listMatchingExamples(interceptor: Interceptor, context: CheckContext): Request[] {
  // With `generateName`, the name is still empty when the API server calls mutating webhooks.
  const unnamedCreates = isValidating(interceptor)
    ? []
    : ["v1/pods", "v1/configmaps"].map((resource) => createExampleRequest(resource, { name: "" }));
  return [...EXAMPLE_REQUESTS, ...unnamedCreates].filter((request) => findRule([interceptor], request, context));
}

function describeRequest(request: Request): string {
  const isDeleteCollection = request.name === "" && request.operation === "DELETE";
  return isDeleteCollection ? `${formatRequest(request)} of a collection` : formatRequest(request);
}

export const conditionChecks: readonly Check[] = [
  {
    id: "GWD114-condition-by-labels",
    severity: "warning",
    title: "a match condition reads labels or annotations",
    why: "If a match condition reads labels or annotations, users who can set them can bypass the webhook.",
    source: "Kubernetes KEP-3716",
    fix: "If users must not be able to opt out, protect these labels or annotations with another webhook or policy, or stop testing them here. Keep the other tests, and any exclusion that the cluster needs during an outage.",
    *find({ interceptors }) {
      for (const interceptor of interceptors.filter(isValidating)) {
        for (const condition of interceptor.matchConditions) {
          const { name, expression, pointer } = condition;
          // A condition for `objectLabel` only excludes what the plugins would ignore anyway.
          if (listObjectLabels(condition).length > 0) continue;
          // Ignore a namespace's name label, which users can't change.
          if (!USER_CONTROLLED_METADATA.test(expression.replaceAll(NAMESPACE_NAME_LABEL_ACCESS, ""))) continue;
          const description = `has the match condition ${name}, which uses labels or annotations that users can set`;
          yield createProblem(interceptor, pointer, description);
        }
      }
    },
  },
  {
    id: "GWD115-condition-error",
    severity: "error",
    title: "a match condition reads a missing field",
    why: "Some requests have no subResource, namespace or name. For example, an object with generateName has no name yet. With failurePolicy Fail, the API server rejects requests if a match condition reads a missing field.",
    source:
      "k8s.io/api/admission/v1/types.go; k8s.io/apiserver/pkg/registry/generic/registry/store.go (DeleteCollection); KEP-3716",
    fix: "Test the field with has() before you read it, and make the condition true for requests without it if they must be checked. Keep the rest of the expression and the other conditions.",
    *find(context) {
      for (const interceptor of context.interceptors) {
        if (interceptor.matchConditions.length === 0) continue;
        const requests = listMatchingExamples(interceptor, context);
        for (const condition of interceptor.matchConditions) {
          const { name, pointer } = condition;
          const request = requests.find((candidate) => findMissingField(condition, candidate) !== undefined);
          if (request === undefined) continue;
          const field = findMissingField(condition, request);
          const description = `has the match condition ${name}, which reads request.${field}, but ${describeRequest(request)} has no such field`;
          yield createProblem(interceptor, pointer, description);
        }
      }
    },
  },
];
