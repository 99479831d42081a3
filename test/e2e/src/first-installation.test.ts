// Runs the first installation of docs/deploying.md in each new project, and beside objects that it must leave alone.
import { execFile } from "node:child_process";
import {
  existsSync,
  globSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { requireBinary } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { findControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { findSnippets } from "../../../scripts/snippets.ts";
import { withoutProgress } from "../../../tools/cli/test/test-terminal.ts";

const run = promisify(execFile);

const readBlocks = (page: string) => findSnippets(page, readFileSync(page, "utf8")).map(({ code }) => code);
const findBlock = (page: string, text: string) =>
  (readBlocks(page).find((code) => code.includes(text)) ?? expect.fail(`${page} has no block with ${text}`))
    .replaceAll("npx --no-install ", "")
    // `gatewright register` needs Pods, so cluster/journey.ts runs it.
    .replace("gatewright register", "echo registered");

const commands = findBlock("docs/deploying.md", "existing=")
  .trim()
  .split(/(?<!&&)\n/);
const install = commands.at(-1) ?? "";
const uninstall = findBlock("docs/uninstalling.md", "unused:0");
/** The lines from the check to `kubectl apply`, and those from `kubectl get` to `kubectl delete`. */
const [checkAndApply = "?"] = /existing=[^]*-f webhook\.yaml/.exec(install) ?? [];
const [selectAndDelete = "?"] = /kubectl get[^]*/.exec(uninstall) ?? [];

describe("the first commands of docs/deploying.md", () => {
  let root: string;
  let env: NodeJS.ProcessEnv;

  before(async () => {
    const plane = await useControlPlane(import.meta.filename);
    const { kubectl } = await findControlPlane();
    root = realpathSync(mkdtempSync(join(tmpdir(), "gatewright-first-")));
    const folders = [resolve("test/e2e/node_modules/.bin"), dirname(process.execPath), dirname(kubectl)];
    env = {
      ...process.env,
      PATH: [...folders, process.env["PATH"]].join(delimiter),
      KUBECONFIG: plane.kubeconfig,
      IMAGE: "registry.example.com/my-policies:1",
    };
  });
  after(() => {
    if (root !== undefined) rmSync(root, { recursive: true });
  });

  it("are also those of all other pages that install or uninstall the server with kubectl", () => {
    const pages = globSync("**/*.md", { exclude: (name) => ["node_modules", "dist", "CHANGELOG.md"].includes(name) });
    for (const page of pages) {
      const blocks = readBlocks(page).filter((code) => /(?:gatewright |webhook:)manifests/.test(code));
      const first = blocks.find((code) => code.includes("kubectl apply"));
      // An upgrade is meant to replace the existing objects.
      if (first !== undefined && page !== "docs/upgrading.md") expect(first, page).to.include(checkAndApply);
      for (const code of blocks) if (code.includes("kubectl delete")) expect(code, page).to.include(selectAndDelete);
    }
  });

  describe("beside existing objects", () => {
    /** Like a user's terminal, this continues after a failed command. */
    const shell = async (script: string) =>
      withoutProgress((await run("sh", ["-c", `exec 2>&1\n${script}\nexit 0`], { cwd: root, env })).stdout);
    const configure = (deployment: object) => {
      const webhooks = { "a.example.com": { plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }] } };
      writeFileSync(join(root, "gatewright.yaml"), JSON.stringify({ deployment, webhooks }));
    };

    it("name somebody else's Namespace and ClusterRole, and neither change nor delete them", async () => {
      configure({ name: "taken" });
      const read = "kubectl get namespace/taken-system clusterrole/taken --output yaml";
      await shell("kubectl create namespace taken-system; kubectl create clusterrole taken --verb get --resource pods");
      const original = await shell(read);
      expect(await shell(install))
        .to.match(/^namespace\/taken-system .*\nclusterrole\S+\/taken /m)
        .and.not.match(/applied|registered/);
      await shell(uninstall);
      expect(await shell(read)).to.equal(original);
      expect(await shell(`kubectl delete clusterrole taken\n${install}`))
        .to.match(/^namespace\/taken-system /m)
        .and.not.include("applied");
    });

    it("apply nothing if they can't check", async () => {
      configure({ name: "unchecked" });
      const output = await shell(install.replace("kubectl get", "$& --as nobody"));
      expect(output).to.include("Forbidden").and.not.include("applied");
    });

    it("leave another installation of the same name alone, and accept the Namespace that an uninstall keeps", async () => {
      configure({ name: "twice" });
      expect(await shell(install)).to.include("registered");
      const header = readFileSync(join(root, "webhook.yaml"), "utf8").replaceAll(/^# /gm, "");
      expect(header).to.include(checkAndApply);
      configure({ name: "twice", namespace: "elsewhere" });
      expect(await shell(install))
        .to.match(/^clusterrolebinding\S+\/twice /m)
        .and.not.include("applied");

      configure({ name: "twice" });
      // The Namespace stays whatever has become of its Pod Security level.
      await shell(`kubectl label namespace twice-system pod-security.kubernetes.io/enforce-\n${uninstall}`);
      const list = "gatewright manifests --image a:1 | kubectl get -f - --ignore-not-found --output name";
      expect(await shell(list)).to.equal("namespace/twice-system\n");
      expect(await shell(install)).to.include("registered");
      expect(await shell("kubectl get namespace twice-system")).to.include("Active");
    });

    it("of docs/helm.md install in a new or a kept namespace, but not in somebody else's", async function () {
      const helm = await requireBinary(this, "helm");
      const installChart = (name: string) =>
        findBlock("docs/helm.md", "helm install")
          .replace("helm install", `HOME=${root} '${helm}' install`)
          .replaceAll("gatewright-system", name);
      configure({ name: "chart", image: "a:1" });
      expect(await shell(`kubectl create namespace shop\n${installChart("shop")}`))
        .to.include('"shop" already exists')
        .and.not.include("registered");
      expect(await shell(installChart("chart-system"))).to.include("registered");
      await shell(`HOME=${root} '${helm}' uninstall gatewright --namespace chart-system`);
      expect(await shell(installChart("chart-system"))).to.include("registered");
    });
  });

  for (const template of ["validate", "mutate", "policies", "package"]) {
    it(`succeed without a warning in a new project of the template ${template}`, async () => {
      const cwd = join(root, template);
      const create = resolve("tools/create-gatewright/dist/main.js");
      await run(process.execPath, [create, cwd, "--template", template]);
      symlinkSync(resolve("test/e2e/node_modules"), join(cwd, "node_modules"));
      const file = existsSync(join(cwd, "gatewright.yaml")) ? "gatewright.yaml" : "gatewright.config.ts";
      expect(commands.map((command) => command.split(" ")[1])).to.deep.equal(["doctor", "review", "manifests"]);
      // Other projects install a package, so its own file is not for a cluster.
      for (const command of template === "package" ? commands.slice(0, 1) : commands) {
        const script = `{ ${command.replace("gatewright.config.ts", file)}; } 2>&1; echo "exit code $?"`;
        const options = { cwd, env };
        const { stdout } = await run("bash", ["-o", "pipefail", "-c", script], options);
        expect(stdout, `${command}\n${stdout}`)
          .to.match(/exit code 0\n$/)
          .and.not.match(/warning:/i);
      }
    });
  }
});
