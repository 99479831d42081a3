import { setTimeout as delay } from "node:timers/promises";
import type { RouteRequest } from "../../http/route-runner.ts";
import { restoreDigits } from "../../json/exact-integers.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import { convertOwnObject } from "./convert-object.ts";
import type { DecodedConversionReview } from "./decode-conversion-review.ts";
import type { Conversion } from "./define-conversion.ts";
import type { BatchRunner } from "./watch-conversion.ts";

/** How long a batch of conversions runs before it yields to the event loop. */
const TURN_MS = 10;

const MAX_NAMESPACE_LENGTH = 63;

export type ConversionLimits = Pick<RouteRequest, "deadline" | "maxResponseBytes">;

/**
 * Converts the objects of the request in batches, and returns their new version and their JSON texts. Serializes each
 * result at once, because it takes up to 20 times as much memory as its text.
 */
export async function convertInBatches(
  conversion: Conversion,
  { request: { desiredAPIVersion, objects }, digits, findExceededLimit }: DecodedConversionReview,
  { deadline, maxResponseBytes }: ConversionLimits,
  runBatch: BatchRunner,
): Promise<{ version: string; converted: string[] }> {
  const [group, version = "", ...rest] = desiredAPIVersion.split("/");
  if (!conversion.resource.startsWith(`${group}/`) || rest.length > 0) {
    throw new Error(`${desiredAPIVersion} is not a version of ${conversion.resource}`);
  }
  const converted: string[] = [];
  let responseLength = 0;
  let index = 0;
  let isInHub = false;
  const convertBatch = (monitoredConversion: Conversion): void => {
    const turnEnd = performance.now() + TURN_MS;
    do {
      const object = objects[index] as KubernetesObject;
      const exceededLimit = isInHub ? undefined : findExceededLimit(object);
      if (exceededLimit !== undefined) throw new Error(`it has more than ${exceededLimit}`);
      if (!isInHub && object.apiVersion !== desiredAPIVersion && version !== conversion.hub) {
        // Replace the original, so that the object is in memory only twice. The second step can wait for the next turn.
        objects[index] = convertOwnObject(monitoredConversion, object, conversion.hub);
        isInHub = true;
        continue;
      }
      isInHub = false;
      const result = convertOwnObject(monitoredConversion, object, version);
      restoreDigits(result, digits);
      const text = JSON.stringify(result);
      responseLength += text.length;
      if (responseLength > maxResponseBytes) throw new Error(`the response is larger than ${maxResponseBytes} bytes`);
      converted[index++] = text;
    } while (index < objects.length && performance.now() < turnEnd);
  };
  // Key the circuit breaker by namespace, because a ConversionReview has no user. Lists across namespaces get their own
  // key, so that one tenant's writes can't block them.
  const [firstNamespace, secondNamespace] = new Set(objects.map(getNamespace));
  const sender = { namespace: secondNamespace === undefined ? firstNamespace : "*" };
  while (index < objects.length) {
    if (performance.now() > deadline) throw new Error(`timed out after ${index} of ${objects.length} objects`);
    try {
      await runBatch(sender, convertBatch);
    } catch (error) {
      const object = formatObject((objects[index] ?? objects.at(-1)) as KubernetesObject);
      throw new Error(`cannot convert ${object} to ${version}: ${(error as Error).message}`, { cause: error });
    }
    // Yield with a timer, because the admission limiter waits for the event loop to go idle.
    if (index < objects.length) await delay(1);
  }
  return { version, converted };
}

/** Truncates the namespace to the longest valid name, because a forged request can contain anything. */
function getNamespace({ metadata }: KubernetesObject): string {
  return typeof metadata?.namespace === "string" ? metadata.namespace.slice(0, MAX_NAMESPACE_LENGTH) : "";
}

function formatObject({ kind, metadata }: KubernetesObject): string {
  const names = [metadata?.namespace, metadata?.name].filter((name) => typeof name === "string");
  return `${kind} ${names.join("/")}`.trimEnd();
}
