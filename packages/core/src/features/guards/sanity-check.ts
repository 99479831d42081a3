import { formatCause } from "../../diagnostics/format-cause.ts";
import { clone } from "../../json/clone.ts";
import { deepFreeze } from "../../json/freeze.ts";
import { freezeMutated } from "../../json/freeze-mutated.ts";
import { createPatch } from "../../json/json-patch.ts";
import { createRequest } from "../../k8s/create-request.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import { ALLOWED } from "../../review/outcome.ts";
import { decodeReview } from "../../review/wire/decode-review.ts";
import { encodeReview, toAdmissionResponse } from "../../review/wire/encode-review.ts";
import { restoreBuiltIns } from "./built-ins.ts";
import { exitProcess } from "./watchdog.ts";

const SAMPLE_REVIEW = JSON.stringify({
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

const MIN_INTERVAL_MS = 1_000;

/** Returns a function that calls `exitIfReviewsFail`, at most once a second, because any client can trigger it. */
export function createSanityCheck(): () => void {
  let nextCheckAt = 0;
  return () => {
    const now = performance.now();
    if (now < nextCheckAt) return;
    nextCheckAt = now + MIN_INTERVAL_MS;
    exitIfReviewsFail();
  };
}

/**
 * Reviews a fixed sample without plugins, and exits if that fails, which means that a JavaScript built-in is corrupted.
 * We can't rely on failures of real requests for this, because a client could provoke those.
 */
function exitIfReviewsFail(): void {
  try {
    // Revert what can be reverted first, so that only permanent damage makes the process exit.
    restoreBuiltIns();
    const { apiVersion, request, digits } = decodeReview([Buffer.from(SAMPLE_REVIEW)]);
    const original = request.object as KubernetesObject;
    const copy = clone(original);
    // Act as a mutator, so that the sample also exercises the creation of a patch.
    copy.metadata.finalizers?.push("b");
    const patch = createPatch(original, freezeMutated(copy, original).object, digits);
    encodeReview(apiVersion, toAdmissionResponse(deepFreeze(request), { ...ALLOWED, patch }));
  } catch (error) {
    exitProcess(
      { cause: formatCause(error) },
      "all reviews are failing because a plugin has modified a built-in object",
    );
  }
}
