/** Two repositories in styles that our generator never produces, as they are before Gatewright is added. */

export interface HandwrittenProject {
  readonly title: string;
  /** The directory of the package that gets the webhook. */
  readonly member: string;
  /** How the project ends a relative import. */
  readonly extension: ".js" | "";
  /** Returns the files of the repository, for a package manager's command. */
  getFiles(manager: string): Record<string, string | object>;
}

const TIERS = `export enum Tier {
  Free = "free",
  Paid = "paid",
}
`;

const TOOLS = { "@types/node": "^26.0.0", "tsc-alias": "^1.8.0", typescript: "~5.9.0" };

const COMPILER_OPTIONS = {
  target: "es2022",
  strict: true,
  esModuleInterop: true,
  rootDir: "src",
  outDir: "dist",
  baseUrl: ".",
  paths: { "@/*": ["src/*"] },
};

export const esmWorkspace: HandwrittenProject = {
  title: "a workspace with ES modules and node --test",
  member: "packages/api",
  extension: ".js",
  getFiles: (manager) => ({
    "package.json": {
      name: "shop",
      private: true,
      ...(manager !== "pnpm" && { workspaces: ["packages/*"] }),
      scripts: { build: manager === "pnpm" ? "pnpm --recursive run build" : "npm run build --workspaces" },
    },
    ...(manager === "pnpm" && { "pnpm-workspace.yaml": "packages:\n  - packages/*\n" }),
    "packages/api/package.json": {
      name: "@shop/api",
      version: "2.4.0",
      type: "module",
      scripts: { build: "tsc && tsc-alias", test: "node --test 'dist/*.test.js'" },
      devDependencies: TOOLS,
    },
    "packages/api/tsconfig.json": { compilerOptions: { ...COMPILER_OPTIONS, module: "nodenext", skipLibCheck: true } },
    "packages/api/src/billing/tiers.ts": TIERS,
  }),
};

export const commonJsPackage: HandwrittenProject = {
  title: "a CommonJS package with Mocha",
  member: ".",
  extension: "",
  getFiles: () => ({
    "package.json": {
      name: "shop",
      version: "2.4.0",
      private: true,
      scripts: { build: "tsc && tsc-alias", test: "mocha 'dist/*.test.js'" },
      devDependencies: { ...TOOLS, mocha: "^10.0.0" },
    },
    // This implies `moduleResolution: node10`, which ignores `exports`. Without skipLibCheck, tsc also checks our types.
    "tsconfig.json": { compilerOptions: { ...COMPILER_OPTIONS, module: "commonjs" } },
    "src/billing/tiers.ts": TIERS,
  }),
};

/** A plugin that uses the project's enum through its path alias. */
export const getTierPlugin = ({ extension }: HandwrittenProject) => `import { definePlugin } from "@gatewright/core";
import { Tier } from "@/billing/tiers${extension}";

export default definePlugin({
  name: "paid-tier",
  validate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object }, { deny }) {
      if (object.metadata.labels?.tier === Tier.Free) deny(\`the tier must be \${Tier.Paid}\`);
    },
  },
});
`;
