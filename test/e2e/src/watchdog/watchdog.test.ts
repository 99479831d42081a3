import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { connectCluster } from "@gatewright/kubernetes";
import { startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { ALLOWED, BLOCKED, CONTROLLER, TIMEOUT, useProcesses } from "./processes.ts";

/** Makes the watchdog see a multiple of the real CPU time, so that it terminates a handler sooner. */
const FAST = { FAST_CLOCK: "1" };

describe("the watchdog", () => {
  const { startProcess, startServer, killAll } = useProcesses();

  it("terminates a handler after 2.5 s of CPU time, and logs the plugin, the user and the line", async () => {
    const { send, waitForOutput } = await startServer();
    expect(await send("innocent", "compute2000")).to.include(ALLOWED);
    expect(await send("innocent", "compute3500")).to.include(TIMEOUT);
    await waitForOutput(/"plugin":"innocent","user":"alice".*server-process\.ts:\d+.*blocked the event loop/);
  });

  it("terminates every kind of blocking handler, and no other review", async () => {
    const { send, waitForOutput } = await startServer({ env: FAST });
    let isDone = false;
    const others = ["wait", "wait", "", "deny"].map(async (action) => {
      while (!isDone) expect(await send("innocent", action)).to.include(action === "deny" ? '"code":403' : ALLOWED);
    });
    const attack = async () => {
      for (const action of "regexp loop catch microtasks timer file floating log abort".split(" ")) {
        expect(await send("guilty", action, `user-${action}`), action).to.include(TIMEOUT);
        // Most samples of an asynchronous loop fall between two microtasks, where there's no stack.
        const line = action === "microtasks" ? "" : "server-process\\.ts:\\d+";
        await waitForOutput(new RegExp(`"plugin":"guilty","user":"user-${action}".*${line}.*${BLOCKED}`));
      }
    };
    await Promise.all([attack().finally(() => (isDone = true)), ...others]);
  });

  it("loses no timer, immediate, stream or promise of other code", async () => {
    await startProcess(["witnesses.ts"]).waitForOutput(/^terminated 24, lost none$/m);
  });

  for (const [phase, action] of [
    ["validate", "regexp"],
    ["mutate", "regexp"],
    ["mutate", "timer"],
  ]) {
    it(`stalls once if five plugins share a slow regular expression: ${phase}, ${action}`, async () => {
      const { review, send, stopAndReadOutput } = await startServer({ env: FAST });
      const response = await review(`/${phase}/five.example.com`, { data: { do: action } }, "alice");
      expect(response).to.match(new RegExp(`^plugin "${phase}-1" failed \\(${TIMEOUT}\\):`));
      expect(await send("innocent", "wait")).to.include(ALLOWED);
      expect((await stopAndReadOutput()).split(BLOCKED)).to.have.length(2);
    });
  }

  it("fails the whole review, even if the terminated plugin isn't enforced", async () => {
    const { review } = await startServer({ env: FAST });
    const sendPair = (data: object) => review("/validate/pair.example.com", { data }, "alice");
    expect(await sendPair({ do: "deny", second: "regexp" })).to.include(`plugin "second" failed (${TIMEOUT})`);
    // The circuit breaker only affects the plugin that was terminated.
    expect(await sendPair({ do: "deny", second: "regexp" })).to.include('"code":403');
    expect(await sendPair({ second: "regexp" })).to.include(ALLOWED);
  });

  for (const [phase, action] of [
    ["validate", "lock"],
    ["mutate", "lockInBackground"],
  ]) {
    it(`doesn't interrupt an earlier plugin of the same review: ${phase}`, async () => {
      const { review } = await startServer({ env: FAST });
      const sendPair = (data: object, user: string) => review(`/${phase}/pair.example.com`, { data }, user);
      expect(await sendPair({ do: action, second: "regexp" }, "mallory")).to.include(TIMEOUT);
      expect(await sendPair({ do: "lock" }, "alice")).to.include(ALLOWED);
    });
  }

  it("applies the application's stack formatter only after the termination", async () => {
    const { send, waitForOutput, stopAndReadOutput } = await startServer({ env: FAST });
    expect(await send("guilty", "blockWithFormatter")).to.include(TIMEOUT);
    await waitForOutput(new RegExp(`original\\.ts:1.*${BLOCKED}`));
    expect(await stopAndReadOutput()).to.not.include("application code ran in a sample");
  });

  it("is off with one warning on an untested major version of Node.js", async () => {
    const { send, stopAndReadOutput } = await startServer({ env: { ...FAST, FAKE_VERSION: "99.0.0" } });
    expect(await send("innocent", "compute2000")).to.include(ALLOWED);
    expect((await stopAndReadOutput()).match(/tested on Node.js 99.*the watchdog is disabled/g)).to.have.length(1);
  });

  it("opens the circuit breaker for one user, namespace and plugin", async () => {
    const { send, waitForOutput, stopAndReadOutput } = await startServer({ env: FAST });
    const attacks = Array.from({ length: 40 }, () => send("guilty", "regexp", CONTROLLER));
    for (const response of await Promise.all(attacks)) expect(response).to.include(TIMEOUT);
    expect(await send("guilty", "", CONTROLLER)).to.include(TIMEOUT);
    await waitForOutput(/rejected by the circuit breaker/);
    expect(await send("guilty", "", CONTROLLER, "other")).to.include(ALLOWED);
    expect(await send("guilty", "", "alice")).to.include(ALLOWED);
    expect(await send("innocent", "", CONTROLLER)).to.include(ALLOWED);
    expect((await stopAndReadOutput()).split(BLOCKED)).to.have.length(2);
  });

  describe("liveness probe", () => {
    type Server = Awaited<ReturnType<typeof startServer>>;
    const timeOutThrice = async (send: () => Promise<string>) => {
      for (const response of await Promise.all([send(), send(), send()])) expect(response).to.include(TIMEOUT);
    };

    it("fails if a terminated handler has left a lock held", async () => {
      const { send, probe, waitForOutput } = await startServer({ env: FAST });
      expect(await send("guilty", "lockAndBlock", "mallory")).to.include(TIMEOUT);
      expect(await probe()).to.equal("200 ok");
      await timeOutThrice(() => send("guilty", "lock"));
      expect(await probe()).to.equal("503 deadlocked: plugin guilty");
      await waitForOutput(/failing the liveness probe/);
    });

    it("fails if the termination has interrupted another plugin that awaited the same promise", async () => {
      const { review, probe, waitForOutput } = await startServer({ env: FAST });
      const sendPair = (data: object, user: string) => review("/validate/pair.example.com", { data }, user);
      expect(await sendPair({ do: "lockUntilBoth", second: "blockAfterBoth" }, "mallory")).to.include(TIMEOUT);
      await waitForOutput(new RegExp(BLOCKED));
      await timeOutThrice(() => sendPair({ do: "lock" }, "alice"));
      expect(await probe()).to.equal("503 deadlocked: plugin first");
    });

    const otherTimeouts: Record<string, [(server: Server) => Promise<unknown>, string]> = {
      "without a termination": [async () => {}, "hang"],
      "after it has recovered from a termination": [
        ({ send }) => send("guilty", "timer", "mallory").then(() => send("guilty", "")),
        "hang",
      ],
      "before a termination, too": [
        ({ send }) => send("guilty", "hang").then(() => send("guilty", "regexp", "mallory")),
        "hang",
      ],
      "after the termination of another plugin": [({ send }) => send("innocent", "regexp", "mallory"), "hang"],
      "on a service that is down, right after a termination": [
        ({ send }) => send("guilty", "regexp", "mallory"),
        "outage",
      ],
    };
    for (const [title, [prepare, action]] of Object.entries(otherTimeouts)) {
      it(`passes if a plugin times out ${title}`, async () => {
        const server = await startServer({ env: FAST });
        await prepare(server);
        await timeOutThrice(() => server.send("guilty", action));
        expect(await server.probe()).to.equal("200 ok");
      });
    }
  });

  it("terminates a conversion, and converts the objects of other namespaces while a user repeats it", async () => {
    const { post, waitForOutput } = await startServer({ env: FAST });
    const convert = (namespace: string, ...names: string[]) => {
      const objects = names.map((name) => ({
        apiVersion: "example.com/v1",
        kind: "Thing",
        metadata: { name, namespace },
      }));
      const request = { uid: "1", desiredAPIVersion: "example.com/v2", objects };
      const review = { apiVersion: "apiextensions.k8s.io/v1", kind: "ConversionReview", request };
      return post("/convert/things.example.com", review);
    };
    const failure = /"Failure".*cannot convert Thing evil\/regexp to v2: .*was terminated/;
    expect(await convert("evil", "a", "regexp", "b")).to.match(failure);
    await waitForOutput(/"crd":"things.example.com".*server-process\.ts:\d+/);
    const attacks = Array.from({ length: 100 }, () => convert("evil", "regexp"));
    expect(await convert("shop", "a", "b")).to.include('"Success"');
    for (const response of await Promise.all(attacks)) expect(response).to.include('"Failure"');
  });

  it("doesn't terminate a conversion for the time that the server spends copying a large object", async () => {
    const { post } = await startServer({ env: FAST });
    const spec = { items: Array.from({ length: 700_000 }, () => ({})) };
    const objects = [{ apiVersion: "example.com/v1", kind: "Thing", metadata: { name: "a", namespace: "shop" }, spec }];
    const request = { uid: "1", desiredAPIVersion: "example.com/v2", objects };
    const review = { apiVersion: "apiextensions.k8s.io/v1", kind: "ConversionReview", request };
    for (const round of [1, 2]) {
      const response = await post("/convert/things.example.com?timeout=30s", review);
      expect(response.slice(0, 300), `round ${round}`).to.include('"Success"');
    }
  });

  it("keeps the cache, the Lease and the reconciler through a hundred terminations", async function () {
    this.timeout(600_000);
    const controlPlane = await startControlPlane();
    const cluster = await connectCluster({ kubeconfig: controlPlane.kubeconfig });
    try {
      const { send, waitForOutput } = await startServer({ args: [controlPlane.kubeconfig], env: FAST });
      const namespace = "default";
      const create = (name: string, data: object) =>
        cluster.create(
          "v1/configmaps",
          { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace }, data } as never,
          { fieldManager: "test" },
        );
      const expectReconciledAndCached = async (name: string) => {
        await create(name, { name });
        const isReconciled = async () =>
          JSON.stringify(await cluster.get("v1/configmaps", name, { namespace })).includes('"yes"');
        await waitUntil(isReconciled, { what: `the reconciled ${name}` });
        expect(await send("reader", "")).to.include(name);
      };
      const getLeases = async () =>
        (await cluster.list("coordination.k8s.io/v1/leases", { namespace })).items.map(({ spec }) => {
          const { holderIdentity, acquireTime } = spec as Record<string, unknown>;
          return { holderIdentity, acquireTime };
        });
      await expectReconciledAndCached("first");
      const leases = await getLeases();
      expect(leases).to.have.length(1);
      for (let round = 1; round <= 100; round++) {
        const sendOthers = () => Array.from({ length: 3 }, () => send("reader", ""));
        const [before, terminated, after] = [sendOthers(), send("reader", "regexp", `user-${round}`), sendOthers()];
        // Some reconcilers are terminated, too, while the watch delivers other changes.
        if (round % 10 === 0) await create(`stuck-${round}`, { do: "regexp" });
        await expectReconciledAndCached(`during-${round}`);
        expect(await terminated).to.include(TIMEOUT);
        for (const response of await Promise.all([...before, ...after])) expect(response).to.include(ALLOWED);
        if (round % 10 === 0) await cluster.delete("v1/configmaps", `stuck-${round}`, { namespace });
      }
      await waitForOutput(/"plugin":"reader","object":"default\/stuck-.*blocked the event loop/);
      await expectReconciledAndCached("last");
      expect(await getLeases()).to.deep.equal(leases);
    } finally {
      killAll();
      await cluster.close();
      await controlPlane.stop();
    }
  });

  it("restores Object and its prototype after prototype pollution in a mutator", async () => {
    const { review, waitForOutput } = await startServer();
    const mutate = (annotations: object) =>
      review("/mutate/copy.example.com", { metadata: { name: "a", annotations } }, "mallory");
    const expected = await mutate({ "a.b": "c" });
    for (const key of [
      "constructor.keys",
      "constructor.hasOwn",
      "__proto__.toString",
      "__proto__.value",
      "hasOwnProperty.call",
    ]) {
      await mutate({ [key]: "x" });
      expect(JSON.parse(await mutate({ "a.b": "c" })).response.patch, key).to.equal(
        JSON.parse(expected).response.patch,
      );
    }
    await waitForOutput(/"plugin":"copy-annotations","user":"mallory".*"restored":\["Object.keys"\]/);
    await waitForOutput(/"restored":\["Object.prototype.value"\]/);
  });

  const exits = {
    "in a timer's callback": { action: "callback", env: FAST },
    "with async_hooks": { action: "regexp", env: { ...FAST, ASYNC_HOOKS: "1" } },
  };
  for (const [where, { action, env }] of Object.entries(exits)) {
    it(`logs the plugin, the user and the line, and exits where termination isn't safe: ${where}`, async () => {
      const { send, exited, waitForOutput } = await startServer({ env });
      await send("guilty", action).catch(() => {});
      expect(await exited).to.deep.equal([1, null]);
      await waitForOutput(
        new RegExp(`"plugin":"guilty","user":"alice".*server-process\\.ts:\\d+.*${BLOCKED}.*process exits`),
      );
    });
  }

  describe("if a plugin has damaged a built-in object that every review needs", () => {
    const EXITS = /all reviews are failing because a plugin has modified a built-in object/;

    it("exits after a failed review", async () => {
      const { send, exited, waitForOutput } = await startServer();
      await send("guilty", "damage");
      await send("innocent", "").catch(() => {});
      expect(await exited).to.deep.equal([1, null]);
      await waitForOutput(EXITS);
    });

    it("exits on the next liveness probe", async () => {
      const { send, probe, exited, waitForOutput } = await startServer();
      await send("guilty", "damage");
      await probe().catch(() => {});
      expect(await exited).to.deep.equal([1, null]);
      await waitForOutput(EXITS);
    });

    it("exits if it can't serialize a response", async () => {
      const { send, exited, waitForOutput } = await startServer();
      await send("guilty", "damageEncoding").catch(() => {});
      expect(await exited).to.deep.equal([1, null]);
      await waitForOutput(EXITS);
    });
  });

  it("only logs code that blocks outside of a handler", async () => {
    const { post, send, waitForOutput } = await startServer();
    await post("/slow", {});
    expect(await send("innocent", "")).to.include(ALLOWED);
    await waitForOutput(/server-process\.ts:\d+.*code outside of a handler is blocking the event loop/);
  });

  it("warns once at startup if --permission denies the inspector, and survives a stall", async () => {
    const flags = ["--permission", "--allow-worker", "--allow-fs-read=*", "--allow-fs-write=*"];
    if (process.allowedNodeEnvironmentFlags.has("--allow-net")) flags.push("--allow-net");
    const { send, stopAndReadOutput } = await startServer({ flags });
    expect(await send("innocent", "compute500")).to.include(ALLOWED);
    expect((await stopAndReadOutput()).match(/--permission denies.*the watchdog is disabled/g)).to.have.length(1);
  });

  it("warns once if something opens the inspector", async () => {
    const { send, review, waitForOutput, stopAndReadOutput } = await startServer();
    await send("innocent", "inspect");
    await waitForOutput(/inspector is open.*the watchdog is disabled/);
    const response = await review("/validate/innocent.example.com?timeout=30s", { data: { do: "chunks" } }, "alice");
    expect(response).to.include(ALLOWED);
    expect((await stopAndReadOutput()).match(/the watchdog is disabled/g)).to.have.length(1);
  });

  it("leaves a handler alone at a breakpoint", async () => {
    const { send, waitForOutput, stopAndReadOutput } = await startServer({
      flags: ["--inspect=127.0.0.1:0"],
      env: FAST,
    });
    const [url] = await waitForOutput(/ws:\S+/);
    const socket = new WebSocket(url);
    await once(socket, "open");
    let received = "";
    socket.addEventListener("message", ({ data }) => (received += String(data)));
    socket.send('{"id":1,"method":"Debugger.enable"}');
    await waitUntil(() => received.includes('{"id":1,'), { what: "the debugger" });
    const response = send("innocent", "debugger");
    await waitUntil(() => received.includes('"Debugger.paused"'), { what: "the breakpoint" });
    await delay(4_000);
    socket.send('{"id":2,"method":"Debugger.resume"}');
    expect(await response).to.include(ALLOWED);
    // Node doesn't exit while a debugger is attached.
    socket.close();
    expect(await stopAndReadOutput()).to.not.include(BLOCKED);
  });

  // Under mocha, the watchdog terminates the handler. `node --test` can enable async hooks, so it may have to exit.
  for (const [runner, args] of Object.entries({
    "node --test": ["--test", "--test-reporter=spec"],
    mocha: [fileURLToPath(import.meta.resolve("mocha/bin/mocha.js")), "--no-config", "--bail", "--timeout=0"],
  })) {
    it(`names the plugin and its line in PluginTester: ${runner}`, async () => {
      const { waitForOutput, exited } = startProcess([...args, "stuck-suite.ts"]);
      await waitForOutput(/team-name\\?" blocked the event loop.*stuck-suite\.ts:\d+/s);
      expect(await exited).to.include(1);
    });
  }
});
