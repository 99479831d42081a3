import { expect } from "chai";
import { describe, it } from "mocha";
import { toRegistrationRows } from "./check-registration.ts";

describe("toRegistrationRows(live, logged)", () => {
  const failed = { time: "2026-01-01T00:00:00Z", state: "failed", msg: "any text", reason: "logged" } as const;
  const unreachable = { ...failed, code: "unreachable" } as const;

  it("names gatewright register for missing webhooks, because the registration may be manual", () => {
    expect(toRegistrationRows({ state: "missing" }, [])[0]?.details).to.include("run gatewright register");
  });

  for (const [state, showsUnreachable] of [
    ["missing", true],
    ["unregistered", true],
    ["pending", true],
    ["failing", true],
    ["unreachable", false],
    ["registered", false],
  ] as const) {
    const live = { state, reason: "checked" };

    it(`${showsUnreachable ? "shows" : "omits"} a logged first installation if the state is ${state}`, () => {
      const details = toRegistrationRows(live, [unreachable]).map((row) => row.details);
      expect(details.includes("any text: logged")).to.equal(showsUnreachable);
    });

    it(`shows any other logged failure once if the state is ${state}`, () => {
      const rows = toRegistrationRows(live, [failed, failed]).filter(({ details }) => details === "any text: logged");
      expect(rows.map(({ status }) => status)).to.deep.equal(["error"]);
    });

    it(`has one row without a running replica if the state is ${state}`, () => {
      const statuses = toRegistrationRows(live, []).map(({ status }) => status);
      expect(statuses).to.deep.equal([state === "registered" ? "ok" : "error"]);
    });
  }
});
