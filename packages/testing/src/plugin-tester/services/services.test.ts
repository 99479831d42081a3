import { randomUUID } from "node:crypto";
import {
  definePlugin,
  listNewImages,
  type ReviewContext,
  type Service,
  type ServiceContext,
  ServiceError,
  type ServiceMock,
} from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod, pods } from "../../../test/pods.ts";
import { getOnlyFailure, runSuite, type SuiteResult } from "../../../test/run-suite.ts";
import { creates } from "../../admission/requests.ts";

type Context = ReviewContext & ServiceContext<"scanner" | "ledger">;
type Check = (image: string, context: Context, isDryRun: boolean) => Promise<unknown>;

const MESSAGE = "failed the scan";
const ALLOWED = "allows: CREATE pods shop/web";
const DENIED = "denies: CREATE pods shop/web";
const BYPASSES = "variants: tries known bypasses";

const withImage = (image: string) => creates(pod("web", { containers: [{ name: "web", image }] }));
const getImage = ({ url }: Request) => new URL(url).searchParams.get("image") ?? "";
const scanner: ServiceMock = (request) => ({ critical: getImage(request).endsWith("old") ? 2 : 0 });
const suite = {
  services: { scanner, ledger: () => ({}) },
  allows: [withImage("registry.example.com/web:new")],
  denies: [{ request: withImage("registry.example.com/web:old"), message: MESSAGE }],
};

const schema = { type: "object", properties: { critical: { type: "number" } }, required: ["critical"] } as const;
const ask = (service: Service, image: string) => service.json("/scan", { query: { image }, schema });
const scan = async (image: string, { services, deny }: Context) => {
  if ((await ask(services.scanner, image)).critical > 0) deny(MESSAGE);
};

/** Creates a plugin that runs a check for each new image. */
const checking = (check: Check) =>
  definePlugin({
    name: "images",
    services: ["scanner", "ledger"],
    validate: {
      on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
      sideEffects: "NoneOnDryRun",
      async handle(request, context) {
        for (const { image } of listNewImages(request)) await check(image, context, request.dryRun === true);
      },
    },
  });

const catching = (onError: (context: Context, error: ServiceError) => void) =>
  checking((image, context) => scan(image, context).catch((error) => onError(context, error)));

const listFailures = (results: SuiteResult) =>
  Object.fromEntries(Object.entries(results).flatMap(([name, error]) => (error ? [[name, error.message]] : [])));

