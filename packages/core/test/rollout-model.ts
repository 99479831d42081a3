// A model of rollouts: random pairs of configurations, an API server that calls the old webhooks, and real reviewers.
import * as fc from "fast-check";
import { createRecord } from "../src/features/rollout/record.ts";
import { createCallHandlers } from "../src/features/rollout/review-call.ts";
import { definePlugin, type Plugin } from "../src/plugin/define-plugin.ts";
import { ALLOWED } from "../src/review/outcome.ts";
import type { ReviewHandler } from "../src/review/reviewer.ts";
import { createReviewers } from "../src/review/reviewer.ts";
import { createPipeline } from "../src/server/pipeline.ts";
import type { WebhookEndpoint } from "../src/webhook/endpoint.ts";
import { podRequest } from "./reviews.ts";

/** A request for a widget, in a namespace with the label `team`. Only a match condition can see `isUrgent`. */
export interface Request {
  readonly namespace: string;
  readonly team: string | undefined;
  readonly isUrgent: boolean;
  readonly version: string;
}

export const requests: Request[] = ["a", "b", undefined].flatMap((team) =>
  [true, false].flatMap((isUrgent) =>
    ["shop", "blog"].flatMap((namespace) => ["v1", "v2"].map((version) => ({ namespace, team, isUrgent, version }))),
  ),
);

const byLabel =
  (key: string) =>
  (operator: string, ...values: string[]) => ({ namespaceSelector: { matchExpressions: [{ key, operator, values }] } });
const [byTeam, byName] = [byLabel("team"), byLabel("kubernetes.io/metadata.name")];
const when = (expression: string) => ({ matchConditions: [{ name: "condition", expression }] });

const SELECTORS = {
  all: [{}, () => true],
  a: [byTeam("In", "a"), ({ team }) => team === "a"],
  b: [byTeam("In", "b"), ({ team }) => team === "b"],
  "a or b": [byTeam("In", "a", "b"), ({ team }) => team !== undefined],
  "not a": [byTeam("NotIn", "a"), ({ team }) => team !== "a"],
  shop: [byName("In", "shop"), ({ namespace }) => namespace === "shop"],
  "not shop": [byName("NotIn", "shop"), ({ namespace }) => namespace !== "shop"],
  urgent: [when("object.urgent"), ({ isUrgent }) => isUrgent],
  "not urgent": [when("!object.urgent"), ({ isUrgent }) => !isUrgent],
} satisfies Record<string, [object, (request: Request) => boolean]>;

const HOOKS = {
  mutator: { phase: "mutate", sideEffects: "None" },
  guard: { phase: "validate", sideEffects: "NoneOnDryRun" },
  validator: { phase: "validate", sideEffects: "None" },
} as const;

export interface Listing {
  plugin: keyof typeof HOOKS;
  options: number;
  /** The API version of each hook. */
  versions: string[];
  isEnforced: boolean;
}

export interface Webhook {
  name: string;
  selector: keyof typeof SELECTORS;
  listings: Listing[];
}

/** One execution of an enforced plugin's hook. */
export type Run = Pick<Listing, "plugin" | "options"> & { hook: number };

const anySelector = fc.constantFrom(...(Object.keys(SELECTORS) as Webhook["selector"][]));
const anyVersion = fc.constantFrom("v1", "v1", "v1", "v2", "*");
const anyListing = fc
  .record({
    plugin: fc.constantFrom(...(Object.keys(HOOKS) as Listing["plugin"][])),
    options: fc.nat(2),
    versions: fc.oneof({ arbitrary: fc.tuple(anyVersion), weight: 3 }, fc.tuple(anyVersion, anyVersion)),
    isEnforced: fc.constantFrom(true, true, true, true, false),
  })
  // A plugin has the same hooks wherever it has the same options.
  .map((listing) => {
    const hooks = listing.versions.reduce((code, version) => 4 * code + ["", "v1", "v2", "*"].indexOf(version), 0);
    return { ...listing, options: listing.options + 1_000 * hooks };
  });

interface Edit {
  readonly kind: keyof typeof EDITS;
  /** Positions of two webhooks and of a listing, modulo their number. */
  readonly at: readonly [number, number, number];
  readonly selector: Webhook["selector"];
  readonly listing: Listing;
}

type Targets = { all: Webhook[]; one: Webhook; other: Webhook; listing: Listing; name: string; options: number };

