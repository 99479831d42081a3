/** Turns YAML manifests into admission requests, and the results into messages with a line and a column. */

export { toPointer } from "../objects/field-paths.ts";
export { findIdentityError, type IdentityError } from "../validation/check-identity.ts";
export { type FileError, ManifestError, type Place } from "../yaml/manifest-error.ts";
export { parseManifests } from "../yaml/parse-manifests.ts";
export { createSubjects, type Subject, type SubjectOptions } from "./create-subjects.ts";
export { listPodDenials, withoutTemplateResults } from "./pod-denials.ts";
export type { Changes, NotReviewed, ObjectReview, ReviewMessage, ReviewReport } from "./report.ts";
export { reviewSubjects, type SubjectReview } from "./review-subject.ts";
export {
  formatPatch,
  formatServiceFailure,
  isUndecided,
  type MessageOptions,
  toDiff,
  toMessages,
} from "./to-messages.ts";
