import { type AdmissionRequest, createWebhooks, definePlugin, type Plugin } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { z } from "zod";
import type { RecordedReview } from "../protocol/recorded-review.ts";
import { recordReviews } from "./record-reviews.ts";

const PATH = "/validate/objects.example.com";

/** Returns a request that creates an object. */
function creates(kind: string, resource: string, object: object): AdmissionRequest {
  const group = { group: "", version: "v1" };
  const metadata = { name: "one", namespace: "team-a" };
  return {
    uid: `uid-of-${kind}`,
    kind: { ...group, kind },
    resource: { ...group, resource },
    name: "one",
    namespace: "team-a",
    operation: "CREATE",
    userInfo: { username: "jane" },
    object: { apiVersion: "v1", kind, metadata, ...object },
    oldObject: null,
  };
}

const STORED_SECRET = {
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name: "db", namespace: "default" },
  data: { url: "aHVudGVyMg==" },
};

const chatty = definePlugin({
  name: "chatty",
  validate: {
    on: { "v1/pods": ["CREATE", "UPDATE"], "v1/secrets": ["CREATE", "UPDATE"] },
    async handle({ object }, { deny, log, warn }) {
      log.info({ got: object }, "a review");
      const all = JSON.stringify(object);
      warn(`it is ${all}`);
      deny(`no: ${Buffer.from("aHVudGVyMg==", "base64").toString()}`, { field: "data" });
    },
  },
});

async function record(
  requests: AdmissionRequest | AdmissionRequest[],
  plugin: Plugin = chatty(),
  path = PATH,
): Promise<RecordedReview[]> {
  const reviews: RecordedReview[] = [];
  const options = {
    webhooks: { "objects.example.com": { plugins: [plugin] } },
    log: "silent" as const,
    cluster: () => createFakeCluster({ objects: [STORED_SECRET] }),
  };
  const webhooks = await createWebhooks(recordReviews(options, (review) => reviews.push(review)));
  for (const request of [requests].flat()) await webhooks.review(path, request);
  await webhooks.close();
  return reviews;
}

