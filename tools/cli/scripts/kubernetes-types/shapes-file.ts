import { join } from "node:path";
import type { Schema, ServedApi } from "./openapi.ts";
import { mayBeNull, typeName } from "./schema-files.ts";

export const SHAPES_FILE = join(import.meta.dirname, "../../../../packages/testing/src/bypasses/shapes-table.ts");

/** The kinds whose default values the simulator knows. Without them, the tester would remove fields that are always set. */
const KINDS: Readonly<Record<string, readonly string[]>> = {
  v1: [
    "ConfigMap",
    "Namespace",
    "PersistentVolumeClaim",
    "Pod",
    "ReplicationController",
    "ResourceQuota",
    "Secret",
    "Service",
    "ServiceAccount",
  ],
  "apps/v1": ["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"],
  "autoscaling/v1": ["Scale"],
  "autoscaling/v2": ["HorizontalPodAutoscaler"],
  "batch/v1": ["CronJob", "Job"],
  "discovery.k8s.io/v1": ["EndpointSlice"],
  "networking.k8s.io/v1": ["Ingress", "NetworkPolicy"],
  "policy/v1": ["PodDisruptionBudget"],
  "rbac.authorization.k8s.io/v1": ["ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"],
  "storage.k8s.io/v1": ["StorageClass"],
};

/** Creates the table from which PluginTester knows the fields that an object can lack. */
export function shapesFile({ gitVersion, schemas }: ServedApi): string {
  const roots = [...schemas].flatMap(([schemaName, schema]) =>
    (schema["x-kubernetes-group-version-kind"] ?? []).flatMap(({ group, version, kind }) => {
      const apiVersion = group === "" ? version : `${group}/${version}`;
      return KINDS[apiVersion]?.includes(kind) ? [{ schemaName, type: `${apiVersion} ${kind}` }] : [];
    }),
  );
  const reached = new Set(roots.map(({ schemaName }) => schemaName));
  const rows = new Map<string, string>();
  for (const schemaName of reached) {
    const { module, name } = typeName(schemaName);
    const { properties = {}, required = [] } = schemas.get(schemaName) ?? {};
    const fields = Object.entries(properties).flatMap(([field, value]) => {
      if (field === "status" || field === "managedFields") return [];
      const target = getTarget(value.items ?? value);
      const isStruct = target !== undefined && schemas.get(target)?.properties !== undefined;
      if (isStruct) reached.add(target);
      const isRequired = required.includes(field);
      const canBeNull = isStruct || value.type === "array";
      const facts = [];
      if (isRequired) facts.push("isRequired: true");
      if (value.default !== undefined) facts.push("isAlwaysSent: true");
      if (canBeNull && mayBeNull(`${module} ${name}`, field, value, isRequired)) facts.push("isNullable: true");
      if (isStruct) facts.push(`type: "${typeName(target).name}"`);
      return facts.length === 0 ? [] : [`    ${field}: { ${facts.join(", ")} },\n`];
    });
    const key = roots.find((root) => root.schemaName === schemaName)?.type ?? name;
    if (rows.has(key)) throw new Error(`two types have the name ${key}`);
    rows.set(key, fields.join(""));
  }
  const types = [...rows]
    .filter(([, fields]) => fields !== "")
    .map(([key, fields]) => `  "${key}": {\n${fields}  },\n`);
  return `// Generated from the OpenAPI of kube-apiserver ${gitVersion} by \`pnpm generate:types\`. Do not edit.

/** What the OpenAPI of Kubernetes says about a field. */
export interface Shape {
  readonly isRequired?: true;
  /** Whether Go writes the field even if it is empty. */
  readonly isAlwaysSent?: true;
  readonly isNullable?: true;
  /** Of an object, or of a list's elements. */
  readonly type?: string;
}

/** The fields of each type. All other fields are optional, and have no fields of their own. */
export const SHAPES: Readonly<Record<string, Readonly<Record<string, Shape>>>> = {
${types.toSorted().join("")}};
`;
}

function getTarget(schema: Schema): string | undefined {
  return (schema.$ref ?? schema.allOf?.[0]?.$ref)?.replace("#/components/schemas/", "");
}
