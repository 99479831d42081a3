import { isDeepStrictEqual } from "node:util";
import type { ConfigInput, ConfigSchema, PluginFactory, StandardConfigSchema } from "@gatewright/core";
import {
  describeRequest,
  expectSuite,
  findImpossible,
  type ListedCase,
  listCases,
  validateCase,
  type PluginSuite,
  type RejectedConfigCase,
} from "./cases.ts";
import { checkAccepted, describeAcceptance } from "./accepted-findings.ts";
import { getFailure, type Problem } from "./assertions.ts";
import { checkBypasses, checkUnhandledObjects, deniesWrite, report } from "./check-bypasses.ts";
import type { AnyFactory } from "./run-plugin.ts";
import { runRejectedConfig, runCase } from "./run-case.ts";
import { type Describe, endTest, findTestFramework, type It, type TestContext } from "./test-framework.ts";
import { copyJson, isEqualJson } from "../admission/json.ts";

/** Declares the tests of a plugin in mocha, Jest, vitest or `node:test`: one test for each case. */
export interface PluginTester {
  /** @default the global `describe` of mocha, Jest or vitest, otherwise `describe` of `node:test` */
  describe: Describe | undefined;
  /** @default the global `it` of mocha, Jest or vitest, otherwise `it` of `node:test` */
  it: It | undefined;
  /**
   * Declares a test for each case. Every test runs a fresh plugin instance from setup to close, and passes it the
   * object with the API server's defaults applied.
   *
   * Each test also checks rules that apply to all plugins. For example, mutators must be idempotent, dry runs must have
   * no side effects, and controllers must be able to remove finalizers.
   *
   * Up to two additional tests send variants of your cases as dry runs to probe for known bypasses and unhandled
   * missing fields. If no case is a suitable starting point, the test is skipped with a hint.
   *
   * Use `acceptedBypasses` to accept a finding from any of these checks.
   *
   * @param plugin - the factory that `definePlugin` returns, not a plugin instance
   */
  run<Schema extends ConfigSchema | StandardConfigSchema | undefined>(
    plugin: PluginFactory<Schema>,
    suite: PluginSuite<ConfigInput<Schema>>,
  ): void;
  /** Declares the same tests under a custom title instead of the plugin's name. */
  run<Schema extends ConfigSchema | StandardConfigSchema | undefined>(
    title: string,
    plugin: PluginFactory<Schema>,
    suite: PluginSuite<ConfigInput<Schema>>,
  ): void;
}

/**
 * Tests a plugin without a cluster: which requests it allows, denies and patches, and which configurations it rejects.
 *
 * @example
 * PluginTester.run(noHostNetwork, {
 *   allows: [creates(pod)],
 *   denies: [{ request: creates(hostPod), message: "host network is not allowed" }],
 * });
 */
export const PluginTester: PluginTester = {
  describe: undefined,
  it: undefined,
  run(...given: [string, unknown, unknown] | [unknown, unknown]) {
    const [plugin, suite] = given.slice(-2) as [PluginFactory, PluginSuite];
    if (typeof plugin !== "function" || typeof plugin.definition !== "object") {
      throw new TypeError(
        "PluginTester.run() expects the factory that definePlugin() returns, not a plugin instance: run(plugin, { allows, denies, … })",
      );
    }
    const title = given.length === 3 ? given[0] : plugin.definition.name;
    expectSuite(suite);
    // Failures of the cases show the stack of this call, which declares the suite.
    const at = new Error(title);
    Error.captureStackTrace(at, PluginTester.run);
    declare(title, plugin, suite, at);
  },
};

interface Declared {
  list: string;
  title: string;
  run: () => Promise<Problem[]>;
}

