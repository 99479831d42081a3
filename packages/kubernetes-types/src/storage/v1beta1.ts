// Generated from the OpenAPI of kube-apiserver v1.36.3 by `npm run generate types`. Do not edit.

import type { ObjectMeta } from "../meta/v1.ts";

export interface VolumeAttributesClass {
  apiVersion: "storage.k8s.io/v1beta1";
  kind: "VolumeAttributesClass";
  metadata: ObjectMeta;
  driverName: string;
  parameters?: Record<string, string>;
}
