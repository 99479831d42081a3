import { formatYaml } from "@gatewright/simulator/yaml";
import type { Files } from "../files/write-files.ts";
import type { ManifestObject } from "./objects/metadata.ts";

/**
 * Formats Kubernetes objects as one YAML text with a document for each object. `heading` becomes a comment at the top.
 */
export function formatYamlStream(heading: string, objects: readonly ManifestObject[]): string {
  return formatYamlComment(heading) + objects.map((object) => `---\n${formatYaml(object)}`).join("");
}

/** Returns the objects by file name: `role.yaml` for the first Role, and `role-2.yaml` for the second. */
export function assignFileNames(objects: readonly ManifestObject[]): Map<string, ManifestObject> {
  return new Map(
    objects.map((object) => {
      const position = objects.filter(({ kind }) => kind === object.kind).indexOf(object);
      const suffix = position === 0 ? "" : `-${position + 1}`;
      return [`${object.kind.toLowerCase()}${suffix}.yaml`, object];
    }),
  );
}

/**
 * Returns the files of a kustomize base: `kustomization.yaml`, and a file for each object. Immutable ConfigMaps become
 * entries of `configMapGenerator` instead.
 */
export function createKustomizeBase(heading: string, objects: readonly ManifestObject[]): Files {
  const isImmutable = (object: ManifestObject) => object["immutable"] === true;
  const getData = (configMap: ManifestObject) => configMap["data"] as Record<string, string>;
  const files = assignFileNames(objects.filter((object) => !isImmutable(object)));
  const immutableConfigMaps = objects.filter(isImmutable);
  const configMapGenerator = immutableConfigMaps.map((configMap) => {
    const { name, namespace, labels, annotations } = configMap.metadata;
    const options = { labels, annotations, immutable: true };
    return { name, namespace, files: Object.keys(getData(configMap)), options };
  });
  const kustomization = {
    apiVersion: "kustomize.config.k8s.io/v1beta1",
    kind: "Kustomization",
    resources: [...files.keys()],
    ...(configMapGenerator.length > 0 && { configMapGenerator }),
  };
  return new Map([
    ["kustomization.yaml", formatYamlComment(heading) + formatYaml(kustomization)],
    ...[...files].map(([file, object]) => [file, formatYaml(object)] as const),
    ...immutableConfigMaps.flatMap((configMap) => Object.entries(getData(configMap))),
  ]);
}

export function formatYamlComment(text: string): string {
  return text.replaceAll(/^.*$/gm, (line) => (line === "" ? "#" : `# ${line}`)) + "\n";
}
