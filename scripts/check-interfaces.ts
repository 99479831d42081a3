/**
 * Checks that the reports in `interfaces/` contain the public types of each package: `pnpm check:interfaces`. After an
 * intended change, run `pnpm update:interfaces` and commit the reports, so that reviewers see the change.
 */
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { Extractor, ExtractorConfig, ExtractorLogLevel } from "@microsoft/api-extractor";

/** Entries with a promise of stability. The plugins export only their factory. */
const ENTRIES = {
  core: "core/dist/index.d.ts",
  kubernetes: "kubernetes/dist/index.d.ts",
  testing: "testing/dist/index.d.ts",
  "testing-control-plane": "testing/dist/control-plane/index.d.ts",
  doctor: "doctor/dist/index.d.ts",
  gatewright: "cli/dist/index.d.ts",
};

const isUpdate = process.argv.includes("--update");
const reportFolder = resolve("interfaces");
mkdirSync(reportFolder, { recursive: true });
let changed = 0;
for (const [name, entry] of Object.entries(ENTRIES)) {
  const projectFolder = resolve("packages", entry.split("/")[0] ?? "");
  const quiet = { default: { logLevel: ExtractorLogLevel.None } };
  const config = ExtractorConfig.prepare({
    configObjectFullPath: undefined,
    packageJsonFullPath: join(projectFolder, "package.json"),
    configObject: {
      projectFolder,
      mainEntryPointFilePath: resolve("packages", entry),
      compiler: {
        overrideTsconfig: {
          compilerOptions: {
            ...{ module: "nodenext", moduleResolution: "nodenext", target: "es2023" },
            ...{ lib: ["es2024"], types: ["node"], strict: true, skipLibCheck: true },
          },
          files: [resolve("packages", entry)],
        },
      },
      apiReport: {
        enabled: true,
        // Types without an exported name are also part of the interface.
        includeForgottenExports: true,
        reportFileName: `${name}.api.md`,
        reportFolder,
        reportTempFolder: resolve(".cache/interfaces"),
      },
      docModel: { enabled: false },
      dtsRollup: { enabled: false },
      tsdocMetadata: { enabled: false },
      messages: {
        compilerMessageReporting: quiet,
        extractorMessageReporting: quiet,
        tsdocMessageReporting: quiet,
      },
    },
  });
  const { apiReportChanged } = Extractor.invoke(config, {
    localBuild: isUpdate,
    showVerboseMessages: false,
  });
  if (apiReportChanged && !isUpdate) changed++;
  console.log(`${apiReportChanged ? "changed" : "same   "}  interfaces/${name}.api.md`);
}
if (changed > 0) {
  console.error(
    "the public types have changed: run pnpm update:interfaces, and commit interfaces/",
  );
  process.exitCode = 1;
}
