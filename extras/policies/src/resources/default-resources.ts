import { definePlugin, findQuantityIssues, matchesGlob, parseQuantity } from "@gatewright/core";
import { listKeys } from "../shapes.ts";
import { QUANTITIES } from "./schemas.ts";

const countLiterals = (pattern: string) => pattern.replaceAll("*", "").length;
const exceeds = (a: string | number, b: string | number) => Number(parseQuantity(a)) > Number(parseQuantity(b));

export default definePlugin({
  name: "default-resources",
  description: "Containers without requests and limits get their namespace's defaults",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["namespaces"],
    properties: {
      namespaces: {
        description: "`requests` and `limits` by namespace name or pattern. The most specific match wins.",
        type: "object",
        propertyNames: {
          pattern: "^[a-z0-9*]([a-z0-9*-]{0,61}[a-z0-9*])?$",
          errorMessage: "must be a namespace",
        },
        additionalProperties: {
          type: "object",
          additionalProperties: false,
          properties: { requests: QUANTITIES, limits: QUANTITIES },
        },
      },
    },
  },
  checkConfig({ namespaces }) {
    const resourceNames = Object.values(namespaces).flatMap(({ requests, limits }) =>
      Object.keys({ ...requests, ...limits }),
    );
    if (resourceNames.length === 0) return [{ path: ["namespaces"], message: "must have a request or a limit" }];
    return findQuantityIssues(namespaces, ["namespaces"]);
  },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object: { spec }, namespace }, { config: { namespaces } }) {
      // Skip Pods with Pod-level resources, which container defaults could exceed.
      if (listKeys(spec.resources?.requests).length + listKeys(spec.resources?.limits).length > 0) return;
      const patterns = Object.keys(namespaces).filter((pattern) => matchesGlob(pattern, namespace));
      // Later entries win, and the exact name comes last. The order of the keys doesn't count, because tools that
      // generate YAML often sort them. The merge is shallow, so `requests` and `limits` are each replaced as a whole.
      const ordered = patterns.toSorted().toSorted((a, b) => countLiterals(a) - countLiterals(b));
      const defaults = [...ordered, namespace].map((key) => namespaces[key]);
      const { requests = {}, limits = {} } = Object.assign({}, ...defaults) as (typeof namespaces)[string];
      for (const container of [...(spec.initContainers ?? []), ...(spec.containers ?? [])]) {
        const resources = (container.resources ??= {});
        for (const [name, request] of Object.entries(requests)) {
          // A sidecar that this webhook has just injected can have a lower limit, and no defaulted request yet.
          const limit = resources.limits?.[name] ?? request;
          (resources.requests ??= {})[name] ??= exceeds(request, limit) ? limit : request;
        }
        for (const [name, limit] of Object.entries(limits)) {
          const request = resources.requests?.[name] ?? limit;
          // Raise the default limit to the request, because the API server rejects a limit below it.
          (resources.limits ??= {})[name] ??= exceeds(request, limit) ? request : limit;
        }
      }
    },
  },
});
