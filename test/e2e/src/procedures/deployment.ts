import { randomInt } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createServer, type Server, type ServerOptions } from "@gatewright/core";
import {
  type ApiResponse,
  type ControlPlane,
  type InstalledWebhooks,
  installWebhooks,
  waitUntil,
} from "@gatewright/testing/control-plane";
import { createAuthority } from "../../../../packages/core/test/test-authority.ts";
import { type Service, startService } from "../rollouts/service.ts";

/** Test files that use the same options share a control plane. */
export const PLANE_OPTIONS = { controllerManager: false, users: { alice: [], bob: [], server: [] } };

const TIMEOUT_MS = 120_000;

/** The number of valid writes, and of forbidden ones, that each stage of a procedure gets at least. */
const WRITES_PER_STAGE = 10;

export type Replica = Pick<Server, "url" | "endpoints" | "close">;

export interface Writes {
  valid(): Promise<ApiResponse>;
  forbidden(): Promise<ApiResponse>;
}

/** The distinct responses to the valid writes that failed, and to the forbidden writes that were stored. */
export interface Problems {
  failed: string[];
  stored: string[];
}

/** Runs two replicas behind a Service. The test plays the Deployment controller, and registers after each rollout. */
export class Deployment {
  readonly #plane: ControlPlane;
  readonly #replicas: Replica[] = [];
  #service!: Service;
  #caBundle = "";
  #registration: InstalledWebhooks | undefined;
  /** Undefined while no writes are sent. */
  #writeCount: number | undefined;
  /** The options that every replica needs. */
  readonly options;

  constructor(plane: ControlPlane) {
    this.#plane = plane;
    const files = { cert: join(plane.dir, "procedures.crt"), key: join(plane.dir, "procedures.key") };
    const shutdown = { gracePeriodSeconds: 0 };
    this.options = { host: "127.0.0.1", port: 0, log: "silent", tls: { files }, shutdown } as const;
  }

  async start(): Promise<void> {
    const authority = await createAuthority();
    const tls = { ...(await authority.issue()), ca: authority.cert };
    for (const name of ["cert", "key"] as const) await writeFile(this.options.tls.files[name], tls[name]);
    this.#caBundle = tls.ca;
    this.#service = await startService(tls, () => this.#replicas[randomInt(this.#replicas.length)] as Replica);
  }

  async close(): Promise<void> {
    await this.#registration?.unregister();
    for (const replica of this.#replicas) await replica.close();
    this.#service.close();
  }

  /** Installs a release, or replaces the replicas one at a time. */
  async rollOut(release: ServerOptions): Promise<void> {
    for (let index = 0; index < 2; index++) {
      const replica = await createServer({ ...this.options, ...release });
      await waitUntil(() => this.#service.isReady(replica), { what: "the new replica", timeoutMs: TIMEOUT_MS });
      this.#replicas.push(replica);
      await this.waitForWrites();
      const oldReplica = this.#replicas.length > 2 ? this.#replicas.shift() : undefined;
      await this.waitForWrites();
      await oldReplica?.close();
    }
    this.#registration = await installWebhooks(this.#plane, {
      webhooks: this.#replicas[0]?.endpoints ?? [],
      clientConfig: { url: this.#service.url },
      caBundle: this.#caBundle,
    });
    await this.waitForWrites();
  }

  /** Sends writes before, during and after a procedure. */
  async findProblems(writes: Writes, procedure: () => Promise<unknown>): Promise<Problems> {
    const failed = new Set<string>();
    const stored = new Set<string>();
    const send = async () => {
      for (this.#writeCount = 0; this.#writeCount !== undefined;) {
        const [valid, forbidden] = await Promise.all([writes.valid(), writes.forbidden()]);
        if (valid.status !== 201) failed.add(valid.body.message);
        if (forbidden.status === 201) stored.add(forbidden.body.kind);
        if (this.#writeCount !== undefined) this.#writeCount++;
      }
    };
    const run = async () => {
      try {
        await this.waitForWrites();
        await procedure();
        await this.waitForWrites();
      } finally {
        this.#writeCount = undefined;
      }
    };
    await Promise.all([send(), run()]);
    return { failed: [...failed], stored: [...stored] };
  }

  async waitForWrites(): Promise<void> {
    const target = (this.#writeCount ?? 0) + WRITES_PER_STAGE;
    const options = { what: "more writes", timeoutMs: TIMEOUT_MS, intervalMs: 10 };
    await waitUntil(() => (this.#writeCount ?? target) >= target, options);
  }
}
