import { isEqualData } from "../../json/values.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import { getAttributes, type RequestAttributes } from "../../k8s/rule.ts";

/** All that the selection of plugins knows about a request, so requests with equal facts can share a selection. */
export interface RequestFacts {
  readonly sent: RequestAttributes;
  /** The attributes before the API server converted the request. */
  readonly requested: RequestAttributes;
  /** False for a cluster-scoped object other than a Namespace, for which the API server ignores that selector. */
  readonly usesNamespaceSelector: boolean;
  /** The name that a `namespaceSelector` sees, if it's known. */
  readonly namespace: string | undefined;
  /** An update can match one `objectSelector` with its old labels, and another with its new ones. */
  readonly keepsLabels: boolean;
}

/** Stands for each namespace that no selector names. It's no valid value of a label. */
const UNNAMED = "*";

/** @param selectedNames - the namespaces that the selectors of either version name */
export function getRequestFacts(request: AdmissionRequest, selectedNames: ReadonlySet<string>): RequestFacts {
  const { object, oldObject, resource, requestResource } = request;
  const sent = getAttributes(request);
  const name = getNamespaceName(request);
  return {
    sent,
    requested: getAttributes({ ...request, resource: requestResource ?? resource }),
    usesNamespaceSelector: sent.isNamespaced || resource.resource === "namespaces",
    namespace: name ? (selectedNames.has(name) ? name : UNNAMED) : undefined,
    keepsLabels: !object || !oldObject || isEqualData(object.metadata?.labels, oldObject.metadata?.labels),
  };
}

function getNamespaceName({ resource, namespace, object, oldObject }: AdmissionRequest): string | undefined {
  if (resource.resource !== "namespaces") return namespace;
  // The API server matches the object's own labels. A custom resource, or a Namespace without a name yet, can forge them.
  return resource.group === "" ? (object ?? oldObject)?.metadata?.name : undefined;
}
