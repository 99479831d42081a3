import { expect } from "chai";
import { describe, it } from "mocha";
import { keepLogins } from "./pull-secrets.ts";

describe("keepLogins(secret, registries)", () => {
  it("removes the line breaks that base64 puts into a long auth", () => {
    const [prefix, auth] = ["registry.example.com", btoa(`robot:${"t".repeat(100)}`)];
    const auths = { [prefix]: { auth: `${auth.slice(0, 76)}\n${auth.slice(76)}\n` } };
    const data = { ".dockerconfigjson": btoa(JSON.stringify({ auths })) };
    const type = "kubernetes.io/dockerconfigjson";
    const logins = keepLogins({ apiVersion: "v1", kind: "Secret", metadata: {}, type, data }, [prefix]);
    expect(logins).to.deep.equal([{ prefix, auth }]);
  });
});
