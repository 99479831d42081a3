/** Draws the packages and their dependencies in `docs/architecture.md`. With `--check`, only compares the diagram. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { writeGeneratedFiles } from "@gatewright/test-helpers/generated-files";

interface Manifest {
  name: string;
  private?: boolean;
  dependencies?: object;
  peerDependencies?: object;
  devDependencies?: object;
}

const ROOT = join(import.meta.dirname, "..");
const PAGE = join(ROOT, "docs/architecture.md");
const MERMAID_BLOCK_CONTENT = /(?<=```mermaid\n).*?(?=\n```)/s;

function drawPackages(): string {
  const packages = globSync("{packages,extras,tools}/*/package.json", { cwd: ROOT })
    .toSorted()
    .map((file) => {
      const [group = "", folder = ""] = dirname(file).split("/");
      // The reference plugins share one box.
      const id = group === "packages" ? folder.replace(/^plugin-.*/, "reference-plugins") : folder;
      return { group, id, manifest: JSON.parse(readFileSync(join(ROOT, file), "utf8")) as Manifest };
    });
  const subgraphs = ["tools", "extras", "packages"].flatMap((name) => [
    `subgraph ${name}`,
    ...new Set(packages.filter(({ group }) => group === name).map(({ id }) => `  ${id}`)),
    "end",
  ]);
  const arrows = packages.flatMap(({ id, manifest: { dependencies, peerDependencies, devDependencies = {} } }) => {
    const required = { ...dependencies, ...peerDependencies };
    const targets = packages
      // Also count private packages in devDependencies, because they get bundled.
      .filter(({ manifest }) => manifest.name in required || (manifest.private && manifest.name in devDependencies))
      .map((target) => target.id);
    return targets.length === 0 ? [] : [`${id} --> ${[...new Set(targets)].join(" & ")}`];
  });
  return ["flowchart TD", ...subgraphs, ...new Set(arrows)].join("\n  ");
}

const page = readFileSync(PAGE, "utf8");
if (!MERMAID_BLOCK_CONTENT.test(page)) throw new Error(`${PAGE} has no block of Mermaid.`);
writeGeneratedFiles({ [PAGE]: page.replace(MERMAID_BLOCK_CONTENT, drawPackages) });
