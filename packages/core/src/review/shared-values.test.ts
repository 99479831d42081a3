import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordingLogger } from "../../test/log-recorder.ts";
import { type Handler, plugin, podRequest } from "../../test/reviews.ts";
import { createLatch } from "../../test/servers.ts";
import { clone } from "../json/clone.ts";
import { toFrozenData } from "../json/freeze.ts";
import { createPipeline } from "../server/pipeline.ts";

interface Container {
  name: string;
  env?: { name: string; value: string }[];
}
type Spec = Record<string, Container[]>;

/** Starts a pipeline with one mutator. `review` reviews a Pod, and returns the patch or the error as text. */
async function start(change: (spec: Spec, namespace: string) => unknown) {
  const mutate: Handler = async ({ object, namespace }) =>
    void (await change(object.spec as unknown as Spec, String(namespace)));
  const log = createRecordingLogger();
  const webhooks = { "a.example.com": { plugins: [plugin("agent", { mutate })] } };
  const { reviewers } = await createPipeline({ webhooks, log });
  const review = async (namespace: string) => {
    const outcome = await reviewers.get("/mutate/a.example.com")?.review(podRequest({ namespace }));
    return outcome?.errors.map(({ cause }) => String(cause)).join() || JSON.stringify(outcome?.patch);
  };
  return { review, log };
}

const WARNING = /adds the same value in several reviews.*clone\(/;

const createAgent = (): Container => ({ name: "agent", env: [] });

function setRole(containers: readonly Container[] | undefined, namespace: string): void {
  for (const container of containers ?? []) {
    if (container.env?.length) continue;
    (container.env ??= []).push({ name: "ROLE", value: `role-of-${namespace}` });
  }
}

describe("a constant that a mutator adds and then changes", () => {
  const ways: Record<string, (spec: Spec, agent: Container) => unknown> = {
    push: (spec, agent) => spec["containers"]?.push(agent),
    "a spread": (spec, agent) => spec["containers"]?.push({ ...agent }),
    splice: (spec, agent) => spec["containers"]?.splice(0, 0, { ...agent }),
    "a new list": (spec, agent) => (spec["init"] = [{ ...agent }]),
    "push to a new list": (spec, agent) => (spec["init"] ??= []).push({ ...agent }),
    "Object.assign": (spec, agent) => Object.assign(spec, { init: [agent] }),
    "Object.defineProperty": (spec, agent) => Object.defineProperty(spec, "init", { value: [agent], enumerable: true }),
    "an object with a frozen first level": (spec, agent) => spec["containers"]?.push(Object.freeze(agent)),
  };
  for (const [way, add] of Object.entries(ways)) {
    it(`causes a warning in the next review if it is added by ${way}`, async () => {
      const agent = createAgent();
      const { review, log } = await start((spec, namespace) => {
        add(spec, agent);
        setRole(spec["containers"], namespace);
        setRole(spec["init"], namespace);
      });
      expect(await review("blue")).to.include("role-of-blue");
      await review("green");
      expect(JSON.stringify(log.lines)).to.match(WARNING);
    });
  }

  it("causes a warning in the next review if the first one failed", async () => {
    const agent = createAgent();
    const { review, log } = await start((spec, namespace) => {
      spec["containers"]?.push({ ...agent });
      setRole(spec["containers"], namespace);
      if (namespace === "blue") throw new Error("no");
    });
    await review("blue");
    await review("green");
    expect(JSON.stringify(log.lines)).to.match(WARNING);
  });

  it("causes a warning if the two reviews run concurrently", async () => {
    const agent = createAgent();
    const held = createLatch();
    const { review, log } = await start(async (spec, namespace) => {
      spec["containers"]?.push({ ...agent });
      if (namespace === "green") await held.passed;
      else setRole(spec["containers"], namespace);
    });
    const green = review("green");
    await review("blue");
    held.open();
    await green;
    expect(JSON.stringify(log.lines)).to.match(WARNING);
  });

  it("causes an error in the next review if it is changed before it is added", async () => {
    const agent = createAgent();
    const { review } = await start((spec, namespace) => {
      agent.env?.push({ name: "ROLE", value: namespace });
      spec["containers"]?.push({ ...agent });
    });
    await review("blue");
    expect(await review("green")).to.match(/added in another review are read-only.*clone\(/);
  });
});

describe("a constant that a mutator only adds", () => {
  it("works in each review, with one warning in the log", async () => {
    const agent = createAgent();
    const { review, log } = await start((spec) => spec["containers"]?.push(agent));
    for (const name of ["a", "b", "c"]) expect(await review(name)).to.include('"name":"agent"');
    expect(log.lines.map(({ level }) => level)).to.deep.equal(["warn"]);
  });
});

describe("a value that a mutator can't leak", () => {
  it("causes no warning if it is frozen, or is created and added twice in one review", async () => {
    const frozen = toFrozenData(createAgent());
    const { review, log } = await start((spec) => {
      const agent = createAgent();
      spec["init"] = [frozen, agent, agent];
    });
    for (const name of ["a", "b"]) expect(await review(name)).to.include('"name":"agent"');
    expect(log.lines).to.deep.equal([]);
  });
});

describe("clone(value)", () => {
  it("copies constants, frozen data and parts of the mutator's object", async () => {
    const [constant, frozen] = [createAgent(), toFrozenData(createAgent())];
    const { review, log } = await start((spec, namespace) => {
      spec["init"] = [clone(constant), clone(frozen), ...clone(spec["containers"] ?? [])];
      setRole(spec["init"], namespace);
    });
    await review("blue");
    expect((await review("green")).match(/role-of-\w+/g)).to.deep.equal(Array(3).fill("role-of-green"));
    expect(log.lines).to.deep.equal([]);
  });

  it("treats __proto__ as data", () => {
    const text = '{"__proto__":{"1":1,"__proto__":{"a":1}}}';
    expect(JSON.stringify(clone(JSON.parse(text)))).to.equal(text);
  });
});