describe("recordReviews(options, record)", () => {
  it("records the input of a Standard Schema, which a test case can use", async () => {
    const plugin = definePlugin({
      name: "sets",
      config: z.object({ names: z.array(z.string()).transform((names) => new Set(names)) }),
      validate: { on: { "v1/configmaps": ["CREATE"] }, handle() {} },
    });
    const request = creates("ConfigMap", "configmaps", {});
    const [review] = await record(request, plugin({ names: ["a"] }));
    expect(review?.plugins[0]?.config).to.deep.equal({ names: ["a"] });
  });

  it("records the input of a Standard Schema for a hook with its own registered webhook", async () => {
    const plugin = definePlugin({
      name: "sets",
      config: z.object({ names: z.array(z.string()).transform((names) => new Set(names)) }),
      validate: [
        { on: { "example.com/v2/widgets": ["CREATE"] }, handle() {} },
        { on: { "example.com/v1/widgets": ["CREATE"] }, handle() {} },
      ],
    });
    const resource = { group: "example.com", version: "v1", resource: "widgets" };
    const request = { ...creates("Widget", "widgets", {}), resource };
    const [review] = await record(request, plugin({ names: ["a"] }), "/validate/sets-2.objects.example.com");
    expect(review?.plugins[0]?.config).to.deep.equal({ names: ["a"] });
  });

  it("records the request, the result, and what each plugin did", async () => {
    const [review] = await record(creates("Pod", "pods", { spec: { containers: [] } }));
    expect(review).to.deep.include({ path: PATH, result: "denied", timeoutMs: 10_000, patch: [] });
    expect(review?.request).to.have.nested.property("object.metadata.name", "one");
    expect(review?.findings[0]).to.deep.equal({
      plugin: "chatty",
      kind: "denial",
      message: "no: hunter2",
      field: "data",
    });
    const [plugin] = review?.plugins ?? [];
    expect(plugin?.name).to.equal("chatty");
    expect(plugin?.milliseconds).to.be.within(0, review?.milliseconds ?? 0);
    expect(plugin?.log[0]).to.include({ level: "info", message: "a review" });
  });

  it("removes secrets from objects, messages and log lines of plugins", async () => {
    const secret = creates("Secret", "secrets", { data: { password: "aHVudGVyMg==" } });
    const env = [{ name: "PASSWORD", value: "open-sesame" }];
    const annotations = { "kubectl.kubernetes.io/last-applied-configuration": "open-sesame" };
    const pod = creates("Pod", "pods", {
      metadata: { name: "one", annotations, managedFields: [{ manager: "kubectl" }] },
      spec: { containers: [{ name: "app", image: "app", env, args: ["--key=open-sesame"] }] },
    });
    const [ofSecret, ofPod] = [JSON.stringify(await record(secret)), JSON.stringify((await record(pod))[0]?.request)];
    for (const hidden of ["aHVudGVyMg", "hunter2"]) expect(ofSecret).not.to.include(hidden);
    for (const hidden of ["open-sesame", "managedFields"]) expect(ofPod).not.to.include(hidden);
    expect(ofPod).to.include('"name":"PASSWORD","value":"(removed)"');
  });

  it("removes a command's variables from all that a plugin repeats, and keeps fields that equal one", async () => {
    const repeats = definePlugin({
      name: "repeats",
      mutate: {
        on: { "v1/pods": ["CREATE"] },
        handle({ object }, { audit, log, warn }) {
          const command = object.spec.containers?.[0]?.command ?? [];
          const text = command.join(" ");
          log.info({ command }, text);
          audit("command", text);
          warn(text);
          object.metadata.annotations = { copy: command[1]?.split("=")[1] ?? "" };
        },
      },
    });
    const toSpec = (password: string, policy: string) => ({
      containers: [{ command: ["env", `DB_PW=${password}`, `PULL=${policy}`, "app"] }],
      restartPolicy: "Always",
    });
    const pod = creates("Pod", "pods", { spec: toSpec("hunter2", "Always") });
    const [review] = await record(pod, repeats(), "/mutate/objects.example.com");
    expect(review?.request.object?.["spec"]).to.deep.equal(toSpec("(removed)", "(removed)"));
    expect(review?.findings[0]?.message).to.equal("env DB_PW=(removed) PULL=(removed) app");
    expect(JSON.stringify(review)).not.to.match(/hunter2|=Always/);
  });

  it("marks the hidden values that an update changes, also after they have moved", async () => {
    const update = async (kind: string, resource: string, before: object, after: object) => {
      const { object: oldObject } = creates(kind, resource, before);
      const [review] = await record({ ...creates(kind, resource, after), operation: "UPDATE", oldObject });
      expect(JSON.stringify(review)).not.to.match(/first\d|second\d|b25lb25l|dHdvdHdv/);
      expect(JSON.stringify(review?.request.oldObject)).not.to.include("(changed)");
      return review?.request.object;
    };
    const secret = await update(
      "Secret",
      "secrets",
      { data: { a: "b25lb25l", b: "b25lb25l" } },
      { data: { a: "b25lb25l", b: "dHdvdHdv" } },
    );
    expect(secret?.["data"]).to.deep.equal({ a: "(removed)", b: "(changed)" });

    const toSpec = (values: Record<string, string>, password: string) => ({
      env: Object.entries(values).map(([name, value]) => ({ name, value })),
      extraEnv: values,
      args: [...Object.keys(values), `--password=${password}`],
    });
    const before = toSpec({ A: "first1", B: "first2" }, "first3");
    const pod = await update(
      "Pod",
      "pods",
      { spec: before },
      { spec: toSpec({ C: "second1", A: "first1", B: "second2" }, "second3") },
    );
    expect(pod?.["spec"]).to.deep.equal(toSpec({ C: "(removed)", A: "(removed)", B: "(changed)" }, "(changed)"));
  });

  it("marks a hidden value that a mutator replaces, but not one that it moves", async () => {
    const edits = definePlugin({
      name: "edits",
      mutate: {
        on: { "v1/pods": ["CREATE"] },
        handle({ object: { spec } }, { warn }) {
          spec.containers?.[0]?.env?.splice(0, 1, { name: "A", value: "second1" });
          spec.containers?.[1]?.env?.unshift({ name: "B", value: "second2" });
          warn("set second1");
        },
      },
    });
    const container = { env: [{ name: "A", value: "first1" }] };
    const pod = creates("Pod", "pods", { spec: { containers: [container, structuredClone(container)] } });
    const [review] = await record(pod, edits(), "/mutate/objects.example.com");
    expect(review?.patch).to.deep.include.members([
      { op: "replace", path: "/spec/containers/0/env/0/value", value: "(mutated)" },
      { op: "replace", path: "/spec/containers/1/env/0/value", value: "(removed)" },
    ]);
    expect(JSON.stringify(review)).not.to.match(/first\d|second\d/);
  });

  it("keeps keys, field paths and the request's attributes that contain a variable's value", async () => {
    const message = "spec.securityContext and serviceAccountName need the label app.kubernetes.io/name";
    const field = "spec.securityContext.sysctls[app.kubernetes.io/name]";
    const denies = definePlugin({
      name: "security",
      validate: { on: { "v1/services": ["CREATE"] }, handle: (_request, { deny }) => deny(message, { field }) },
    });
    const metadata = { name: "one", labels: { "app.kubernetes.io/name": "web" } };
    const spec = { serviceAccountName: "a", securityContext: {}, topologyKey: "kubernetes.io/hostname" };
    const values = ["kubernetes", "service", "security", "services", "denial", "securityContext", "system"];
    const env = values.map((value) => ({ name: "A", value }));
    const userInfo = { username: "jane", groups: ["system:serviceaccounts"] };
    const request = { ...creates("Service", "services", { metadata, spec, env }), userInfo };
    const [review] = await record(request, denies());
    const hiddenEnv = values.map(() => ({ name: "A", value: "(removed)" }));
    expect(review?.request).to.deep.equal({ ...request, object: { ...request.object, env: hiddenEnv } });
    expect(review?.findings).to.deep.equal([{ plugin: "security", kind: "denial", message, field }]);
  });

  it("removes what a plugin keeps of a Secret, in any form", async () => {
    const forms: { keep: (text: string) => unknown; isInWarning: boolean }[] = [
      { keep: (text) => text, isInWarning: true },
      { keep: (text) => ({ kind: "Login", name: [atob(text)] }), isInWarning: true },
      { keep: (text) => ({ [text]: 1 }), isInWarning: false },
    ];
    for (const { keep, isInWarning } of forms) {
      const reader = definePlugin({
        name: "reader",
        reads: { "v1/secrets": ({ data }) => keep(data?.["url"] ?? "") },
        validate: {
          on: { "v1/pods": ["CREATE"] },
          async handle(_request, { cluster, warn }) {
            await cluster.get("v1/secrets", "db", { namespace: "default" });
            const all = await cluster.list("v1/secrets");
            if (isInWarning) warn(JSON.stringify(all));
          },
        },
      });
      const [review] = await record(creates("Pod", "pods", {}), reader());
      expect(review?.plugins[0]?.reads.map(({ result }) => result)).to.deep.equal(["(removed)", ["(removed)"]]);
      expect(JSON.stringify(review)).not.to.match(/aHVudGVyMg|hunter2/);
    }
  });

  it("removes the data of a whole Secret from a message, but not its kind and its namespace", async () => {
    const reader = definePlugin({
      name: "reader",
      reads: { "v1/secrets": { cache: false } },
      validate: {
        on: { "v1/pods": ["CREATE"] },
        async handle(_request, { cluster, deny }) {
          const secret = await cluster.get("v1/secrets", "db", { namespace: "default" });
          deny(`the Secret in default has ${secret?.data?.["url"]}`);
        },
      },
    });
    const [review] = await record(creates("Pod", "pods", {}), reader());
    expect(review?.findings[0]?.message).to.equal("the Secret in default has (removed)");
  });

  it("records the object that a mutator has logged", async () => {
    const logs = definePlugin({
      name: "logs",
      mutate: {
        on: { "v1/pods": ["CREATE"] },
        handle({ object }, { log }) {
          log.info({ object, error: new TypeError("a") }, "before");
          object.metadata.labels = { a: "b" };
        },
      },
    });
    const path = "/mutate/objects.example.com";
    const [review] = await record(creates("Pod", "pods", {}), logs(), path);
    expect(review?.plugins[0]?.log[0]?.fields).to.deep.equal({
      object: review?.request.object,
      error: "TypeError: a",
    });
  });

  it("records only the message of a logged error, even if it has toJSON", async () => {
    // Like the errors of axios, which have the whole request.
    const config = { headers: { Cookie: "session=1234" } };
    const error = Object.assign(new Error("status code 403"), { config, toJSON: () => ({ config }) });
    const logs = definePlugin({
      name: "logs",
      validate: {
        on: { "v1/pods": ["CREATE"] },
        handle(_request, { log }) {
          log.error({ err: error }, "in a field");
          log.error(error, "as the first argument");
        },
      },
    });
    const [review] = await record(creates("Pod", "pods", {}), logs());
    const fields = { err: "Error: status code 403" };
    expect(review?.plugins[0]?.log.map((line) => line.fields)).to.deep.equal([fields, fields]);
  });

  it("records a review whose plugin logged a circular object", async () => {
    const loop: { self?: object } = {};
    loop.self = loop;
    const logs = definePlugin({
      name: "logs",
      validate: {
        on: { "v1/pods": ["CREATE"] },
        handle(_request, { log }) {
          log.info({ loop }, "a loop");
        },
      },
    });
    const [review] = await record(creates("Pod", "pods", {}), logs());
    expect(review).to.include({ result: "allowed", shortenedFor: "complexity" });
  });

  it("records the messages, but not the objects, of a very large review", async () => {
    const data = Object.fromEntries(Array.from({ length: 1_000 }, (_, index) => [`key-${index}`, "x".repeat(1_000)]));
    const [review] = await record(creates("Pod", "pods", { data }));
    expect(review?.shortenedFor).to.equal("size");
    expect(review?.findings[0]?.message).to.equal("no: hunter2");
    expect(JSON.stringify(review).length).to.be.below(100_000);
  });

  it("keeps a shortened review small, whichever of its fields is large", async () => {
    const text = "x".repeat(1_000_000);
    const base = creates("Pod", "pods", { apiVersion: text, kind: [text], metadata: { name: { text } } });
    const kind = { group: text, version: "v1", kind: "Pod", text };
    const [review] = await record({
      ...base,
      name: text,
      subResource: text,
      kind,
      resource: { ...base.resource, text },
    } as never);
    expect(review?.shortenedFor).to.equal("complexity");
    expect(JSON.stringify(review).length).to.be.below(20_000);
  });

  it("does not change the result of a review that cannot be recorded", async () => {
    const options = recordReviews(
      { webhooks: { "objects.example.com": { plugins: [chatty()] } }, log: "silent" as const },
      () => {
        throw new Error("the disk is full");
      },
    );
    const webhooks = await createWebhooks(options);
    expect((await webhooks.review(PATH, creates("Pod", "pods", {}))).kind).to.equal("deny");
    await webhooks.close();
  });
});
