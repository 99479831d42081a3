import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The properties that determine how Go serializes an empty field. The OpenAPI documents don't include them. */
export interface GoField {
  readonly isPointer: boolean;
  /** Such as `omitempty`. */
  readonly options: readonly string[];
}

/** The packages whose schemas are still named after their former location. */
const MOVED_PACKAGES: Readonly<Record<string, string>> = {
  "apiextensions-apiserver.pkg.apis.apiextensions.v1": "apiextensions-api.pkg.apis.apiextensions.v1",
};

/** Returns a function that reads a schema's fields from the Go source of this Kubernetes version. Needs `go`. */
export function createGoLookup(gitVersion: string): (schemaName: string) => Map<string, GoField> {
  const moduleFolders = new Map<string, string>();
  const packageSources = new Map<string, string>();
  const downloadModule = (name: string) => {
    // The modules of Kubernetes v1.x.y are published as v0.x.y.
    const module = `k8s.io/${name}@${gitVersion.replace(/^v1/, "v0")}`;
    const json = execFileSync("go", ["mod", "download", "-json", module], { cwd: tmpdir(), encoding: "utf8" });
    return (JSON.parse(json) as { Dir: string }).Dir;
  };
  const readPackage = (packageName: string) => {
    const [module = "", ...path] = (MOVED_PACKAGES[packageName] ?? packageName).split(".");
    const folder = join(moduleFolders.getOrInsertComputed(module, downloadModule), ...path);
    const files = readdirSync(folder).filter((file) => file.endsWith(".go") && !/generated|_test/.test(file));
    return files.map((file) => readFileSync(join(folder, file), "utf8")).join("\n");
  };
  return (schemaName) => {
    // Splits `io.k8s.api.core.v1.Pod` into the package `api.core.v1` and the type `Pod`.
    const [, packageName = "", type = ""] = /^io\.k8s\.(.+)\.(\w+)$/.exec(schemaName) ?? [];
    return new Map(listFields(packageSources.getOrInsertComputed(packageName, readPackage), type));
  };
}

/** Matches a struct field, and captures its Go type and its JSON tag. */
const STRUCT_FIELD = /^\t(?:\w+ +)?(\S+) +`[^`]*?json:"([^"]*)"/gm;

function listFields(source: string, type: string): [string, GoField][] {
  const body = new RegExp(`^type ${type} struct \\{\\n(.*?)^\\}`, "ms").exec(source)?.[1] ?? "";
  return [...body.matchAll(STRUCT_FIELD)].flatMap(([, goType = "", tag = ""]) => {
    const [name = "", ...options] = tag.split(",");
    // A field without a JSON name is an embedded struct, so inline its fields.
    return name === "" ? listFields(source, goType) : [[name, { isPointer: goType.startsWith("*"), options }]];
  });
}
