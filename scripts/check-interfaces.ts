/**
 * Checks that the reports in `interfaces/` contain the public types of each package: `pnpm check:interfaces`. After an
 * intended change, run `pnpm update:interfaces` and commit the reports, so that reviewers see the change.
 * Also checks that each entry exports the types that its signatures name.
 */
import { mkdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { Extractor, ExtractorConfig, ExtractorLogLevel } from "@microsoft/api-extractor";

/** Entries with a promise of stability. The plugins export only their factory. */
const ENTRIES = {
  core: "packages/core/dist/index.d.ts",
  "core-cluster": "packages/core/dist/entries/cluster.d.ts",
  "core-config": "packages/core/dist/entries/config.d.ts",
  "core-diagnostics": "packages/core/dist/entries/diagnostics.d.ts",
  "core-k8s": "packages/core/dist/entries/k8s.d.ts",
  "core-review": "packages/core/dist/entries/review.d.ts",
  "core-tls": "packages/core/dist/entries/tls.d.ts",
  kubernetes: "packages/kubernetes/dist/index.d.ts",
  testing: "packages/testing/dist/index.d.ts",
  "testing-control-plane": "packages/testing/dist/control-plane/index.d.ts",
  simulator: "packages/simulator/dist/index.d.ts",
  server: "packages/server/dist/index.d.ts",
  "server-config": "packages/server/dist/entries/config.d.ts",
  "server-policies": "packages/server/dist/entries/policies.d.ts",
  "server-program": "packages/server/dist/entries/program.d.ts",
  "server-scan": "packages/server/dist/entries/scan.d.ts",
  inspector: "packages/inspector/dist/index.d.ts",
  "create-gatewright": "tools/create-gatewright/dist/index.d.ts",
  "gatewright-cli": "tools/cli/dist/cli.d.ts",
};

/** Declarations that only compute other types. Users do not write their names. */
const HELPERS: Record<string, string[]> = {
  "create-gatewright": ["templates"],
  server: ["configFileSchema"],
  core: [
    "Advice",
    "brand",
    "Change",
    "ChangeableRequests",
    "DeepPartial",
    "errorCodes",
    "Flat",
    "ObjectOf_2",
    "ObjectOf_3",
    "OfType",
    "OperationsOf",
    "OrNone",
    "OtherKey",
    "OtherKeys",
    "Present",
    "Primitive",
    "Primitive_2",
    "RequestFacts",
    "Requests",
    "ServedOn",
    "SERVER_OPTIONS",
    "Side",
    "StateOf",
    "TypeName",
    "TypeOf",
    "TypeOfEach",
    "WithDefault",
  ],
};

/** Returns the types of our packages that a report names, but that its entry does not export. */
function findMissingExports(report: string): string[] {
  const getNames = (pattern: RegExp) => [...report.matchAll(pattern)].map(([, name = ""]) => name);
  const reexported = getNames(/^export \{ (\w+)/gm);
  return [
    ...getNames(/^(?:abstract class|class|const|enum|function|interface|type) (\w+)/gm),
    ...getNames(/^import (?:type )?\{ (\w+)(?: as \w+)? \} from '@gatewright\//gm),
  ].filter((name) => !reexported.includes(name));
}

/** Returns the names that a report exports. */
function getExports(report: string): string[] {
  const exports = report.matchAll(/^export (?:\{|abstract class|class|const|enum|function|interface|type) (\w+)/gm);
  return [...exports].map(([, name = ""]) => name);
}

const readReport = (name: string) => readFileSync(`.cache/interfaces/${name}.api.md`, "utf8");

const isUpdate = process.argv.includes("--update");
const reportFolder = resolve("interfaces");
mkdirSync(reportFolder, { recursive: true });
let changed = 0;
for (const [name, entry] of Object.entries(ENTRIES)) {
  const projectFolder = resolve(entry.replace(/\/dist\/.*/, ""));
  const quiet = { default: { logLevel: ExtractorLogLevel.None } };
  const config = ExtractorConfig.prepare({
    configObjectFullPath: undefined,
    packageJsonFullPath: join(projectFolder, "package.json"),
    configObject: {
      projectFolder,
      mainEntryPointFilePath: resolve(entry),
      compiler: {
        overrideTsconfig: {
          compilerOptions: {
            module: "nodenext",
            moduleResolution: "nodenext",
            target: "es2023",
            lib: ["es2024"],
            types: ["node"],
            strict: true,
            skipLibCheck: true,
          },
          files: [resolve(entry)],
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

// The entries for tools can name the types of all entries of core.
const coreEntries = Object.keys(ENTRIES).filter((name) => /^core\b/.test(name));
const coreTypes = coreEntries.flatMap((name) => [...getExports(readReport(name)), ...(HELPERS[name] ?? [])]);
// Those of the server can also name the types of its other entries, and of the package kubernetes.
const serverTypes = Object.keys(ENTRIES)
  .filter((name) => /^(?:core|server|kubernetes)\b/.test(name))
  .flatMap((name) => [...getExports(readReport(name)), ...(HELPERS[name] ?? [])]);
for (const [name, entry] of Object.entries(ENTRIES)) {
  for (const type of findMissingExports(readReport(name))) {
    if (HELPERS[name]?.includes(type)) continue;
    // API Extractor numbers types that have the same name.
    if (name.startsWith("core-") && coreTypes.includes(type.replace(/_\d$/, ""))) continue;
    if (name.startsWith("server-") && serverTypes.includes(type)) continue;
    console.error(`${entry}: a public signature names ${type}; export it from this entry`);
    process.exitCode = 1;
  }
}
if (changed > 0) {
  console.error("the public types have changed: run pnpm update:interfaces, and commit interfaces/");
  process.exitCode = 1;
}
