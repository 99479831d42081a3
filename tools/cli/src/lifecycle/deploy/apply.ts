import { isDeepStrictEqual } from "node:util";
import type { ClusterError, KubernetesObject } from "@gatewright/core";
import { describe, getResource } from "../own-objects.ts";
import type { Installed } from "./installed.ts";
import { FIELD_MANAGER, withoutMark } from "./mark.ts";
import { type Run, refuse } from "./run.ts";

/** Longer than the API server's own limit, so that it can report which webhook doesn't respond. */
const APPLY_TIMEOUT_MS = 65_000;

export interface Change {
  readonly object: KubernetesObject;
  /** `blocked` means that one of the server's own webhooks must review the object, and doesn't respond. */
  readonly action: "create" | "update" | "unchanged" | "blocked";
  /** What the API server would store, if the dry run succeeded. */
  readonly result?: KubernetesObject;
  /** From the API server and from admission webhooks. */
  readonly warnings: readonly string[];
}

/** The body of an API server's error response. */
interface Status {
  readonly message?: string;
  readonly details?: { readonly name?: string };
}

export function applyObject({ connection }: Run, object: KubernetesObject): Promise<KubernetesObject> {
  return connection.apply(getResource(object), object, { fieldManager: FIELD_MANAGER, timeoutMs: APPLY_TIMEOUT_MS });
}

/**
 * Applies objects in a dry run, and returns what would change.
 *
 * @throws CommandError with all objects that the API server rejects
 */
export async function previewChanges(
  run: Run,
  installed: Installed,
  objects: readonly KubernetesObject[],
  outcome = "the API server rejected a dry run, so the server was not changed",
): Promise<Change[]> {
  // In parallel, because each dry run can wait for the timeout of a webhook.
  const results = await Promise.all(objects.map((object) => previewChange(run, installed, object)));
  refuse(
    results.filter((result) => typeof result === "string"),
    outcome,
  );
  return results.filter((result) => typeof result !== "string");
}

/** Returns a change, or why the API server rejects it. */
async function previewChange(run: Run, installed: Installed, object: KubernetesObject): Promise<Change | string> {
  const warnings: string[] = [];
  const existing = installed.objects.get(describe(object));
  try {
    const result = await run.connection.apply(getResource(object), object, {
      fieldManager: FIELD_MANAGER,
      timeoutMs: APPLY_TIMEOUT_MS,
      dryRun: true,
      onWarning: (warning) => warnings.push(warning.replace(/^299 - /, "")),
    });
    if (existing === undefined) return { object, action: "create", warnings };
    const isSame = isDeepStrictEqual(getContent(result), getContent(existing));
    return { object, action: isSame ? "unchanged" : "update", result, warnings };
  } catch (error) {
    const { status, cause, message } = error as ClusterError;
    const { details, message: reason = message } = (cause ?? {}) as Status;
    if (status === 404 && !details?.name) {
      return `${describe(object)}: the cluster doesn't have ${getResource(object)}: install its CRD first`;
    }
    if (status === 404 && isCreatedEarlier(run, installed, object, details?.name)) {
      return { object, action: existing === undefined ? "create" : "update", warnings };
    }
    const ownWebhooks = installed.configurations.flatMap(({ webhooks = [] }) => webhooks);
    const isBlocked = ownWebhooks.some(({ name }) => reason.includes(`failed calling webhook "${name}"`));
    return isBlocked ? { object, action: "blocked", warnings } : `${describe(object)}: ${reason}`;
  }
}

function getContent({ metadata, status: _status, ...content }: KubernetesObject): object {
  return { ...content, labels: metadata?.labels, annotations: withoutMark(metadata?.annotations) };
}

/** Returns whether an object only lacks its Namespace or its role, which the dry run hasn't stored. */
function isCreatedEarlier({ release }: Run, installed: Installed, object: KubernetesObject, missing = ""): boolean {
  return release.objects.some(
    (earlier) =>
      earlier.metadata?.name === missing &&
      (earlier.kind === "Namespace" || `${earlier.kind}Binding` === object.kind) &&
      !installed.objects.has(describe(earlier)),
  );
}
