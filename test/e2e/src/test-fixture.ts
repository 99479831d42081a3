import { join } from "node:path";
import {
  createServer,
  type Plugin,
  type PluginEntry,
  type Server,
  type ServerOptions,
  type TlsOptions,
  type WebhookOptions,
} from "@gatewright/core";
import {
  type ControlPlane,
  type KubectlResult,
  registerServer,
  type ServerRegistration,
} from "@gatewright/testing/control-plane";
import { after, afterEach, before, beforeEach } from "mocha";
import { type Cluster, createNamespace, sharedCluster } from "./shared-control-plane.ts";

/** Default name of the webhook. */
export const webhookName = "pods.e2e.gatewright.dev";

/** Service through which the API server calls a server. */
export const service = { namespace: "default", name: "hook" };

export interface ServeOptions extends Omit<WebhookOptions, "plugins"> {
  /** Name of the webhook. @default webhookName */
  webhook?: string;
  registration?: ServerRegistration;
  server?: Partial<ServerOptions>;
}

/** Functions for a suite: the shared control plane, and a namespace for this suite alone. */
export interface TestBed {
  readonly cluster: Cluster;
  readonly plane: ControlPlane;
  readonly namespace: string;
  /** Runs kubectl in the suite's namespace. */
  kubectl(args: string[], input?: object): Promise<KubectlResult>;
  /** Returns an object as the API server has stored it. @param kindAndName - such as `pod/web` */
  // oxlint-disable-next-line typescript/no-explicit-any -- a test reaches for the one field it is about
  stored(kindAndName: string): Promise<any>;
  /**
   * Starts a server with these plugins and registers it. At the end of the test or the suite, the server stops and its
   * registration is deleted.
   */
  serve(plugins: readonly (Plugin | PluginEntry)[], options?: ServeOptions): Promise<Server>;
}

/** Adds the hooks that create and remove the namespace and the servers. Call this in a `describe`. */
export function useTestBed(): TestBed {
  let cluster: Cluster | undefined;
  let namespace: string | undefined;
  let inTest = false;
  const testCleanups: (() => Promise<void>)[] = [];
  const suiteCleanups: (() => Promise<void>)[] = [];
  const cleanUp = async (cleanups: (() => Promise<void>)[]) => {
    for (const close of cleanups.splice(0).toReversed()) await close();
  };

  before("make a namespace", async () => {
    cluster = await sharedCluster();
    namespace = await createNamespace(cluster.plane);
  });
  // Servers that a `before` hook starts run until the end of the suite.
  beforeEach(() => {
    inTest = true;
  });
  afterEach("end the test's servers", async () => {
    inTest = false;
    await cleanUp(testCleanups);
  });
  after("end the suite's servers", () => cleanUp(suiteCleanups));

  const bed: TestBed = {
    get cluster() {
      return required(cluster);
    },
    get plane() {
      return required(cluster).plane;
    },
    get namespace() {
      return required(namespace);
    },
    kubectl: (args, input) => bed.plane.kubectl(["--namespace", bed.namespace, ...args], input ? { input } : {}),
    async stored(kindAndName) {
      const [kind = "", name = ""] = kindAndName.split("/");
      const path = `${kind === "deployment" ? "/apis/apps/v1" : "/api/v1"}/namespaces/${bed.namespace}/${kind}s/${name}`;
      const { status, text, body } = await bed.plane.request(path);
      if (status !== 200) throw new Error(text);
      return body;
    },
    async serve(plugins, { webhook = webhookName, registration, server, ...options } = {}) {
      const cleanups = inTest ? testCleanups : suiteCleanups;
      const served = await createServer({
        port: 0,
        log: "silent",
        tls: developmentTls(bed.cluster),
        shutdown: { gracePeriodSeconds: 0 },
        ...server,
        webhooks: { [webhook]: { plugins, ...options } },
      });
      cleanups.push(() => served.close());
      const { unregister } = await registerServer(bed.plane, served, registration);
      cleanups.push(unregister);
      return served;
    },
  };
  return bed;
}

/** Returns options for a development certificate for loopback and for the Service. */
export function developmentTls({ folder }: Cluster): TlsOptions {
  return {
    development: {
      folder: join(folder, "tls"),
      hosts: ["localhost", "127.0.0.1", `${service.name}.${service.namespace}.svc`],
    },
  };
}

function required<T>(part: T | undefined): T {
  if (part === undefined) throw new Error("the test bed is available from the first hook of the suite");
  return part;
}
