/**
 * Types of an admission review, as kube-apiserver sends and reads it.
 *
 * Source: `k8s.io/api/admission/v1/types.go` and `k8s.io/apimachinery/pkg/apis/meta/v1/types.go`.
 * `admission.k8s.io/v1beta1` has the same fields.
 */

/** The operation of the request that a webhook reviews. `CONNECT` stands for exec, attach, portforward and proxy. */
export type Operation = "CREATE" | "UPDATE" | "DELETE" | "CONNECT";

/** The kind of a Kubernetes object, with its API group and version. The core group is `""`. */
export interface GroupVersionKind {
  group: string;
  version: string;
  kind: string;
}

/** A Kubernetes resource with its API group and version: `{ group: "", version: "v1", resource: "pods" }`. */
export interface GroupVersionResource {
  group: string;
  version: string;
  resource: string;
}

/** The user who sent a request to the API server. With impersonation, this is the impersonated user. */
export interface UserInfo {
  username?: string;
  uid?: string;
  groups?: string[];
  extra?: Record<string, string[]>;
}

/**
 * A Kubernetes object of any kind in an admission request. Fields that not every kind has, such as `spec`, have the
 * type `unknown`.
 */
export interface AdmissionObject {
  apiVersion?: string;
  kind?: string;
  metadata?: {
    name?: string;
    generateName?: string;
    namespace?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    [key: string]: unknown;
  };
  [key: string]: unknown;
}

/** A request that the API server sends to a webhook for review, as the field `request` of an `AdmissionReview`. */
export interface AdmissionRequest {
  /** Identifies this call. The answer has the same uid. */
  uid: string;
  /** Kind of `object`, after a conversion by `matchPolicy: Equivalent`. */
  kind: GroupVersionKind;
  resource: GroupVersionResource;
  /** `"eviction"`, `"status"` and others. Absent for the resource itself. */
  subResource?: string;
  requestKind?: GroupVersionKind;
  requestResource?: GroupVersionResource;
  requestSubResource?: string;
  /**
   * Empty in the mutating phase of a CREATE with `generateName`. Also empty for each object of a deletecollection,
   * whose name is in `oldObject.metadata.name`.
   */
  name?: string;
  /** The object's namespace; empty for cluster-scoped objects. For a Namespace, its own name. */
  namespace?: string;
  operation: Operation;
  userInfo: UserInfo;
  /** The object to review; null on DELETE. On CONNECT, the object has the options of the request. */
  object: AdmissionObject | null;
  /** The stored object, which is set on UPDATE and DELETE. */
  oldObject: AdmissionObject | null;
  dryRun?: boolean;
  /** `CreateOptions`, `UpdateOptions` or `DeleteOptions` of the request. */
  options?: AdmissionObject | null;
}

/** The versions of the `AdmissionReview` API that Gatewright supports. */
export type AdmissionReviewVersion = "admission.k8s.io/v1" | "admission.k8s.io/v1beta1";

/** One reason why a request was denied, as in the Kubernetes type `metav1.StatusCause`. */
export interface StatusCause {
  reason?: string;
  message?: string;
  field?: string;
}

/** The status of a denied request, with the fields of `metav1.Status` that the API server uses. */
export interface AdmissionStatus {
  status: "Failure";
  message: string;
  reason: string;
  /** HTTP status that the user gets. */
  code: number;
  /** `group`, `kind` and `name` describe the object if the reason is `Invalid`. */
  details?: { group?: string; kind?: string; name?: string; causes?: StatusCause[]; retryAfterSeconds?: number };
}

/** The answer of a webhook to an admission request, as the field `response` of an `AdmissionReview`. */
export interface AdmissionResponse {
  uid: string;
  allowed: boolean;
  status?: AdmissionStatus;
  /** JSON Patch (RFC 6902) in base64. `patchType` must be set with it. */
  patch?: string;
  patchType?: "JSONPatch";
  auditAnnotations?: Record<string, string>;
  warnings?: string[];
}

/** The JSON body of the API server's call to a webhook, and of the webhook's answer. */
export interface AdmissionReview {
  apiVersion: AdmissionReviewVersion;
  kind: "AdmissionReview";
  request?: AdmissionRequest;
  response?: AdmissionResponse;
}
