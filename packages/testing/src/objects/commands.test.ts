import { AWKWARD_NAMES, pasteCommand } from "@gatewright/test-helpers/paste-command";
import { expect } from "chai";
import { describe, it } from "mocha";
import { toCreateCommand, toUpdateCommand } from "./commands.ts";

const ROLES = { group: "rbac.authorization.k8s.io", version: "v1", resource: "roles" };
const role = (name: string, labels = {}) => ({
  apiVersion: "rbac.authorization.k8s.io/v1",
  kind: "Role",
  metadata: { name, labels },
});
const toLabelCommand = (name: string) => toUpdateCommand(ROLES, role(name), role(name, { a: "b" }));
const PATCH = ["--patch", '{"metadata":{"labels":{"a":"b"}}}'];

describe("the commands of a finding, pasted into a shell", () => {
  it("pass any name as one argument, without a character that controls the terminal", () => {
    for (const name of AWKWARD_NAMES) {
      expect(pasteCommand(toLabelCommand(name)).args).to.deep.equal(["patch", "role", name, ...PATCH]);
      expect(toLabelCommand(name)).not.to.match(/[^\P{C}\n]/u);
    }
  });

  it("don't pass a name as an option", () => {
    expect(pasteCommand(toLabelCommand("--all")).args).to.deep.equal(["patch", "role/--all", ...PATCH]);
  });

  it("pass any object as the input", () => {
    for (const name of AWKWARD_NAMES) {
      const { args, input } = pasteCommand(toCreateCommand(role(name)));
      expect([args, JSON.parse(input)]).to.deep.equal([["create", "--filename", "-"], role(name)]);
    }
  });
});
