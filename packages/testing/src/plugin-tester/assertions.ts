import { AssertionError } from "node:assert";
import type { AdmissionObject } from "@gatewright/core";
import { copyJson } from "@gatewright/core/k8s";
import { type AdmissionResult, PLUGINS_WEBHOOK } from "../admission/admit.ts";
import { isEqualJson } from "../admission/json.ts";
import { withNamespace } from "../admission/requests.ts";
import { describeAcceptance } from "./accepted-findings.ts";
import type { ExpectedText, ListedCase } from "./cases.ts";
import { getErrorMessage } from "./error-message.ts";

/** A reason why a test case fails, with the actual and the expected value. */
export interface Problem {
  /** The key in `acceptedFindings`. An invalid case or an unexpected result has none. */
  key?: string;
  message: string;
  /** Shown with `expected` as a diff. */
  actual?: unknown;
  expected?: unknown;
  /** The probable reason, which follows the diff. */
  hint?: string | undefined;
  /** The error of a function in the case. This error is rethrown unchanged. */
  thrown?: unknown;
}

/** Compares the result of a request with the test case, and returns the first difference. */
export async function findProblem(testCase: ListedCase, admission: AdmissionResult): Promise<Problem | undefined> {
  const { allowed, errors: pluginErrors, object } = admission;
  if (pluginErrors.length > 0 && testCase.list !== "errors") {
    const causes = pluginErrors.map(({ code, message }) => `${code}: ${message}`);
    const hint =
      testCase.list === "denies"
        ? ", and only deny() denies a request; if the error is intended, move the case from denies to errors"
        : "";
    return { message: [`the plugin failed${hint}`, ...causes].join("\n") };
  }
  const isRejectedByApiServer = !allowed && admission.deniedBy === undefined && pluginErrors.length === 0;
  if (isRejectedByApiServer) return { message: admission.status?.message ?? "the API server rejects the request" };
  const actual = getOutcome(admission);
  const expected = resolveMatchers(getExpected(testCase), actual) as typeof actual;
  const differing = (Object.keys(actual) as (keyof typeof actual)[]).filter(
    (key) => !isEqualJson(actual[key], expected[key]),
  );
  if (differing.length > 0) {
    const pickDiffering = (outcome: object) =>
      Object.fromEntries(Object.entries(outcome).filter(([key]) => differing.includes(key as never)));
    const isUnexpectedPatch = allowed && testCase.list === "allows" && differing.includes("patch");
    const hint = isUnexpectedPatch ? "; if the change is intended, move the case from allows to patches" : "";
    const message = `the request was ${allowed ? "allowed" : "denied"}; mismatched: ${differing.join(", ")}${hint}`;
    return { message, actual: pickDiffering(actual), expected: pickDiffering(expected) };
  }
  if (testCase.list !== "patches") return undefined;
  if (actual.patch.length === 0) return { message: "the object was not changed" };
  return findObjectProblem(testCase.object, object);
}

/** Returns the parts of a result that a test case describes. */
function getOutcome({ status, errors: pluginErrors, patches, ...admission }: AdmissionResult) {
  const causes = pluginErrors.length > 0 ? [] : (status?.details?.causes ?? []);
  return {
    errors: pluginErrors.map(({ cause, code }) => ({ message: getErrorMessage(cause), code })),
    denials: causes.map(({ message, field, reason }) => ({ message, field, reason })),
    code: status?.code,
    // Leave out the patches of reinvocations, which the idempotency check covers.
    patch: patches.flatMap(({ patch, reinvocation }) => (reinvocation ? [] : patch)),
    warnings: admission.warnings,
    // Cases use the plugin's own keys, so strip the `<webhook>/` prefix.
    auditAnnotations: Object.fromEntries(
      Object.entries(admission.auditAnnotations).map(([key, value]) => [key.slice(PLUGINS_WEBHOOK.length + 1), value]),
    ),
  };
}

