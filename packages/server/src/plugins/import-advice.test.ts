import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";

const SET_TYPE = 'set "type": "module" in package.json';

describe("getImportAdvice(path, error)", () => {
  const createFolder = useConfigFolders();

  /** Imports each file in another process, because Node.js also prints warnings, and returns the advice by file. */
  async function advise(files: Record<string, string>, ...flags: string[]): Promise<Record<string, string>> {
    const cwd = await createFolder({ ...files, "package.json": '{ "type": "commonjs" }' });
    const script = `import { getImportAdvice } from "${new URL("../../dist/plugins/import-advice.js", import.meta.url).href}";
      const advice = {};
      for (const file of ${JSON.stringify(Object.keys(files))}) {
        await import("./" + file).catch((error) => (advice[file] = getImportAdvice(file, error)));
      }
      console.log(JSON.stringify(advice));`;
    const args = [...flags, "--input-type=module", "--eval", script];
    return JSON.parse((await promisify(execFile)(process.execPath, args, { cwd })).stdout);
  }

  it("names the missing type of package.json for an ES module in a CommonJS project", async () => {
    const files = {
      "import.ts": 'import "node:fs";',
      "import.js": 'import "node:fs";',
      "export.ts": "export default 1 as number;",
      "export.js": "export default 1;",
      "meta.js": "import.meta.url;",
    };
    const advice = await advise(files);
    for (const file of Object.keys(files)) expect(advice[file], file).to.include(SET_TYPE);
  });

  it("doesn't blame package.json if its type wouldn't help", async () => {
    const files = {
      "explicit.cjs": 'import "node:fs";',
      "explicit.cts": 'import "node:fs";',
      "nested.mjs": "{ export default 1; }",
      "typo.js": "const;",
      "enum.ts": "enum Level { Low }",
    };
    const advice = await advise(files);
    for (const file of Object.keys(files)) expect(advice[file], file).not.to.include(SET_TYPE);
  });

  it("blames Node.js instead of the code if it can't run TypeScript at all", async () => {
    const advice = await advise({ "a.mts": "export default 1;" }, "--no-strip-types");
    expect(advice["a.mts"]).to.include("this Node.js can't run TypeScript");
  });
});
