/** Updates generated files, in the order of its arguments: `npm run generate schema docs`. */
import { spawnSync } from "node:child_process";

const generators: Record<string, string[]> = {
  docs: ["node scripts/generate-docs.ts", "node tools/cli/scripts/generate-docs.ts", "node scripts/draw-packages.ts"],
  interfaces: ["node scripts/check-interfaces.ts --update"],
  schema: ["node packages/server/scripts/generate-schema.ts"],
  types: ["node tools/cli/scripts/generate-kubernetes-types.ts"],
  resources: [
    "node tools/cli/scripts/generate-builtin-resources.ts",
    "biome format --write packages/core/src/k8s/discovered-resources.ts",
  ],
  defaults: [
    "node tools/cli/scripts/generate-defaults.ts",
    "biome format --write packages/simulator/src/defaults/defaults-table.ts",
  ],
};

const names = process.argv.slice(2);
if (names.length === 0 || !names.every((name) => Object.hasOwn(generators, name))) {
  console.error(`Usage: npm run generate NAME...\nThe names are: ${Object.keys(generators).join(", ")}`);
  process.exit(2);
}
for (const name of names) {
  console.log(`Generating ${name}`);
  // Build each time, because a generator can import the output of the one before it.
  const command = ["npm run -s build", ...(generators[name] ?? [])].join(" && ");
  if (spawnSync(command, { shell: true, stdio: "inherit" }).status !== 0) process.exit(1);
}
