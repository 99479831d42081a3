import { createIssue, type LocatedIssue, toJsonPointer } from "../../diagnostics/errors.ts";
import { isCustomGroup } from "../../k8s/builtin-resources.ts";
import { callbackSchema, closedObjectSchema, validateSchema } from "../../plugin/config/validate-schema.ts";
import { getDefaultPath } from "../../webhook/endpoint.ts";
import type { WebhookOptions } from "../../webhook/options.ts";
import { pathSchema } from "../../webhook/schema.ts";
import type { Conversion } from "./define-conversion.ts";
import { toConversionEndpoint } from "./endpoint.ts";

const versionSchema = {
  type: "string",
  // apiextensions-apiserver requires a DNS-1035 label (pkg/apis/apiextensions/validation).
  pattern: "^[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?$",
  errorMessage: "must be the name of a version, without its group: v1",
} as const;

const conversionsSchema = {
  type: "array",
  items: {
    ...closedObjectSchema,
    required: ["resource", "kind", "hub", "versions"],
    errorMessage: "must be the result of defineConversion()",
    properties: {
      resource: {
        type: "string",
        pattern: "^[a-z0-9][-a-z0-9]*(?:\\.[a-z0-9][-a-z0-9]*)+/[a-z][-a-z0-9]*$",
        errorMessage: "must be the group and the plural of a custom resource, without a version: example.com/widgets",
      },
      kind: {
        type: "string",
        pattern: "^[A-Za-z][-A-Za-z0-9]*$",
        errorMessage: "must be the kind of the objects: Widget",
      },
      path: pathSchema,
      hub: versionSchema,
      versions: {
        type: "object",
        minProperties: 1,
        errorMessage: "must list every version except the hub: { v1: { toHub, fromHub } }",
        propertyNames: versionSchema,
        additionalProperties: {
          ...closedObjectSchema,
          required: ["toHub", "fromHub"],
          properties: { toHub: callbackSchema, fromHub: callbackSchema },
        },
      },
    },
  },
} as const;

/**
 * Returns all errors in the option `conversions` of a server. Their pointers start with `/conversions`.
 *
 * @param webhooks - the server's admission webhooks, whose paths the conversions can't use
 * @internal
 */
export function validateConversions(
  conversions: readonly Conversion[] | undefined,
  webhooks?: Readonly<Record<string, Pick<WebhookOptions, "paths">>>,
): LocatedIssue[] {
  if (conversions === undefined) return [];
  const issues = validateSchema(conversionsSchema, conversions, "/conversions");
  if (issues.length > 0) return issues;
  for (const [index, { resource, kind, hub, versions }] of conversions.entries()) {
    const addIssue = (message: string, ...path: string[]) =>
      issues.push(createIssue(toJsonPointer("conversions", index, ...path), message));
    const [group = ""] = resource.split("/");
    if (!isCustomGroup(group)) {
      addIssue(`${group} is built in, and API servers convert its resources themselves`, "resource");
    }
    if (Object.hasOwn(versions, hub)) addIssue("is the hub, which needs no functions: remove it", "versions", hub);
    const isDuplicate = conversions.findIndex((other) => other.resource === resource) < index;
    if (isDuplicate) {
      addIssue(`${resource} already has a conversion: list all versions in one conversion`, "resource");
    } else if (
      conversions.slice(0, index).some((other) => other.kind === kind && other.resource.startsWith(`${group}/`))
    ) {
      addIssue(`another conversion of ${group} already has the kind ${kind}`, "kind");
    }
  }
  return [...issues, ...findPathsOfWebhooks(conversions, webhooks ?? {})];
}

function findPathsOfWebhooks(
  conversions: readonly Conversion[],
  webhooks: Readonly<Record<string, Pick<WebhookOptions, "paths"> | undefined>>,
): LocatedIssue[] {
  const webhookPaths = Object.entries(webhooks).flatMap(([name, webhook]) =>
    (["mutate", "validate"] as const).map((phase) => webhook?.paths?.[phase] ?? getDefaultPath({ name, phase })),
  );
  return conversions.map(toConversionEndpoint).flatMap(({ path }, index) => {
    if (!webhookPaths.includes(path)) return [];
    return createIssue(toJsonPointer("conversions", index, "path"), `${path} is the path of an admission webhook`);
  });
}
