/**
 * Keeps the published types compatible when the pinned release changes. A new release removes beta versions that
 * supported clusters still serve, renames types, and makes fields required or optional. Each would break users' code.
 *
 * A removed module stays as it is. Every other line that differs from the pinned release gets a comment that names the
 * release it's compatible with, so that later runs keep it. To drop such a line, delete it and generate the types again.
 */

/** Matches the comment at the end of a kept line. */
export const KEPT_MARK = / \/\/ Compatible with (v\S+)$/m;

/** Matches an interface or a type alias with its comment, and captures its name. */
const DECLARATION = /^(?:\/\*\*(?:(?!\*\/).)*\*\/\n)?export (?:type (\w+) = [^\n]*|interface (\w+) \{.*?^\})\n/gms;
const FIELD =
  /^(?<comment> {2}\/\*\* .*\n)? {2}(?<name>"[^"]+"|[\w$]+)(?<optional>\??): (?<type>.*);(?<mark> \/\/.*)?\n/gm;
const IMPORT = /^import type (?:\{ (.*) \}|(\* as \w+)) from "(.*)";\n/gm;
const STRING_LITERAL = /"[^"]*"/g;
const DEPRECATED = "/** @deprecated */\n";

interface Field {
  /** The line before the field, if it's deprecated. */
  comment: string;
  name: string;
  /** `?` or nothing. */
  optional: string;
  type: string;
  mark: string;
}

/**
 * Returns the generated files, with everything from the published ones that users' code can depend on.
 * Both maps have the text of each file, by path.
 */
export function keepCompatible(
  generated: ReadonlyMap<string, string>,
  published: ReadonlyMap<string, string>,
): Map<string, string> {
  const pinnedRelease = readRelease(generated.get("kinds.ts") ?? "");
  const files = new Map(generated);
  for (const [path, oldText] of published) {
    const release = readRelease(oldText);
    // Within a release, only the marked lines are kept, so that a change of the generator takes effect.
    const upgradeMark = release === pinnedRelease ? "" : ` // Compatible with ${release}`;
    const text = generated.get(path);
    if (text !== undefined) files.set(path, mergeFile(text, oldText, upgradeMark));
    else if (upgradeMark !== "") files.set(path, oldText);
  }
  return files;
}

function readRelease(text: string): string | undefined {
  return / kube-apiserver (\S+) /.exec(text)?.[1];
}

function mergeFile(text: string, oldText: string, upgradeMark: string): string {
  const declarations = parseDeclarations(text);
  for (const [name, old] of parseDeclarations(oldText)) {
    const declaration = declarations.get(name);
    const [firstLine = ""] = /^export .*/m.exec(old) ?? [];
    if (declaration !== undefined) declarations.set(name, mergeFields(declaration, old, upgradeMark));
    else if (KEPT_MARK.test(firstLine)) declarations.set(name, old);
    else if (upgradeMark !== "") declarations.set(name, old.replace(/^export .*/m, `$&${upgradeMark}`));
  }
  const body = [...declarations.values()].join("\n");
  const [header] = text.split("\n", 1);
  const reexport = /^export type \* .*\n/m.exec(text)?.[0] ?? "";
  return `${header}\n\n${formatUsedImports(text + oldText, body)}${reexport}\n${body}`;
}

function parseDeclarations(text: string): Map<string, string> {
  return new Map(text.matchAll(DECLARATION).map(([declaration, alias, name]) => [alias ?? name ?? "", declaration]));
}

function parseFields(declaration: string): Map<string, Field> {
  return new Map(
    declaration.matchAll(FIELD).map(({ groups }) => {
      const { comment = "", name = "", optional = "", type = "", mark = "" } = groups ?? {};
      return [name, { comment, name, optional, type, mark }];
    }),
  );
}

function mergeFields(declaration: string, oldDeclaration: string, upgradeMark: string): string {
  const fields = parseFields(declaration);
  const oldFields = parseFields(oldDeclaration);
  for (const field of fields.values()) {
    // Existing objects lack a new field. A name with a slash is a resource in `Kinds`, and not a field of an object.
    const isNewRequirement = !oldFields.has(field.name) && field.optional === "" && !field.name.includes("/");
    if (isNewRequirement && upgradeMark !== "") fields.set(field.name, { ...field, optional: "?", mark: upgradeMark });
  }
  for (const old of oldFields.values()) {
    const field = fields.get(old.name);
    if (field !== undefined) field.comment ||= old.comment;
    const mark = old.mark || upgradeMark;
    if (mark !== "") fields.set(old.name, mergeField(field, { ...old, mark }));
  }
  const lines = [...fields.values()].map(
    ({ comment, name, optional, type, mark }) => `${comment}  ${name}${optional}: ${type};${mark}\n`,
  );
  // Kubernetes 1.38 has dropped notices from its OpenAPI, such as that of Endpoints, which are still deprecated.
  const comment = oldDeclaration.startsWith(DEPRECATED) && !declaration.startsWith(DEPRECATED) ? DEPRECATED : "";
  return comment + declaration.replace(/(?<=^export interface \w+ \{\n).*(?=^\})/ms, () => lines.join(""));
}

/** A stricter type breaks code that writes the field, and a looser one code that reads it. Only an enum may grow. */
function mergeField(field: Field | undefined, old: Field): Field {
  if (field === undefined) return old;
  const oldValues: string[] = old.type.match(STRING_LITERAL) ?? [];
  const values = new Set([...(field.type.match(STRING_LITERAL) ?? []), ...oldValues]);
  const type = oldValues.length === 0 ? old.type : old.type.replace(oldValues.join(" | "), [...values].join(" | "));
  return type === field.type && old.optional === field.optional ? field : { ...old, type, comment: field.comment };
}

/** Returns those imports of `source` that `body` uses. */
function formatUsedImports(source: string, body: string): string {
  const namesByModule = new Map<string, Set<string>>();
  for (const [, names, namespace = "", module = ""] of source.matchAll(IMPORT)) {
    for (const name of names?.split(", ") ?? [namespace]) {
      const use = new RegExp(`^.*[:=] .*\\b${name.replace("* as ", "")}\\b`, "m");
      if (use.test(body)) namesByModule.getOrInsert(module, new Set()).add(name);
    }
  }
  const lines = [...namesByModule.keys()].toSorted().map((module) => {
    const names = [...(namesByModule.get(module) ?? [])].toSorted().join(", ");
    return `import type ${names.startsWith("*") ? names : `{ ${names} }`} from "${module}";\n`;
  });
  return lines.join("");
}
