/** Turns a recorded review into test cases that pass, or into the reasons why there are none. */
import { applyPatch } from "@gatewright/ui/yaml";
import type { RecordedPlugin, RecordedReview } from "../../src/protocol/recorded-review.ts";
import { hasHiddenValue, matchesRecorded } from "./hidden-values.ts";
import { getPluginResult, joinPhases, type PluginResult } from "./plugin-result.ts";
import { toCaseCode } from "./test-case-code.ts";

type Request = RecordedReview["request"];

/** Sends a request to the webhook at a URL path, as a dry run. */
export type SendReview = (path: string, request: Request) => Promise<RecordedReview>;

export interface TestCases {
  /** The source code of the cases. Empty if there are none. */
  readonly code: string;
  /** Why cases are missing, as sentences. */
  readonly reasons: readonly string[];
}

const OBSTACLES: Readonly<Record<NonNullable<RecordedPlugin["testObstacle"]>, string>> = {
  "temporary denial": "it only asked the client to retry, which depends on the time and the state of the server",
  "failed read": "one of its reads from the cluster failed, and a test case can only repeat successful ones",
  write: "it wrote to the cluster, so its test needs a cluster with the right objects",
  failure: "its error came from outside its own code, as with a timeout or a service that is down",
};

/**
 * Returns test cases for `PluginTester`: one for each plugin that denied or changed the request, warned or failed.
 * Without such a plugin, returns a single case in which a plugin allows the request.
 *
 * @param send - checks that the request still gives the recorded result, and runs a plugin's other phase
 */
export async function createTestCases(review: RecordedReview, send: SendReview): Promise<TestCases> {
  const names = selectPlugins(review);
  const reason = findReviewObstacle(review);
  if (reason !== undefined) return { code: "", reasons: [`There is no test case, because ${reason}.`] };

  const replay = await send(review.path, review.request);
  const cases: string[] = [];
  const reasons: string[] = [];
  let { object } = review.request;
  for (const name of names) {
    const recorded = getPluginResult(review, name, { ...review.request, object });
    const result = await addOtherPhase(recorded, review.phase, send);
    const obstacle = findObstacle(result) ?? findDifference(recorded, getPluginResult(replay, name));
    if (obstacle === undefined) cases.push(toCaseCode(result, review.disableDefaultExclusions));
    else reasons.push(`There is no test case for ${name}, because ${obstacle}.`);
    // Pass the mutated object on to the next plugin, unless a `change` finding marks the patch as unenforced.
    if (!review.findings.some(({ plugin, kind }) => plugin === name && kind === "change")) {
      object = applyPatch(object, recorded.effects.patch) as Request["object"];
    }
  }
  return { code: cases.join("\n"), reasons };
}

function findReviewObstacle({ shortenedFor, plugins, request }: RecordedReview): string | undefined {
  if (shortenedFor) return "the review was recorded without its objects";
  if (plugins.length === 0) {
    return "no plugin reviewed this request. A Deployment's ReplicaSet, for example, is skipped: copy the Deployment";
  }
  const isMirrorPod = request.object?.metadata?.annotations?.["kubernetes.io/config.mirror"] !== undefined;
  if (isMirrorPod && request.operation === "CREATE" && request.userInfo.groups?.includes("system:nodes")) {
    return "plugins only audit a mirror Pod";
  }
  return undefined;
}

/** Returns the plugins that have a patch or a finding. If there are none, returns a single plugin that allowed. */
function selectPlugins({ plugins, findings }: RecordedReview): string[] {
  const decisive = plugins.filter(
    ({ name, patch }) => patch !== undefined || findings.some(({ plugin }) => plugin === name),
  );
  // If all plugins reviewed a Pod template, take the last one, because the first ones are mutators.
  const fallback = plugins.find(({ isPodTemplate }) => !isPodTemplate) ?? plugins.at(-1);
  return [...new Set((decisive.length > 0 ? decisive : fallback ? [fallback] : []).map(({ name }) => name))];
}

/** Completes the result of a plugin that mutates and validates, because a review has one phase and a test has both. */
async function addOtherPhase(
  recorded: PluginResult,
  phase: RecordedReview["phase"],
  send: SendReview,
): Promise<PluginResult> {
  const { name, request, calls } = recorded;
  const otherPath = calls[0]?.otherPath;
  if (otherPath === undefined) return recorded;
  const run = async (path: string, sent: Request) => getPluginResult(await send(path, sent), name, sent);
  const mutation = phase === "mutate" ? recorded : await run(otherPath, request);
  const { denials, error, patch } = mutation.effects;
  if (denials.length > 0 || error !== undefined) return mutation;
  if (phase === "validate" && patch.length === 0) return joinPhases(mutation, recorded);
  const validatePath = phase === "mutate" ? otherPath : (mutation.calls[0]?.otherPath as string);
  const object = applyPatch(request.object, patch) as Request["object"];
  return joinPhases(mutation, await run(validatePath, { ...request, object }));
}

/** Returns what keeps a test from repeating a plugin's calls. */
function findObstacle({ request, calls, effects, dependsOnOthers }: PluginResult): string | undefined {
  const obstacle = calls.find(({ testObstacle }) => testObstacle)?.testObstacle;
  if (obstacle !== undefined) return OBSTACLES[obstacle];
  if (dependsOnOthers) return "its result for the Pod template depends on another plugin's mutator";
  if (calls.some(({ config }) => hasHiddenValue(config))) return "a value in its configuration is hidden";
  if (calls.some(({ reads }) => hasHiddenValue(reads))) return "a value that it read from the cluster is hidden";
  if (effects.error !== undefined && request.kind.kind === "Secret") return "the message of its error is hidden";
  return undefined;
}

/** Explains why a replay of the recorded request has another result, unless a test would have the recorded one. */
function findDifference(recorded: PluginResult, replayed: PluginResult): string | undefined {
  if (matchesRecorded(recorded.effects, replayed.effects)) return undefined;
  if (hasHiddenValue(recorded.request)) {
    return (
      "a replay gives another result, probably since a value is hidden. " +
      'Enter a sample value under "Edit and replay", replay it, and copy that'
    );
  }
  // The cluster may have changed, but a test gets the recorded reads.
  const [before, after] = [recorded, replayed].map(({ calls }) => JSON.stringify(calls.map(({ reads }) => reads)));
  const hasOnlyOtherReads = before !== after && matchesRecorded(recorded.calls[0]?.config, replayed.calls[0]?.config);
  return hasOnlyOtherReads ? undefined : "a replay gives another result, so it depends on more than the request";
}
