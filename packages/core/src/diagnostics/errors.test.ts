import { globSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { describe, it } from "mocha";
import { ClusterError, ConfigurationError, errorCodes, toJsonPointer } from "./errors.ts";

describe("new ConfigurationError(issues, file?)", () => {
  it("lists one issue per line, with its file and position", () => {
    const issue = { code: "GW_CONFIG_INVALID", pointer: "/port", message: "no port" } as const;
    const issues = [{ ...issue, line: 2, column: 1 }, issue];
    expect(new ConfigurationError(issues, "gw.yaml").message.split("\n")).to.deep.equal([
      "gw.yaml:2:1: /port: no port [GW_CONFIG_INVALID]",
      "gw.yaml: /port: no port [GW_CONFIG_INVALID]",
    ]);
    expect(new ConfigurationError([issue]).message).to.equal("/port: no port [GW_CONFIG_INVALID]");
  });
});

describe("instanceof ClusterError", () => {
  it("recognizes the error of another copy of core, and nothing else", () => {
    const foreign = Object.assign(new Error("not found"), { name: "ClusterError", code: "GW_CLUSTER", status: 404 });
    expect(foreign).to.be.instanceOf(ClusterError);
    expect(new Error("not found")).not.to.be.instanceOf(ClusterError);
  });

  it("recognizes a subclass with its own name", () => {
    class QuotaError extends ClusterError {
      override name = "QuotaError";
    }
    const details = { status: 403, reason: "Forbidden" };
    expect(new QuotaError("full", details)).to.be.instanceOf(ClusterError);
    expect(new ClusterError("full", details)).not.to.be.instanceOf(QuotaError);
  });
});

describe("toJsonPointer(...keys): string", () => {
  it("escapes slashes and tildes as RFC 6901 says", () => {
    expect(toJsonPointer()).to.equal("");
    expect(toJsonPointer("plugins", 0, "a/b", "~1", "")).to.equal("/plugins/0/a~1b/~01/");
  });
});

describe("errorCodes", () => {
  it("matches the sections of docs/troubleshooting.md, and includes every code that the docs mention", () => {
    const root = fileURLToPath(new URL("../../../../", import.meta.url));
    const sections = readFileSync(`${root}docs/troubleshooting.md`, "utf8").matchAll(/^### (GW_\w+)$/gm);
    const codes = Object.keys(errorCodes);
    expect([...sections].map(([, code]) => code)).to.have.members(codes);
    for (const file of globSync(`${root}{*.md,docs/**/*.md,{packages,extras,tools}/*/README.md}`)) {
      const named = readFileSync(file, "utf8").match(/\bGW_[A-Z0-9_]+\b/g) ?? [];
      expect(codes, file).to.include.members(named);
    }
  });
});
