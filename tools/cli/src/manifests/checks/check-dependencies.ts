import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { createIssue, type LocatedIssue } from "@gatewright/core/config";
import { asObject } from "@gatewright/core/k8s";
import { type InspectedConfigFile, listFeatures } from "@gatewright/server/config";
import { getInstallAdvice } from "@gatewright/server/program";
import { up as findUp } from "empathic/find";

/**
 * Finds keys such as `inspector` whose package would be missing from the project's image. Reads package.json instead of
 * trying an import, because the CLI itself installs some of these packages on the developer's machine.
 */
export function checkDependencies({ path, file }: Pick<InspectedConfigFile, "path" | "file">): LocatedIssue[] {
  const features = listFeatures(file);
  const packageJsonPath = findUp("package.json", { cwd: dirname(path) });
  if (features.length === 0 || packageJsonPath === undefined) return [];
  const packageJson = asObject(JSON.parse(readFileSync(packageJsonPath, "utf8")));
  const dependencies = asObject(packageJson["dependencies"]);
  // Skip a project that doesn't depend on the server, because it doesn't build an image.
  if (!("@gatewright/server" in dependencies)) return [];
  return features
    .filter(({ packageName }) => !(packageName in dependencies))
    .map(({ key, packageName }) =>
      createIssue(
        `/${key}`,
        `this project's image will fail to start, because ${packageName} is not in the dependencies of package.json: ${getInstallAdvice(packageName)}`,
      ),
    );
}
