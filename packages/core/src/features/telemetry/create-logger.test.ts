import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import { expect } from "chai";
import { describe, it } from "mocha";
import type { LogLevel } from "../../diagnostics/logger.ts";
import { createLogger, formatLine } from "./create-logger.ts";

/** Returns Node's arguments for a process that runs `code`, in which `log` is a logger of this level. */
function toArguments(level: LogLevel, code: string): string[] {
  const script = `import { createLogger } from ${JSON.stringify(new URL("./create-logger.ts", import.meta.url).href)};
    const log = createLogger(${JSON.stringify(level)});
    ${code}`;
  return ["--input-type=module", "-e", script];
}

/** Runs `code` in a process, and returns the lines on standard output. */
async function captureLog(level: LogLevel, code: string): Promise<Record<string, unknown>[]> {
  const { stdout } = await promisify(execFile)(process.execPath, toArguments(level, code));
  const texts = stdout.split("\n").filter((line) => line !== "");
  return texts.map((line) => JSON.parse(line) as Record<string, unknown>);
}

const LOG_AT_EACH_LEVEL = 'for (const m of ["debug", "info", "warn", "error"]) log[m]({ m }, "line");';

describe("createLogger(level): Logger", () => {
  it("writes the lines of its level and above as JSON", async () => {
    const lines = await captureLog("warn", LOG_AT_EACH_LEVEL);
    expect(lines.map(({ m }) => m)).to.deep.equal(["warn", "error"]);
    expect(lines[0]?.["msg"]).to.equal("line");
    expect(new Date(lines[0]?.["time"] as string).getTime()).to.be.above(Date.now() - 600_000);
  });

  it("writes a line without waiting for a timer or for more lines", async () => {
    const blockForever = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)";
    const child = spawn(process.execPath, toArguments("info", `log.info("first"); ${blockForever}`));
    try {
      const [line] = await once(child.stdout, "data", { signal: AbortSignal.timeout(15_000) });
      expect(String(line)).to.include('"msg":"first"');
    } finally {
      child.kill("SIGKILL");
    }
  });

  it("doesn't block if nobody reads the output", async () => {
    const code = 'for (let i = 0; i < 1_000; i++) log.info("a".repeat(10_000)); console.error("done");';
    const child = spawn(process.execPath, toArguments("info", code));
    try {
      const [text] = await once(child.stderr, "data", { signal: AbortSignal.timeout(15_000) });
      expect(String(text)).to.equal("done\n");
    } finally {
      child.kill("SIGKILL");
      child.stdout.destroy();
    }
  });

  it("reports its level and those above as enabled", () => {
    const methods = ["debug", "info", "warn", "error"] as const;
    const enabled = (level: LogLevel) => methods.filter((method) => createLogger(level).isLevelEnabled?.(method));
    expect(enabled("warn")).to.deep.equal(["warn", "error"]);
    expect(enabled("silent")).to.deep.equal([]);
  });

  it("passes through an err field that isn't an Error", async () => {
    const lines = await captureLog("info", 'for (const err of ["text", null, 1]) log.info({ err }, "");');
    expect(lines.map(({ err }) => err)).to.deep.equal(["text", null, 1]);
  });

  it("adds the fields of child loggers to each line, and prints errors with their stack", async () => {
    const lines = await captureLog(
      "info",
      `const child = log.child({ plugin: "a" }).child({ uid: "u" });
       child.info("one");
       child.error({ err: new Error("broken"), text: "a\\nb" }, "two");`,
    );
    expect(lines[0]).to.include({ plugin: "a", uid: "u", msg: "one" });
    expect(lines[1]).to.deep.include({ plugin: "a", uid: "u", text: "a\nb", msg: "two" });
    expect(lines[1]?.["err"])
      .to.have.property("stack")
      .that.matches(/^Error: broken\n {4}at /);
  });

  it("logs other values in the same way with and without an error beside them", async () => {
    const [without, beside] = await captureLog(
      "info",
      `class Login { token = "hidden"; constructor(error) { this.error = error; } toJSON() { return "a login"; } }
       const values = (error) => ({
         ...JSON.parse('{ "__proto__": 1 }'),
         error,
         login: new Login(error),
         map: new Map([[1, error]]),
         others: [new Date(0), Buffer.from("a"), new URL("https://example.com"), new Number(1), undefined],
       });
       for (const error of [undefined, new Error()]) {
         log.info({ values: values(error), unreadable: { get a() { throw new Error(); } } }, "");
       }`,
    );
    expect(beside).to.have.nested.property("values.error.type", "Error");
    Reflect.deleteProperty(beside?.["values"] as object, "error");
    expect({ ...beside, time: "" }).to.deep.equal({ ...without, time: "" });
  });

  it("reduces an error below 1,000 levels, and survives a value without an end", async () => {
    const lines = await captureLog(
      "info",
      `let deep = Object.assign(new Error("found"), { token: "hidden" });
       for (let i = 0; i < 1_000; i++) deep = { deep };
       log.info({ deep }, "");
       const createEndless = () => ({ toJSON: () => [createEndless(), createEndless()] });
       log.info({ endless: createEndless() }, "survived");`,
    );
    expect(JSON.stringify(lines[0])).to.include("found").and.not.include("hidden");
    expect(lines[1]).to.include({ msg: "survived" });
  });

  it("doesn't search what JSON leaves out, such as a large cache", async () => {
    const lines = await captureLog(
      "info",
      `let reads = 0;
       const entry = { get size() { return ++reads; } };
       const fields = { cache: new Map([[1, entry]]), client: { entry, toJSON: () => "a client" } };
       log.child(fields).info(fields, "%j", fields);
       const error = Object.assign(new Error("found"), { token: "hidden" });
       log.info({ reads, error, toJSON: () => "ignored", self: { error, toJSON() { return this; } } }, "");`,
    );
    expect(lines[1]).to.include({ reads: 0 });
    expect(JSON.stringify(lines[1])).to.include("found").and.not.include("hidden");
  });

  it("logs an error that is its own cause", async () => {
    const code =
      'const err = new AggregateError([], "loop"); err.errors.push(err.cause = err); log.error({ err }, "");';
    const [line] = await captureLog("info", code);
    expect(line).to.have.nested.property("err.message", "loop");
  });

  it("logs the name, the message and the stack of a DOMException, without its constants", async () => {
    const [firstLine, all] = await captureLog(
      "info",
      `const err = new DOMException("too late", "TimeoutError");
       log.error({ err }, "one");
       log.error({ err: new AggregateError([err]) }, "all");`,
    );
    expect(firstLine?.["err"]).to.have.all.keys("type", "name", "message", "stack");
    expect(JSON.stringify(all)).to.include("too late").and.not.include("ABORT_ERR");
  });
});

describe("formatLine(json): string", () => {
  const format = (fields: object) =>
    formatLine(JSON.stringify({ time: "2026-01-02T03:04:05.678Z", level: 30, ...fields }));

  it("prints the time, the level, the message, the fields and the stack", () => {
    const denials = [{ plugin: "a", message: "no" }];
    expect(format({ msg: "denied", user: "alice", ms: 1.5, reason: "not here", denials })).to.match(
      /^\d\d:04:05 info {2}denied user=alice ms=1.5 reason="not here" denials=\[\{"plugin":"a","message":"no"\}\]\n$/,
    );
    expect(format({ msg: "broken", err: { stack: "Error: x\n    at y" } })).to.match(/broken\nError: x\n {4}at y\n$/);
    expect(format({ msg: "error", errors: [{ cause: "Error: x\n    at y" }] })).to.match(
      /error errors=\[\{"cause":"Error: x\n {4}at y"\}\]\n$/,
    );
  });

  it("removes control characters from user input", () => {
    const text = format({
      msg: "a\u001b[2J",
      name: "b\u009b2J\u0007",
      err: { stack: "c\u001b]0;" },
    });
    expect(text).not.to.match(/[^\P{Cc}\n]/u);
  });
});
