import type { AdmissionRequest } from "@gatewright/core";
import { isCustomGroup, isEqualData } from "@gatewright/core/k8s";
import { findBypasses } from "../bypasses/find-bypasses.ts";
import { findForgottenObjects } from "../bypasses/forgotten-objects.ts";
import { type Finding, type Trial, vary } from "../bypasses/trial.ts";
import { type ListedCase, listCases, type PluginSuite, validateCase } from "./cases.ts";
import type { AnyFactory } from "./run-plugin.ts";
import { createTrialRunner, hasSameSettings } from "./run-trial.ts";

/** Matches the keys of findings for which the plugin throws. All other keys are bypasses. */
const FORGOTTEN = /^(?:missing |empty |null |operation |generateName$|defaults$)/;

/** The result of a test that sends variants of the cases. */
interface Check {
  readonly failure: string | undefined;
  /** Describes the variants that were sent. */
  readonly tried: string;
  /** Why the test could not run in full, and the remedy. */
  readonly gap: string | undefined;
}

/** Tries other ways to the states that a suite denies. */
export async function checkBypasses(title: string, factory: AnyFactory, suite: PluginSuite): Promise<Check> {
  const cases = listUsableCases(suite);
  const allowed = cases.filter(({ list }) => list === "allows" || list === "patches").map(({ request }) => request);
  const denied = cases.filter(({ list }) => list === "denies");
  const search = await collect(factory, denied, (trial, testCase) =>
    findBypasses({ ...trial, intended: listIntended(cases, testCase) }, allowed),
  );
  const accepted = Object.entries(suite.acceptedBypasses ?? {}).filter(([key]) => !FORGOTTEN.test(key));
  const remedy =
    denied.length === 0
      ? "if the plugin denies requests, add a case to denies"
      : "add an allowed and a denied case for the same resource, without a subresource";
  return {
    failure: report(`${title} can be bypassed`, search.findings, new Map(accepted)),
    ...summarize(search, remedy),
  };
}

/** Sends objects that authors forget. */
export async function checkForgottenObjects(title: string, factory: AnyFactory, suite: PluginSuite): Promise<Check> {
  // The command for a CREATE is the shortest.
  const cases = listUsableCases(suite).toSorted((a, b) => a.request.operation.localeCompare(b.request.operation));
  const errors = listCases(suite).filter((testCase) => testCase.list === "errors" && !validateCase(testCase));
  const requests = [...cases, ...errors].map(({ request }) => request);
  const tried = new Map<string, Set<string>>();
  const search = await collect(factory, cases, (trial, testCase) => {
    // Cases with the same result probably run the same code, so each field is removed in only one of them.
    const branch = JSON.stringify([
      testCase.list,
      testCase.config,
      testCase.list === "denies" && String(testCase.message),
    ]);
    tried.set(branch, tried.get(branch) ?? new Set());
    return findForgottenObjects(trial, tried.get(branch) as Set<string>, requests);
  });
  const accepted = Object.entries(suite.acceptedBypasses ?? {}).filter(([key]) => FORGOTTEN.test(key));
  return {
    failure: report(`${title} throws for an object that the API server can send`, search.findings, new Map(accepted)),
    ...summarize(search, "add a case with a whole object that has optional fields"),
  };
}

function summarize({ variants, unknownResources }: Search, remedy: string): Omit<Check, "failure"> {
  const counts = [...Map.groupBy(variants.values(), (way) => way)].map(([way, { length }]) => `${length} × ${way}`);
  const tried = `tried ${counts.join(", ") || "nothing"}`;
  if (unknownResources.size === 0) return { tried, gap: variants.size === 0 ? `${tried}: ${remedy}` : undefined };
  const gap =
    `the fields of ${[...unknownResources].join(", ")} are not known without the CustomResourceDefinition: ` +
    'add to the suite crdFile: new URL("crd.yaml", import.meta.url)';
  return { tried, gap };
}

/** The review of a Pod template is only an early answer: the plugin reviews each Pod again. */
function listUsableCases(suite: PluginSuite): ListedCase[] {
  return listCases(suite).filter(
    (testCase) =>
      validateCase(testCase) === undefined && testCase.list !== "errors" && (testCase.podTemplates ?? "off") === "off",
  );
}

function listIntended(cases: readonly ListedCase[], denied: ListedCase): Trial["intended"] {
  const { resource, userInfo } = denied.request;
  return cases
    .filter((testCase) => testCase.list === "allows" && hasSameSettings(testCase, denied))
    .map(({ request }) => request)
    .filter((request) => isEqualData(request.resource, resource) && isEqualData(request.userInfo, userInfo));
}

