import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { matchesLabels } from "../../k8s/label-selector.ts";
import { covers, isDisjoint, type Selectors, toSelectors } from "./selectors.ts";

const key = fc.constantFrom("team", "tier");
const requirement = fc.oneof(
  fc.record({ key, operator: fc.constantFrom("In", "NotIn"), values: fc.subarray(["a", "b"], { minLength: 1 }) }),
  fc.record({ key, operator: fc.constantFrom("Exists", "DoesNotExist") }),
);
const anySelectors = fc
  .array(requirement, { maxLength: 2 })
  .map((matchExpressions) => toSelectors({ namespaceSelector: { matchExpressions } }));

const options = (name: string) => [{}, ...["a", "b", "c"].map((value) => ({ [name]: value }))];
const namespaces = options("team").flatMap((team) => options("tier").map((tier) => ({ ...team, ...tier })));
const select = ({ namespaceSelector }: Selectors) =>
  namespaces.filter((labels) => matchesLabels(namespaceSelector, labels));

describe("covers(wide, narrow) and isDisjoint(a, b)", () => {
  it("are only true if that holds for every namespace", async () => {
    const property = fc.property(anySelectors, anySelectors, (a, b) => {
      expect(covers(a, a)).to.equal(true);
      if (covers(a, b)) expect(select(a)).to.include.members(select(b));
      if (isDisjoint(a.namespaceSelector, b.namespaceSelector))
        expect(select(a).filter((one) => select(b).includes(one))).to.deep.equal([]);
    });
    await fc.assert(property, { seed: 155, numRuns: 2_000 });
  });

  it("compares object selectors, match conditions and default exclusions too", () => {
    const plain = toSelectors({});
    const narrower = [
      toSelectors({ objectSelector: { matchLabels: { app: "web" } } }),
      toSelectors({ matchConditions: [{ name: "named", expression: "has(request.name)" }] }),
    ];
    for (const narrow of narrower) expect([covers(plain, narrow), covers(narrow, plain)]).to.deep.equal([true, false]);
    const wider = toSelectors({ disableDefaultExclusions: ["kube-system"] });
    expect([covers(wider, plain), covers(plain, wider)]).to.deep.equal([true, false]);
  });
});
