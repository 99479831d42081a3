import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { isDeepStrictEqual } from "node:util";
import type { AdmissionObject, AdmissionRequest, KubernetesObject } from "@gatewright/core";
import { createRequest, getAttributes, matchesRule } from "@gatewright/core/k8s";
import { ALLOWED, type Reviewer } from "@gatewright/core/review";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import * as fc from "fast-check";
import { after, before, describe, it } from "mocha";
import { altNames, build } from "../../../core/test/build-certificate.ts";
import {
  createObject,
  definitions,
  type GeneratedRequest,
  generatedRequest,
  getCollectionPath,
  listStored,
  namespaces,
  types,
} from "../../test/generated-requests.ts";
import {
  type Behavior,
  getPatch,
  isDenied,
  mutatingWebhook,
  validatingWebhook,
} from "../../test/generated-webhooks.ts";
import { applyDefaults } from "../defaults/defaults.ts";
import { getPhase, parseWebhooks } from "../match/interceptors.ts";
import { indexClusterObjects } from "../objects/cluster-objects.ts";
import { asAdmissionObject } from "../objects/source-object.ts";
import { createAdmissionChain } from "./admission-chain.ts";

const SEED = Number(process.env["SIMULATOR_SEED"] ?? 49);
const ROUNDS = 80;
const REQUESTS_PER_USER = 10;
/** The users send their requests in parallel. So the webhook server tells the requests apart by their user. */
const USERS = { admin: ["system:masters"], alice: ["developers"], bob: [] };
/** Not in the order of their names, which decides the order of the calls. */
const CONFIGURATIONS = ["mutating-b", "validating", "mutating-10", "mutating-9"];
const REGISTRATION = "/apis/admissionregistration.k8s.io/v1";

const isMutating = (name: string) => name.includes("mutating");
const objects = indexClusterObjects({
  objects: [...namespaces, ...definitions].map((object) => ({ object })),
  complete: true,
});

const generatedRound = fc.record({
  webhooks: fc.tuple(
    ...CONFIGURATIONS.map((name) =>
      fc.array(isMutating(name) ? mutatingWebhook : validatingWebhook, { minLength: 1, maxLength: 3 }),
    ),
  ),
  requests: fc.array(generatedRequest, { minLength: 3 * REQUESTS_PER_USER, maxLength: 3 * REQUESTS_PER_USER }),
});
type Round = typeof generatedRound extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns the fields of an object that the generated webhooks can change, directly or by defaults. */
function summarizeObject(object: AdmissionObject | null) {
  const { apiVersion, metadata, spec } = object ?? {};
  const { replicas, containers: all = [] } = (spec ?? {}) as { replicas?: number; containers?: object[] };
  const containers: unknown = JSON.parse(JSON.stringify(all).replaceAll(/kube-api-access-\w{5}/g, "kube-api-access"));
  // The API server labels a Namespace with a generated name at a later time.
  const { "kubernetes.io/metadata.name": _, ...labels } = metadata?.labels ?? {};
  return object && { apiVersion, labels, trace: metadata?.annotations?.["trace"], replicas, containers };
}

/** Returns the fields of a call that must be equal. */
function summarizeCall(webhook: string, request: AdmissionRequest) {
  const { uid: _, userInfo, object, oldObject, options, ...fields } = request;
  const text = JSON.stringify({
    webhook,
    ...fields,
    user: userInfo.username,
    options: options?.kind,
    object: summarizeObject(object),
    oldObject: summarizeObject(oldObject),
  });
  return JSON.parse(text.replaceAll(/generated-\w{5}/g, "generated-xxxxx")) as { webhook: string; resource: object };
}
type Call = ReturnType<typeof summarizeCall>;

/** Validating webhooks run in parallel, and the API server repeats their calls in some deletions. */
function sortCalls(calls: readonly Call[]): Call[] {
  const validating = new Map(calls.filter(({ webhook }) => !isMutating(webhook)).map((call) => [call.webhook, call]));
  return [
    ...calls.filter(({ webhook }) => isMutating(webhook)),
    ...[...validating.values()].toSorted((a, b) => a.webhook.localeCompare(b.webhook)),
  ];
}

const getBehavior = (webhook: string) => webhook.split(".")[0] as Behavior;

function createReviewer(name: string, phase: string): Reviewer {
  const behavior = getBehavior(name);
  return {
    endpoint: { name, phase, plugins: [name] } as unknown as Reviewer["endpoint"],
    select: () => [{ name, enforcement: "enforce" }],
    async review(request) {
      if (behavior === "fail") return { ...ALLOWED, kind: "error" };
      return isDenied(behavior, request)
        ? { ...ALLOWED, kind: "deny" }
        : { ...ALLOWED, patch: getPatch(name, behavior, request) };
    },
  };
}

