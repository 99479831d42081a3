// Generated from the OpenAPI of kube-apiserver v1.36.3 by `npm run generate types`. Do not edit.

import type { Condition, ObjectMeta } from "../meta/v1.ts";

export interface IPAddress {
  apiVersion: "networking.k8s.io/v1beta1";
  kind: "IPAddress";
  metadata: ObjectMeta;
  spec: IPAddressSpec;
}

export interface IPAddressSpec {
  parentRef: ParentReference | null;
}

export interface ParentReference {
  group?: string;
  name: string;
  namespace?: string;
  resource: string;
}

export interface ServiceCIDR {
  apiVersion: "networking.k8s.io/v1beta1";
  kind: "ServiceCIDR";
  metadata: ObjectMeta;
  spec: ServiceCIDRSpec;
  status?: ServiceCIDRStatus;
}

export interface ServiceCIDRSpec {
  cidrs?: string[];
}

export interface ServiceCIDRStatus {
  conditions?: Condition[];
}
