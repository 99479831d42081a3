import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { isDeepStrictEqual } from "node:util";
import { definePlugin, type KubernetesObject } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { changedPods, pod, pods, wellBehaved } from "../../test/pods.ts";
import { getOnlyFailure, runSuite } from "../../test/run-suite.ts";
import { creates, deletes, evicts, updates } from "../admission/requests.ts";
import { describeRequest } from "./cases.ts";
import { runCase } from "./run-case.ts";

type Handle = (request: { dryRun?: boolean }, context: { deny(message: string): void }) => void | Promise<void>;

/** Bugs in a validator that should deny a request, and the texts that the tester shows. */
const issues: Record<string, [handle: Handle, ...texts: string[]]> = {
  "an error instead of a denial, with its cause": [
    () => {
      throw new Error("fetch failed", { cause: new Error("connection refused") });
    },
    "only deny() denies a request",
    "move the case from denies to errors",
    "caused by Error: connection refused",
  ],
  "a different result in a dry run": [
    ({ dryRun }, { deny }) => {
      if (!dryRun) deny("no");
    },
    "in a dry run, the request was allowed",
    "dryRun must not change the result",
  ],
  "a denial after the review has finished": [
    (_, { deny }) => void setTimeout(() => deny("no"), 50),
    "deny() was called after the review had finished",
    "also: the request was allowed",
  ],
  "a rejected promise without await": [
    () => void Promise.reject(new Error("too late")),
    "the plugin threw an uncaught error: too late; await every",
  ],
  "an exception in a timer": [
    () =>
      void setTimeout(() => {
        throw new Error("too late");
      }, 1),
    "the plugin threw an uncaught error: too late; await every",
  ],
};

