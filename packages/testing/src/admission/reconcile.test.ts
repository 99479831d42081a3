import { mock } from "node:test";
import { definePlugin, type KubernetesObject } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { reconcile } from "./reconcile.ts";

const writes = {
  "v1/configmaps": ["create", "patch", "delete"],
  "v1/namespaces": ["patch", "create"],
} as const;

/** Creates a ConfigMap in each namespace that has the label, and deletes the ConfigMap in all others. */
const keeper = definePlugin({
  name: "keeper",
  reads: {
    "v1/namespaces": ({ metadata }) => ({ value: metadata.labels?.["kept"] }),
    "v1/configmaps": ({ data }) => ({ value: data?.["value"] }),
  },
  writes,
  reconcile: {
    resource: "v1/namespaces",
    watches: { "v1/configmaps": (changed) => ({ name: changed.namespace }) },
    async handle({ name, object }, { cluster }) {
      const desired = object?.value;
      const found = await cluster.get("v1/configmaps", "kept", { namespace: name });
      if (desired === undefined) {
        if (found !== undefined) await cluster.delete("v1/configmaps", "kept", { namespace: name });
      } else if (found?.value !== desired) {
        const metadata = { name: "kept", namespace: name };
        const data = { value: desired };
        await cluster.apply("v1/configmaps", {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata,
          data,
        });
      }
      return { requeueAfterSeconds: 3_600 };
    },
  },
});

const namespace = (name: string, labels = {}): KubernetesObject => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, labels },
});
const configMap = (of: string, value: string) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "kept", namespace: of },
  data: { value },
});

/** Returns a plugin that calls `handle` for each namespace. */
const handling = (handle: NonNullable<typeof keeper.definition.reconcile>["handle"]) =>
  definePlugin({
    name: "handling",
    reads: { "v1/namespaces": () => true },
    writes,
    reconcile: { resource: "v1/namespaces", handle },
  })();

let changes = 0;

describe("reconcile(plugin, { cluster }): Promise<void>", () => {
  it("reconciles all objects, and leaves the given connection open", async () => {
    const objects = [namespace("shop", { kept: "a" }), namespace("ice"), configMap("ice", "b")];
    const cluster = createFakeCluster({ objects });
    await reconcile(keeper(), { cluster });
    const values = async () =>
      (await cluster.list("v1/configmaps")).items.map(
        (item) => `${item.metadata?.namespace} ${(item as { data?: { value?: string } }).data?.value}`,
      );
    expect(await values()).to.deep.equal(["shop a"]);
    await cluster.update("v1/namespaces", namespace("shop", { kept: "c" }), {
      fieldManager: "test",
    });
    await reconcile(keeper(), { cluster });
    expect(await values()).to.deep.equal(["shop c"]);
  });

  it("resolves without a given cluster", async () => {
    await reconcile(keeper());
  });

  const failures: Record<string, [message: string, plugin: ReturnType<typeof keeper>]> = {
    "the error of handle": [
      "no",
      handling(() => {
        throw new Error("no");
      }),
    ],
    "the error of an undeclared call, even if handle catches this error": [
      "may not get v1/secrets",
      handling(({ name }, { cluster }) => {
        try {
          void cluster.get("v1/secrets" as never, name);
        } catch {}
      }),
    ],
    "an error if the plugin reconciles an object in an endless loop": [
      'plugin "handling" reconciled default 100 times, because its own writes kept triggering it',
      handling(async ({ name }, { cluster }) => {
        const labels = { change: `${changes++}` };
        const metadata = { name, labels };
        await cluster.apply("v1/namespaces", { apiVersion: "v1", kind: "Namespace", metadata });
      }),
    ],
    "an error for a factory that wasn't called": ["call the function with its configuration", keeper as never],
    "an error for a plugin without reconcile": [
      'plugin "idle" has no reconcile',
      definePlugin({ name: "idle", validate: { on: { "v1/pods": ["*"] }, handle() {} } })(),
    ],
  };
  for (const [what, [message, plugin]] of Object.entries(failures)) {
    it(`rejects with ${what}`, async () => {
      const error = await reconcile(plugin).then(
        () => "nothing",
        (reason: unknown) => String(reason),
      );
      expect(error).to.include(message);
    });
  }
});

