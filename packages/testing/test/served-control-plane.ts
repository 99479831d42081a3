import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer, type WebhookOptions } from "@gatewright/core";
import type { AroundReview } from "@gatewright/core/review";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, registerServer } from "../src/control-plane/index.ts";

/** A test control plane whose API server calls the webhooks of a running Gatewright server. */
export interface ServedPlane {
  plane: ControlPlane;
  /** Stops the Gatewright server. The control plane is shared, and keeps running. */
  close(): Promise<void>;
}

/**
 * Starts a Gatewright server for a test, and registers its webhooks with a shared control plane.
 *
 * @param file - the test file, as for `useControlPlane`
 */
export async function startServedPlane(
  file: string,
  options: {
    webhooks: Record<string, WebhookOptions>;
    aroundReview?: AroundReview;
    apiServerArgs?: string[];
    controllerManager?: boolean;
  },
): Promise<ServedPlane> {
  const { webhooks, aroundReview, apiServerArgs = [], controllerManager = false } = options;
  const folder = await mkdtemp(join(tmpdir(), "gatewright-testing-"));
  const server = await createServer({
    webhooks,
    port: 0,
    host: "127.0.0.1",
    log: "silent",
    tls: { development: { folder } },
    shutdown: { gracePeriodSeconds: 0 },
    ...(aroundReview === undefined ? {} : { aroundReview }),
  });
  const plane = await useControlPlane(file, { controllerManager, apiServerArgs });
  const close = async () => {
    await server.close();
    await rm(folder, { recursive: true, force: true });
  };
  try {
    await registerServer(plane, server);
  } catch (error) {
    await close();
    throw error;
  }
  return { plane, close };
}
