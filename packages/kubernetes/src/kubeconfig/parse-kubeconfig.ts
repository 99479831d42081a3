import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { type Document, isPair, isScalar, parseAllDocuments, Scalar, visit } from "yaml";

/** The keys under which a kubeconfig can have booleans. An `extension` is arbitrary data for an exec plugin. */
const BOOLEAN_KEYS = new Set<unknown>([
  "insecure-skip-tls-verify",
  "disable-compression",
  "provideClusterInfo",
  "extension",
]);

const TRUE = /^(?:[yY]|[yY]es|YES|[oO]n|ON)$/;
const FALSE = /^(?:[nN]|[nN]o|NO|[oO]ff|OFF)$/;

/**
 * Parses a kubeconfig as kubectl does: the file can be UTF-16, only its first document counts, and the last of repeated
 * keys wins. Returns undefined or null for an empty file.
 *
 * @throws YAMLParseError, whose message quotes the file
 */
export function parseKubeconfig(bytes: Buffer, reviver: (key: unknown, value: unknown) => unknown): unknown {
  const [document] = parseAllDocuments(legacyHookDecode(bytes, "utf-8"), { merge: true, uniqueKeys: false });
  if (document === undefined) return undefined;
  if (document.errors[0] !== undefined) throw document.errors[0];
  resolveBooleans(document);
  return document.toJS({ reviver });
}

/**
 * Converts the booleans of YAML 1.1, such as `yes`. The library's schema for that version would also turn a namespace
 * such as `no` or `2030-01-31` into another type.
 */
function resolveBooleans(document: Document): void {
  visit(document, {
    Scalar(role, node, path) {
      if (role === "key" || node.type !== Scalar.PLAIN || node.tag !== undefined) return;
      if (!path.some((parent) => isPair(parent) && isScalar(parent.key) && BOOLEAN_KEYS.has(parent.key.value))) return;
      if (TRUE.test(node.source ?? "")) node.value = true;
      else if (FALSE.test(node.source ?? "")) node.value = false;
    },
  });
}
