import type { ConfigurationIssue } from "../errors.ts";
import { isRecord } from "./object.ts";

const DECIMAL_SUFFIXES: Readonly<Record<string, string>> = {
  n: "e-9",
  u: "e-6",
  m: "e-3",
  k: "e3",
  M: "e6",
  G: "e9",
  T: "e12",
  P: "e15",
  E: "e18",
};

/** Smallest plausible amount, in bytes. No container starts with less memory, so 2048 is a mistake for `2048Mi`. */
const MIN_BYTES = 2 ** 20;

/**
 * Converts a Kubernetes quantity to a number, such as `500m` to 0.5 and `1Ki` to 1024. Returns undefined for other
 * values, such as the missing limit of a container.
 */
export function parseQuantity(quantity: unknown): number | undefined {
  const [, number, suffix = ""] =
    /^([-+]?(?:\d+(?:\.\d*)?|\.\d+))([eE][-+]?\d+|[numk]|[MGTPE]|[KMGTPE]i)?$/.exec(String(quantity)) ?? [];
  if (number === undefined) return undefined;
  if (suffix.endsWith("i")) return Number(number) * 1024 ** ("KMGTPE".indexOf(suffix[0] ?? "") + 1);
  if (!/\d/.test(suffix)) return Number(number + (DECIMAL_SUFFIXES[suffix] ?? ""));
  // The API server keeps the exponent in an int32, and stores the text as it is. So `1e-4294967284` means `1e12`.
  // Source: `ParseQuantity` in apimachinery/pkg/api/resource/quantity.go
  const [whole, fraction = ""] = number.split(".");
  const exponent = BigInt.asIntN(32, BigInt(suffix.slice(1)) - BigInt(fraction.length));
  return Number(`${whole}${fraction}e${exponent}`);
}

/**
 * Finds wrong units in a plugin's configuration, such as `128m` of memory, which is less than a byte. Return the result
 * from `checkConfig`.
 *
 * @param quantities - quantities by resource or quota, such as `memory` or `requests.memory`. Objects can contain them
 *   at any depth.
 * @param path - the path of `quantities` in the configuration
 */
export function findQuantityIssues(quantities: object, path: ConfigurationIssue["path"]): ConfigurationIssue[] {
  return Object.entries(quantities).flatMap(([name, value]: [string, unknown]) => {
    if (isRecord(value)) return findQuantityIssues(value, [...path, name]);
    const message = findMistake(name, String(value));
    return message === undefined ? [] : [{ path: [...path, name], message }];
  });
}

function findMistake(resource: string, text: string): string | undefined {
  const amount = parseQuantity(text);
  if ((amount ?? 0) < 0) return `"${text}" is negative`;
  if (/(^|\.)cpu$/.test(resource)) {
    if (amount !== undefined && !/[MGTPE]$|i$/.test(text)) return undefined;
    return `"${text}" is not a number of CPUs: use a quantity such as 500m or 2`;
  }
  if (/(^|\.)(memory|(ephemeral-)?storage|hugepages-\w+)$/.test(resource)) {
    if (amount === 0 || (amount ?? 0) >= MIN_BYTES) return undefined;
    const [, number = "128", unit = "M"] = /^([\d.]+) *([KMGTP])?/i.exec(text) ?? [];
    const sameUnit = `${number}${unit.toUpperCase()}i`;
    const right = (parseQuantity(sameUnit) ?? 0) >= MIN_BYTES ? sameUnit : `${number}Mi`;
    const problem = amount === undefined ? "not a quantity" : `only ${amount} bytes`;
    return `"${text}" is ${problem}: use ${right}`;
  }
  return Number.isInteger(amount) ? undefined : `"${text}" is not a whole number`;
}

const DECIMAL = ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"];
const BINARY = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];

/**
 * Returns the canonical form of a Kubernetes quantity, such as `500m` for the number 0.5. Source:
 * apimachinery/pkg/api/resource/quantity.go
 * @internal
 */
export function toQuantity(value: unknown): unknown {
  const pattern = /^\+?(\d+(?:\.\d*)?|\.\d+)([num]|k|Ki|[MGTPE]i?)?$/;
  const [, number, suffix = ""] = pattern.exec(String(value)) ?? [];
  if (number === undefined) return value;
  const [suffixes, base] = suffix.endsWith("i") ? [BINARY, 1024] : [DECIMAL, 1000];
  let amount = Number(number);
  let index = suffixes.indexOf(suffix);
  if (amount === 0) return "0";
  for (; !Number.isInteger(amount) && index > 0; index--) {
    amount = Number((amount * base).toPrecision(15));
  }
  for (; amount % base === 0 && index < suffixes.length - 1; index++) amount /= base;
  return `${Math.ceil(amount)}${suffixes[index]}`;
}
