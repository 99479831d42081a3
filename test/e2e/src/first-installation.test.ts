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
import { deployWithoutNodes } from "./deploy-without-nodes.ts";

const run = promisify(execFile);

const readBlocks = (page: string) => findSnippets(page, readFileSync(page, "utf8")).map(({ code }) => code);
const findBlock = (page: string, text: string) =>
  (readBlocks(page).find((code) => code.includes(text)) ?? expect.fail(`${page} has no block with ${text}`))
    .replaceAll("npx --no-install ", "")
    // `gatewright register` needs Pods, so cluster/journey.ts runs it.
    .replace("gatewright register", "echo registered");

const commands = findBlock("docs/deploying.md", "gatewright doctor").trim().split("\n");
const deploy = deployWithoutNodes(commands.at(-1) ?? "");
const uninstall = `${findBlock("docs/uninstalling.md", "gatewright uninstall").trim()} --yes`;

/** The manual printed these steps before `deploy` and `uninstall` existed, and users' scripts still have them. */
const OLD_INSTALL = `gatewright manifests --image $IMAGE > webhook.yaml &&
  found=$(kubectl get -f webhook.yaml --ignore-not-found --no-headers --show-kind -L app.kubernetes.io/name) &&
  ! printf %s "$found" | grep -v '^namespace/.* gatewright$' &&
  kubectl apply --server-side --force-conflicts -f webhook.yaml`;
const OLD_UNINSTALL = `gatewright manifests --image unused:0 |
  kubectl get -f - --ignore-not-found -o yaml -l 'app.kubernetes.io/name=gatewright,!kubernetes.io/metadata.name' |
  kubectl delete --ignore-not-found -f -`;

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

  it("are the only ones in the manual, apart from those for kubectl in docs/gitops.md", () => {
    const pages = globSync("**/*.md", { exclude: (name) => ["node_modules", "dist"].includes(name) });
    const usesKubectl = (code: string) => /gatewright manifests[^]*kubectl (?:apply|delete|get -f)/.test(code);
    expect(pages.filter((page) => readBlocks(page).some(usesKubectl))).to.deep.equal(["docs/gitops.md"]);
  });

  describe("beside existing objects", () => {
    /** Like a user's terminal, this continues after a failed command. */
    const shell = async (script: string) =>
      withoutProgress((await run("sh", ["-c", `exec 2>&1\n${script}\nexit 0`], { cwd: root, env })).stdout);
    const configure = (deployment: object) => {
      const webhooks = { "a.example.com": { plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }] } };
      writeFileSync(join(root, "gatewright.yaml"), JSON.stringify({ deployment, webhooks }));
    };
    const listObjects = () =>
      shell("gatewright manifests --image a:1 2>/dev/null | kubectl get -f - --ignore-not-found --output name");

    it("name somebody else's Namespace and ClusterRole, and neither change nor delete them", async () => {
      configure({ name: "taken" });
      const read = "kubectl get namespace/taken-system clusterrole/taken --output yaml";
      await shell("kubectl create namespace taken-system; kubectl create clusterrole taken --verb get --resource pods");
      const original = await shell(read);
      expect(await shell(deploy))
        .to.include("Namespace taken-system")
        .and.include("ClusterRole taken");
      await shell(uninstall);
      expect(await shell(read)).to.equal(original);
      expect(await shell(`kubectl delete clusterrole taken\n${deploy}`)).to.include("Namespace taken-system");
      expect(await listObjects()).to.equal("namespace/taken-system\n");
    });

    for (const [route, name, install, remove] of [
      ["deploy and uninstall", "twice", deploy, uninstall],
      ["the kubectl steps of earlier versions", "scripted", OLD_INSTALL, OLD_UNINSTALL],
    ] as const) {
      it(`leave a namesake alone, and accept the Namespace that an uninstall keeps, with ${route}`, async () => {
        const installAndReport = `${install} && echo installed`;
        configure({ name });
        expect(await shell(installAndReport)).to.match(/^installed$/m);
        const readBinding = `kubectl get clusterrolebinding ${name} --output yaml`;
        const binding = await shell(readBinding);
        await shell("kubectl create namespace elsewhere");
        configure({ name, namespace: "elsewhere" });
        expect(await shell(installAndReport)).not.to.match(/^installed$/m);
        expect(await shell(readBinding)).to.equal(binding);

        configure({ name });
        // The Namespace stays whatever has become of its Pod Security level.
        await shell(`kubectl label namespace ${name}-system pod-security.kubernetes.io/enforce-\n${remove}`);
        expect(await listObjects()).to.equal(`namespace/${name}-system\n`);
        expect(await shell(installAndReport)).to.match(/^installed$/m);
        expect(await shell(`kubectl get namespace ${name}-system`)).to.include("Active");
      });
    }

    it("of docs/gitops.md list existing objects and install with kubectl, as the manifests' header does", async () => {
      configure({ name: "plain" });
      const check = findBlock("docs/gitops.md", "> webhook.yaml");
      const apply = findBlock("docs/gitops.md", "kubectl apply");
      expect(await shell(check)).to.equal("");
      expect(await shell(apply)).to.include("registered");
      expect(await shell(check)).to.include("deployment.apps/plain");
      const header = readFileSync(join(root, "webhook.yaml"), "utf8").match(/(?<=^# +)kubectl .*webhook\.yaml.*/gm);
      expect(header).to.deep.equal(`${check}${apply}`.match(/kubectl .*?(?= &&|$)/gm));
    });

    it("of docs/calling-a-service.md add a Secret to the namespace before the server is there", async () => {
      configure({ name: "scanning", volumes: [{ secret: "scanner", path: "/etc/scanner" }] });
      const prepare = [
        "mkdir -p .gatewright && echo secret > .gatewright/token\n",
        findBlock("docs/deploying.md", "kubectl create namespace"),
        findBlock("docs/calling-a-service.md", "kubectl create secret"),
      ];
      const output = await shell(prepare.join("").replaceAll("gatewright-system", "scanning-system"));
      expect(output).to.include("secret/scanner created");
      expect(await shell(`${deploy} && echo installed`)).to.match(/^installed$/m);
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
      expect(commands.map((command) => command.split(" ")[1])).to.deep.equal(["doctor", "review", "deploy"]);
      // Other projects install a package, so its own file is not for a cluster.
      for (const command of template === "package" ? commands.slice(0, 1) : [...commands.slice(0, -1), deploy]) {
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
