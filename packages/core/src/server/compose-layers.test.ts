import { existsSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordedCluster } from "../../test/recorded-cluster.ts";
import { createReview } from "../../test/reviews.ts";
import { useServers, WEBHOOK } from "../../test/servers.ts";
import { definePlugin } from "../plugin/define-plugin.ts";

const page = readFileSync(new URL("../../../../docs/architecture.md", import.meta.url), "utf8");
const [kernelTable = "", featureTable = ""] = page.match(/(?:^\|.*\n)+/gm) ?? [];
const kernelFiles = kernelTable.match(/[\w/-]+\.ts/g) ?? [];
const featureFiles = featureTable.split("\n").flatMap((row) => {
  const [folder, ...files] = row.match(/[\w-]+(?:\/|\.ts)/g) ?? [];
  return files.map((file) => `features/${folder}${file}`);
});

/** Returns the source files of core on the current stack, from the outermost to the innermost. */
function listFilesOnStack(): string[] {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = Infinity;
  const { stack = "" } = new Error();
  Error.stackTraceLimit = limit;
  return (stack.match(/(?<=core\/src\/)[\w/-]+\.ts/g) ?? []).toReversed();
}

describe("the request lifecycle in docs/architecture.md", () => {
  const start = useServers();

  it("names only files that exist", () => {
    for (const file of [...kernelFiles, ...featureFiles]) {
      expect(existsSync(new URL(`../${file}`, import.meta.url)), file).to.equal(true);
    }
  });

  for (const phase of ["mutate", "validate"]) {
    it(`lists the files between Koa and a ${phase} handler, in order`, async () => {
      let outer: string[] = [];
      let inner: string[] = [];
      const hook = { on: { "v1/pods": ["CREATE"] } } as const;
      const hooks = [
        { ...hook, handle: () => void (inner = listFilesOnStack()) },
        { ...hook, handle() {} },
      ];
      const server = await start([definePlugin({ name: "traced", [phase as "validate"]: hooks })()], {
        watchdog: true,
        events: true,
        cluster: createRecordedCluster(),
        // The watchdog starts the review in a new microtask, whose stack has only the callers that use `await`.
        aroundReview(_, next) {
          outer = listFilesOnStack();
          return next();
        },
      });
      await server.review(`/${phase}/${WEBHOOK}`, createReview());

      const files = [...new Set([...outer, ...inner])].filter((file) => !file.startsWith("server/"));
      const { features = [], kernel = [] } = Object.groupBy(files, (file) =>
        file.startsWith("features/") ? "features" : "kernel",
      );
      expect(kernel)
        .to.include(`review/${phase}.ts`)
        .and.deep.equal(kernelFiles.filter((file) => kernel.includes(file)));
      const layers = features.filter((file) => /metrics-and-log|denial-events|isolate|code-runner/.test(file));
      expect(layers.map((file) => basename(file, ".ts"))).to.deep.equal([
        "metrics-and-log",
        "denial-events",
        "isolate",
        "code-runner",
      ]);
      expect(featureFiles).to.include.members(features);
    });
  }
});

describe("aroundReview", () => {
  const start = useServers();

  it("can add class instances to the object", async () => {
    const seen: unknown[] = [];
    const hook = {
      on: { "v1/pods": ["CREATE"] },
      handle: ({ object }: { object: object }) => void seen.push(Reflect.get(object, "added")),
    } as const;
    const added = /a/g;
    const server = await start([definePlugin({ name: "reader", mutate: hook, validate: hook })()], {
      aroundReview({ request }, next) {
        Object.assign(request.object ?? {}, { added });
        return next();
      },
    });
    for (const phase of ["mutate", "validate"]) await server.review(`/${phase}/${WEBHOOK}`, createReview());
    expect(seen).to.deep.equal([added, added]);
    expect(Object.isFrozen(added)).to.equal(false);
  });
});
