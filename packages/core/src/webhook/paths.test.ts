import { expect } from "chai";
import { describe, it } from "mocha";
import { createRegistration } from "../../test/registration.ts";
import { createReview, plugin } from "../../test/reviews.ts";
import { useServers, WEBHOOK } from "../../test/servers.ts";
import { CRD_NAME, widgets } from "../../test/widgets.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import { describeServer } from "../server/describe-server.ts";
import type { ServerOptions } from "../server/options.ts";
import type { WebhookPaths } from "./options.ts";

const validator = plugin("validator", { validate: (_request, { deny }) => deny("no") });
const mutator = plugin("mutator", { mutate() {} });
const JSON_POST = { method: "POST", headers: { "Content-Type": "application/json" }, body: "{}" };

describe("a webhook's paths", () => {
  const start = useServers();
  const withPaths = (paths: WebhookPaths, plugins = [validator]) => ({ [WEBHOOK]: { paths, plugins } });

  it("replace the default paths", async () => {
    const { server, review, call } = await start(withPaths({ mutate: "/", validate: "/a/b.c" }, [mutator, validator]));
    expect(server.endpoints.map(({ path }) => path)).to.deep.equal(["/", "/a/b.c"]);
    expect(await review("/", createReview())).to.include({ allowed: true });
    expect(await review("/a/b.c", createReview())).to.include({ allowed: false });
    expect((await call(`/validate/${WEBHOOK}`, JSON_POST)).status).to.equal(404);
  });

  it("are served besides the default ones with automatic registration, which changes only after the rollout", async () => {
    const registration = async () => createRegistration();
    const conversions = [{ ...widgets, path: "/convert" }];
    const { review, call } = await start(withPaths({ validate: "/pods" }), { registration, conversions });
    expect(await review(`/validate/${WEBHOOK}`, createReview())).to.include({ allowed: false });
    expect((await call(`/convert/${CRD_NAME}`, JSON_POST)).status).to.equal(400);
  });

  const invalid: [string, Pick<ServerOptions, "webhooks" | "conversions">, string][] = [
    ["a relative path", { webhooks: withPaths({ validate: "pods" }) }, "must be a URL path"],
    ["a trailing slash", { webhooks: withPaths({ validate: "/pods/" }) }, "must be a URL path"],
    ["a route pattern", { webhooks: withPaths({ validate: "/:name" }) }, "must be a URL path"],
    ["a probe's path", { webhooks: withPaths({ validate: "/readyz" }) }, "must be a URL path"],
    ["a phase without a path", { webhooks: withPaths({ validate: "/a" }, [mutator, validator]) }, "add paths.mutate"],
    [
      "a path without a plugin",
      { webhooks: withPaths({ mutate: "/a", validate: "/b" }) },
      "no plugin has a mutate hook",
    ],
    [
      "one path for both phases",
      { webhooks: withPaths({ mutate: "/a", validate: "/a" }, [mutator, validator]) },
      "/a is already the mutate path",
    ],
    [
      "another webhook's default path",
      { webhooks: { "a.example.com": { plugins: [mutator] }, ...withPaths({ validate: "/mutate/a.example.com" }) } },
      "is already the mutate path of a.example.com",
    ],
    [
      "a conversion's path",
      { webhooks: withPaths({ validate: "/a" }), conversions: [{ ...widgets, path: "/a" }] },
      "/a is the path of an admission webhook",
    ],
  ];
  for (const [what, options, message] of invalid) {
    it(`reject ${what}`, async () => {
      expect(await describeServer(options).catch(String)).to.include(message);
    });
  }
});

describe("a server without automatic registration", () => {
  const start = useServers();

  it("warns at startup if a plugin is moved to a separate path", async () => {
    const plugins = [
      definePlugin({ name: "all", validate: { on: { "*/*/*": ["CREATE"] }, handle() {} } })(),
      definePlugin({ name: "hpa", validate: { on: { "autoscaling/v2/*": ["CREATE"] }, handle() {} } })(),
    ];
    const { log } = await start(plugins);
    expect(log.lines.find(({ level }) => level === "warn")).to.deep.include({
      path: `/validate/hpa.${WEBHOOK}`,
      plugins: ["hpa"],
    });
  });

  it("warns about at most ten reviews at unknown paths in a minute, and not about other requests", async () => {
    const { log, call } = await start([validator]);
    const countWarnings = () =>
      log.lines.filter(({ level, message }) => level === "warn" && message.includes("unknown path")).length;
    await call("/favicon.ico");
    expect(countWarnings()).to.equal(0);
    for (let index = 0; index < 12; index++) await call(`/unknown-${index}`, JSON_POST);
    expect(countWarnings()).to.equal(10);
  });
});
