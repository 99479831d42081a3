import { type ClusterSource, ConfigurationError, GatewrightError, type Plugin } from "@gatewright/core";
import type { DefaultExclusion } from "@gatewright/core/config";
import { NAME_LABEL, resourceKey } from "@gatewright/core/k8s";
import { createPipeline } from "@gatewright/core/review";
import { PLUGINS_WEBHOOK, type SkippedWebhook } from "../admission/admit.ts";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { findProblem, matchesText, type Problem } from "./assertions.ts";
import { describeRequest, type ListedCase, type RejectedConfigCase } from "./cases.ts";
import { type AnyFactory, getMessage, type PluginRun, runPlugin } from "./run-plugin.ts";

/**
 * Runs one test case of a plugin, as a dry run and as a real request.
 * Checks the result, and the rules that all plugins must follow.
 *
 * @returns the problems, the most important one first
 */
export async function runCase(factory: AnyFactory, testCase: ListedCase): Promise<Problem[]> {
  const dryRunFirst = testCase.request.dryRun !== true;
  let ran: PluginRun;
  try {
    ran = await runPlugin(factory, testCase, { dryRunFirst, isFirstRun: true });
  } catch (error) {
    return [{ message: `the case could not run: ${getMessage(error)}` }];
  }
  const unsent: Problem[] = [];
  const excluded = ran.real.skipped.find(({ field }) => field !== "rules");
  // `exemptUsernames` is the plugin's own way to allow a request.
  const isExempt = testCase.list === "allows" && excluded?.excludedBy === "gatewright-not-exempt-users";
  // The plugin did not receive the request, so the result says nothing about the plugin.
  if (!ran.covered && !isExempt) {
    const problem = excluded
      ? notSent(testCase, excluded, ran.ownNamespace)
      : notCovered(factory(testCase.config), testCase, ran.real.status?.message);
    // Only an allowed case can pass without the plugin.
    if (testCase.list !== "allows") return [problem];
    unsent.push({ ...problem, key: "request not sent" });
  }
  const wrong = await findResultProblems(factory, testCase, ran);
  const explained = wrong.map((problem) => ({ ...problem, hint: ran.hint }));
  return [...unsent, ...ran.uncaught, ...explained, ...ran.others];
}

function notSent(testCase: ListedCase, skipped: SkippedWebhook, ownNamespace: string): Problem {
  const advice = findAdvice(testCase, skipped, ownNamespace);
  return {
    message: `the API server would not send ${describeRequest(testCase.request)} to the plugin: ${skipped.reason}${advice ? `; ${advice}` : ""}`,
  };
}

function findAdvice(
  { request, webhook }: ListedCase,
  { field, excludedBy = "" }: SkippedWebhook,
  ownNamespace: string,
): string | undefined {
  const isByNamespace = excludedBy === NAME_LABEL || excludedBy === "gatewright-not-system-namespaces";
  const ofNamespace = request.namespace === ownNamespace ? "own-namespace" : NAMESPACES.get(request.namespace ?? "");
  const exclusion = isByNamespace ? ofNamespace : CONDITIONS.get(excludedBy);
  if (exclusion !== undefined && !webhook?.disableDefaultExclusions?.includes(exclusion)) {
    return `this is a default exclusion; if your server disables it, set webhook: { disableDefaultExclusions: ["${exclusion}"] }`;
  }
  return field === "namespaceSelector" ? "set the labels of the namespace in namespaceLabels" : undefined;
}

/** The values of `disableDefaultExclusions`, by the excluded namespace. */
const NAMESPACES = new Map<string, DefaultExclusion>([
  ["kube-system", "kube-system"],
  ["kube-node-lease", "kube-system"],
]);

/** The values of `disableDefaultExclusions`, by the name of the match condition. */
const CONDITIONS = new Map<string, DefaultExclusion>([
  ["gatewright-not-kubelets", "nodes"],
  ["gatewright-not-ended-pods", "nodes"],
  ["gatewright-not-nodes", "nodes"],
  ["gatewright-not-certificatesigningrequests", "certificatesigningrequests"],
  ["gatewright-not-leases", "leases"],
  ["gatewright-not-reviews", "reviews"],
]);

