import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { rule, server, validating, webhook, withRules } from "../../test/doctor/cluster.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const cwd = fileURLToPath(new URL("../../test/doctor/", import.meta.url));

async function doctor(args: readonly string[], stdin: unknown = "") {
  const text = typeof stdin === "string" ? stdin : JSON.stringify(stdin);
  const terminal = createTestTerminal({ cwd, stdin: text });
  const code = await runGatewright(["doctor", ...args], terminal);
  return { code, out: terminal.out(), err: terminal.err() };
}

const list = (...items: unknown[]) => ({
  apiVersion: "v1",
  kind: "List",
  items: [...Object.values(server()), ...items],
});
const failOpenList = list(validating(webhook({ failurePolicy: "Ignore" })));

describe("gatewright doctor", () => {
  it("exits with 0 without a finding, and prints the number of checked webhooks and the outage table", async () => {
    const { code, out, err } = await doctor(["good"]);
    expect({ code, err }).to.deep.equal({ code: 0, err: "" });
    expect(out).to.match(/\n3 webhooks, 1 policy: nothing found by these checks\n$/);
    expect(out).to.include("Does this still work if all webhook servers are down?\n  yes     nodes register");
  });

  it("prints the location, the problem, advice, the reason and the source of a finding", async () => {
    const { code, out } = await doctor(["-"], failOpenList);
    expect(code).to.equal(1);
    expect(out).to.match(
      /^warning GWD126-ignore\n {2}-:1:\d+: webhook configmaps\.example\.com .* denies nothing while it does not respond\.\n {4}If .* failurePolicy to Fail.*\n {2}With failurePolicy Ignore.*\n {2}kubernetes\.io\/docs.*\n/,
    );
    expect(out).to.match(/\n1 webhook, 0 policies: 1 warning\n$/);
  });

  it("prints the explanation of a check once, and all locations of its findings", async () => {
    const names = Array.from({ length: 43 }, (_, index) => `pods-${index}.example.com`);
    const webhooks = names.map((name) => webhook({ name, timeoutSeconds: 20 }));
    const { out } = await doctor(["-"], list(validating(...webhooks)));
    expect(out.match(/GWD501/g)).to.have.length(1);
    expect(out.match(/webhook pods-\d+\.example\.com .* has a timeout of 20 s/g)).to.have.length(43);
    expect(out).to.match(/: 43 warnings\n$/);
  });

  it("wraps lines at the width of a terminal, but not in a pipe", async () => {
    const isTTY = { stdin: false, stdout: true, stderr: false };
    const terminal = createTestTerminal({ cwd, isTTY, columns: 60 });
    await runGatewright(["doctor", "flawed/queue-operator.yaml"], terminal);
    const { out } = await doctor(["flawed/queue-operator.yaml"]);
    expect(terminal.out().split("\n").length).to.be.above(out.split("\n").length);
    expect(terminal.out()).not.to.match(/^ {4}[A-Z].{56}/m);
    expect(terminal.out().split(/\s+/)).to.deep.equal(out.split(/\s+/));
  });

  it("writes its report as JSON or YAML", async () => {
    const json = await doctor(["-", "-o", "json"], failOpenList);
    const report = JSON.parse(json.out) as Record<string, unknown>;
    expect(Object.keys(report)).to.deep.equal(["checked", "findings", "outage", "notChecked", "notes", "hidden"]);
    expect(report["checked"]).to.deep.equal({ webhooks: 1, policies: 0 });
    const yaml = await doctor(["-", "-o", "yaml"], failOpenList);
    expect(parse(yaml.out)).to.deep.equal(report);
    expect([json.code, yaml.code]).to.deep.equal([1, 1]);
  });

  it("hides findings with --severity and --skip", async () => {
    expect((await doctor(["-", "--severity", "error"], failOpenList)).code).to.equal(0);
    expect((await doctor(["-", "--severity", "info"], failOpenList)).code).to.equal(1);
    expect((await doctor(["-", "--skip", "GWD605,GWD126-ignore"], failOpenList)).code).to.equal(0);
  });

  it("exits with 2 if --skip names an unknown finding", async () => {
    expect(await doctor(["-", "--skip", "GWD999"], failOpenList)).to.deep.equal({
      code: 2,
      out: "",
      err: "--skip: the finding GWD999 does not exist\n",
    });
  });

  it("checks the webhooks of a configuration file together with other files", async () => {
    const alone = await doctor(["-c", "four-plugins.yaml"]);
    expect(alone.code, alone.out + alone.err).to.equal(0);
    expect(alone.out).to.match(/\n6 webhooks, 0 policies: nothing found/);
    const combined = await doctor(
      ["-c", "four-plugins.yaml", "-"],
      list(withRules(rule(["nodes"], ["CREATE", "UPDATE"]))),
    );
    expect(combined.code).to.equal(1);
    expect(combined.out).to.match(/GWD202.*\n[^]*\n7 webhooks/);
  });

  it("reports a plugin that disables a default exclusion of Gatewright", async () => {
    const { code, out } = await doctor(["-c", "included.yaml"]);
    expect(code).to.equal(1);
    expect(out).to.match(/^error {3}GWD202-cluster-recovery\n {2}included\.yaml: webhook/m);
    expect(out).to.match(/^ {2}no {6}pods in kube-system/m);
  });

  it("prints a note if there is no webhook configuration", async () => {
    const { code, out } = await doctor(["-"], list());
    expect(code).to.equal(0);
    expect(out).to.match(/note {2}found no webhook configurations .*\n0 webhooks, 0 policies: nothing/);
  });

  it("exits with 2 if a file cannot be read or parsed", async () => {
    expect(await doctor(["none.yaml"])).to.deep.equal({
      code: 2,
      out: "",
      err: "none.yaml cannot be read: the file does not exist\n",
    });
    expect((await doctor(["-"], "a: [")).code).to.equal(2);
  });

  it("exits with 2 if --context is combined with files", async () => {
    expect((await doctor(["good", "--context", "x"])).code).to.equal(2);
  });

  it("exits with 2 if a plugin rejects its configuration", async () => {
    const folder = await mkdtemp(join(tmpdir(), "gatewright-doctor-"));
    const file = join(folder, "gatewright.yaml");
    const text = await readFile(join(cwd, "four-plugins.yaml"), "utf8");
    await writeFile(file, text.replace("pods: 10", "pod: 10"));
    const { code, out } = await doctor(["-c", file]);
    await rm(folder, { recursive: true });
    expect({ code, out }).to.deep.equal({ code: 2, out: "" });
  });
});
