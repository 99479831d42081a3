/** Recognizes environment variables in the forms that Pods, custom resources and Helm values use. */

/**
 * Where a value is, relative to a field with environment variables:
 * - `field`: it's the value of that field, such as `env` or `extraEnvVars`
 * - `item`: it's an item of a list in that field, such as `{ name, value }` or `NAME=value`
 * - `value`: it's a variable's value, or a part of one
 * - `exempt`: it refers to another object, or is in a CRD's schema, and so is everything below it
 */
export type EnvPosition = "field" | "item" | "value" | "exempt";

/** Matches a name with the word "env" in any style: `env`, `extraEnvVars`, `env_vars`, `environment`, but not `envoy`. */
const ENV_WORD = /(?:(?:^|[-_])(?:dot)?env|Env)(?:s|vars?|ironment)?(?![a-z])|(?:^|_)ENV(?![A-Z])/;

/** Excludes the keys of labels, annotations and files, such as `example.com/env`. */
const IDENTIFIER = /^[\w-]{1,100}$/;

/** Matches fields such as `envFrom`, `valueFrom` and `secretKeyRef`. */
const REFERENCE_FIELD = /[a-z](?:From|Refs?|Selector)(?![a-z])/;

/** Returns the position of an object's member or a list's item. */
export function getEnvPosition(
  parent: EnvPosition | undefined,
  key: string,
  isIndex: boolean,
): EnvPosition | undefined {
  if (parent === "exempt" || key === "openAPIV3Schema") return "exempt";
  if (parent === undefined) {
    return ENV_WORD.test(key) && IDENTIFIER.test(key) && !REFERENCE_FIELD.test(key) ? "field" : undefined;
  }
  // The keys of a map in the field are the names of variables, whatever they look like.
  if (parent === "field") return isIndex ? "item" : "value";
  const isName = parent === "item" && (key === "name" || key === "key");
  return isName || REFERENCE_FIELD.test(key) ? "exempt" : "value";
}

/** Returns the index at which the hidden part of a text starts, or undefined if it has no variable's value. */
export function findEnvValue(position: EnvPosition | undefined, text: string): number | undefined {
  if (position === "value") return 0;
  // Charts also take the variables as one text, but `env: production` is only a name.
  if (position === "field") return /[=\n]|: /.test(text) ? 0 : undefined;
  if (position !== "item") return undefined;
  const separator = text.search(/[=:\s]/);
  return separator === -1 ? undefined : separator + 1;
}
