import { expect } from "chai";
import { describe, it } from "mocha";
import { createWorkloadRequest, type Handler, plugin, podRequest, reviewWith } from "../../test/reviews.ts";
import { isContainer } from "../json/values.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import type { Phase } from "../webhook/endpoint.ts";

/** Returns the paths of all objects and arrays in a value that can still be changed. */
function listWritablePaths(value: unknown, path = "request"): string[] {
  if (!isContainer(value)) return [];
  const members = Object.entries(value).flatMap(([key, member]) => listWritablePaths(member, `${path}.${key}`));
  return Object.isFrozen(value) ? members : [path, ...members];
}

const update = (): Partial<AdmissionRequest> => ({ operation: "UPDATE", oldObject: podRequest().object });

for (const enforcement of ["enforce", "warn", "audit"] as const) {
  describe(`the request of plugins in ${enforcement} mode`, () => {
    const reviews: Record<string, [Phase, () => Partial<AdmissionRequest>]> = {
      "the mutating phase": ["mutate", update],
      "the validating phase": ["validate", update],
      "a Pod template": ["validate", () => createWorkloadRequest("Deployment")],
    };
    for (const [name, [phase, createRequest]] of Object.entries(reviews)) {
      it(`lets a handler change nothing but a mutator's own object, in ${name}`, async () => {
        const writable: string[][] = [];
        const objects: object[] = [];
        const validate: Handler = (request) => void writable.push(listWritablePaths(request));
        const mutate: Handler = (request) => {
          writable.push(listWritablePaths(request).filter((path) => !path.startsWith("request.object")));
          objects.push(request.object);
          request.object.spec["added"] = { items: [{}] };
        };
        const plugins = [
          plugin("first", { mutate, validate }),
          plugin("second", { mutate, validate }),
          plugin("unchanged", { mutate() {}, validate }),
          plugin("validator", { validate }),
        ];
        const outcome = await reviewWith(phase, { enforcement, podTemplates: "deny", plugins }, createRequest());
        expect([outcome.errors, outcome.unenforced.filter(({ kind }) => kind === "error")].flat()).to.deep.equal([]);
        expect(writable).not.to.have.length(0);
        expect(writable.flat()).to.deep.equal([]);
        // Each mutator has its own object, which is frozen afterwards.
        expect(new Set(objects).size).to.equal(objects.length);
        expect(objects.flatMap((object) => listWritablePaths(object))).to.deep.equal([]);
      });
    }

    for (const phase of ["mutate", "validate"] as const) {
      it(`is frozen once for ten plugins, in the phase ${phase}`, async () => {
        let visits = 0;
        const oldObject = Object.defineProperty(podRequest().object, "probe", {
          enumerable: true,
          get: () => visits++,
        });
        const plugins = Array.from({ length: 10 }, (_, index) => plugin(`p${index}`, { mutate() {}, validate() {} }));
        await reviewWith(
          phase,
          { enforcement, plugins },
          { operation: "UPDATE", oldObject },
          { http: { headers: {}, reserveCopy: () => true } },
        );
        expect(visits).to.equal(1);
      });
    }
  });
}
