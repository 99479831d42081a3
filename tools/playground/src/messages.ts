/** The messages between the page and its worker. */
import type { PatchOperation } from "@gatewright/core";
import type { Hunk, Finding as ShownFinding, YamlLine } from "@gatewright/ui/yaml";
import type { State } from "./state.ts";

export interface SandboxRequest {
  readonly state: State;
  /** The `deployment.name` of the simulated server, and of an exported project. */
  readonly serverName: string;
  /** The source of `sandbox/libraries.ts`, after the worker has asked for it. */
  readonly libraries?: string;
}

/** The worker sends this text instead of a response, if the review needs `libraries`. */
export const NEEDS_LIBRARIES = "needs libraries";

/** The page sends this text instead of a request, to terminate the worker. */
export const STOP_WORKER = "stop";

/** The parts of a JSON Schema that a form shows. */
export interface Schema {
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly enum?: readonly unknown[];
  readonly default?: unknown;
  readonly examples?: readonly unknown[];
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
}

/** An issue in the input, which prevents the review. */
export interface Issue {
  /**
   * The input that has the issue: the `State` field of that name, except that `config` covers the settings of the
   * webhook and of all plugins. `review` means that the review itself failed.
   */
  readonly source: "manifest" | "existing" | "code" | "config" | "review";
  readonly message: string;
  /** Starts at 1. */
  readonly line?: number | undefined;
}

export interface Finding extends ShownFinding {
  /** The line of `field` in the manifest. Starts at 1. */
  readonly manifestLine?: number;
  /** The line of `field` in the existing objects, if the request deletes one of them. Starts at 1. */
  readonly existingLine?: number;
  /** The index of the line of `field` in `ObjectResult.lines`. */
  readonly lineIndex?: number;
  /** The line of an error in the user's plugin. Starts at 1. */
  readonly codeLine?: number | undefined;
}

/** The review of one document. */
export interface ObjectResult {
  /** The object's kind and name, such as `Deployment web`. */
  readonly title: string;
  readonly result: "allowed" | "changed" | "denied" | "error" | "unchecked";
  /** Why the result is `unchecked`, or why no policy receives the object. */
  readonly uncheckedReason?: string | undefined;
  /** Whether a policy matches the object, but the webhook excludes the request. */
  readonly isExcluded?: boolean;
  /** Why the object is allowed without a call: one of the webhook's selectors exempts it. */
  readonly exemption?: string;
  /** The existing object that the request updates or deletes. `line` starts at 1. */
  readonly existing?: { readonly operation: "UPDATE" | "DELETE"; readonly line: number };
  /** The lines that kubectl prints. */
  readonly output: readonly string[];
  readonly findings: readonly Finding[];
  /** The document as YAML. Empty if no finding has a field. */
  readonly lines: readonly YamlLine[];
  /** The mutations of the object and of its Pods. `hunks` is undefined if there are too many changes to show. */
  readonly diffs: readonly { title: string; hunks: readonly Hunk[] | undefined; patch: readonly PatchOperation[] }[];
}

/** Reviews the manifest of a state with its policies and its plugin. */
export type ReviewFunction = (state: State, serverName?: string) => Promise<SandboxResponse>;

export interface SandboxResponse {
  readonly issues: readonly Issue[];
  readonly objects: readonly ObjectResult[];
  /** The reasons why a real cluster can give another response. */
  readonly notes: readonly string[];
  /** The lines that plugins write with `log` and `console`. */
  readonly logs?: readonly string[];
  /** The name of the user's plugin, the schema of its configuration, and whether it declares services. */
  readonly plugin?: { readonly name: string; readonly schema: Schema | undefined; readonly hasServices: boolean };
  /** The text of `gatewright.yaml`. */
  readonly configFile?: string;
  /** The YAML of the request's Namespace, if the review has assumed that it exists. */
  readonly namespaceFile?: string | undefined;
}
