import type { ServiceMock } from "@gatewright/core";
import jsonPatch from "fast-json-patch";
import type { AdmissionResult } from "../../admission/admit.ts";
import type { Problem } from "../assertions.ts";
import type { ListedCase } from "../cases.ts";
import { type AnyFactory, runOnce } from "../run-plugin.ts";

interface Failure {
  /** Follows the name of the service, in a key or a message. */
  readonly label: string;
  answer(): Response;
  /** Whether the user can be the cause, so that a plugin may deny the request for good. */
  readonly mayBlameUser: boolean;
  readonly hint: string;
}

/** Other wrong answers aren't tried, because `json` rejects them, or because they can be right, as `{}` can. */
const FAILURES: readonly Failure[] = [
  {
    label: "is down",
    answer: () => Response.error(),
    mayBlameUser: false,
    hint: "Let the error through. If you catch it, call warn(), or deny() with { code: 503 }.",
  },
  {
    label: "answers 404",
    answer: () => Response.json({ message: "no route" }, { status: 404 }),
    mayBlameUser: true,
    hint: "A proxy or a wrong url also answers 404. Check the body, as json() does with a schema, or call warn().",
  },
];

const VERDICT = "/allowed";

/**
 * Repeats a case with each failure of each service. The plugin must fail, warn, deny temporarily, or keep its result.
 *
 * @param expected - the result with the case's own mocks
 */
export async function checkServiceFailures(
  factory: AnyFactory,
  testCase: ListedCase,
  expected: AdmissionResult,
): Promise<Problem[]> {
  const problems: Problem[] = [];
  for (const name of Object.keys(testCase.services ?? {})) {
    for (const failure of FAILURES) {
      const result = await runWithFailure(factory, testCase, name, failure);
      if (result === undefined) break;
      if (isHandled(result, expected, failure)) continue;
      const changes = listChanges(expected, result);
      if (changes.length === 0) continue;
      // A timestamp or a mock with state changes the result even without a failure.
      const unstable = listChanges(expected, await runOnce(factory, testCase));
      const caused = changes.filter((pointer) => !unstable.includes(pointer));
      if (caused.length === 0) continue;
      problems.push({
        key: `service ${name} ${failure.label}`,
        message: `if the service "${name}" ${failure.label}, the plugin ${describeEffect(result, caused)}`,
        hint: failure.hint,
      });
    }
  }
  return problems;
}

/** Returns undefined if the plugin doesn't call the service in this case. */
async function runWithFailure(
  factory: AnyFactory,
  testCase: ListedCase,
  name: string,
  { answer }: Failure,
): Promise<AdmissionResult | undefined> {
  let wasCalled = false;
  const mock: ServiceMock = () => {
    wasCalled = true;
    return answer();
  };
  const result = await runOnce(factory, { ...testCase, services: { ...testCase.services, [name]: mock } });
  return wasCalled ? result : undefined;
}

/** Returns whether the user learns that the request wasn't checked, or may be the one at fault. */
function isHandled(result: AdmissionResult, expected: AdmissionResult, { mayBlameUser }: Failure): boolean {
  const { allowed, deniedBy, status, warnings } = result;
  if (allowed) return warnings.some((warning) => !expected.warnings.includes(warning));
  const isTemporary = (status?.code ?? 0) >= 500 || status?.details?.retryAfterSeconds !== undefined;
  return deniedBy === undefined || isTemporary || mayBlameUser;
}

/** Returns `VERDICT` if only one result admits the request, and otherwise the pointers at which their objects differ. */
function listChanges(expected: AdmissionResult, actual: AdmissionResult): string[] {
  if (expected.allowed !== actual.allowed) return [VERDICT];
  return actual.allowed ? jsonPatch.compare(expected.object ?? {}, actual.object ?? {}).map(({ path }) => path) : [];
}

function describeEffect({ allowed, status }: AdmissionResult, changes: readonly string[]): string {
  if (!allowed) return `blames the user: ${status?.details?.causes?.map(({ message }) => message).join("; ")}`;
  if (changes.includes(VERDICT)) return "silently allows this request";
  return `silently admits an object that differs in ${changes.join(", ")}`;
}
