import { createHash } from "node:crypto";
import type { KubernetesObject } from "@gatewright/core";
import { createRedactor } from "@gatewright/inspector";
import { getOwner } from "../scan/scan-cluster.ts";
import type { Finding } from "../scan/start-reviews.ts";

/** An item of `results` in a report, without its timestamp. */
export interface ReportResult {
  readonly source: "gatewright";
  /** The name of the plugin. */
  readonly policy: string;
  readonly result: "fail" | "warn" | "error";
  readonly message: string;
  /** Policy Reporter shows only the first item. */
  readonly resources?: readonly object[];
  /** Without `resultID` or a uid, Policy Reporter gives equal results of different namespaces the same id. */
  readonly properties: { readonly resultID: string; readonly enforcement?: string };
}

// With these two limits, a report is smaller than etcd's limit of 1.5 MiB, even if JSON escapes each character.
const MAX_RESULTS = 250;
const MAX_MESSAGE_BYTES = 512;
/** After this number of results in all namespaces, reports grow only to `MIN_RESULTS`. */
const MAX_TOTAL = 20_000;
const MIN_RESULTS = 10;

const RESULTS = { denial: "fail", warning: "warn", error: "error" } as const;

// The cause of an error can contain addresses and credentials of the plugin.
const FAILED = "The plugin failed. To see the cause, run gatewright review --cluster.";
const INCOMPLETE = "The report is incomplete. To see all results, run gatewright review --cluster.";

/** Collects the results of a scan by namespace, where `""` has cluster-scoped objects. Combines the Pods of a workload. */
export function createResultCollector() {
  const byNamespace = new Map<string, Map<string, ReportResult>>();
  let total = 0;
  const addResult = (
    namespace: string,
    content: Omit<ReportResult, "source" | "properties">,
    properties: { enforcement?: string } = {},
  ): void => {
    const results = byNamespace.get(namespace) ?? new Map<string, ReportResult>();
    byNamespace.set(namespace, results);
    const resultID = createHash("sha256")
      .update(JSON.stringify([namespace, content]))
      .digest("hex")
      .slice(0, 20);
    if (results.has(resultID)) return;
    const isFull = results.size >= (total < MAX_TOTAL ? MAX_RESULTS : MIN_RESULTS);
    if (isFull && content.message !== INCOMPLETE) {
      return addResult(namespace, { policy: "gatewright", result: "error", message: INCOMPLETE });
    }
    total++;
    results.set(resultID, {
      source: "gatewright",
      ...content,
      properties: { resultID, ...properties },
    });
  };
  return {
    add(object: KubernetesObject, findings: readonly Finding[]): void {
      const { namespace = "" } = object.metadata ?? {};
      const resource = { ...getOwner(object), ...(namespace !== "" && { namespace }) };
      const redact = createMessageRedactor(object);
      for (const { kind, plugin, enforcement, message } of findings) {
        if (kind === "change") continue;
        const text = shorten(kind === "error" ? FAILED : redact(message), MAX_MESSAGE_BYTES);
        const content = { policy: plugin, result: RESULTS[kind], message: text, resources: [resource] };
        addResult(namespace, content, { enforcement });
      }
    },
    /** Adds an error to the cluster's report. Otherwise, the objects of the resource would seem to have no problems. */
    addUnlisted(resource: string): void {
      const message = `The reports are missing ${resource}, which cannot be listed. To see the cause, run gatewright review --cluster.`;
      addResult("", { policy: "gatewright", result: "error", message });
    },
    /** Sorts the results, so that other names of Pods do not change a report. */
    results: (): Map<string, ReportResult[]> =>
      new Map(
        [...byNamespace].map(([namespace, results]) => [
          namespace,
          [...results].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, result]) => result),
        ]),
      ),
  };
}

/** Returns a function that removes secrets from a message, such as the values of the object's environment variables. */
function createMessageRedactor(object: KubernetesObject): (message: string) => string {
  let redactor: ReturnType<typeof createRedactor> | undefined;
  return (message) => {
    try {
      if (redactor === undefined) {
        const created = createRedactor();
        created.collect(object);
        redactor = created;
      }
      return redactor.redact(message);
    } catch {
      return "The message is omitted because the object is too complex to redact.";
    }
  };
}

/** Uses a Buffer, because the result of `slice` would hold the whole text in memory. */
function shorten(text: string, bytes: number): string {
  return Buffer.from(text).toString("utf8", 0, bytes);
}