const without = <T>(items: T[], item: T): T[] => items.splice(items.indexOf(item), 1);

const EDITS = {
  "change the options": ({ listing, options }) => (listing.options = options),
  "change the selector": ({ one }, { selector }) => (one.selector = selector),
  "change the version": ({ listing }, edit) => listing.versions.splice(-1, 1, ...edit.listing.versions.slice(-1)),
  "change the enforcement": ({ listing }) => (listing.isEnforced = !listing.isEnforced),
  "add a listing": ({ one, options }, { listing }) => one.listings.push({ ...listing, options }),
  "copy a listing": ({ other, listing }) => other.listings.push({ ...listing }),
  "remove a listing": ({ one, listing }) => without(one.listings, listing),
  "move a listing": ({ one, other, listing }) => other.listings.push(...without(one.listings, listing)),
  "move a listing to a new webhook": ({ all, one, listing, name }, { selector }) =>
    all.push({ name, selector, listings: without(one.listings, listing) }),
  "change all options": ({ all, options }) => {
    for (const listing of all.flatMap(({ listings }) => listings)) listing.options += 10 * options;
  },
  "reorder the listings": ({ one }) => one.listings.reverse(),
  "change the options and the selector": ({ one, listing, options }, { selector }) => {
    listing.options = options;
    one.selector = selector;
  },
  "widen a webhook in place of another": ({ all, one, other }) => {
    other.selector = "all";
    if (one !== other) without(all, one);
  },
  "remove a webhook": ({ all, one }) => without(all, one),
  "rename a webhook": ({ one, name }) => (one.name = name),
  "swap two names": ({ one, other }) => ([one.name, other.name] = [other.name, one.name]),
  "swap two selectors": ({ one, other }) => ([one.selector, other.selector] = [other.selector, one.selector]),
} satisfies Record<string, (targets: Targets, edit: Pick<Edit, "selector" | "listing">) => unknown>;

export interface Rollout {
  readonly from: readonly Webhook[];
  readonly to: readonly Webhook[];
  readonly edits: readonly string[];
}

export const anyRollout: fc.Arbitrary<Rollout> = fc
  .record({
    webhooks: fc.array(
      fc.record({ selector: anySelector, listings: fc.array(anyListing, { minLength: 1, maxLength: 3 }) }),
      {
        minLength: 1,
        maxLength: 3,
      },
    ),
    edits: fc.array(
      fc.record({
        kind: fc.constantFrom(...(Object.keys(EDITS) as Edit["kind"][])),
        at: fc.tuple(fc.nat(2), fc.nat(2), fc.nat(2)),
        selector: anySelector,
        listing: anyListing,
      }),
      { minLength: 1, maxLength: 3 },
    ),
    isRollback: fc.boolean(),
  })
  .map(({ webhooks, edits, isRollback }) => {
    const first = toValid(webhooks.map((webhook, index) => ({ ...webhook, name: `old-${index}` })));
    const second = edits.reduce(applyEdit, first);
    const [from, to] = isRollback ? [second, first] : [first, second];
    return { from, to, edits: edits.map(({ kind }) => kind) };
  })
  .filter(({ from, to }) => from.length > 0 && to.length > 0);

function applyEdit(before: Webhook[], edit: Edit, index: number): Webhook[] {
  const all = structuredClone(before);
  const pick = <T>(items: T[], position: number) => items[position % items.length] as T;
  const [one, other] = [pick(all, edit.at[0]), pick(all, edit.at[1])];
  if (one === undefined) return all;
  const targets = {
    all,
    one,
    other,
    listing: pick(one.listings, edit.at[2]),
    name: `new-${index}`,
    options: 10 + index,
  };
  (EDITS[edit.kind] as (targets: Targets, edit: Edit) => unknown)(targets, edit);
  return toValid(all);
}

/** A webhook needs a plugin, and can't list one twice. */
function toValid(webhooks: Webhook[]): Webhook[] {
  const isFirst = (listing: Listing, index: number, all: Listing[]) =>
    all.findIndex(({ plugin }) => plugin === listing.plugin) === index;
  return webhooks
    .map((webhook) => ({ ...webhook, listings: webhook.listings.filter(isFirst) }))
    .filter(({ listings }) => listings.length > 0);
}

export function selects(selector: Webhook["selector"], request: Request): boolean {
  return SELECTORS[selector][1](request);
}

