import { certificatePolicyRules, registrationPolicyRules } from "@gatewright/kubernetes";
import { expect } from "chai";
import { describe, it } from "mocha";
import { listStateNames } from "./state.ts";

describe("listStateNames", () => {
  const rules = [
    ...certificatePolicyRules({ secret: { name: "custom" } }),
    ...registrationPolicyRules({ name: "first" }).namespace,
    { apiGroups: [""], resources: ["secrets"], verbs: ["get", "update"], resourceNames: ["of-a-plugin"] },
  ];
  const list = (namespace: string) => {
    const role = { apiVersion: "v1", kind: "Role", metadata: { name: "hook", namespace }, rules };
    const { secrets, leases } = listStateNames({ name: "hook", namespace: "hooks" }, [role]);
    return [...secrets, ...leases];
  };

  it("reads custom names from the server's Role, but not those of plugins' Secrets", () => {
    expect(list("hooks")).to.deep.equal(["hook-tls", "custom", "hook-registration", "first-registration"]);
  });

  it("ignores a Role in another namespace", () => {
    expect(list("team-a")).to.deep.equal(["hook-tls", "hook-registration"]);
  });
});
