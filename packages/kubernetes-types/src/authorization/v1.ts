// Generated from the OpenAPI of kube-apiserver v1.38.0 by `npm run generate types`. Do not edit.

import type { FieldSelectorRequirement, LabelSelectorRequirement, ObjectMeta } from "../meta/v1.ts";

export interface AuthorizationOptions {
  handledDecisionTypes: ("Allow" | "ConditionsMap" | "Deny" | "NoOpinion" | "Union")[] | null;
}

export interface Condition {
  condition?: string;
  description?: string;
  id: string;
  type?: string;
}

export interface ConditionsAwareDecision {
  allow?: UnconditionalDecision;
  conditionsMap?: ConditionsMap;
  deny?: UnconditionalDecision;
  noOpinion?: UnconditionalDecision;
  type: "Allow" | "ConditionsMap" | "Deny" | "NoOpinion" | "Union";
  union?: NamedConditionsAwareDecision[];
}

export interface ConditionsMap {
  allowConditions?: Condition[];
  denyConditions?: Condition[];
  noOpinionConditions?: Condition[];
}

export interface FieldSelectorAttributes {
  rawSelector?: string;
  requirements?: FieldSelectorRequirement[];
}

export interface LabelSelectorAttributes {
  rawSelector?: string;
  requirements?: LabelSelectorRequirement[];
}

export interface LocalSubjectAccessReview {
  apiVersion: "authorization.k8s.io/v1";
  kind: "LocalSubjectAccessReview";
  metadata: ObjectMeta;
  spec: SubjectAccessReviewSpec;
  status?: SubjectAccessReviewStatus;
}

export interface NamedConditionsAwareDecision {
  authorizerName: string;
  decision: ConditionsAwareDecision;
}

export interface NonResourceAttributes {
  path?: string;
  verb?: string;
}

export interface NonResourceRule {
  nonResourceURLs?: string[];
  verbs: string[] | null; // Compatible with v1.36.3
}

export interface ResourceAttributes {
  fieldSelector?: FieldSelectorAttributes;
  group?: string;
  labelSelector?: LabelSelectorAttributes;
  name?: string;
  namespace?: string;
  resource?: string;
  subresource?: string;
  verb?: string;
  version?: string;
}

export interface ResourceRule {
  apiGroups?: string[];
  resourceNames?: string[];
  resources?: string[];
  verbs: string[] | null; // Compatible with v1.36.3
}

export interface SelfSubjectAccessReview {
  apiVersion: "authorization.k8s.io/v1";
  kind: "SelfSubjectAccessReview";
  metadata: ObjectMeta;
  spec: SelfSubjectAccessReviewSpec;
  status?: SubjectAccessReviewStatus;
}

export interface SelfSubjectAccessReviewSpec {
  authorizationOptions?: AuthorizationOptions;
  nonResourceAttributes?: NonResourceAttributes;
  resourceAttributes?: ResourceAttributes;
}

export interface SelfSubjectRulesReview {
  apiVersion: "authorization.k8s.io/v1";
  kind: "SelfSubjectRulesReview";
  metadata: ObjectMeta;
  spec: SelfSubjectRulesReviewSpec;
  status?: SubjectRulesReviewStatus;
}

export interface SelfSubjectRulesReviewSpec {
  namespace?: string; // Compatible with v1.36.3
}

export interface SubjectAccessReview {
  apiVersion: "authorization.k8s.io/v1";
  kind: "SubjectAccessReview";
  metadata: ObjectMeta;
  spec: SubjectAccessReviewSpec;
  status?: SubjectAccessReviewStatus;
}

export interface SubjectAccessReviewSpec {
  authorizationOptions?: AuthorizationOptions;
  extra?: Record<string, string[]>;
  groups?: string[];
  nonResourceAttributes?: NonResourceAttributes;
  resourceAttributes?: ResourceAttributes;
  uid?: string;
  user?: string;
}

export interface SubjectAccessReviewStatus {
  allowed: boolean; // Compatible with v1.36.3
  conditionalDecision?: ConditionsAwareDecision;
  denied?: boolean;
  evaluationError?: string;
  reason?: string;
}

export interface SubjectRulesReviewStatus {
  evaluationError?: string;
  incomplete: boolean; // Compatible with v1.36.3
  nonResourceRules: NonResourceRule[] | null; // Compatible with v1.36.3
  resourceRules: ResourceRule[] | null; // Compatible with v1.36.3
}

export interface UnconditionalDecision {
  evaluationError?: string;
  reason?: string;
}
