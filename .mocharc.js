import { globSync } from "node:fs";
import { isUnitTest } from "./scripts/test-kinds.ts";

const files = globSync(process.argv.filter((argument) => argument.endsWith(".ts")));

export default {
  require: ["./scripts/fail-on-leaks.ts", "./scripts/seed-property-tests.ts"],
  "forbid-only": true,
  "fail-zero": true,
  slow: 1000,
  // The other tests install packages and start control planes, which can take minutes.
  timeout: files.every(isUnitTest) ? 60_000 : 600_000,
};
