import type { Enforcement, KubernetesObject } from "@gatewright/core";
import { findWorkload } from "@gatewright/core/k8s";
import { asAdmissionObject } from "@gatewright/simulator";
import type { Finding } from "./start-reviews.ts";

/** Objects of one workload that a plugin denies for the same reason. */
export interface Violation {
  readonly plugin: string;
  /** With `warn` or `audit`, the objects would be denied if this plugin were enforced, and nothing else changed. */
  readonly enforcement: Enforcement;
  /** Empty for objects without a namespace. */
  readonly namespace: string;
  /** `Deployment/web`. Without a controller, the object itself. */
  readonly owner: string;
  readonly message: string;
  /** `Pod/web-1-a` */
  readonly objects: string[];
}

/** Workloads whose new Pods a plugin would change in the same way. */
export interface PodChange {
  readonly plugin: string;
  /** `spec.securityContext.runAsUser: 1234` */
  readonly change: string;
  /** `shop/Deployment/web` */
  readonly workloads: string[];
}

/** Objects for which a plugin returned the same warning. */
export interface ScanWarning {
  readonly plugin: string;
  readonly message: string;
  /** `shop/Pod/web-1-a` */
  readonly objects: string[];
}

/** Objects that a plugin could not check for the same reason. */
export interface ScanError {
  readonly plugin: string;
  readonly message: string;
  /** `shop/Pod/web-1-a` */
  readonly objects: string[];
}

/** A resource whose objects were not checked, or only some of them. */
export interface UnlistedResource {
  /** `example.com/v1/widgets` */
  readonly resource: string;
  readonly message: string;
}

/** The results of `scanCluster`, grouped by plugin and message. */
export interface ScanReport {
  /** Number of objects that at least one webhook would receive. */
  readonly checked: number;
  readonly violations: readonly Violation[];
  readonly podChanges: readonly PodChange[];
  readonly errors: readonly ScanError[];
  readonly warnings: readonly ScanWarning[];
  /** The reference plugins with a controller, which did not run because they can't judge existing objects. */
  readonly pluginsWithController: readonly string[];
  readonly unlisted: readonly UnlistedResource[];
}

/** Collects the findings of a scan, and groups the objects that have the same finding. */
export class FindingsCollector {
  readonly #violations = new Map<string, Violation>();
  readonly #podChanges = new Map<string, PodChange>();
  readonly #errors = new Map<string, ScanError>();
  readonly #warnings = new Map<string, ScanWarning>();
  #checked = 0;

  /** Adds an object's findings. `isPod` is also true for a workload if the findings are about its future Pods. */
  add(object: KubernetesObject, findings: readonly Finding[], { isPod }: { isPod: boolean }): void {
    this.#checked++;
    const { name = "", namespace = "" } = object.metadata ?? {};
    const objectName = `${object.kind}/${name}`;
    const workload = getOwner(object);
    const owner = `${workload.kind}/${workload.name}`;
    const prefix = namespace === "" ? "" : `${namespace}/`;
    for (const { kind, plugin, enforcement, message } of findings) {
      if (kind === "denial") {
        const group = ensureGroup(this.#violations, { plugin, enforcement, namespace, owner, message, objects: [] });
        addOnce(group.objects, objectName);
      } else if (kind === "error") {
        const group = ensureGroup(this.#errors, { plugin, message, objects: [] });
        group.objects.push(prefix + objectName);
      } else if (kind === "warning") {
        const group = ensureGroup(this.#warnings, { plugin, message, objects: [] });
        addOnce(group.objects, prefix + objectName);
      } else if (kind === "change" && isPod) {
        const group = ensureGroup(this.#podChanges, { plugin, change: message, workloads: [] });
        addOnce(group.workloads, prefix + owner);
      }
    }
  }

  toReport(): Omit<ScanReport, "pluginsWithController" | "unlisted"> {
    return {
      checked: this.#checked,
      violations: [...this.#violations].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, violation]) => violation),
      podChanges: [...this.#podChanges.values()],
      errors: [...this.#errors.values()],
      warnings: [...this.#warnings.values()],
    };
  }
}

/** Returns the workload that an object belongs to, such as a Deployment. Without one, returns the object. */
export function getOwner(object: KubernetesObject): { apiVersion: string; kind: string; name: string } {
  const workload = findWorkload({ object: asAdmissionObject(object), oldObject: null });
  const { apiVersion = "", kind, name = "" } = workload ?? { ...object, name: object.metadata?.name };
  return { apiVersion, kind, name };
}

function addOnce(list: string[], text: string): void {
  if (!list.includes(text)) list.push(text);
}

/** Returns the existing group for the same finding as `emptyGroup`, or else adds and returns `emptyGroup`. */
function ensureGroup<T>(groups: Map<string, T>, emptyGroup: T): T {
  const key = JSON.stringify(emptyGroup);
  const group = groups.get(key) ?? emptyGroup;
  groups.set(key, group);
  return group;
}
