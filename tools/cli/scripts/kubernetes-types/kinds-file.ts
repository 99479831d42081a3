import type { ApiResource, ApiResourceList, Schema, ServedApi } from "./openapi.ts";
import { handWritten, type TypeName, typeName } from "./schema-files.ts";

/** A resource for which the API server accepts writes or CONNECT requests. */
interface Served extends TypeName {
  /** The key in `Kinds`, such as `v1/pods/eviction`. */
  key: string;
  operations: readonly string[];
  scope: "Cluster" | "Namespaced";
}

export interface KindsFile {
  /** The text of `kinds.ts`. */
  text: string;
  /** The names of the schemas that the file uses. */
  schemaNames: ReadonlySet<string>;
}

const WRITES = ["CREATE", "UPDATE", "DELETE"];

/** Creates the file that maps resources to types, from the API server's discovery. */
export function kindsFile({ schemas, resourceLists }: ServedApi): KindsFile {
  const schemaOf = indexByKind(schemas);
  const schemaNames = new Set<string>();
  const served: Served[] = [];
  for (const list of resourceLists) {
    for (const resource of list.resources) {
      const kind = kindKey(list, resource);
      const byHand = handWrittenKind(kind);
      const operations = byHand === undefined ? getOperations(resource) : ["CONNECT"];
      if (operations.length === 0) continue;
      const schemaName = schemaOf.get(kind);
      if (schemaName !== undefined) schemaNames.add(schemaName);
      const type = byHand ?? (schemaName === undefined ? undefined : typeName(schemaName));
      if (type === undefined) throw new Error(`no type for ${kind} of ${resource.name}`);
      const scope = resource.namespaced === true ? "Namespaced" : "Cluster";
      served.push({ ...type, key: `${list.groupVersion}/${resource.name}`, operations, scope });
    }
  }
  return { text: kindsText(served), schemaNames };
}

function kindsText(served: readonly Served[]): string {
  const modules = [...new Set(served.map(({ module }) => module))].toSorted();
  const restricted = served.filter(({ operations }) => operations.join() !== WRITES.join());
  return [
    ...modules.map((module) => `import type * as ${namespace(module)} from "./${module}.ts";\n`),
    "\n/**\n * Which resource has which type: what admission gets as `object`. The key is the resource's\n",
    " * `apiVersion`, a slash, and the resource as a rule names it. Open to declaration merging.\n *\n",
    ' * @example\n * declare module "@gatewright/core" {\n *   interface Kinds {\n',
    ' *     "example.com/v1/widgets": Widget;\n *   }\n * }\n */\nexport interface Kinds {\n',
    ...served.map(({ key, module, name }) => `  "${key}": ${namespace(module)}.${name};\n`),
    "}\n\n/**\n * The operations that the API server knows for a resource, where they are not just CREATE, UPDATE\n",
    " * and DELETE: there is no DELETE of an Eviction, and an exec is always a CONNECT.\n */\n",
    "export interface ServedOperations {\n",
    ...restricted.map(({ key, operations }) => {
      return `  "${key}": ${operations.map((operation) => `"${operation}"`).join(" | ")};\n`;
    }),
    "}\n\n/**\n * The scope of each resource in `Kinds`. For a `Namespaced` resource, `request.namespace` is always set.\n",
    " * Open to declaration merging.\n */\nexport interface Scopes {\n",
    ...served.map(({ key, scope }) => `  "${key}": "${scope}";\n`),
    "}\n",
  ].join("");
}

function namespace(module: string): string {
  return module.replace("/", "_");
}

function getOperations({ verbs }: ApiResource): string[] {
  return WRITES.filter((operation) => verbs.includes(operation.toLowerCase()));
}

function kindKey({ groupVersion }: ApiResourceList, resource: ApiResource): string {
  const { kind, group, version } = resource;
  if (version === undefined) return `${groupVersion}/${kind}`;
  return [group, version, kind].filter((part) => part !== undefined && part !== "").join("/");
}

// The API server decodes the options of a CONNECT from the query string, so no schema describes these options.
function handWrittenKind(kind: string): TypeName | undefined {
  const [apiVersion, name = ""] = kind.split("/");
  const isOptions = apiVersion === "v1" && handWritten["core/v1"]?.names.includes(name) === true;
  return isOptions ? { module: "core/v1", name } : undefined;
}

function indexByKind(schemas: ReadonlyMap<string, Schema>): Map<string, string> {
  const index = new Map<string, string>();
  for (const [schemaName, schema] of schemas) {
    for (const { group, version, kind } of schema["x-kubernetes-group-version-kind"] ?? []) {
      index.set([group, version, kind].filter((part) => part !== "").join("/"), schemaName);
    }
  }
  return index;
}
