import type { AdmissionRequest, ClusterConnection } from "@gatewright/core";
import {
  type AdmissionHook,
  indexClusterObjects,
  matchesRequest,
  parseHooks,
  type Request,
} from "@gatewright/simulator";
import type { WebhookMatch } from "@gatewright/inspector";
import type { WebhookConfiguration } from "@gatewright/kubernetes";

/**
 * Says for each registered webhook whether the API server calls it for a request, and otherwise which rule, selector or
 * condition excludes the request.
 */
export async function explainMatch(
  connection: Pick<ClusterConnection, "get">,
  configurations: readonly WebhookConfiguration[],
  request: AdmissionRequest,
): Promise<WebhookMatch[]> {
  const { namespace = "" } = request;
  const found = namespace === "" ? undefined : await connection.get("v1/namespaces", namespace);
  const objects = indexClusterObjects({
    objects: found === undefined ? [] : [{ object: found }],
    complete: false,
  });
  const hooks = parseHooks(configurations.map((object) => ({ object })));
  return hooks.map((hook) => {
    const phase = hook.kind === "MutatingWebhookConfiguration" ? "mutate" : "validate";
    const path = `/${phase}/${hook.name}`;
    const matches = (candidate: AdmissionHook) => matchesRequest(candidate, toRequest(request), objects) !== "no";
    if (matches(hook)) return { path, isCalled: true };
    const [rules, ofNamespace, ofObject] = [
      { ...hook, namespaceSelector: [], objectSelector: [], matchConditions: [] },
      { ...hook, objectSelector: [], matchConditions: [] },
      { ...hook, matchConditions: [] },
    ] as const;
    const { operation, resource, subResource } = request;
    const what = [resource.resource, subResource].filter(Boolean).join("/");
    if (!matches(rules)) {
      return { path, isCalled: false, reason: `no plugin has ${what} with ${operation} in "on"` };
    }
    if (!matches(ofNamespace)) {
      const reason = `the namespaceSelector excludes the namespace ${namespace}`;
      return { path, isCalled: false, reason };
    }
    if (!matches(ofObject)) {
      const reason = "the objectSelector excludes the labels of the object";
      return { path, isCalled: false, reason };
    }
    const condition = hook.matchConditions.find((candidate) => !matches({ ...hook, matchConditions: [candidate] }));
    const reason = `the matchCondition ${condition?.name ?? ""} excludes the request: ${condition?.expression ?? ""}`;
    return { path, isCalled: false, reason };
  });
}

function toRequest(request: AdmissionRequest): Request {
  const { operation, resource, subResource = "", name = "", namespace = "", userInfo } = request;
  const { object, oldObject, kind } = request;
  const { group, version } = resource;
  return {
    operation,
    group,
    version,
    resource: resource.resource,
    subresource: subResource,
    name,
    namespace,
    kind: kind.kind,
    object,
    oldObject,
    labels: (object ?? oldObject)?.metadata?.labels ?? {},
    username: userInfo.username ?? "",
    groups: userInfo.groups ?? [],
  };
}
