// Generated from the OpenAPI of kube-apiserver v1.38.0 by `npm run generate types`. Do not edit.

import type { ObjectMeta } from "../meta/v1.ts";

export interface LeaseCandidate {
  apiVersion: "coordination.k8s.io/v1beta1";
  kind: "LeaseCandidate";
  metadata: ObjectMeta;
  spec: LeaseCandidateSpec;
}

export interface LeaseCandidateSpec {
  binaryVersion: string;
  emulationVersion?: string;
  leaseName: string;
  pingTime?: string | null;
  renewTime?: string | null;
  strategy: string;
}
