import { ALLOWED } from "../admission/outcome.ts";
import { decodeReview } from "../http/decode-review.ts";
import { encodeReview, toAdmissionResponse } from "../http/encode-review.ts";
import { createRequest } from "../k8s/create-request.ts";
import { type KubernetesObject, toFrozenData } from "../k8s/object.ts";
import { openDraft } from "../patch/draft.ts";
import { createPatch } from "../patch/json-patch.ts";
import { formatCause } from "../pipeline/format-cause.ts";
import { restoreBuiltIns } from "../watchdog/built-ins.ts";
import { exitProcess } from "../watchdog/watchdog.ts";

const SAMPLE = JSON.stringify({
  apiVersion: "admission.k8s.io/v1",
  kind: "AdmissionReview",
  request: createRequest({
    uid: "sample",
    operation: "CREATE",
    resource: "v1/configmaps",
    object: { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", finalizers: ["a"] } },
    oldObject: null,
    userInfo: { username: "a" },
  }),
});

/**
 * Reviews a sample without plugins, and ends the process if that fails. Something has then damaged JavaScript's built-in
 * objects. Failed requests are no such proof, because clients can choose them.
 */
export function exitIfReviewsFail(): void {
  try {
    restoreBuiltIns();
    const { apiVersion, request, digits } = decodeReview([Buffer.from(SAMPLE)]);
    const draft = openDraft(request.object as KubernetesObject);
    draft.object.metadata?.finalizers?.push("b");
    const changed = draft.finish(() => {});
    const patch = createPatch(request.object, changed, digits);
    encodeReview(apiVersion, toAdmissionResponse(toFrozenData(request), { ...ALLOWED, patch }));
  } catch (error) {
    exitProcess(
      { cause: formatCause(error) },
      "all reviews are failing because a plugin has modified a built-in object",
    );
  }
}
