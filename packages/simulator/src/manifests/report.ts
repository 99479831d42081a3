import type { Operation, PatchOperation } from "@gatewright/core";
import type { SourceObject } from "../objects/source-object.ts";
import type { FileError, Place } from "../yaml/manifest-error.ts";

/** A plugin's message about a reviewed object, or the reason why the plugin could not decide. @internal */
export interface ReviewMessage {
  /**
   * - `denial`: the API server would reject the object
   * - `warning`: the user would get a warning
   * - `change`: the plugin would change the object
   * - `unknown`: the plugin needs an object that is not given, or it failed
   */
  readonly kind: "denial" | "warning" | "change" | "unknown";
  readonly plugin: string;
  /** Only `enforce` has an effect on the object. */
  readonly enforcement: "enforce" | "warn" | "audit";
  /** The service whose call has failed. The object is then unknown, even if the plugin isn't enforced. */
  readonly service?: string;
  /** Set if the message is about the Pods that a workload will create, and not about the workload itself. */
  readonly ofPods?: true;
  /**
   * The complete text. A `denial` has the server's wording, which already includes the field. For `change` and
   * `unknown`, the plugin is the subject of the sentence: `would change spec.replicas`.
   */
  readonly message: string;
  /** `spec.template.spec.containers[0].securityContext` */
  readonly field?: string;
  /** The field, or its nearest existing parent. */
  readonly place: Place;
}

/** The result of `gatewright review` for one object. @internal */
export interface ObjectReview {
  /** `CONNECT` only for a recorded AdmissionReview. */
  readonly operation: Operation;
  readonly kind: string;
  /** Empty for objects without a namespace. */
  readonly namespace: string;
  readonly name: string;
  /** The first line of the object. */
  readonly place: Place;
  /** `unknown` has priority over `changed` and `allowed`, and `denied` over `unknown`. */
  readonly result: "allowed" | "changed" | "denied" | "unknown";
  readonly messages: readonly ReviewMessage[];
  /** The webhooks whose rules match the object or its Pods, but whose selectors or match conditions exclude it. */
  readonly skippedWebhooks?: readonly { readonly webhook: string; readonly reason: string }[];
  /** Changes by all enforced mutators. */
  readonly patch: readonly PatchOperation[];
  /** Lines that show the changes, such as `+ spec.replicas: 2`. Only with `--diff`. */
  readonly diff?: readonly string[];
}

/** A part of the input that another tool expands into objects. @internal */
export interface NotReviewed {
  /** Such as `HelmRelease shop/web`, or the folder of a chart. */
  readonly name: string;
  /** The cause and the remedy. */
  readonly message: string;
  readonly place: Place;
  /** An object is applied, so it's a warning. A chart's folder may never be. */
  readonly level: "warning" | "note";
}

/** The results of `gatewright review` for all files. @internal */
export interface ReviewReport {
  readonly objects: readonly ObjectReview[];
  /** The objects that another tool creates from the input, and which therefore aren't in `objects`. */
  readonly unchecked: readonly NotReviewed[];
  /** Other files and folders that were skipped, and the reasons. */
  readonly notes: readonly string[];
  /** Only with `--skip`. */
  readonly skippedPlugins?: readonly string[];
  readonly errors: readonly FileError[];
}

/** The objects that were not changed, or were deleted, since an old version of the manifests. @internal */
export interface Changes {
  readonly unchanged: readonly SourceObject[];
  readonly deleted: readonly SourceObject[];
  /** The old versions of changed objects. */
  readonly old: ReadonlyMap<SourceObject, SourceObject>;
}