/** @param rejection - the message of the API server, if it rejects the request without a call */
function notCovered({ definition, config }: Plugin, { request }: ListedCase, rejection: string | undefined): Problem {
  if (rejection !== undefined)
    return { message: `a match condition failed, so the plugin was not called: ${rejection}` };
  if (definition.mutate === undefined && definition.validate === undefined) {
    return {
      message: "the plugin has no mutate or validate: test it with reconcile(plugin, { cluster })",
    };
  }
  const hooks = (["mutate", "validate"] as const).flatMap((phase) =>
    [definition[phase] ?? []].flat().map(({ on }) => {
      return `${phase} ${JSON.stringify(typeof on === "function" ? on(config) : on)}`;
    }),
  );
  const what = `${describeRequest(request)} (${resourceKey(request.resource, request.resource.version)})`;
  return {
    message: `none of the plugin's hooks match ${what}, so the plugin was not called; its hooks: ${hooks.join("; ")}`,
  };
}

/** Compares the results of the dry run and of the real request with the test case. */
async function findResultProblems(
  factory: AnyFactory,
  testCase: ListedCase,
  { dry, real }: PluginRun,
): Promise<Problem[]> {
  const problem = findProblem(testCase, real);
  if (dry === undefined || dry === real) return problem === undefined ? [] : [problem];
  if (problem === undefined) {
    const inDryRun = findProblem(testCase, dry);
    if (inDryRun === undefined) return [];
    const message = `in a dry run, ${inDryRun.message}; dryRun must not change the result`;
    return [{ ...inDryRun, key: "dry run", message }];
  }
  // If the request succeeds without an earlier dry run, the dry run has changed something.
  const alone = await runPlugin(factory, testCase, { dryRunFirst: false });
  if (findProblem(testCase, alone.real) !== undefined) return [problem];
  const message = `after a dry run of the same request, ${problem.message}; a dry run must have no side effects`;
  return [{ ...problem, key: "dry run", message }];
}

/** An error in a plugin's configuration, with the JSON Pointer to the wrong value. */
interface ConfigError {
  pointer: string;
  message: string;
}

/**
 * Starts a plugin with an invalid configuration, and checks that the plugin rejects it with the expected error.
 *
 * @returns the problems of the case; empty if the expected error occurred
 */
export async function runRejectedConfig(
  factory: AnyFactory,
  { config, message, pointer }: RejectedConfigCase,
  cluster: ClusterSource = () => createFakeCluster(),
): Promise<Problem[]> {
  const issues = await getConfigErrors(factory, config, cluster);
  if (issues === undefined) return [{ message: "the configuration was accepted" }];
  // `checkConfig` can throw a message with several lines, which are several errors.
  const thrown = issues.map(({ pointer: at, message: text }) => (at ? `${at}: ${text}` : text));
  const found = [...issues, { pointer: "", message: thrown.join("\n") }].some(
    (issue) => matchesText(message, issue.message) && (pointer === undefined || pointer === issue.pointer),
  );
  if (found) return [];
  const expected = pointer === undefined ? { message } : { pointer, message };
  return [
    {
      message: "the configuration error does not match",
      actual: { errors: issues },
      expected: { errors: [expected] },
    },
  ];
}

async function getConfigErrors(
  factory: AnyFactory,
  config: unknown,
  cluster: ClusterSource,
): Promise<ConfigError[] | undefined> {
  try {
    const plugins = [factory(config)];
    const pipeline = await createPipeline({
      webhooks: { [PLUGINS_WEBHOOK]: { plugins } },
      cluster,
    });
    await pipeline.close();
    return undefined;
  } catch (error) {
    if (error instanceof ConfigurationError) {
      // Removes the prefix /webhooks/<webhook>/plugins/0/config.
      return error.issues.map((issue) => ({
        pointer: issue.pointer
          .split("/")
          .slice(6)
          .map((key) => `/${key}`)
          .join(""),
        message: issue.message,
      }));
    }
    const { cause } = error as Error;
    const setupError = error instanceof GatewrightError && cause instanceof Error ? cause : error;
    return [{ pointer: "", message: (setupError as Error).message }];
  }
}
