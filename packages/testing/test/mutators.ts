import { type AdmissionRequest, definePlugin } from "@gatewright/core";
import { toResourceKey } from "@gatewright/core/k8s";
import type { PluginSuite } from "../src/plugin-tester/cases.ts";
import type { Any } from "./naive-rules.ts";
import { runSuite } from "./run-suite.ts";

export type Mutate = (object: Any, context: Any, request: Any) => unknown;

export function createMutator(mutate: Mutate, on: object = { "v1/pods": ["CREATE"] }, name = "mutator"): Any {
  const handle = (request: Any, context: Any) => void mutate(request.object, context, request);
  return definePlugin({ name, mutate: { on, handle } as Any });
}

/** Runs a suite whose only case expects any patch. Returns the message of that case's failure, or an empty string. */
export async function testMutator(plugin: Any, request: AdmissionRequest, suite: PluginSuite = {}): Promise<string> {
  const results = await runSuite(plugin, { patches: [{ name: "case", request, object() {} }], ...suite });
  return results["patches: case"]?.message ?? "";
}

/**
 * Returns the keys of the findings for a case in `patches`, or the whole failure if it has none.
 *
 * @param on - defaults to the resource and the operation of `request`
 */
export async function listFindings(mutate: Mutate, request: AdmissionRequest, on?: object): Promise<string[]> {
  const { resource, subResource, operation } = request;
  const key = [toResourceKey(resource, resource.version), subResource].filter(Boolean).join("/");
  const failure = await testMutator(createMutator(mutate, on ?? { [key]: [operation] }), request);
  const keys = [...failure.matchAll(/acceptedFindings: \{ "([^"]+)"/g)].map(([, found = ""]) => found);
  return keys.length > 0 || failure === "" ? keys : [failure];
}

export function addFinalizer({ metadata }: Any): void {
  if (!metadata.finalizers?.includes("example.com/cleanup")) (metadata.finalizers ??= []).push("example.com/cleanup");
}

export function useMirror(containers: Any[] = []): void {
  for (const container of containers) container.image = container.image?.replace(/^(?!mirror\.io\/)/, "mirror.io/");
}

/** Returns the ephemeral containers that a request adds. */
export function listNewDebugContainers({ object, oldObject }: Any): Any[] {
  const isOld = ({ name }: Any) => oldObject?.spec.ephemeralContainers?.some((old: Any) => old.name === name);
  return (object.spec.ephemeralContainers ?? []).filter((container: Any) => !isOld(container));
}
