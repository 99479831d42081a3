import { glob, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { AdmissionObject } from "@gatewright/core";
import { kubernetesVersions, requireGoModule } from "@gatewright/test-helpers";
import type { Context } from "mocha";
import { parse } from "yaml";

/** A Pod that Kubernetes publishes to test implementations of the Pod Security Standards. */
export interface PublishedPod {
  /** `restricted/v1.34/fail/runasuser0.yaml` */
  readonly name: string;
  readonly level: "baseline" | "restricted";
  /** `v1.34` */
  readonly version: string;
  readonly isAllowed: boolean;
  readonly pod: AdmissionObject;
}

/** Kubernetes' implementation in the pinned release. The module's version for Kubernetes 1.x.y is v0.x.y. */
const MODULE = `k8s.io/pod-security-admission@${kubernetesVersions.default.replace(/^1/, "v0")}`;

/**
 * Reads the Pods of Kubernetes' implementation, for all versions of the standards.
 *
 * @param hook - `this` in a `before` hook
 */
export async function readPublishedPods(hook: Context): Promise<PublishedPod[]> {
  const cwd = join(await requireGoModule(hook, MODULE), "test/testdata");
  // Parse each text only once, because most Pods are the same for many versions.
  const byText = new Map<string, AdmissionObject>();
  const pods: PublishedPod[] = [];
  for await (const name of glob("*/*/{pass,fail}/*.yaml", { cwd })) {
    const [level, version, result] = name.split("/") as [PublishedPod["level"], string, string];
    const text = await readFile(join(cwd, name), "utf8");
    const pod = byText.get(text) ?? (parse(text) as AdmissionObject);
    byText.set(text, pod);
    pods.push({ name, level, version, isAllowed: result === "pass", pod });
  }
  return pods;
}
