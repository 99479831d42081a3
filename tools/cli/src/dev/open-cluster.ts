import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { networkInterfaces, userInfo } from "node:os";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline/promises";
import type { ClusterConnection, WebhookEndpoint } from "@gatewright/core";
import { shellQuote } from "@gatewright/core/diagnostics";
import { getInstallAdvice } from "@gatewright/server/program";
import { type ClusterOptions, openCluster, type ServerIdentity, toConnectOptions } from "../arguments/cluster.ts";
import type { ServiceTargets } from "../arguments/options.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { createSamples, type Samples } from "./samples.ts";

/** Name of the webhook configurations, or its prefix in an existing cluster. */
const BASE_NAME = "gatewright-dev";

/** Maximum timeout of webhooks in an existing cluster. */
const MAX_TIMEOUT_SECONDS = 5;

/** The cluster that calls the plugins of `gatewright dev`. */
export interface DevCluster {
  readonly connection: ClusterConnection;
  /** The options of `connection`. */
  readonly options: ClusterOptions;
  /** The address at which the API server reaches this machine. */
  readonly host: string;
  /** Name of the webhook configurations. In an existing cluster, it includes the developer's username. */
  readonly name: string;
  /** Whether this command started the API server, so that nobody else depends on it. */
  readonly isLocal: boolean;
  /** Shell command that points kubectl at the local API server. Undefined for an existing cluster. */
  readonly exportCommand?: string;
  /** One line for the terminal. */
  readonly description: string;
  /** Prepares the cluster for a server's plugins, and returns the options with which they connect. */
  prepare(server: ServerIdentity): Promise<ClusterOptions>;
  /** Returns the webhooks as they are registered in this cluster. */
  restrict(endpoints: readonly WebhookEndpoint[], server: ServerIdentity): readonly WebhookEndpoint[];
  /** The files of `--sample`. Undefined for an existing cluster. */
  readonly samples?: Samples;
  close(): Promise<void>;
}

/** Options of the command `gatewright dev`. */
export interface DevOptions extends ClusterOptions {
  readonly config: string;
  readonly port: number;
  /** The port for a debugger, or true for the default port. */
  readonly inspect?: number | true;
  readonly namespace?: string;
  readonly host?: string;
  readonly sample?: readonly string[];
  readonly reset?: boolean;
  readonly service?: ServiceTargets;
  readonly skip?: readonly string[];
  readonly yes?: boolean;
}

/** Starts a real API server on this machine. Its state is in `folder` and survives a restart. */
export async function startLocalCluster(
  terminal: Terminal,
  folder: string,
  { sample = [], reset = false }: DevOptions,
): Promise<DevCluster> {
  const { findControlPlane, setUpServiceAccount, startControlPlane } = await importControlPlane();
  const kubeconfig = join(folder, "kubeconfig");
  await assertNotRunning(terminal, kubeconfig);
  const etcdFolder = join(folder, "etcd");
  if (reset) await rm(etcdFolder, { recursive: true, force: true });
  const log = (line: string) => void terminal.stderr.write(`${line}\n`);
  const binaries = await findControlPlane({ log }).catch(({ message }: Error) => {
    const alternative = "To use an existing cluster instead, add --context or --kubeconfig.";
    throw new CommandError(`${message}\n${alternative}`, exitCodes.rejected);
  });
  const { versions, source } = binaries;
  log(`starting a local API server: Kubernetes ${versions.kubernetes} (source: ${source})`);
  const hasState = existsSync(etcdFolder);
  const plane = await startControlPlane({ binaries, log, etcdFolder }).catch((error: Error) => {
    if (!hasState) throw error;
    const advice = "If the state was saved by a different version of etcd or Kubernetes, use --reset.";
    throw new CommandError(`${error.message}\n${advice}`, exitCodes.rejected);
  });
  await writeFile(kubeconfig, await readFile(plane.kubeconfig), { mode: 0o600 });
  const connection = await openCluster(terminal, { kubeconfig });
  const samples = createSamples(terminal, plane, sample);
  return {
    connection,
    options: { kubeconfig },
    prepare: async (server) => ({
      kubeconfig: await setUpServiceAccount(plane, server).catch((cause: Error) => {
        throw new Error(`${cause.message}\nIf one of your plugins denied the request, restart gatewright dev.`, {
          cause,
        });
      }),
    }),
    name: BASE_NAME,
    host: "127.0.0.1",
    isLocal: true,
    description: `Kubernetes ${plane.version.replace(/^v/, "")} runs on this machine.`,
    exportCommand: `export KUBECONFIG=${shellQuote(kubeconfig)} PATH=${shellQuote(dirname(binaries.kubectl))}:"$PATH"`,
    restrict: (endpoints) => endpoints,
    samples,
    async close() {
      await samples.close();
      await plane.stop();
    },
  };
}

/** Imports the package lazily, because it isn't always installed, for example in a server image. */
function importControlPlane(): Promise<typeof import("@gatewright/testing/control-plane")> {
  return import("@gatewright/testing/control-plane").catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "ERR_MODULE_NOT_FOUND") throw error;
    const message = `gatewright dev needs a package: ${getInstallAdvice("@gatewright/testing")}`;
    throw new CommandError(message, exitCodes.rejected);
  });
}