describe("PluginTester with services", () => {
  describe("a sound plugin", () => {
    for (const [label, plugin] of Object.entries({
      "lets the error through, and never calls its other service": checking(scan),
      "catches and warns": catching(({ warn }) => warn("not scanned")),
      "denies with 503": catching(({ deny }) => deny("try again", { code: 503 })),
      "asks the client to retry": catching(({ deny }) => deny("try again", { retryAfterSeconds: 5 })),
      "denies what the service doesn't know": catching(({ deny }, error) => {
        if (!(error instanceof ServiceError && error.status === 404)) throw error;
        deny("unknown image");
      }),
      "uses fetch": checking(async (image, { services, deny }) => {
        const response = await services.scanner.fetch(`/scan?image=${encodeURIComponent(image)}`);
        if (!response.ok) throw new Error(`answered ${response.status}`);
        if ((await response.json()).critical > 0) deny(MESSAGE);
      }),
      "caches answers": checking(async (image, { services, deny }) => {
        const { critical } = await services.scanner.json("/scan", { query: { image }, schema, cacheSeconds: 60 });
        if (critical > 0) deny(MESSAGE);
      }),
      "calls two services at once": checking((image, context) =>
        Promise.all([scan(image, context), context.services.ledger.json("/")]),
      ),
      "writes, except in a dry run": checking(async (image, context, isDryRun) => {
        await scan(image, context);
        if (!isDryRun) await context.services.ledger.json("/images", { body: { image } });
      }),
      "ignores a service that doesn't affect its result": checking(async (image, context) => {
        await context.services.ledger.json("/").catch(() => {});
        await scan(image, context);
      }),
    })) {
      it(`has no findings if it ${label}`, async () => {
        const notes: Record<string, string> = {};
        expect(listFailures(await runSuite(plugin, suite, notes))).to.deep.equal({});
        expect(notes[BYPASSES]).to.match(/^tried \d/);
      });
    }

    it("isn't blamed for a result that another mock's state changes", async () => {
      const reserves = checking(async (_image, { services, deny }, isDryRun) => {
        await services.scanner.json("/").catch(() => {});
        if (!isDryRun && (await services.ledger.json("/", { method: "POST" })) !== 1) deny("full");
      });
      let count = 0;
      const results = await runSuite(reserves, { services: { scanner, ledger: () => ++count }, allows: suite.allows });
      expect(results).to.have.property(ALLOWED, undefined);
      expect(count).to.be.above(1);
    });

    it("isn't blamed if a mock throws for a variant", async () => {
      const plugin = definePlugin({
        name: "owners",
        services: ["directory"],
        validate: {
          on: pods,
          async handle({ object }, { services, deny }) {
            const query = { owner: object.metadata.labels?.["owner"] };
            if (!(await services.directory.json("/active", { query }))) deny("unknown owner");
          },
        },
      });
      const users: Record<string, { active: boolean }> = { jane: { active: true }, bob: { active: false } };
      const directory: ServiceMock = ({ url }) => users[new URL(url).searchParams.get("owner")!]!.active;
      const owned = (owner: string) => creates({ ...pod("web"), metadata: { name: "web", labels: { owner } } });
      const results = await runSuite(plugin, { services: { directory }, allows: [owned("jane")] });
      expect(results).to.have.property("variants: tries missing fields", undefined);
    });
  });

  describe("a failing service", () => {
    it("fails a plugin that silently allows a denied case, unless the suite accepts that", async () => {
      const swallows = catching(() => {});
      const failures = listFailures(await runSuite(swallows, suite));
      expect(failures).to.have.keys(DENIED);
      expect(failures[DENIED])
        .to.include('if the service "scanner" is down, the plugin silently allows this request')
        .and.include('acceptedFindings: { "service scanner answers 404"');
      const acceptedFindings = { "service scanner is down": "Advisory.", "service scanner answers 404": "Advisory." };
      expect(listFailures(await runSuite(swallows, { ...suite, acceptedFindings }))).to.deep.equal({});
    });

    it("fails a plugin that takes any 404 for a clean scan", async () => {
      const trusts = checking(async (image, { services, deny }) => {
        const response = await services.scanner.fetch(`/scan?image=${image}`);
        if ((await response.json()).critical > 0) deny(MESSAGE);
      });
      const { message } = await getOnlyFailure(trusts, suite);
      expect(message).to.include('"scanner" answers 404, the plugin silently allows').and.not.include("is down");
    });

    it("fails a plugin that blames the user for an outage, even with a warning", async () => {
      const blames = catching(({ deny, warn }) => {
        warn("not scanned");
        deny("the image is unsafe");
      });
      const failures = listFailures(await runSuite(blames, suite));
      expect(failures).to.have.keys(ALLOWED);
      expect(failures[ALLOWED]).to.include("is down, the plugin blames the user: the image is unsafe");
      expect(failures[ALLOWED]).not.to.include("404");
    });

    it("is also tried if the suite accepts that a dry run differs", async () => {
      const plugin = checking(async (image, context, isDryRun) => isDryRun || scan(image, context).catch(() => {}));
      const { message } = await getOnlyFailure(plugin, { ...suite, acceptedFindings: { "dry run": "Expensive." } });
      expect(message).to.include("silently allows");
    });

    it("fails a mutator only for the changes that the failure causes", async () => {
      const mutating = (getClass: (answer: Promise<unknown>) => Promise<unknown>) =>
        definePlugin({
          name: "classes",
          services: ["catalog"],
          mutate: {
            on: pods,
            async handle({ object: { spec } }, { services }) {
              spec.hostname ??= randomUUID();
              spec.priorityClassName ??= String(await getClass(services.catalog.json("/class")));
            },
          },
        });
      const cases = {
        services: { catalog: () => "high" },
        allows: [creates(pod("done", { hostname: "a", priorityClassName: "low" }))],
        patches: [{ request: creates(pod("web")), object: ({ spec }) => spec.priorityClassName === "high" }],
      };
      for (const getClass of [
        (answer: Promise<unknown>) => answer,
        (answer: Promise<unknown>) => answer.catch(() => "high"),
      ]) {
        expect(listFailures(await runSuite(mutating(getClass), cases))).to.deep.equal({});
      }
      const { message } = await getOnlyFailure(
        mutating((answer) => answer.catch(() => "low")),
        cases,
      );
      expect(message).to.include(
        "is down, the plugin silently admits an object that differs in /spec/priorityClassName\n",
      );
    });
  });

  describe("mocks", () => {
    const answering = (critical: number) => () => ({ critical });

    it("lets a case replace one, which makes it no duplicate", async () => {
      const plugin = checking((image, context) =>
        Promise.all([scan(image, context), context.services.ledger.json("/")]),
      );
      const request = withImage("web");
      const notes: Record<string, string> = {};
      const cases = {
        services: { scanner: answering(0), ledger: () => ({}) },
        allows: [request],
        denies: [{ request, services: { scanner: answering(1) }, message: MESSAGE }],
        errors: [{ request, services: { ledger: () => Response.error() }, message: /"ledger" cannot be reached/ }],
      };
      expect(listFailures(await runSuite(plugin, cases, notes))).to.deep.equal({});
      expect(notes[BYPASSES]).to.include("with the mocks of the denied case");
      const { message } = await getOnlyFailure(plugin, { ...cases, allows: [request, { request, services: {} }] });
      expect(message).to.include("two cases have the same request");
    });

    for (const [services, expected] of [
      [{ scanner }, 'plugin "images" needs a mock for "ledger": add services: { ledger: (request) => ({ … }) }'],
      [{ scaner: scanner }, 'a mock for "scaner", which no plugin declares (did you mean "scanner"?)'],
      [{ ...suite.services, scanner: { critical: 0 } }, 'the mock for "scanner" must be a function'],
    ] as const) {
      it(`reports that ${expected}`, async () => {
        const { message } = await getOnlyFailure(checking(scan), { services, allows: suite.allows });
        expect(message).to.include(expected);
      });
    }

    it("needs none for rejectsConfig", async () => {
      const config = { type: "object", additionalProperties: false, properties: { n: { type: "integer" } } } as const;
      const plugin = definePlugin({ name: "a", config, services: ["scanner"], validate: { on: pods, handle() {} } });
      const rejectsConfig = [
        { config: { n: "x" }, message: /integer/ },
        { config: { n: 1 }, message: /./ },
      ];
      expect((await getOnlyFailure(plugin, { rejectsConfig })).message).to.match(/"n":1.*configuration was accepted/);
    });
  });

  describe("the other checks", () => {
    it("finds a write in a dry run, even if the plugin catches the error", async () => {
      const writes = checking(async (image, { services }) => {
        await Promise.try(() => services.ledger.json("/images", { body: { image } })).catch(() => {});
      });
      const results = await runSuite(writes, { services: suite.services, allows: suite.allows });
      expect(results[ALLOWED]?.message).to.match(/in a dry run, the plugin failed\nGW_DRY_RUN_WRITE/);
    });

    it("finds a call that isn't awaited, although a later one that is awaited hides it", async () => {
      const forgets = checking(async (image, context) => {
        void scan(image, context);
        await context.services.ledger.json("/a");
        await context.services.ledger.json("/b");
      });
      expect((await runSuite(forgets, suite))[DENIED]?.message).to.include('"unawaited work"');
    });

    it("finds a bypass", async () => {
      const plugin = definePlugin({
        name: "first-image",
        services: ["scanner", "ledger"],
        validate: { on: pods, handle: ({ object }, context) => scan(object.spec.containers[0]?.image ?? "", context) },
      });
      expect((await runSuite(plugin, suite))[BYPASSES]?.message).to.include("can be bypassed");
    });

    it("names the resources of a hook that no case denies", async () => {
      const plugin = definePlugin({
        name: "all",
        services: ["scanner", "ledger"],
        validate: { on: { ...pods, "v1/secrets": ["CREATE"] }, handle: (_, context) => scan("old", context) },
      });
      const notes: Record<string, string> = {};
      await runSuite(plugin, { services: suite.services, denies: suite.denies }, notes);
      expect(notes["variants: tries missing fields"]).to.include("no case denies secrets");
    });
  });
});