describe("reconcile(plugin) for a plugin that reads the clock", () => {
  afterEach(() => mock.timers.reset());
  const NOW = Date.parse("2026-06-01T00:00:00Z");
  const freezeClock = () => mock.timers.enable({ apis: ["Date"], now: NOW });
  const inSeconds = () => `${new Date().toISOString().slice(0, 19)}Z`;

  type Annotations = Readonly<Record<string, string>>;
  /** Applies the annotations that `getDesired` returns to each namespace. */
  const annotating = (getDesired: (existing: Annotations) => Annotations | undefined) =>
    definePlugin({
      name: "annotating",
      reads: { "v1/namespaces": ({ metadata }) => metadata.annotations ?? {} },
      writes,
      reconcile: {
        resource: "v1/namespaces",
        async handle({ name, object = {} }, { cluster }) {
          const annotations = getDesired(object);
          if (annotations === undefined) return;
          await cluster.apply("v1/namespaces", {
            apiVersion: "v1",
            kind: "Namespace",
            metadata: { name, annotations },
          });
        },
      },
    })();
  const getError = (running: Promise<void>) => running.then(() => "nothing", String);

  const clocks: Record<string, () => string> = {
    "an RFC 3339 timestamp in seconds": inSeconds,
    "Date.now()": () => String(Date.now()),
    "Date()": () => Date(),
    "Temporal.Now.instant()": () => Temporal.Now.instant().toString({ smallestUnit: "second" }),
    "Temporal.Now.zonedDateTimeISO()": () => Temporal.Now.zonedDateTimeISO("UTC").toString({ smallestUnit: "second" }),
    "Temporal.Now.plainDateTimeISO()": () => Temporal.Now.plainDateTimeISO().toString({ smallestUnit: "second" }),
    "Temporal.Now.plainTimeISO()": () => Temporal.Now.plainTimeISO().toString({ smallestUnit: "second" }),
  };
  for (const [what, getTime] of Object.entries(clocks)) {
    it(`rejects a write of ${what} in each call, even under fake timers`, async () => {
      const always = annotating(() => ({ time: getTime() }));
      const ifDifferent = annotating(({ time }) => (time === getTime() ? undefined : { time: getTime() }));
      for (const prepare of [() => {}, freezeClock]) {
        prepare();
        for (const plugin of [always, ifDifferent]) {
          expect(await getError(reconcile(plugin))).to.match(/its own writes ke(ep|pt) triggering it/);
        }
      }
    });
  }

  it("rejects a write of the time even if the next second begins before the check", async () => {
    freezeClock();
    let convergedCount = 0;
    const ifDifferent = annotating(({ time }) => {
      if (time !== inSeconds()) return { time: inSeconds() };
      // The cluster has two namespaces.
      if (++convergedCount === 2) mock.timers.tick(1_000);
      return undefined;
    });
    expect(await getError(reconcile(ifDifferent))).to.include("writes the current time");
  });

  it("rejects a write of the time to another object only if that triggers the same call again", async () => {
    freezeClock();
    const stamping = (getKey: (changed: { namespace: string | undefined }) => { name: string | undefined }) =>
      definePlugin({
        name: "stamping",
        reads: { "v1/namespaces": () => true, "v1/configmaps": () => true },
        writes,
        reconcile: {
          resource: "v1/namespaces",
          watches: { "v1/configmaps": getKey },
          handle: async ({ name }, { cluster }) =>
            void (await cluster.apply("v1/configmaps", configMap(name, inSeconds()))),
        },
      })();
    expect(await getError(reconcile(stamping((changed) => ({ name: changed.namespace }))))).to.include(
      'plugin "stamping" writes the current time to v1/configmaps kept in each call for default',
    );
    await reconcile(stamping(() => ({ name: undefined })));
  });

  const getAge = (time = "") => Date.now() - Date.parse(time);
  const converging: Record<string, Parameters<typeof annotating>[0]> = {
    "sets a timestamp once": ({ time }) => (time ? undefined : { time: inSeconds() }),
    "applies its first timestamp in each call": ({ time = inSeconds() }) => ({ time }),
    "renews a timestamp after a second": ({ time }) => (getAge(time) < 1_000 ? undefined : { time: inSeconds() }),
    "records an expiry after a second": ({ time = inSeconds() }) => ({
      time,
      ...(getAge(time) >= 1_000 && { expiredAt: inSeconds() }),
    }),
  };
  for (const [what, getDesired] of Object.entries(converging)) {
    it(`accepts a plugin that ${what}, and stores only what it writes at the test's time`, async () => {
      freezeClock();
      const cluster = createFakeCluster();
      await reconcile(annotating(getDesired), { cluster });
      const { metadata } = (await cluster.get("v1/namespaces", "default"))!;
      expect(metadata.annotations).to.deep.equal({ time: "2026-06-01T00:00:00Z" });
    });
  }

  it("doesn't repeat the calls of a plugin that never reads the clock", async () => {
    let calls = 0;
    await reconcile(annotating(() => ({ done: String(++calls > 0) })));
    expect(calls, "two calls for each of two namespaces").to.equal(4);
  });

  it("keeps Date as the constructor of dates, by which libraries recognize them", async () => {
    const cluster = createFakeCluster();
    await reconcile(
      annotating(() => ({ isDate: String(new Date(0).constructor === Date) })),
      { cluster },
    );
    expect((await cluster.get("v1/namespaces", "default"))?.metadata.annotations).to.deep.equal({ isDate: "true" });
    expect(new Date(0).constructor).to.equal(Date);
  });

  it("restores the clocks after concurrent runs, even if one fails", async () => {
    const getClocks = () => [
      Date,
      Object.getOwnPropertyDescriptors(Date),
      Object.getOwnPropertyDescriptors(Temporal.Now),
    ];
    const before = getClocks();
    const plugins = [annotating(() => undefined), annotating(() => ({ time: inSeconds() }))];
    const results = await Promise.allSettled(plugins.map((plugin) => reconcile(plugin)));
    expect(results.map(({ status }) => status)).to.deep.equal(["fulfilled", "rejected"]);
    expect(getClocks()).to.deep.equal(before);
  });
});
