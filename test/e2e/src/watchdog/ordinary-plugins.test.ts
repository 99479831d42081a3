import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { describe, it } from "mocha";
import { ALLOWED, CONTROLLER, useProcesses } from "./processes.ts";

describe("the limiter and the watchdog, with ordinary plugins", () => {
  const { startServer } = useProcesses();

  async function expectAllowed(count: number, send: () => Promise<string>): Promise<void> {
    const responses = await Promise.all(Array.from({ length: count }, send));
    expect(responses.filter((response) => !response.includes(ALLOWED))).to.deep.equal([]);
  }

  it("run 300 waiting reviews concurrently", async () => {
    const { send } = await startServer();
    await expectAllowed(300, () => send("innocent", "waitFor300"));
  });

  it("run six waiting reviews of a 530 KB ConfigMap concurrently", async () => {
    const { review } = await startServer();
    const data = { do: "waitFor6", text: "a".repeat(530_000) };
    await expectAllowed(6, () =>
      review("/validate/innocent.example.com", { data }, "alice", "shop", { isUpdate: true }),
    );
  });

  it("allow a controller's burst after one slow review", async () => {
    const { send } = await startServer();
    await expectAllowed(1, () => send("innocent", "compute500", CONTROLLER));
    await expectAllowed(100, () => send("innocent", "wait200", CONTROLLER));
  });

  it("don't charge the work of a shared queue to the review that started it", async () => {
    const { review } = await startServer();
    await expectAllowed(40, () =>
      review("/validate/innocent.example.com?timeout=30s", { data: { do: "queued" } }, "a"),
    );
  });

  it("let a plugin initialize lazily for 1.5 s", async () => {
    const { send } = await startServer();
    for (let review = 0; review < 3; review++) await expectAllowed(1, () => send("innocent", "lazy"));
  });

  it("let a handler run for longer than the limit if it yields, or waits for a child process", async () => {
    const { review } = await startServer();
    for (const action of ["chunks", "native"]) {
      await expectAllowed(1, () => review("/validate/innocent.example.com?timeout=30s", { data: { do: action } }, "a"));
    }
  });

  for (const action of ["import", "topLevelAwait"]) {
    it(`let a handler import a slow module: ${action}`, async () => {
      const { review, stopAndReadOutput } = await startServer();
      await expectAllowed(1, () => review("/validate/innocent.example.com?timeout=30s", { data: { do: action } }, "a"));
      expect(await stopAndReadOutput()).to.not.include("event loop");
    });
  }

  it("allow all reviews under a CPU limit of 100m", async () => {
    const { send, child } = await startServer();
    let isLimited = true;
    // Like the CFS quota, this lets the process run for 10 ms in every period of 100 ms.
    const limit = async () => {
      while (isLimited) {
        child.kill("SIGSTOP");
        await delay(90);
        child.kill("SIGCONT");
        await delay(10);
      }
    };
    const sendAll = async () => {
      await expectAllowed(1, () => send("innocent", "compute250"));
      for (let review = 0; review < 6; review++) await expectAllowed(1, () => send("innocent", "compute30"));
    };
    await Promise.all([limit(), sendAll().finally(() => (isLimited = false))]);
  });

  for (const seconds of [6, 12]) {
    it(`allow a review during which the process is frozen for ${seconds} s`, async () => {
      const { send, child, waitForOutput } = await startServer();
      const response = send("innocent", "compute700");
      await waitForOutput(/computing/);
      // The watchdog has started sampling by then.
      await delay(450);
      child.kill("SIGSTOP");
      await delay(seconds * 1_000);
      child.kill("SIGCONT");
      expect(await response).to.include(ALLOWED);
    });
  }
});