/** Returns what a configuration enforces for a request, according to its text. */
export function listEnforced(webhooks: readonly Webhook[], request: Request): Run[] {
  return webhooks
    .filter(({ selector }) => selects(selector, request))
    .flatMap(({ listings }) => listings.filter(({ isEnforced }) => isEnforced))
    .flatMap(({ plugin, options, versions }) => versions.map((_, hook) => ({ plugin, options, hook })));
}

/** The runs of the current review. */
let runs: Run[] = [];

const CONFIG = {
  type: "object",
  additionalProperties: false,
  properties: { options: { type: "integer" }, isEnforced: { type: "boolean" } },
};

const factories = new Map<string, (config: object) => Plugin>();

function createPlugin({ plugin: name, options, versions, isEnforced }: Listing): Plugin {
  const { phase, sideEffects } = HOOKS[name];
  const hooks = versions.map((version, hook) => ({
    on: { [`example.com/${version}/widgets`]: ["CREATE"] },
    sideEffects,
    handle(_: unknown, { config }: { config: Listing }) {
      if (config.isEnforced) runs.push({ plugin: name, options: config.options, hook });
    },
  }));
  const key = `${name} ${versions.join()}`;
  if (!factories.has(key)) factories.set(key, definePlugin({ name, config: CONFIG, [phase]: hooks } as never));
  return factories.get(key)?.({ options, isEnforced }) as Plugin;
}

async function start(webhooks: readonly Webhook[]) {
  const entries = webhooks.map(({ name, selector, listings }) => {
    const plugins = listings.map((listing) => ({
      plugin: createPlugin(listing),
      enforcement: listing.isEnforced ? "enforce" : "warn",
    }));
    return [`${name}.example.com`, { ...SELECTORS[selector][0], plugins }];
  });
  const pipeline = await createPipeline({ webhooks: Object.fromEntries(entries) });
  return { ...pipeline, reviewers: createReviewers(pipeline.webhooks, {}, /* failOnVersionMismatch */ true) };
}

/** What happened to a request. If it has failed, nothing is stored. */
export interface Result {
  readonly runs: readonly Run[];
  readonly hasFailed: boolean;
}

/** Returns the results of each request, for every way to distribute its calls between an old and a new replica. */
export async function rollOut({ from, to }: Rollout, newSecret = "secret"): Promise<Map<Request, Result[]>> {
  const [old, next] = [await start(from), await start(to)];
  const version = { ...next, secret: newSecret, getRemovedHandler: () => async () => ALLOWED };
  const handlers = new Map(
    (["mutate", "validate"] as const).flatMap((phase) => [
      ...createCallHandlers(createRecord(old.webhooks, phase, "secret"), version),
    ]),
  );
  const resultsByRequest = new Map<Request, Result[]>();
  const selectsByName = [...from, ...to].some(({ selector }) => selector.includes("shop"));
  for (const request of requests.filter(({ namespace }) => selectsByName || namespace === "shop")) {
    let results: Result[] = [{ runs: [], hasFailed: false }];
    for (const [path, { endpoint, review }] of old.reviewers) {
      const { selector } = from.find(({ name }) => endpoint.name.endsWith(`${name}.example.com`)) as Webhook;
      if (!selects(selector, request)) continue;
      const answers = [await call(review, endpoint, request), await call(handlers.get(path), endpoint, request)];
      results = results.flatMap((sofar) =>
        answers.map((answer) => ({
          runs: [...sofar.runs, ...answer.runs],
          hasFailed: sofar.hasFailed || answer.hasFailed,
        })),
      );
    }
    resultsByRequest.set(request, results);
  }
  await Promise.all([old.close(), next.close()]);
  return resultsByRequest;
}

async function call(review: ReviewHandler | undefined, { rules }: WebhookEndpoint, request: Request): Promise<Result> {
  const versions = rules.flatMap(({ apiVersions }) => apiVersions);
  // The API server converts a request only if no rule selects its own version.
  const version = versions.includes("*") || versions.includes(request.version) ? request.version : (versions[0] ?? "");
  const resource = { group: "example.com", version, resource: "widgets" };
  const requestResource = { ...resource, version: request.version };
  runs = [];
  const outcome = await review?.(podRequest({ resource, requestResource, namespace: request.namespace }));
  return { runs, hasFailed: outcome?.kind !== "allow" };
}
