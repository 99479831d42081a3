import { randomUUID } from "node:crypto";
import type { AdmissionRequest } from "@gatewright/core";
import { Router } from "@koa/router";
import type Koa from "koa";
import readBody from "raw-body";
import type { Checked, EditRequest, ManifestRequest, ReviewRequest } from "../protocol/api.ts";
import type { RecordedReview } from "../protocol/recorded-review.ts";
import { InputError } from "./manifests/input-error.ts";
import type { RegisteredWebhooks } from "./manifests/registration.ts";

/** What the server needs to review and explain the page's requests. @internal */
export interface RequestBackend {
  /** Reviews a request, and returns its recorded review. */
  replay(path: string, request: AdmissionRequest, replica?: string): Promise<RecordedReview>;
  /** Returns the current webhooks, against which "Why not called?" matches a request. */
  getRegistration(): Promise<RegisteredWebhooks>;
}

/** Maximum size of a request body. Recorded reviews are smaller. */
const MAX_BODY_BYTES = 4 * 2 ** 20;

/** Loads the code that needs the simulator, which is large, and which most servers never use. */
const loadManifests = () => import("./manifests/index.ts");

/** Creates the routes that replay and explain requests. */
export function createRequestRouter(options: RequestBackend): Router {
  const api = new Router({ prefix: "/api" });
  const withRegistration = async <Result>(use: (registration: RegisteredWebhooks) => Promise<Result>) => {
    const registration = await options.getRegistration();
    return use(registration).finally(registration.close);
  };
  api.post("/edit", async (ctx) => {
    const body = await readJson<EditRequest>(ctx);
    const { editRequest } = await loadManifests();
    ctx.body = await catchInputError(() => editRequest(body));
  });
  api.post("/review", async (ctx) => {
    const { path, request, replica } = await readJson<ReviewRequest>(ctx);
    ctx.body = await options.replay(path, { ...request, uid: randomUUID(), dryRun: true }, replica);
  });
  api.post("/explain", async (ctx) => {
    const request = await readJson<AdmissionRequest>(ctx);
    const { explainRecorded } = await loadManifests();
    ctx.body = await withRegistration((registration) => explainRecorded(request, registration));
  });
  api.post("/explain-manifest", async (ctx) => {
    const body = await readJson<ManifestRequest>(ctx);
    const { explainManifest } = await loadManifests();
    ctx.body = await catchInputError(() => withRegistration((registration) => explainManifest(body, registration)));
  });
  return api;
}

async function catchInputError<Result>(action: () => Result | Promise<Result>): Promise<Checked<Result>> {
  try {
    return { result: await action() };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { issue: { message: error.message, line: error.line } };
  }
}

/** Reads the JSON text of a request. Responds with 413 if it is too large, and 400 if it is not a JSON object. */
async function readJson<Body extends object>(ctx: Koa.Context): Promise<Body> {
  const text = await readBody(ctx.req, {
    limit: MAX_BODY_BYTES,
    encoding: "utf8",
    length: ctx.request.length ?? null,
  });
  try {
    const body: unknown = JSON.parse(text);
    if (typeof body === "object" && body !== null) return body as Body;
  } catch {
    // Invalid JSON gets the same response as a value that is not an object.
  }
  return ctx.throw(400, "the body must be a JSON object");
}
