/**
 * Writes the pages of the built-in policies: `npm run generate docs`. With `--check`, it writes nothing, and fails if a
 * page is out of date. The packages must be built.
 */
import { writeGeneratedFiles } from "@gatewright/test-helpers/generated-files";
import { generatePolicyDocs } from "./docs/policies.ts";

writeGeneratedFiles(await generatePolicyDocs());
