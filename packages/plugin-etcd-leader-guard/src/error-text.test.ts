import { expect } from "chai";
import { describe, it } from "mocha";
import { describeError, isSentByEtcd, parseAlarms } from "./error-text.ts";

const noLeader = new Error("14 UNAVAILABLE: etcdserver: no leader");
const refused = new Error(
  "14 UNAVAILABLE: No connection established. Last error: connect ECONNREFUSED 10.0.0.7:2379. Resolution note: ",
);

describe("describeError(error)", () => {
  it("returns only the cause", () => {
    expect([noLeader, refused].map(describeError)).to.deep.equal(["no leader", "connect ECONNREFUSED 10.0.0.7:2379"]);
  });
});

describe("isSentByEtcd(error)", () => {
  it("tells an error of a running member from a failed connection", () => {
    expect([noLeader, refused].map(isSentByEtcd)).to.deep.equal([true, false]);
  });
});

describe("parseAlarms(errors)", () => {
  it("returns the names of the alarms, and ignores other errors", () => {
    expect(parseAlarms(["etcdserver: no leader", "memberID:123 alarm:NOSPACE "])).to.deep.equal(["NOSPACE"]);
  });
});
