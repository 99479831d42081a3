/** The API server's own rules, as functions: resources, webhook rules, label selectors, Pod templates and objects. */

export { findClosestMatch } from "../diagnostics/suggest.ts";
export { toCompactObject } from "../json/clone.ts";
export {
  asArray,
  asNumber,
  asObject,
  asString,
  asStringMap,
  asStrings,
  copyJson,
  getPath,
} from "../json/unstructured.ts";
export { isEqualData, isRecord } from "../json/values.ts";
export { applyPatch } from "../k8s/apply-patch.ts";
export {
  getPlural,
  isCustomGroup,
  isExempt,
  isStored,
  type ServedResource,
  toResourceKey,
} from "../k8s/builtin-resources.ts";
export { createRequest } from "../k8s/create-request.ts";
export { KUBERNETES_VERSION } from "../k8s/discovered-resources.ts";
export { isDryRun } from "../k8s/dry-run.ts";
export { type LabelRequirement, listRequirements, matchesLabels, NAME_LABEL } from "../k8s/label-selector.ts";
export {
  createPod,
  findNewPodTemplate,
  type PodTemplate,
  setPodOnlyDefaults,
  sumContainerResources,
} from "../k8s/pod-template.ts";
export { parseQuantity, toQuantity } from "../k8s/quantity.ts";
export { parseResourceKey, type ResourceParts, splitResourceKey, toApiVersion } from "../k8s/resource.ts";
export { findResourceIssue, listOperations, type ResourceIssue, SHORT_NAMES } from "../k8s/resource-issues.ts";
export {
  type AnyRule,
  DEFAULT_TIMEOUT_SECONDS,
  getAttributes,
  includesValue,
  matchesResource,
  matchesRule,
} from "../k8s/rule.ts";
export { findWorkload, type Workload } from "../k8s/workload.ts";