describe("PluginTester.run(plugin, suite)", () => {
  it("says to move a case from allows to patches if a mutator changes its object", async () => {
    const { message } = await getOnlyFailure(wellBehaved, { allows: [creates(pod("web"))] });
    expect(message).to.match(/mismatched: .*patch.*move the case from allows to patches/);
  });

  for (const [what, [handle, ...texts]] of Object.entries(issues)) {
    it(`reports ${what}`, async () => {
      const validate = { on: pods, sideEffects: "None", handle } as const;
      const plugin = definePlugin({ name: "careless", validate });
      const denies = [{ request: creates(pod("a")), message: "no" }];
      const { message } = await getOnlyFailure(plugin, { denies });
      for (const text of texts) expect(message).to.include(text);
    });
  }

  it("reports a late denial even if an unrelated timer fires first", async () => {
    const late: Handle = (_, { deny }) => void setTimeout(() => deny("no"), 100);
    const plugin = definePlugin({ name: "late", validate: { on: pods, handle: late } });
    const request = { ...creates(pod("a")), dryRun: true };
    const other = setTimeout(() => {}, 50);
    const { message } = await getOnlyFailure(plugin, { denies: [{ request, message: "no" }] });
    clearTimeout(other);
    expect(message).to.include("deny() was called after the review had finished");
  });

  it("reports a mutator that changes the object again in a second call", async () => {
    const numbering = definePlugin({
      name: "numbering",
      mutate: {
        on: pods,
        handle({ object: { spec } }) {
          spec.containers?.push({ name: `sidecar-${spec.containers.length}` });
        },
      },
    });
    const patches = [{ request: creates(pod("a")), object: () => {} }];
    const { message, actual } = await getOnlyFailure(numbering, { patches });
    expect(message).to.include("a second call to mutate changed the object again");
    // The API server has called the mutator twice already, because it has mounted the token into the first sidecar.
    expect(actual).to.deep.equal([{ op: "add", path: "/spec/containers/3", value: { name: "sidecar-3" } }]);
  });

  it("fails a case whose object function returns false or rejects, but not for other results", async () => {
    const labelling = definePlugin({
      name: "labelling",
      mutate: { on: pods, handle: ({ object }) => void ((object.metadata.labels ??= {})["team"] = "a") },
    });
    const checks = {
      false: () => false,
      "resolves to false": () => Promise.resolve(false),
      rejects: () => Promise.reject(new Error("no team")),
      true: () => true,
      "an assertion": (object: KubernetesObject) => expect(object.metadata.labels).to.deep.equal({ team: "a" }),
      resolves: () => Promise.resolve(),
    };
    const messages: (string | undefined)[] = [];
    for (const [name, object] of Object.entries(checks)) {
      const results = await runSuite(labelling, { patches: [{ name, request: creates(pod("a")), object }] });
      messages.push(results[`patches: ${name}`]?.message.match(/returned false|no team|$/)?.[0]);
    }
    expect(messages).to.deep.equal(["returned false", "returned false", "no team", undefined, undefined, undefined]);
  });

  type Compare = (object: KubernetesObject, oldObject: KubernetesObject) => boolean;
  const hasOtherFinalizers: Compare = ({ metadata }, old) =>
    metadata?.finalizers?.length !== old.metadata?.finalizers?.length;
  const updatesByControllers: [isSkipped: Compare, message: string | undefined][] = [
    [() => false, "only removes a finalizer: "],
    [hasOtherFinalizers, "only changes the status: "],
    [
      (object, old) => !isDeepStrictEqual(object.status, old.status) || hasOtherFinalizers(object, old),
      "only adds an annot",
    ],
    [(object, old) => isDeepStrictEqual(object.spec, old.spec), undefined],
  ];
  it("reports each kind of controller update that a validator denies, until it skips all of them", async () => {
    for (const [isSkipped, expected] of updatesByControllers) {
      const judging = definePlugin({
        name: "judging",
        validate: {
          on: { ...changedPods, "v1/pods/status": ["UPDATE"] },
          handle({ object, oldObject }, { deny }) {
            if (object === null) return;
            if (oldObject && isSkipped(object as never, oldObject as never)) return;
            if ((object.spec as { hostPID?: boolean }).hostPID) deny("no host PID");
          },
        },
      });
      const request = creates(pod("a", { hostPID: true }));
      const results = await runSuite(judging, { denies: [{ request, message: "no host PID" }] });
      const message = results["denies: CREATE pods shop/a"]?.message;
      if (expected === undefined) expect(message).to.equal(undefined);
      else expect(message).to.include(expected).and.include("only if hasChanged()");
    }
  });

  it("reports a mutator that changes an immutable field", async () => {
    const moving = definePlugin({
      name: "moving",
      mutate: {
        on: { ...changedPods, "v1/persistentvolumeclaims": ["UPDATE"] },
        handle({ object }) {
          if (object.kind === "Pod") object.spec.priorityClassName ??= "standard";
          else object.spec.storageClassName = "gp3";
        },
      },
    });
    const claim = {
      apiVersion: "v1",
      kind: "PersistentVolumeClaim",
      metadata: { name: "a" },
      spec: { storageClassName: "gp2" },
    };
    for (const [request, expected] of [
      [creates(pod("a")), "/spec/priorityClassName in an update that only removes a finalizer"],
      [updates(claim, claim), "/spec/storageClassName, but this field is immutable"],
    ] as const) {
      const suite = { patches: [{ request, object: () => {} }] };
      const { message } = await getOnlyFailure(moving, suite);
      expect(message).to.include(`the plugin changed ${expected}`);
    }
  });

  it("reports a request for which the plugin has no hook, such as a Deployment without podTemplates", async () => {
    const allows = [deletes(pod("a"), { user: "bob" })];
    expect((await getOnlyFailure(wellBehaved, { allows })).message)
      .to.include("none of the plugin's hooks match DELETE pods shop/a by bob")
      .and.include('mutate {"v1/pods":["CREATE');
    const template = { spec: pod("a", { hostNetwork: true }).spec };
    const deployment = {
      ...pod("a"),
      apiVersion: "apps/v1",
      kind: "Deployment",
      spec: { template },
    };
    const field = "spec.template.spec.hostNetwork";
    const denied = { request: creates(deployment), message: "no host network", field };
    const { message } = await getOnlyFailure(wellBehaved, { denies: [denied] });
    expect(message).to.include("none of the plugin's hooks match CREATE deployments shop/a (apps/v1");
    const results = await runSuite(wellBehaved, { denies: [{ ...denied, podTemplates: "deny" }] });
    expect(results["denies: CREATE deployments shop/a"]).to.equal(undefined);
  });

  it("explains an unmatched request if on is a function of the default configuration", async () => {
    const configurable = definePlugin({
      name: "configurable",
      config: {
        type: "object",
        additionalProperties: false,
        properties: { services: { type: "boolean", default: true } },
      },
      validate: {
        on: ({ services }) => (services ? { "v1/services": ["CREATE"] } : { "v1/secrets": ["CREATE"] }),
        handle() {},
      },
    });
    for (const settings of [{}, { config: {} }]) {
      expect((await getOnlyFailure(configurable, { ...settings, allows: [creates(pod("a"))] })).message)
        .to.include("none of the plugin's hooks match CREATE pods shop/a")
        .and.include('its hooks: validate {"v1/services":["CREATE"]}');
    }
  });

  it("reports a dry run that changes the result of the next request", async () => {
    const quota = definePlugin({
      name: "quota",
      setup: () => ({ left: 1 }),
      validate: {
        on: pods,
        sideEffects: "NoneOnDryRun",
        handle(_, { state, deny }) {
          if (state.left-- === 0) deny("nothing is left");
        },
      },
    });
    const { message } = await getOnlyFailure(quota, { allows: [creates(pod("a"))] });
    expect(message)
      .to.include("after a dry run of the same request, the request was denied")
      .and.include("a dry run must have no side effects")
      .and.include("nothing is left");
  });

  it("sends an Eviction with deleteOptions.dryRun once, as a dry run", async () => {
    const received: unknown[] = [];
    const recording = definePlugin({
      name: "recording",
      validate: { on: { "v1/pods/eviction": ["CREATE"] }, handle: ({ dryRun }) => void received.push(dryRun) },
    });
    const request = evicts(pod("a"), { deleteOptions: { dryRun: ["All"] } });
    expect(await runCase(recording, { list: "allows", request })).to.deep.equal([]);
    expect(received).to.deep.equal([true]);
    expect(describeRequest(request)).to.equal("CREATE pods/eviction shop/a, dry run");
  });

  it("accepts a handler that leaves a timer and an idle connection open", async () => {
    const server = createHttpServer((_, response) => response.end()).listen(0, "127.0.0.1");
    await once(server, "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const timers: NodeJS.Timeout[] = [];
    const ordinary = definePlugin({
      name: "ordinary",
      setup: () => setInterval(() => {}, 60_000),
      close: (timer) => clearInterval(timer),
      validate: {
        on: pods,
        async handle(_request, { warn }) {
          const tooLate = new Promise((_, reject) => timers.push(setTimeout(reject, 60_000)));
          await Promise.race([fetch(url).then((response) => response.text()), tooLate]);
          warn("done");
        },
      },
    });
    const allows = [{ request: creates(pod("a")), warnings: ["done"] }];
    const results = await runSuite(ordinary, { allows });
    for (const timer of timers) clearTimeout(timer);
    server.close();
    server.closeAllConnections();
    expect(results["allows: CREATE pods shop/a"]).to.equal(undefined);
  });

  it("reports a close() that leaves a timer or a server open, with the line that opened them", async () => {
    const opened: { close(): void }[] = [];
    const leaking = definePlugin({
      name: "leaking",
      setup() {
        const timer = setInterval(() => {}, 60_000);
        opened.push({ close: () => clearInterval(timer) }, createServer().listen(0));
      },
      validate: { on: pods, handle() {} },
    });
    const { message } = await getOnlyFailure(leaking, { allows: [creates(pod("a"))] });
    for (const resource of opened) resource.close();
    expect(message)
      .to.match(/still open after close\(\): .*Timeout \(\S+run-case\.test\.ts:\d+:\d+\)/)
      .and.match(/TCPSERVERWRAP \(\S+run-case\.test\.ts:\d+:\d+\)/);
  });

  it("accepts a timer that ends soon after close(), even if the process stalls meanwhile", async () => {
    let interval: NodeJS.Timeout | undefined;
    const stall = () => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 510);
      setTimeout(() => clearInterval(interval), 20);
    };
    const closing = definePlugin({
      name: "closing",
      setup: () => void (interval = setInterval(() => {}, 60_000)),
      close: () => void setTimeout(stall, 1),
      validate: { on: pods, handle() {} },
    });
    expect(await runCase(closing, { list: "allows", request: creates(pod("a"), { dryRun: true }) })).to.deep.equal([]);
  });

  it("reports an error thrown by close()", async () => {
    const close = () => Promise.reject(new Error("closed badly"));
    const closing = definePlugin({ name: "closing", close, validate: { on: pods, handle() {} } });
    const { message } = await getOnlyFailure(closing, { allows: [creates(pod("a"))] });
    expect(message).to.include("close() threw: closed badly");
  });
});