describe("the admission chain, compared with a real API server", () => {
  const { pem: cert, key } = build({ extensions: [altNames("127.0.0.1")] });
  /** The calls for the current request of each user. */
  const received = new Map<string | undefined, Call[]>();
  const server = createServer({ cert, key: key.export({ type: "pkcs8", format: "pem" }) }, (incoming, outgoing) => {
    void json(incoming).then((body) => {
      const { request, ...envelope } = body as { request: AdmissionRequest };
      const webhook = /[\w.-]+/.exec(incoming.url ?? "")?.[0] ?? "";
      received.get(request.userInfo.username)?.push(summarizeCall(webhook, request));
      // Secrets are only the probes of `register`, which must reach all marker webhooks.
      const behavior = request.resource.resource === "secrets" ? "allow" : getBehavior(webhook);
      if (behavior === "fail") return outgoing.writeHead(500).end();
      const patch = getPatch(webhook, behavior, request);
      const response = {
        uid: request.uid,
        allowed: !isDenied(behavior, request),
        ...(patch.length > 0 && { patchType: "JSONPatch", patch: btoa(JSON.stringify(patch)) }),
      };
      return outgoing.setHeader("content-type", "application/json").end(JSON.stringify({ ...envelope, response }));
    });
  });
  let plane: ControlPlane;
  /** The objects of the cluster, by their URL path. All generated requests are dry runs. */
  const stored = new Map<string, KubernetesObject>();

  async function apply(path: string, object: KubernetesObject) {
    const { status, text } = await plane.request(`${path}/${object.metadata?.name}?fieldManager=test&force=true`, {
      method: "PATCH",
      contentType: "application/apply-patch+yaml",
      body: object,
    });
    expect(status, text).to.be.below(300);
    return true;
  }

  before(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { admin: _, ...users } = USERS;
    // Pods need their ServiceAccount. Other controllers would change the stored objects.
    const controllerManagerArgs = ["--controllers=serviceaccount-controller"];
    plane = await startControlPlane({ controllerManager: true, controllerManagerArgs, users, log: () => {} });
    const rbac = "rbac.authorization.k8s.io";
    const metadata = { name: "generated" };
    const apiGroups = ["", "apps", "autoscaling", "events.k8s.io", "example.com"];
    await apply(`/apis/${rbac}/v1/clusterroles`, {
      apiVersion: `${rbac}/v1`,
      kind: "ClusterRole",
      metadata,
      rules: [{ apiGroups, resources: ["*"], verbs: ["*"] }],
    } as KubernetesObject);
    await apply(`/apis/${rbac}/v1/clusterrolebindings`, {
      apiVersion: `${rbac}/v1`,
      kind: "ClusterRoleBinding",
      metadata,
      roleRef: { apiGroup: rbac, kind: "ClusterRole", ...metadata },
      subjects: Object.keys(users).map((name) => ({ apiGroup: rbac, kind: "User", name })),
    } as KubernetesObject);
    for (const object of namespaces) await apply("/api/v1/namespaces", object);
    for (const object of definitions) await apply("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", object);
    await waitUntil(async () => (await plane.request("/apis/example.com/v2/gadgets")).status === 200, { what: "CRDs" });
    for (const {
      metadata: { name },
    } of namespaces) {
      const path = `/api/v1/namespaces/${name}/serviceaccounts/default`;
      await waitUntil(async () => (await plane.request(path)).status === 200, { what: path });
    }
    for (const type of types) {
      for (const place of listStored(type)) {
        const path = getCollectionPath(type, place.namespace);
        // The object exists already if its resource has another version.
        await plane.request(path, { body: createObject(type, place) });
        for (const suffix of type.subresources.includes("scale") ? ["", "/scale"] : [""]) {
          const { status, body, text } = await plane.request(`${path}/${place.name}${suffix}`);
          expect(status, text).to.equal(200);
          stored.set(`${path}/${place.name}${suffix}`, body);
        }
      }
    }
  });

  after(async () => {
    await plane?.stop();
    server.close();
    server.closeAllConnections();
  });

  /** Replaces the webhook configurations, and waits until the API server uses all of them. */
  async function register(round: number, { webhooks }: Round) {
    const entry = (name: string, fields: object) => ({
      name,
      clientConfig: {
        url: `https://127.0.0.1:${(server.address() as AddressInfo).port}/${name}`,
        caBundle: btoa(cert),
      },
      sideEffects: "None",
      admissionReviewVersions: ["v1"],
      ...fields,
    });
    const markers = CONFIGURATIONS.map((name) => `allow.marker-${round}.${name}`);
    const secrets = { apiGroups: [""], apiVersions: ["v1"], resources: ["secrets"], operations: ["CREATE"] };
    const configurations = CONFIGURATIONS.map((name, index) => ({
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: `${isMutating(name) ? "Mutating" : "Validating"}WebhookConfiguration`,
      metadata: { name },
      webhooks: [
        entry(markers[index] as string, { rules: [secrets] }),
        ...(webhooks[index] ?? []).map(({ behavior, expressions, ...fields }, position) =>
          entry(`${behavior}.${round}-${position}.${name}`, {
            ...fields,
            // A failed condition must not reject the Secret that the markers wait for.
            matchConditions: [
              ...expressions,
              ...(expressions.length > 0 ? ['request.resource.resource != "secrets"'] : []),
            ].map((expression, number) => ({ name: `condition-${number}`, expression })),
          }),
        ),
      ],
    }));
    await Promise.all(configurations.map((object) => apply(`${REGISTRATION}/${object.kind.toLowerCase()}s`, object)));
    const probe = async () => {
      const calls: Call[] = [];
      received.set("admin", calls);
      await plane.request("/api/v1/namespaces/plain/secrets?dryRun=All", { body: { metadata: { name: "marker" } } });
      return markers.every((marker) => calls.some(({ webhook }) => webhook === marker));
    };
    await waitUntil(probe, { what: `the webhooks of round ${round}`, intervalMs: 5 });
    const parsed = parseWebhooks(configurations);
    const reviewers = parsed.map((webhook) => createReviewer(webhook.name, getPhase(webhook)));
    return { webhooks: parsed, chain: createAdmissionChain(configurations, reviewers) };
  }

  /** Returns a generated request as an HTTP request, and as the input of the simulator. */
  function prepare({ type, action, stored: place, labels, naming }: GeneratedRequest, user: keyof typeof USERS) {
    const { operation, subResource } = action;
    const { name, namespace } = place;
    const collection = getCollectionPath(type, namespace);
    const isNew = operation === "CREATE" && subResource === undefined;
    const path = isNew ? collection : [collection, name, subResource].filter(Boolean).join("/");
    const old = (stored.get(path) ?? stored.get(`${collection}/${name}`)) as KubernetesObject;
    const { labels: _, ...metadata } = old.metadata ?? {};
    const own = { ...(namespace && { namespace }), ...(labels && { labels }) };
    let object: KubernetesObject | null = old;
    if (isNew) object = createObject(type, { ...naming, ...own });
    else if (operation === "DELETE") object = null;
    else if (subResource === undefined) object = { ...old, metadata: { ...metadata, ...own } };
    else if (subResource === "eviction")
      object = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, ...own } };
    else if (subResource === "exec") object = { apiVersion: "v1", kind: "PodExecOptions" } as KubernetesObject;
    const request = createRequest({
      operation,
      resource: `${type.apiVersion}/${type.resource}`,
      subResource,
      ...(!isNew && { name, namespace }),
      object: object && applyDefaults(asAdmissionObject(object)),
      oldObject: operation === "UPDATE" || operation === "DELETE" ? old : null,
      userInfo: { username: user, groups: [...USERS[user], "system:authenticated"] },
      dryRun: operation !== "CONNECT",
    });
    const method = { CREATE: "POST", UPDATE: "PUT", DELETE: "DELETE", CONNECT: "POST" }[operation];
    const query = operation === "CONNECT" ? "command=sh&stdout=true" : "dryRun=All";
    const body = operation === "CONNECT" ? undefined : (object ?? undefined);
    return { request, send: () => plane.request(`${path}?${query}`, { method, body, user }) };
  }

  async function compare(
    { webhooks, chain }: Awaited<ReturnType<typeof register>>,
    generated: GeneratedRequest,
    user: keyof typeof USERS,
  ) {
    const { request, send } = prepare(generated, user);
    const calls: Call[] = [];
    received.set(user, calls);
    const { status, body, text } = await send();
    // The Pods have no node, so an admitted `exec` fails afterwards.
    const isAllowed = status < 300 || text.includes("does not have a host assigned");
    const hasObject = isAllowed && request.object?.metadata !== undefined && request.subResource !== "eviction";
    // As in a test, where only `apiVersion` changes, and as in `gatewright review`, which doesn't guess.
    const simulation = await chain(request, { objects, assumesSameFields: true, validates: true });
    const offline = await chain(request, { objects, unknown: ["missing-fields"] });
    const usesOwnVersion = (name: string) =>
      webhooks.some(
        (webhook) => webhook.name === name && webhook.rules.some((rule) => matchesRule(rule, getAttributes(request))),
      );
    const real = {
      calls: sortCalls(calls),
      isAllowed,
      isConditionError: text.includes("resulted in error"),
      isCertain: true,
      isRightOffline: true,
      object: hasObject && summarizeObject(body),
    };
    const simulated = {
      calls: sortCalls(simulation.calls.map((call) => summarizeCall(call.endpoint.name, call.request))),
      isAllowed: simulation.verdict === "allowed",
      isConditionError: simulation.rejection !== undefined,
      isCertain: simulation.unchecked.length === 0 && simulation.calls.every(({ uncertainty }) => !uncertainty),
      // The verdict is the cluster's, or it's unchecked because a webhook selects another version.
      isRightOffline:
        offline.verdict === "unchecked"
          ? offline.unchecked.some(({ reason, endpoint }) => reason === "conversion" && !usesOwnVersion(endpoint.name))
          : (offline.verdict === "allowed") === isAllowed,
      object: hasObject && summarizeObject(simulation.object),
    };
    const features = {
      pairs: true,
      called: calls.length > 0,
      notCalled: calls.length === 0,
      severalMutating: calls.filter(({ webhook }) => isMutating(webhook)).length > 1,
      reinvoked: simulation.calls.some(({ isReinvocation }) => isReinvocation),
      converted: calls.some(({ resource }) => !isDeepStrictEqual(resource, request.resource)),
      changed: hasObject && simulation.patch.length > 0,
      rejected: !isAllowed,
      discarded: simulation.discarded.length > 0,
      unchecked: offline.verdict === "unchecked",
      conditionError: real.isConditionError,
      ...Object.fromEntries(simulation.skipped.map(({ field }) => [field, true])),
      [request.operation]: calls.length > 0,
      subresource: calls.length > 0 && request.subResource !== undefined,
    };
    const label = `${request.operation} ${generated.type.apiVersion}/${generated.type.resource}/${request.subResource ?? ""}`;
    return { real, simulated, features, describe: () => `${label} by ${user}: ${status} ${text.slice(0, 300)}` };
  }

  it(`calls the same webhooks and returns the same object for ${ROUNDS * 3 * REQUESTS_PER_USER} generated pairs`, async () => {
    const counts: Record<string, number> = {};
    const differences: Awaited<ReturnType<typeof compare>>[] = [];
    const rounds = await fc.sample<Round>(generatedRound, { seed: SEED, numRuns: ROUNDS, plugins: [fc.unbiased()] });
    for (const [index, round] of rounds.entries()) {
      const registered = await register(index, round);
      const sendAll = async (user: keyof typeof USERS, position: number) => {
        for (const generated of round.requests.slice(position * REQUESTS_PER_USER).slice(0, REQUESTS_PER_USER)) {
          // Only the administrator may write webhook configurations.
          const isPermitted = user === "admin" || generated.type.kind !== "ValidatingWebhookConfiguration";
          const sent = isPermitted
            ? generated
            : (round.requests.find(({ type }) => type.isNamespaced) as GeneratedRequest);
          const result = await compare(registered, sent, user);
          if (!isDeepStrictEqual(result.simulated, result.real)) differences.push(result);
          for (const [name, has] of Object.entries(result.features)) counts[name] = (counts[name] ?? 0) + Number(has);
        }
      };
      await Promise.all((["admin", "alice", "bob"] as const).map(sendAll));
    }
    console.log(`      ${plane.version}, seed ${SEED}: ${JSON.stringify(counts)}`);
    const [first] = differences;
    expect(first?.simulated, `${differences.length} differences, first: ${first?.describe()}`).to.deep.equal(
      first?.real,
    );
    // Without these minimums, a generator that matches nothing would pass.
    const minimums = {
      pairs: 2_000,
      called: 1_500,
      notCalled: 100,
      severalMutating: 700,
      reinvoked: 200,
      converted: 100,
      changed: 400,
      rejected: 200,
      conditionError: 50,
      namespaceSelector: 400,
      objectSelector: 400,
      matchConditions: 400,
      CREATE: 400,
      UPDATE: 300,
      DELETE: 200,
      CONNECT: 5,
      subresource: 100,
      discarded: 20,
      unchecked: 10,
    };
    for (const [name, minimum] of Object.entries(minimums)) expect(counts[name], name).to.be.at.least(minimum);
  });
});
