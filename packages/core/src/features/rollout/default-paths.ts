import type { Route } from "../../http/route-runner.ts";
import { getDefaultPath, type WebhookEndpoint } from "../../webhook/endpoint.ts";
import { type ConversionEndpoint, getDefaultConversionPath } from "../conversion/endpoint.ts";

/** Also serves each custom path at the default one, which a registration without a record may still call. */
export function addDefaultPaths(
  routes: Map<string, Route>,
  endpoints: readonly WebhookEndpoint[],
  conversions: readonly ConversionEndpoint[],
): void {
  const aliases = [
    ...endpoints.map((endpoint) => ({ path: endpoint.path, alias: getDefaultPath(endpoint) })),
    ...conversions.map(({ path, crd }) => ({ path, alias: getDefaultConversionPath(crd) })),
  ];
  for (const { path, alias } of aliases) {
    if (!routes.has(alias)) routes.set(alias, routes.get(path) as Route);
  }
}