/** @throws CommandError if the API server in the kubeconfig of an earlier run still responds */
async function assertNotRunning(terminal: Terminal, kubeconfig: string): Promise<void> {
  const connection = await openCluster(terminal, { kubeconfig }).catch(() => undefined);
  if (connection === undefined) return;
  await connection.close();
  throw new CommandError("gatewright dev is already running in this folder: stop it first", exitCodes.rejected);
}

/**
 * Connects to an existing cluster, where the webhooks receive only one namespace's requests and fail open. Asks for
 * confirmation the first time that a cluster and namespace are used.
 */
export async function openExistingCluster(
  terminal: Terminal,
  folder: string,
  options: DevOptions,
): Promise<DevCluster> {
  if (options.sample !== undefined) {
    const message = "--sample requires the local API server: use kubectl apply instead";
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  if (options.reset === true) {
    const message = "--reset only applies to the local API server: remove it";
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const connection = await openCluster(terminal, options);
  const { namespace = connection.namespace, host = findLocalAddress() } = options;
  await confirmOnce(terminal, folder, `${connection.url} namespace ${namespace}`, options);
  const connectOptions = toConnectOptions(terminal, options);
  return {
    connection,
    options: connectOptions,
    prepare: async () => connectOptions,
    name: `${BASE_NAME}-${getUserSlug()}`,
    host,
    isLocal: false,
    description: `${connection.url} calls this machine for the namespace ${namespace}.`,
    restrict: (endpoints, server) =>
      endpoints.map((endpoint) => exemptServer(restrictToNamespace(endpoint, namespace), server)),
    close: () => connection.close(),
  };
}

function restrictToNamespace(endpoint: WebhookEndpoint, namespace: string): WebhookEndpoint {
  return {
    ...endpoint,
    // Fail open, because the webhooks stay registered after `kill -9`.
    failurePolicy: "Ignore",
    timeoutSeconds: Math.min(endpoint.timeoutSeconds, MAX_TIMEOUT_SECONDS),
    // Narrow the scope too, because a namespaceSelector doesn't exclude cluster-scoped objects other than Namespaces.
    rules: endpoint.rules.map((rule) =>
      rule.resources.every((resource) => resource === "namespaces") ? rule : { ...rule, scope: "Namespaced" },
    ),
    namespaceSelector: {
      ...endpoint.namespaceSelector,
      matchLabels: {
        ...endpoint.namespaceSelector?.matchLabels,
        "kubernetes.io/metadata.name": namespace,
      },
    },
  };
}

/** Exempts the installed server. Plugins that run with the developer's credentials wouldn't recognize its writes. */
function exemptServer(endpoint: WebhookEndpoint, { username }: ServerIdentity): WebhookEndpoint {
  const condition = {
    name: "gatewright-not-installed-server",
    expression: `request.userInfo.username != ${JSON.stringify(username)}`,
  };
  return { ...endpoint, matchConditions: [condition, ...(endpoint.matchConditions ?? [])] };
}

/** Returns the user's login name in a form that is valid in an object's name: `Jane.Doe` becomes `jane-doe`. */
function getUserSlug(): string {
  const { username } = userInfo();
  const slug = username.toLowerCase().replace(/[^a-z0-9]+/g, "-");
  return slug.replace(/^-+|-+$/g, "") || "user";
}

/** Returns the first external IPv4 address of this machine, or the loopback address if it has none. */
function findLocalAddress(): string {
  const addresses = Object.values(networkInterfaces()).flatMap((entries) => entries ?? []);
  return addresses.find(({ family, internal }) => family === "IPv4" && !internal)?.address ?? "127.0.0.1";
}

/**
 * Asks whether to register webhooks in `target`, unless `--yes` is set. Remembers a confirmed target in `folder`, and
 * doesn't ask about it again.
 *
 * @throws CommandError if the user declines, or if there is no terminal to ask on
 */
async function confirmOnce(
  { stderr, isTTY }: Terminal,
  folder: string,
  target: string,
  { yes = false }: Pick<DevOptions, "yes">,
): Promise<void> {
  const file = join(folder, "clusters");
  const known = (await readFile(file, "utf8").catch(() => "")).split("\n");
  if (known.includes(target)) return;
  if (!yes) {
    if (!isTTY.stdin) {
      const message = `gatewright dev registers webhooks in ${target}: confirm with --yes`;
      throw new CommandError(message, exitCodes.wrongUsage);
    }
    const prompt = createInterface({ input: process.stdin, output: process.stderr });
    const answer = await prompt.question(`Register webhooks in ${target}? [y/N] `);
    prompt.close();
    if (!/^y(?:es)?$/i.test(answer.trim())) {
      throw new CommandError("nothing was changed", exitCodes.rejected);
    }
  }
  await mkdir(folder, { recursive: true });
  await writeFile(file, [...known.filter(Boolean), target, ""].join("\n"));
  stderr.write(`${target} is remembered in ${file}\n`);
}