function declare(title: string, factory: AnyFactory, suite: PluginSuite, at: Error): void {
  const { describe, it } = findTestFramework(PluginTester);
  const tests = [...requestTests(factory, suite), ...configTests(factory, suite)];
  const failed = new Set<string>();
  const accepted = suite.acceptedBypasses ?? {};
  const reported = new Set<string>();
  const omitAccepted = <T extends { key?: string }>(findings: readonly T[]): T[] => {
    for (const { key } of findings) if (key !== undefined) reported.add(key);
    return findings.filter(({ key }) => key === undefined || !Object.hasOwn(accepted, key));
  };
  const pending = new Set<unknown>();
  const test = ({ list, title: name, run }: Declared): void => {
    pending.add(run);
    it(name, async () => {
      const problems = omitAccepted(await run());
      pending.delete(run);
      if (problems.length === 0) return;
      // These tests have no variants.
      if (!["suite", "rejectsConfig", "errors"].includes(list)) failed.add(`${list} "${name}"`);
      throw getFailure(`${title}, ${list} "${name}"`, problems, at);
    });
  };
  describe(title, () => {
    for (const [list, members] of Object.entries(Object.groupBy(tests, ({ list }) => list))) {
      describe(list, () => members?.forEach(test));
    }
    test({ list: "suite", title: "has cases of both kinds", run: async () => balance(suite) });
    // These tests come last, so that their requests cannot affect a case.
    describe("variants", () => {
      const checks = {
        ...(listCases(suite).some(deniesWrite) && { "tries known bypasses": checkBypasses }),
        "tries missing fields": checkUnhandledObjects,
      };
      for (const [name, check] of Object.entries(checks)) {
        pending.add(check);
        // With a named parameter, mocha and Jest would wait for a callback.
        it(name, async function (this: TestContext | undefined, ...[context]: TestContext[]) {
          const { headline, findings, tried, gaps } = await check(factory, suite);
          const [gap] = omitAccepted(gaps).map(({ key, message }) => `${message}. ${describeAcceptance(key)}`);
          const failure = report(`${title} ${headline}`, omitAccepted(findings));
          pending.delete(check);
          if (failure !== undefined) throw getFailure(undefined, [{ message: failure }], at);
          const [first] = failed;
          const skipped = first === undefined ? gap : `the case ${first} has failed: fix it first`;
          await endTest(context ?? this, skipped ?? tried, skipped !== undefined);
        });
      }
    });
    if (Object.keys(accepted).length === 0) return;
    // Without its own group, mocha would run this test first.
    describe("acceptedBypasses", () => {
      it("has a finding and a reason for each entry", async function (this: TestContext | undefined, ...[
        context,
      ]: TestContext[]) {
        if (pending.size + failed.size > 0) return endTest(context ?? this, "another test failed or didn't run", true);
        const message = checkAccepted(accepted, reported).join("\n");
        if (message !== "") throw getFailure(title, [{ message }], at);
      });
    });
  });
}

function requestTests(factory: AnyFactory, suite: PluginSuite): Declared[] {
  const cases = listCases(suite);
  const counts = new Map<string, number>();
  /** Numbers a repeated title, such as that of the second update of one object. */
  const getTitle = ({ list, name, request }: ListedCase): string => {
    if (name !== undefined) return name;
    const title = describeRequest(request);
    const count = (counts.get(list + title) ?? 0) + 1;
    counts.set(list + title, count);
    return count === 1 ? title : `${title} (${count})`;
  };
  return cases.map((testCase, index) => ({
    list: testCase.list,
    title: getTitle(testCase),
    run: async () => {
      const twin = cases.slice(0, index).find((earlier) => isSame(earlier, testCase));
      const wrong = validateCase(testCase);
      if (wrong !== undefined) return [{ message: wrong }];
      const problems = twin === undefined ? [] : [duplicate(twin)];
      const impossible = findImpossible(testCase.request);
      if (impossible)
        problems.push({ key: "impossible request", message: `no API server accepts this request: ${impossible}` });
      return [...problems, ...(await runCase(factory, testCase))];
    },
  }));
}

function configTests(factory: AnyFactory, { rejectsConfig = [], cluster }: PluginSuite): Declared[] {
  return rejectsConfig.map((testCase: RejectedConfigCase, index) => ({
    list: "rejectsConfig",
    title: testCase.name ?? JSON.stringify(testCase.config),
    run: async () => {
      const twin = rejectsConfig.slice(0, index).find(({ config }) => isEqualJson(config, testCase.config));
      const problems = twin ? [{ key: "duplicate case", message: "two cases have the same configuration" }] : [];
      return [...problems, ...(await runRejectedConfig(factory, testCase, cluster))];
    },
  }));
}

/** Each case is compared with all earlier ones, so its content is copied only once. */
const contents = new WeakMap<ListedCase, unknown>();

function isSame(a: ListedCase, b: ListedCase): boolean {
  const getContent = (testCase: ListedCase): unknown => {
    const { request, config, timeoutSeconds, podTemplates, recordedReads, webhook, namespaceLabels } = testCase;
    const settings = [config, timeoutSeconds, podTemplates, recordedReads, webhook, namespaceLabels];
    if (!contents.has(testCase)) contents.set(testCase, copyJson([{ ...request, uid: "" }, settings]));
    return contents.get(testCase);
  };
  return a.cluster === b.cluster && isDeepStrictEqual(getContent(a), getContent(b));
}

function duplicate({ list, name, request }: ListedCase): Problem {
  const which = `${list} "${name ?? describeRequest(request)}"`;
  return { key: "duplicate case", message: `two cases have the same request and configuration: ${which}` };
}

/**
 * Checks that a test suite has a case under `allows`, and a case with a denial, a patch, a warning or an annotation.
 * Otherwise, a plugin that always denies or never does anything could pass.
 */
function balance(suite: PluginSuite): Problem[] {
  const cases = listCases(suite);
  const does = (testCase: ListedCase): boolean =>
    testCase.list === "denies" ||
    testCase.list === "patches" ||
    (testCase.warnings ?? []).length > 0 ||
    Object.keys(testCase.auditAnnotations ?? {}).length > 0;
  const noAllowed = { key: "no allowed case", message: "no case is allowed: add a case to allows" };
  const noDenied = { key: "no denied case", message: "no case is denied or changed: add a case to denies or patches" };
  return [...(cases.some(({ list }) => list === "allows") ? [] : [noAllowed]), ...(cases.some(does) ? [] : [noDenied])];
}