describe("PluginTester.run(plugin, suite) with a request that the API server does not send", () => {
  const inSystem = creates({ ...pod("web"), metadata: { name: "web", namespace: "kube-system" } });
  const hostPod = creates(pod("web", { hostNetwork: true, priorityClassName: "gold" }));

  it("names the default exclusion, and the setting that disables it", async () => {
    const { message } = await getOnlyFailure(wellBehaved, { allows: [inSystem] });
    expect(message).to.contain("the API server would not send CREATE pods kube-system/web to the plugin");
    expect(message).to.contain('set webhook: { disableDefaultExclusions: ["kube-system"] }');
  });

  it("names the selector, and passes with the labels of the namespace", async () => {
    const webhook = { namespaceSelector: { matchLabels: { team: "a" } } };
    const denial = { request: hostPod, message: "no host network" };
    const { message } = await getOnlyFailure(wellBehaved, {
      webhook,
      denies: [
        { name: "without labels", ...denial },
        { name: "with labels", ...denial, namespaceLabels: { team: "a" } },
      ],
    });
    expect(message).to.contain("without labels").and.to.contain('by "team in (a)"; set the labels of the namespace');
  });

  it("accepts an exempt user in allows, but names the exemption in denies", async () => {
    const plugin = definePlugin({
      name: "exempting",
      validate: { on: pods, exemptUsernames: ["bob"], handle: (_, { deny }) => deny("no") },
    });
    const { message } = await getOnlyFailure(plugin, {
      allows: [creates(pod("a"), { user: "bob" })],
      denies: [{ request: creates(pod("b"), { user: "bob" }), message: "no" }],
    });
    expect(message).to.contain("shop/b by bob").and.to.contain("gatewright-not-exempt-users");
  });
});
