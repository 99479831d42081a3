import { requireOldestEtcd, startEtcd } from "@gatewright/test-helpers";
import { before, describe } from "mocha";

/** Declares a suite for the pinned etcd, and one for the oldest, whose authentication and errors differ. */
export function describeWithEtcd(title: string, declareTests: (start: typeof startEtcd) => void): void {
  describe(title, () => declareTests(startEtcd));
  describe(`${title}, on the oldest etcd`, () => {
    let binary: string;
    before(async function () {
      binary = await requireOldestEtcd(this);
    });
    declareTests((options) => startEtcd({ ...options, binary }));
  });
}