interface Search {
  /** The first finding for each key, and for each line that throws. */
  readonly findings: Map<string, Finding>;
  /** The way of each request that is not a case itself, such as `UPDATE pods/status`, by its content. */
  readonly variants: Map<string, string>;
  /** The custom resources whose definitions were needed, but are missing. */
  readonly unknownResources: Set<string>;
}

async function collect(
  factory: AnyFactory,
  cases: readonly ListedCase[],
  find: (trial: Trial, testCase: ListedCase) => Promise<Finding[]>,
): Promise<Search> {
  const findings = new Map<string, Finding>();
  const search: Search = { findings, variants: new Map(), unknownResources: new Set() };
  const runner = createTrialRunner(factory);
  try {
    for (const testCase of cases) {
      const trial = await runner.open(testCase);
      if (trial === undefined) continue;
      for (const finding of await find(observe({ ...trial, found: findings, intended: [] }, search), testCase)) {
        const isKnown = [...findings.values()].some(
          ({ key, place }) => key === finding.key || (place !== undefined && place === finding.place),
        );
        if (!isKnown) findings.set(finding.key, { rights: `create ${testCase.request.resource.resource}`, ...finding });
      }
    }
  } finally {
    await runner.close();
  }
  return search;
}

/** Returns a trial that records in `search` what it has tried, and what it lacks. */
function observe(trial: Trial, { variants, unknownResources }: Search): Trial {
  const getContent = ({ operation, subResource, object, oldObject }: AdmissionRequest) =>
    JSON.stringify([operation, subResource, object, oldObject]);
  const { operation, subResource, object, oldObject, resource } = trial.request;
  const own = getContent(vary(trial.request, { operation, subResource, object, oldObject }));
  const record = (request: AdmissionRequest) => {
    const content = getContent(request);
    const path = [request.resource.resource, request.subResource].filter(Boolean).join("/");
    if (content !== own) variants.set(content, `${request.operation} ${path}`);
    return request;
  };
  return {
    ...trial,
    send: (request, stored) => trial.send(record(request), stored),
    sendToMutators: (request) => trial.sendToMutators(record(request)),
    async findDefinition() {
      const definition = await trial.findDefinition();
      if (definition === undefined && isCustomGroup(resource.group)) {
        unknownResources.add(`${resource.resource}.${resource.group}`);
      }
      return definition;
    },
  };
}

/** Prints the notes, and returns the message of the failure, if there is one. */
function report(
  headline: string,
  findings: ReadonlyMap<string, Finding>,
  accepted: ReadonlyMap<string, unknown>,
): string | undefined {
  const unaccepted = [...findings.values()].filter(({ key }) => !accepted.has(key));
  const { open = [], notes = [] } = Object.groupBy(unaccepted, ({ isNote }) => (isNote ? "notes" : "open"));
  for (const note of notes) console.warn(`Note, which does not fail the test: ${headline}\n${format(note)}`);
  const mistakes = [...accepted].flatMap(([key, reason]) => {
    const entry = `acceptedBypasses[${JSON.stringify(key)}]`;
    if (!findings.has(key)) {
      const known = [...findings.keys()].map((other) => JSON.stringify(other)).join(", ");
      return [`${entry} matches no finding. ${known ? `Remove it, or use one of these keys: ${known}` : "Remove it"}`];
    }
    const hasReason = typeof reason === "string" && /\p{L}/u.test(reason) && reason !== PLACEHOLDER;
    return hasReason ? [] : [`${entry} has no reason. Write why this is intended`];
  });
  const paragraphs = [...(open.length > 0 ? [`${headline}\n${open.map(format).join("\n\n")}`] : []), ...mistakes];
  return paragraphs.length > 0 ? paragraphs.join("\n\n") : undefined;
}

const PLACEHOLDER = "<your reason>";

function format({ key, story, commands, rights, advice }: Finding): string {
  const lines = [
    `${story}:`,
    ...commands.map((command) => `  ${command}`),
    `This needs the right to ${rights}.`,
    ...advice.flatMap((text) => text.split("\n")),
    `If this is intended, add to the suite: acceptedBypasses: { ${JSON.stringify(key)}: "${PLACEHOLDER}" }`,
  ];
  return lines.map((line) => `  ${line}`).join("\n");
}
