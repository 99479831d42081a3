/** The shell commands of `npm run check`, by name. They expect built packages, and the slowest come first. */
export const checks: Record<string, string> = {
  types: [
    "tsc -p tsconfig.check.json --checkers 1",
    "tsc -p examples/operator",
    "tsc -p examples/recipes",
    "tsc -p extras/ui",
    "tsc -p extras/inspector/page",
    "tsc -p tools/playground",
  ].join(" && "),
  lint: "oxlint",
  snippets: "node scripts/check-snippets.ts",
  interfaces: "node scripts/check-interfaces.ts",
  imports: "node scripts/check-imports.ts",
  docs: [
    "node scripts/generate-docs.ts --check",
    "node tools/cli/scripts/generate-docs.ts --check",
    "node scripts/draw-packages.ts --check",
  ].join(" && "),
  schema: "node packages/server/scripts/generate-schema.ts --check",
  format: "biome check",
};
