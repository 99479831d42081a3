// Generated from the OpenAPI of kube-apiserver v1.38.0 by `npm run generate types`. Do not edit.

import type { Condition, ObjectMeta } from "../meta/v1.ts";

export interface ClusterTrustBundle {
  apiVersion: "certificates.k8s.io/v1beta1";
  kind: "ClusterTrustBundle";
  metadata: ObjectMeta;
  spec: ClusterTrustBundleSpec;
}

export interface ClusterTrustBundleSpec {
  signerName?: string;
  trustBundle: string;
}

export interface PodCertificateRequest {
  apiVersion: "certificates.k8s.io/v1beta1";
  kind: "PodCertificateRequest";
  metadata: ObjectMeta;
  spec: PodCertificateRequestSpec;
  status?: PodCertificateRequestStatus;
}

export interface PodCertificateRequestSpec {
  maxExpirationSeconds?: number;
  nodeName: string;
  nodeUID: string;
  /** @deprecated */
  pkixPublicKey?: string;
  podName: string;
  podUID: string;
  /** @deprecated */
  proofOfPossession?: string;
  serviceAccountName: string;
  serviceAccountUID: string;
  signerName: string;
  stubPKCS10Request?: string;
  unverifiedUserAnnotations?: Record<string, string>;
}

export interface PodCertificateRequestStatus {
  beginRefreshAt?: string | null;
  certificateChain?: string;
  conditions?: Condition[];
  notAfter?: string | null;
  notBefore?: string | null;
}
