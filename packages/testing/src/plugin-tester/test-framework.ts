/** A function that groups tests, such as mocha's `describe`. */
export type Describe = (title: string, body: () => void) => unknown;

/** A function that declares a test, such as mocha's `it`. */
export type It = (title: string, body: () => Promise<void>) => unknown;

export interface TestFramework {
  describe: Describe;
  it: It;
}

/**
 * Returns the functions `describe` and `it`: from `set`, otherwise the global functions, otherwise from `node:test`.
 *
 * @throws Error in vitest without globals, because vitest ignores tests of `node:test`
 */
export function findTestFramework(set: { describe: Describe | undefined; it: It | undefined }): TestFramework {
  if (set.describe !== undefined && set.it !== undefined) {
    return { describe: set.describe, it: set.it };
  }
  const { describe, it } = globalThis as Partial<TestFramework>;
  if (typeof describe === "function" && typeof it === "function") return { describe, it };
  if (process.env["VITEST"] !== undefined) {
    throw new Error(
      "vitest does not define describe and it as global functions: import them from vitest, and assign them to PluginTester.describe and PluginTester.it",
    );
  }
  const nodeTest = process.getBuiltinModule("node:test");
  return { describe: nodeTest.describe, it: nodeTest.it };
}
