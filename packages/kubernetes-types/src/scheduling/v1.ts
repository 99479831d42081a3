// Generated from the OpenAPI of kube-apiserver v1.36.3 by `npm run generate:types`. Do not edit.

import type { ObjectMeta } from "../meta/v1.ts";

export interface PriorityClass {
  apiVersion: "scheduling.k8s.io/v1";
  kind: "PriorityClass";
  metadata: ObjectMeta;
  description?: string;
  globalDefault?: boolean;
  preemptionPolicy?: "Never" | "PreemptLowerPriority";
  value?: number;
}
