import { Counter } from "@prometheus-io/client";
import { formatCause } from "../../diagnostics/format-cause.ts";
import { createThrottledErrorLog, type Logger } from "../../diagnostics/logger.ts";
import { createDurationHistogram, type Metrics } from "../telemetry/server-metrics.ts";
import type { ConversionResponse } from "./conversion-review.ts";
import { type ConversionLimits, convertInBatches } from "./convert-in-batches.ts";
import type { DecodedConversionReview } from "./decode-conversion-review.ts";
import type { Conversion } from "./define-conversion.ts";
import { toConversionEndpoint } from "./endpoint.ts";
import { createBatchRunner } from "./watch-conversion.ts";

/** Maximum length of a failure's message, because it contains names from the request. */
const MAX_MESSAGE_LENGTH = 2_048;

/** Handles the decoded ConversionReviews of one custom resource. */
export interface Converter {
  readonly conversion: Conversion;
  /** Returns the JSON text of a `ConversionResponse`. */
  convert(review: DecodedConversionReview, limits: ConversionLimits): Promise<string>;
}

export function createConversionMetrics(registry: Metrics["registry"]) {
  return {
    duration: createDurationHistogram(
      registry,
      "conversion_duration_seconds",
      "Duration of ConversionReviews, excluding reading and decoding; the result is success or failure",
      ["crd", "result"],
    ),
    convertedObjects: new Counter({
      name: "gatewright_converted_objects_total",
      help: "Objects in successful ConversionReviews, by the version to which they were converted",
      labelNames: ["crd", "version"],
      registers: [registry],
    }),
  };
}

/** Creates a converter that reports the result of each review in the response, the metrics and the log. */
export function createConverter(
  conversion: Conversion,
  { duration, convertedObjects }: ReturnType<typeof createConversionMetrics>,
  log: Logger,
): Converter {
  const { crd } = toConversionEndpoint(conversion);
  const logError = createThrottledErrorLog(log);
  const runBatch = createBatchRunner(conversion, log.child({ crd }));
  return {
    conversion,
    async convert(review, limits) {
      const { uid, desiredAPIVersion, objects } = review.request;
      const logFields = { crd, uid, desiredAPIVersion, objects: objects.length };
      const endTimer = duration.startTimer({ crd });
      try {
        const { version, converted } = await convertInBatches(conversion, review, limits, runBatch);
        endTimer({ result: "success" });
        // Skip empty lists, whose version isn't validated, so that clients can't create arbitrary label values.
        if (objects.length > 0) convertedObjects.inc({ crd, version }, objects.length);
        log.debug(logFields, "converted");
        return `{"uid":${JSON.stringify(uid)},"result":{"status":"Success"},"convertedObjects":[${converted.join()}]}`;
      } catch (error) {
        const { message: reason, cause } = error as Error;
        const message = reason.slice(0, MAX_MESSAGE_LENGTH);
        endTimer({ result: "failure" });
        logError({ ...logFields, reason: message, cause: cause && formatCause(cause) }, "conversion failed");
        return JSON.stringify({ uid, result: { status: "Failure", message } } satisfies ConversionResponse);
      }
    },
  };
}
