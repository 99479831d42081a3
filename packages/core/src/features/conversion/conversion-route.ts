import type { Logger } from "../../diagnostics/logger.ts";
import type { Route } from "../../http/route-runner.ts";
import type { Metrics } from "../telemetry/server-metrics.ts";
import type { ConversionRequest } from "./conversion-review.ts";
import { type Converter, createConversionMetrics, createConverter } from "./converter.ts";
import { decodeConversionReview } from "./decode-conversion-review.ts";
import type { Conversion } from "./define-conversion.ts";
import { toConversionEndpoint } from "./endpoint.ts";

/** Returns the routes of the conversions by their URL paths: decode, convert, encode. */
export function createConversionRoutes(
  conversions: readonly Conversion[],
  { registry }: Pick<Metrics, "registry">,
  log: Logger,
): Map<string, Route> {
  if (conversions.length === 0) return new Map();
  const metrics = createConversionMetrics(registry);
  const converters = conversions.map((conversion) => createConverter(conversion, metrics, log));
  const byPath = Map.groupBy(converters, ({ conversion }) => toConversionEndpoint(conversion).path);
  return new Map([...byPath].map(([path, candidates]) => [path, createRoute(candidates)]));
}

/** Creates the route of one path, which several conversions can share. */
function createRoute(converters: readonly Converter[]): Route {
  return {
    kind: "conversion",
    // API servers have no credentials for conversions (`newWebhookConverterFactory` in apiextensions-apiserver).
    // That's safe, because a conversion has no side effects and only reads its request.
    allowsAnonymous: true,
    async handle({ body, values, reserveMemory, ...limits }) {
      const decoded = decodeConversionReview(body.splice(0), values);
      reserveMemory(decoded.memory);
      const response = await selectConverter(converters, decoded.request).convert(decoded, limits);
      const review = `{"apiVersion":"${decoded.apiVersion}","kind":"ConversionReview","response":${response}}`;
      return { status: 200, body: Buffer.from(review) };
    },
  };
}

/**
 * Returns the converter for the group and kind of a request. Without one, returns the closest, which then rejects the
 * objects and reports why. An empty list has no kind, and succeeds with any converter of its group.
 */
function selectConverter(
  converters: readonly Converter[],
  { desiredAPIVersion, objects }: ConversionRequest,
): Converter {
  const [group = ""] = desiredAPIVersion.split("/");
  const inGroup = converters.filter(({ conversion }) => conversion.resource.startsWith(`${group}/`));
  const ofKind = inGroup.find(({ conversion }) => conversion.kind === objects[0]?.kind);
  return ofKind ?? inGroup[0] ?? (converters[0] as Converter);
}