/** Returns what a test case expects. Undefined stands for any value. */
function getExpected(testCase: ListedCase): Record<string, unknown> {
  const { list, warnings = [], auditAnnotations = {} } = testCase;
  const defaults = {
    errors: [],
    denials: [],
    code: undefined,
    patch: undefined,
    warnings,
    auditAnnotations,
  };
  if (list === "allows") return { ...defaults, patch: [] };
  if (list === "patches") return { ...defaults, patch: testCase.patch };
  const { message, code } = testCase;
  if (list === "errors") return { ...defaults, errors: [{ message, code }] };
  const { field, reason, messages = [{ message, field, reason }] } = testCase;
  const denials = messages.map((expected) => {
    const denial = typeof expected === "string" || expected instanceof RegExp ? { message: expected } : expected;
    return { field: undefined, reason: undefined, ...denial };
  });
  return { ...defaults, denials, code };
}

/** Replaces undefined and matching patterns by the actual value, so that a diff shows only differences. */
function resolveMatchers(expected: unknown, actual: unknown): unknown {
  if (expected === undefined) return actual;
  if (expected instanceof RegExp) {
    return typeof actual === "string" && matchesText(expected, actual) ? actual : expected;
  }
  if (typeof expected !== "object" || expected === null) return expected;
  const actualMembers = (actual ?? {}) as Record<string, unknown>;
  if (Array.isArray(expected)) return expected.map((item, index) => resolveMatchers(item, actualMembers[index]));
  const entries = Object.entries(expected).map(([key, item]) => [key, resolveMatchers(item, actualMembers[key])]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** Checks the mutated object against a case's `object`, which is the expected object or an assertion function. */
async function findObjectProblem(
  expected: object | ((object: unknown) => unknown) | undefined,
  object: AdmissionObject | null,
): Promise<Problem | undefined> {
  if (typeof expected === "function") {
    try {
      if ((await expected(copyJson(object))) === false) return { message: "the object function returned false" };
    } catch (thrown) {
      return { message: `the object assertion failed: ${String(thrown)}`, thrown };
    }
  } else if (expected !== undefined) {
    const expectedObject = withNamespace(expected, object?.metadata?.namespace ?? "");
    if (!isEqualJson(object, expectedObject)) {
      return { message: "the mutated object does not match", actual: object, expected: expectedObject };
    }
  }
  return undefined;
}

export function matchesText(expected: ExpectedText, actual: string): boolean {
  // Not `test`: with a global pattern, `test` starts at `lastIndex` and not at the start of the text.
  return typeof expected === "string" ? actual === expected : actual.search(expected) !== -1;
}

/** Matches a stack frame, unless it's in a built-in module such as `node:internal/process`. */
const NON_NODE_FRAME = /^\s+at (?!.*\(?node:)/;

/**
 * Creates the error of a failed test case.
 * The message contains a diff, because `node:test` shows none.
 *
 * @param callSite - error whose stack shows where the case is written
 */
export function createFailure(title: string | undefined, problems: readonly Problem[], callSite: Error): Error {
  const [first, ...others] = problems as [Problem, ...Problem[]];
  if (first.thrown instanceof Error) return first.thrown;
  const lines = [title === undefined ? first.message : `${title}: ${first.message}`];
  if ("expected" in first) lines.push(formatDiff(first.actual, first.expected));
  if (first.hint !== undefined) lines.push(first.hint);
  for (const { message } of others) lines.push(`also: ${message}`);
  lines.push(...new Set(problems.flatMap(({ key }) => key ?? []).map(describeAcceptance)));
  // Imitate Node's AssertionError instead of using it: vitest mistakes its `diff` property for its own, and some
  // versions of Node append a second diff to the message.
  const failure = new Error(lines.join("\n"));
  const frames = (callSite.stack ?? "").split("\n").filter((line) => NON_NODE_FRAME.test(line));
  failure.stack = [`AssertionError: ${failure.message}`, ...frames].join("\n");
  const { actual, expected } = first;
  return Object.assign(failure, {
    name: "AssertionError",
    code: "ERR_ASSERTION",
    ...("expected" in first ? { actual, expected } : {}),
    // Prevents a second diff in mocha and vitest. Editors use `actual` and `expected`.
    showDiff: false,
  });
}

function formatDiff(actual: unknown, expected: unknown): string {
  const { message } = new AssertionError({ actual, expected, operator: "deepStrictEqual" });
  return message.replace(/^Expected values to be strictly deep-equal:\n/, "").trimEnd();
}
