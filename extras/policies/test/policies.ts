import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { KubernetesObject, Plugin, PluginEntry, PluginFactory } from "@gatewright/core";
import { loadWebhooks, validatesPods } from "@gatewright/core/config";
import { parse } from "yaml";

/**
 * Objects that users apply, and the expected responses: the file `<policy>.example.yaml`. It's both a test and the
 * source of the policy's page, `docs/<policy>.md`.
 */
export interface Example {
  /** The policy's configuration. */
  config?: object;
  /** For the page: facts that users need before they enforce the policy. */
  note?: string;
  /**
   * For the page: starts the policy in warn mode, and completes the sentence "Remove `enforcement: warn` once". Set it
   * if the policy can harm running workloads. Policies that deny Pods have a default.
   */
  enforceOnce?: string;
  /** For the page: settings of the webhook, such as `namespaceSelector`. @default `podTemplates` for Pods */
  webhook?: object;
  /** For the page and the playground: settings of the policy's entry in `plugins`. */
  entry?: Pick<PluginEntry, "podTemplates">;
  /** Labels of the namespace that the objects are in. */
  namespaceLabels?: Record<string, string>;
  /** Objects that are older than the policy. The policy also applies to their namespaces. */
  existing?: KubernetesObject[];
  allowed?: KubernetesObject[];
  denied?: {
    apply?: KubernetesObject;
    delete?: KubernetesObject;
    /** What the user sees: the denied field, and the reason. */
    message: string;
  }[];
  /** Objects that the policy changes. `to` has only the changed fields. */
  changed?: { apply: KubernetesObject; to: object }[];
  /** For the page: a Kubernetes feature that does a similar job without a webhook. */
  alternative?: string;
}

/** A policy with the files beside its source. */
export interface Policy {
  readonly name: string;
  /** The folder of the source, such as `images`. */
  readonly area: string;
  /** The path in the package, such as `src/images/image-digests.ts`. */
  readonly source: string;
  readonly plugin: PluginFactory;
  readonly example: Example;
}

const PACKAGE_ROOT = join(import.meta.dirname, "..");

/** Reads all policies from their files. A policy is a source file with an example. */
export async function readPolicies(): Promise<Policy[]> {
  const files = globSync("src/*/*.example.yaml", { cwd: PACKAGE_ROOT }).toSorted();
  return Promise.all(
    files.map(async (file) => {
      const source = file.replace(".example.yaml", ".ts");
      const { default: plugin } = (await import(join(PACKAGE_ROOT, source))) as { default: PluginFactory };
      return {
        name: basename(source, ".ts"),
        area: source.split("/")[1] ?? "",
        source,
        plugin,
        example: parse(readFileSync(join(PACKAGE_ROOT, file), "utf8")) as Example,
      };
    }),
  );
}

/** Returns the strictest `podTemplates` that a webhook with only this plugin can have. */
export async function getPodTemplates(plugin: Plugin): Promise<"deny" | "off"> {
  const [webhook] = await loadWebhooks({ "a.example.com": { plugins: [plugin] } });
  return webhook?.plugins.some(validatesPods) ? "deny" : "off";
}
