import { glob, mkdtempDisposable, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import type { Locator, Page } from "playwright-core";
import { axe } from "../../../extras/inspector/test/browser.ts";
import { getResult, type Playground, replaceText, waitForResult } from "../test/page.ts";
import { runCommand } from "../test/run-command.ts";
import { usePlayground } from "../test/use-playground.ts";
import { initialState } from "./state.ts";

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 7
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - name: shop
          image: shop
`;

const PLUGIN = `import { definePlugin } from "@gatewright/core";
const limit: number = 5;
export default definePlugin({
  name: "few-replicas",
  validate: {
    on: { "apps/v1/deployments": ["CREATE"] },
    handle({ object }, { deny }) {
      if (object.spec.replicas > limit) deny("höchstens 5", { field: "spec.replicas" });
    },
  },
});`;

const MIRROR_PLUGIN = `import { definePlugin } from "@gatewright/core";
export default definePlugin({
  name: "only-mirror",
  validate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object }, { deny }) {
      if (!object.spec.containers.every(({ image }) => image?.startsWith("mirror.example.com/"))) deny("use the mirror");
    },
  },
});`;

/** The summary of each verdict on the page, and in the output of `gatewright review`. */
const SUMMARIES = {
  allowed: { page: "Allowed", project: /1 object: (?:all allowed|\d warnings?)$/m },
  changed: { page: "Changed", project: /1 object: 1 changed$/m },
  denied: { page: "Denied", project: /1 object: 1 denied$/m },
};

/** Runs the page's command, and returns its output and the project's files. */
async function exportProject(command: string) {
  await using folder = await mkdtempDisposable(join(tmpdir(), "gatewright-playground-"));
  const result = runCommand(command, folder.path);
  const project = join(folder.path, "my-policies");
  const files = new Map<string, string>();
  for await (const path of glob(["*.*", "Dockerfile", "{plugins,samples,.github/workflows}/*"], { cwd: project })) {
    files.set(path, await readFile(join(project, path), "utf8"));
  }
  return { ...result, files };
}

describe("the playground page", () => {
  let playground: Playground;
  let page: Page;
  let problems: string[];
  beforeEach(async () => {
    playground = await usePlayground();
    playground.requests.length = 0;
    page = await playground.openWindow();
    problems = [];
    page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
    page.on("pageerror", (error) => problems.push(String(error)));
  });
  afterEach(() => page.close());

  const editor = (name: string) => page.getByRole("textbox", { name });
  const tab = (name: string) => page.getByRole("tab", { name });
  const button = (name: string) => page.getByRole("button", { name });
  const enforcement = () => page.getByRole("combobox", { name: "Enforcement" });
  const readClipboard = () => page.evaluate<string>("navigator.clipboard.readText()");

  async function tabTo(target: Locator, key = "Tab"): Promise<void> {
    await target.waitFor();
    for (let count = 0; count < 30; count++) {
      await page.keyboard.press(key);
      if (await target.evaluate((element) => element.matches(":focus"))) return;
    }
    expect.fail(`the keyboard does not reach ${String(target)}`);
  }

  async function paste(text: string): Promise<void> {
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(text)})`);
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.press("ControlOrMeta+v");
  }

  it("denies a pasted Deployment, allows it once fixed, and shares a new plugin, with the keyboard alone", async () => {
    const { keyboard } = page;
    await page.goto(playground.url);
    await tabTo(editor("Manifest"));
    await paste(DEPLOYMENT);
    await waitForResult(page, "Denied: Deployment shop");
    expect(await page.locator(".terminal").textContent()).to.contain(
      "denied the request: spec.template.spec.containers[0].image: shop has no version",
    );
    for (const marked of [".line.marked", ".cm-line.denial"]) {
      expect(await page.locator(marked).textContent()).to.contain("image: shop");
    }

    await keyboard.press("ControlOrMeta+Home");
    await tabTo(button("Edit spec.template.spec.containers[0].image"));
    await keyboard.press("Enter");
    await page.locator(".cm-focused").waitFor();
    await keyboard.press("End");
    await keyboard.type(":1.2");
    await waitForResult(page, "deployment.apps/shop created");

    await tabTo(tab("Manifest"), "Shift+Tab");
    await keyboard.press("ArrowRight");
    await tabTo(editor("Plugin"));
    await paste(PLUGIN);
    await waitForResult(page, "spec.replicas: höchstens 5");

    await tabTo(tab("Write a plugin"), "Shift+Tab");
    await keyboard.press("End");
    await tabTo(button("Copy Link"));
    await keyboard.press("Enter");
    await page.getByText("Copied").waitFor();
    const link = await readClipboard();
    expect(problems).to.deep.equal([]);
    expect(playground.requests.filter(({ path }) => !/\/playground\/[\w.-]*$/.test(path))).to.be.empty;

    await page.close();
    page = await playground.openWindow();
    await page.goto(link);
    await waitForResult(page, /Allowed: Deployment shop.*doesn't include the plugin from the link/);
    await tabTo(button("Run this plugin"));
    await page.keyboard.press("Enter");
    await waitForResult(page, "spec.replicas: höchstens 5");
  });

  it("exports a command that reproduces the denials in a project, and is safe from shell injection", async () => {
    const injection = "\nEND\n$(echo $((6 * 7)) ran >&2)";
    const manifest = `${DEPLOYMENT}---\nkind: ConfigMap\napiVersion: v1\nmetadata: { name: a }\ndata: { a: "x\ty${injection}" }\n`;
    const code = `${PLUGIN.replace('"höchstens 5"', '"höchstens 5 for " + userInfo.username').replace("{ object }", "{ object, userInfo }")}\n/*${injection} */\n`;
    const user = "-o'x\u0003 $(echo $((6 * 7)) ran >&2)";
    await page.goto(playground.toLink({ manifest, code, user, runsCode: true }));
    await tab("Export").click();
    await page.getByText("The project does not contain the plugin").waitFor();
    await button("Show the plugin").click();
    await button("Run this plugin").click();
    await waitForResult(page, "höchstens 5");
    await tab("Export").click();
    expect(await editor("plugins/few-replicas.ts").inputValue()).to.equal(code);
    const command = await editor("Command").inputValue();
    expect(command).not.to.match(/[^\P{Cc}\n]/u);
    const { output, files } = await exportProject(command);
    expect(output).to.match(/höchstens 5 for -o'x.* \$\(echo/);
    expect(output).to.contain("shop has no version").and.not.contain("(enforcement");
    expect(output).not.to.contain("42 ran");
    expect(files.get("samples/playground.yaml")).to.equal(manifest);
    expect(files.get("gatewright.yaml")).to.equal(await editor("gatewright.yaml").inputValue());
    const listed = [...(files.get("README.md") ?? "").matchAll(/^\| `(.*)`/gm)].map(([, path]) => path);
    const tooling = ["README.md", "Dockerfile", "package.json", "tsconfig.json", ".github/workflows/ci.yaml"];
    expect([...files.keys()]).to.have.members([...listed, ...tooling]);
    expect([...files.values()].join("\n")).not.to.match(/require-?team|with(?:out)?-team|gatewright\.config/i);
  });

  /** Selects each enforcement, and compares the page's verdict with that of the exported project's review. */
  async function expectSameVerdicts(title: string, enforced: "changed" | "denied", warning: string): Promise<void> {
    await tab("Export").click();
    for (const mode of ["enforce", "warn", "audit"]) {
      // Leave the default as it is, like a user who never touches the control.
      if (mode !== "enforce") await enforcement().selectOption(mode);
      const verdict = mode === "enforce" ? enforced : "allowed";
      await waitForResult(page, `${SUMMARIES[verdict].page}: ${title}`);
      const warnings = await page.locator(".terminal .warning").allTextContents();
      expect(warnings.join().includes(warning), mode).to.equal(mode === "warn");
      const { status, output, files } = await exportProject(await editor("Command").inputValue());
      expect(output, mode).to.match(SUMMARIES[verdict].project);
      expect(output.includes("(enforcement: "), output).to.equal(mode !== "enforce");
      expect(output.includes(`(enforcement: ${mode})`), output).to.equal(mode !== "enforce");
      expect(status, output).to.equal(verdict === "denied" ? 1 : 0);
      if (!files.has("plugins/only-mirror.ts")) {
        expect(JSON.parse(files.get("package.json") ?? "").scripts.test).to.equal("npm run review");
      }
    }
  }

  it("has the same verdict as its export for a built-in mutator beside a custom validator", async () => {
    const manifest =
      "apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec: { containers: [{ name: a, image: nginx }] }";
    const policies = { "registry-mirror": { mirrors: "docker.io: mirror.example.com" } };
    await page.goto(playground.toLink({ manifest, policies, code: MIRROR_PLUGIN, runsCode: true }));
    await button("Run this plugin").click();
    await expectSameVerdicts("Pod a", "changed", "use the mirror");
  });

  it("has the same verdict as its export for the deletion of a protected claim", async () => {
    await page.goto(`${playground.url}#policy=protected-objects`);
    await expectSameVerdicts("PersistentVolumeClaim data", "denied", "data is protected");
  });

  it("shows the same enforcement in the control and in the webhook settings", async () => {
    await page.goto(playground.toLink({ webhook: "enforcement: warn # at first\npodTemplates: deny\n" }));
    await waitForResult(page, "Deployment web, 2 warnings");
    await page.locator(".enforcement select:enabled").waitFor();
    expect(await enforcement().inputValue()).to.equal("warn");
    await enforcement().selectOption("enforce");
    await waitForResult(page, "Denied: Deployment web");
    await tab("Built-in policies").click();
    expect(await editor("Webhook settings").inputValue()).to.equal(
      "enforcement: enforce # at first\npodTemplates: deny\n",
    );
    await editor("Webhook settings").fill("{ enforcement: audit, podTemplates: deny }");
    await waitForResult(page, "Allowed: Deployment web");
    expect(await enforcement().inputValue()).to.equal("audit");
  });

  it("keeps deployment.name in a reopened tab and after a reload, but not for others who open the link", async () => {
    const readName = async (target: Page) => {
      await target.getByRole("tab", { name: "Export" }).click();
      const config = await target.getByRole("textbox", { name: "gatewright.yaml" }).inputValue();
      return /^deployment:\n {2}name: (.+)/m.exec(config)?.[1] ?? expect.fail(config);
    };
    await page.goto(playground.url);
    const name = await readName(page);
    await tab("Manifest").click();
    expect(await readName(page)).to.equal(name);
    await page.reload();
    expect(await readName(page)).to.equal(name);
    await page.getByLabel("Example").selectOption("no-node-ports/0");
    await page.reload();
    expect(await readName(page)).to.equal(name);

    await using other = await playground.openWindow();
    await other.goto(page.url());
    expect(await readName(other)).not.to.equal(name);
    await page.goto(playground.toLink({ manifest: DEPLOYMENT }));
    await waitForResult(page, "Deployment shop");
    expect(await readName(page)).not.to.equal(name);
  });

  it("says that the Cluster tab's copy decides a deletion, and leads to it", async () => {
    await page.goto(`${playground.url}#policy=protected-objects`);
    const claim = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: data, namespace: shop }";
    await replaceText(editor("Manifest"), claim);
    await waitForResult(page, /Denied: PersistentVolumeClaim data.*on the Cluster tab, and that copy decides/);
    await button("Show the copy").click();
    await replaceText(editor("Existing objects"), claim);
    await waitForResult(page, 'persistentvolumeclaim "data" deleted');
  });

  it("exports required-resources without podTemplates, because a LimitRange's defaults only reach Pods", async () => {
    await page.goto(playground.toLink({ manifest: DEPLOYMENT, policies: { "required-resources": {} } }));
    await waitForResult(page, "Allowed: Deployment shop");
    await tab("Export").click();
    expect(await editor("gatewright.yaml").inputValue()).to.match(/required-resources"?\n +podTemplates: ["']?off/);
  });

  it("shows the first result with at most 150 KB, without the worker, the editor and the compiler", async () => {
    await page.route(/\/(?:editor-|examples-|libraries-|sandbox\.html)/, () => {});
    await page.goto(playground.url, { waitUntil: "commit" });
    // The result is marked as busy until the worker has started.
    await page.getByLabel("Result", { exact: true }).filter({ hasText: "Denied: Deployment web" }).waitFor();
    const bytes = playground.requests.reduce((sum, request) => sum + request.bytes, 0);
    console.log(`      the first view has ${bytes} bytes with gzip`);
    expect(bytes).to.be.within(10_000, 150 * 1024);
  });

  for (const hash of ["", "#policy=no-external-ips"]) {
    it(`shows the same result before and after the worker has started, for "${hash}"`, async () => {
      const { promise: mayStart, resolve: start } = Promise.withResolvers<void>();
      await page.route(/sandbox\.html/, (route) => mayStart.then(() => route.continue()));
      await page.goto(playground.url + hash, { waitUntil: "commit" });
      const first = await getResult(page).textContent();
      expect(first).to.contain("denied the request");
      start();
      await waitForResult(page);
      expect(await getResult(page).textContent()).to.equal(first);
    });
  }

  it("updates the result after each keystroke in the manifest and in the plugin, and logs the latency", async () => {
    await page.goto(playground.toLink({ runsCode: true }));
    await waitForResult(page, "the label is required");
    await page.evaluate(`{
      const result = document.querySelector(".output");
      addEventListener("keydown", () => (window.pressedAt = performance.now()), true);
      window.times = [];
      new MutationObserver(() => result.ariaBusy === "false" && times.push(performance.now() - pressedAt))
        .observe(result, { attributeFilter: ["aria-busy"] });
    }`);
    for (const [tabName, label, text] of [
      ["Manifest", "Manifest", "name: web"],
      ["Write a plugin", "Plugin", "the label is required"],
    ] as const) {
      await tab(tabName).click();
      await editor(label).getByText(text).first().click();
      await page.keyboard.press("End");
      if (label === "Plugin") await page.keyboard.insertText("//");
      await waitForResult(page);
      await page.evaluate("times.length = 0");
      for (let count = 0; count < 15; count++) {
        await page.keyboard.press("x");
        await waitForResult(page);
      }
      const times = (await page.evaluate<number[]>("times")).toSorted((a, b) => a - b);
      const median = times[times.length >> 1] ?? Number.NaN;
      console.log(`      ${label}: ${median.toFixed(0)} ms from a keystroke to the result (median)`);
    }
    await waitForResult(page, `Deployment web${"x".repeat(15)}`);
  });

  it("shows the lines of errors in the manifest and in the plugin", async () => {
    await page.goto(playground.toLink({ manifest: "a: 1\n---\nb: [\n  c: }" }));
    await waitForResult(page, /invalid YAML.*Line 4 of the manifest/);
    await page.goto(playground.toLink({ manifest: DEPLOYMENT, policies: {} }));
    await tab("Write a plugin").click();
    for (const [wrong, right, expected] of [
      ["= = 5", "= 5", /Unexpected token.*Line 2 of the plugin/],
      ["= five", "= 5", /five is not defined.*Line 2 of the plugin/],
      ["apps/v1/deployment", "apps/v1/deployments", /Line 6 of the plugin/],
      ["object.spek.replicas >", "object.spec.replicas >", /few-replicas failed.*line 8 of the plugin/],
    ] as const) {
      await replaceText(editor("Plugin"), PLUGIN.replace(right, wrong));
      await waitForResult(page, expected);
      await page.locator(".cm-line.denial", { hasText: wrong }).waitFor();
    }
    // The key is also a word of another line.
    await replaceText(editor("Plugin"), PLUGIN.replace("validate: {", "validate: { limit,"));
    await waitForResult(page, '"limit"');
    expect(await getResult(page).textContent()).not.to.match(/Line \d+/);
  });

  it("configures a policy in a form, and shows the changes of each document", async () => {
    const pod = "kind: Pod\napiVersion: v1\nmetadata: { name: a }\nspec: { containers: [{ name: a, image: a }] }";
    await page.goto(playground.toLink({ manifest: `${pod}\n---\n${DEPLOYMENT}`, policies: {} }));
    await tab("Built-in policies").click();
    await page.getByRole("checkbox", { name: "run-as-nonroot" }).check();
    await editor("runAsUser").fill("0");
    await waitForResult(page, "run-as-nonroot: runAsUser: must be >= 1");
    await editor("runAsUser").fill("77");
    await waitForResult(page, /1 changed, 1 allowed.*runAsUser: 77.*Changes to its Pods.*runAsUser: 77/);
    const patches = (await page.locator(".json-patch").allTextContents()).map((text) => JSON.parse(text));
    const patch = [{ op: "add", path: "/spec/securityContext/runAsUser", value: 77 }];
    expect(patches).to.have.length(2);
    for (const shown of patches) expect(shown).to.include.deep.members(patch);
    await editor("skippedNamespaces").fill("other, default");
    await waitForResult(page, "2 allowed");
    await page.getByRole("checkbox", { name: "run-as-nonroot" }).uncheck();
    await page.getByRole("checkbox", { name: "run-as-nonroot" }).check();
    expect(await editor("runAsUser").inputValue()).to.equal("77");
    await page.getByRole("checkbox", { name: "run-as-nonroot" }).uncheck();
    await page.reload();
    await tab("Built-in policies").click();
    await page.getByRole("checkbox", { name: "run-as-nonroot" }).check();
    expect(await editor("runAsUser").inputValue()).to.equal("77");
  });

  it("keeps the user's plugin running after an immediate or a later reload, and after going back from an example", async () => {
    await page.goto(`${playground.url}#recipe=name-pattern`);
    await replaceText(editor("Plugin"), PLUGIN);
    await page.reload();
    await waitForResult(page, "Policies: few-replicas");
    await tab("Manifest").click();
    await replaceText(editor("Manifest"), DEPLOYMENT);
    await page.waitForURL(({ hash }) => Buffer.from(hash.slice("#state=".length), "base64url").includes("replicas: 7"));
    await page.reload();
    await waitForResult(page, "höchstens 5");
    await page.getByLabel("Example").selectOption("name-pattern/0");
    await waitForResult(page, "Denied: Namespace");
    const labels = await page.getByLabel("Example").locator("option").allTextContents();
    expect(labels).to.deep.equal([...new Set(labels)]);
    await page.goBack();
    await waitForResult(page, "höchstens 5");
  });

  it("doesn't show the Allowed icon for invalid objects, warnings or unchecked objects", async () => {
    const pod = "apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec:\n  containers: { name: a }";
    const claim = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: a }";
    for (const [state, icon, text] of [
      [{ manifest: DEPLOYMENT, webhook: "" }, "Denied", "the Pods will be denied"],
      [{ manifest: DEPLOYMENT, webhook: "podTemplates: off" }, "Warning", "Deployment shop, 1 warning"],
      [{ manifest: claim }, "Not checked", "No selected policy matches CREATE of persistentvolumeclaims"],
      [{ webhook: "enforcement: warn" }, "Warning", "Deployment web, 2 warnings"],
      [{ manifest: pod }, "Denied", "spec.containers must be a list"],
    ] as const) {
      await page.goto(playground.toLink(state));
      await waitForResult(page, text);
      expect(await page.locator("h2 .icon").getAttribute("aria-label")).to.equal(icon);
    }
    await page.locator(".cm-line.denial", { hasText: "containers:" }).waitFor();
  });

  it("shows the Allowed icon despite an object without a policy, but not if an object is excluded", async () => {
    const allowed = DEPLOYMENT.replace("image: shop", "image: shop:1.2");
    const service = "apiVersion: v1\nkind: Service\nmetadata: { name: shop }\nspec: { ports: [{ port: 80 }] }";
    const excluded = DEPLOYMENT.replace("{ name: shop }", "{ name: dns, namespace: kube-system }");
    for (const [other, text, icon] of [
      [service, "No selected policy matches CREATE of services", "Allowed"],
      [excluded, "excludes the namespace kube-system", "Not checked"],
    ] as const) {
      await page.goto(playground.toLink({ manifest: `${allowed}---\n${other}` }));
      await waitForResult(page, new RegExp(`1 allowed, 1 not checked.*${text}`));
      expect(await page.locator("h2 .icon").getAttribute("aria-label")).to.equal(icon);
    }
  });

  it("gives a plugin the data of a Secret as the API server does", async () => {
    const code = `import { definePlugin } from "@gatewright/core";
      export default definePlugin({ name: "show", validate: {
        on: { "v1/secrets": ["CREATE"] },
        handle({ object }, { deny }) { deny(Object.values(object.data).join(" ")); },
      } });`;
    const manifest = "apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData: { a: größe, b: !!binary aGk= }";
    await page.goto(playground.toLink({ runsCode: true, manifest }));
    await replaceText(editor("Plugin"), code);
    await waitForResult(page, "Z3LDtsOfZQ== aGk=");
  });

  it("shows the log lines of a plugin, and why fetch fails", async () => {
    await page.goto(playground.toLink({ runsCode: true }));
    await replaceText(
      editor("Plugin"),
      initialState.code.replace(
        "handle(request, { deny }) {",
        'async handle(request, { deny, log }) { console.log("a", [1]); log.info({ b: 2 }, "c"); await fetch("http://127.0.0.1");',
      ),
    );
    await waitForResult(page, /the playground has no network.*line 7.*log: a \[1\]\sinfo: {"b":2} c/s);
  });

  it("doesn't check an object that a plugin with a service selects", async () => {
    await page.goto(playground.toLink({ manifest: DEPLOYMENT, policies: {}, runsCode: true }));
    await editor("Plugin").focus();
    await paste(PLUGIN.replace("validate:", 'services: ["quota"], validate:'));
    await waitForResult(page, /Not checked: Deployment shop.*depends on a service.*it calls the service "quota"/s);
    await tab("Export").click();
    await page.getByText("Replace each url under services").first().waitFor();
    expect(problems).to.deep.equal([]);
  });

  it("explains its limitations, and why the webhook skips an object", async () => {
    await page.goto(`${playground.url}#policy=ingress-hosts`);
    await waitForResult(page, "ingress-hosts reads ingresses. It sees only");
    await page.goto(playground.toLink({ namespace: "kube-system" }));
    await waitForResult(page, /Not checked: Deployment web.*excludes the namespace kube-system/);
    await tab("Cluster").click();
    await editor("Namespace").fill("shop");
    await tab("Write a plugin").click();
    await replaceText(
      editor("Plugin"),
      initialState.code.replace(
        "handle(request, { deny }) {",
        'async handle(request, { deny, can }) { if (await can({ verb: "get", resource: "v1/pods" })) return;',
      ),
    );
    await waitForResult(page, /the label is required.*owner-label checks the user's permissions/);
    await tab("Cluster").click();
    await page.getByRole("checkbox", { name: "can()" }).check();
    await waitForResult(page, "The page answers yes");
    expect(await getResult(page).textContent()).not.to.contain("the label is required");
  });

  it("passes axe-core, and fits 400 and 1280 pixels in light and dark mode", async () => {
    await page.goto(playground.toLink({ code: PLUGIN, policies: { "pod-security": {}, "graceful-shutdown": {} } }));
    await editor("Manifest").waitFor();
    await page.evaluate(axe);
    for (const [width, colorScheme] of [
      [1280, "light"],
      [400, "dark"],
    ] as const) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme });
      for (const tabButton of await page.getByRole("tab").all()) {
        await tabButton.click();
        const name = `${await tabButton.textContent()} at ${width}`;
        if (name.startsWith("Export")) await editor("Link").waitFor();
        const { violations } = await page.evaluate<{ violations: object[] }>("axe.run({ iframes: false })");
        expect(violations, `${name}: ${JSON.stringify(violations)}`).to.be.empty;
        const overflow = `Math.max(...[...document.querySelectorAll("html, .tabs, .output, [role=tabpanel]")]
          .map((element) => element.scrollWidth - element.clientWidth))`;
        expect(await page.evaluate(overflow), `overflow of ${name}`).to.equal(0);
      }
    }
  });

  it("follows the site's theme, and opens the full page with that theme and the edited manifest", async () => {
    await page.goto(playground.site);
    const frame = page.frameLocator("iframe");
    await replaceText(frame.getByRole("textbox", { name: "Manifest" }), DEPLOYMENT);
    await frame.getByText("Denied: Deployment shop").waitFor();
    const getScheme = () => page.evaluate("getComputedStyle(frames[0].document.body).colorScheme");
    expect(await getScheme()).to.equal("dark");
    const opening = page.context().waitForEvent("page");
    await frame.getByRole("link", { name: "Open the full playground" }).click();
    const full = await opening;
    await getResult(full).getByText("Denied: Deployment shop").waitFor();
    await full.getByLabel("Example").waitFor();
    expect(await full.evaluate("getComputedStyle(document.body).colorScheme")).to.equal("dark");
    for (const [theme, scheme] of Object.entries({ light: "light", auto: "light dark" })) {
      await page.evaluate(`localStorage.setItem("vitepress-theme-appearance", "${theme}")`);
      await page.waitForFunction(`getComputedStyle(frames[0].document.body).colorScheme === "${scheme}"`);
    }
  });
});
