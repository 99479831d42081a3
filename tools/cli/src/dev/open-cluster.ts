import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { networkInterfaces, userInfo } from "node:os";
import { dirname, join, resolve } from "node:path";
import { createInterface } from "node:readline/promises";
import { setTimeout as delay } from "node:timers/promises";
import type { ClusterConnection, WebhookEndpoint } from "@gatewright/core";
import { type ClusterOptions, openCluster, type ServerIdentity, toConnectOptions } from "../arguments/cluster.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { shellQuote } from "../terminal/output.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { getInstallAdvice } from "@gatewright/server/program";

const NAME = "gatewright-dev";

const NOT_SERVED = /no matches for kind|could not find the requested resource/;

/** The cluster that calls the plugins of `gatewright dev`. */
export interface DevCluster {
  readonly connection: ClusterConnection;
  /** The options of `connection`. */
  readonly options: { readonly kubeconfig?: string; readonly context?: string };
  /** The address of this machine for the API server. */
  readonly host: string;
  /** Name of the webhook configurations. Each user of a cluster has other ones. */
  readonly name: string;
  /** Whether the cluster is only for this command. */
  readonly isOwn: boolean;
  /** The command with which a shell uses this cluster. Undefined for the user's own cluster. */
  readonly exportCommand?: string;
  /** One line for the terminal. */
  readonly description: string;
  /** Prepares the cluster for a server's plugins, and returns the options with which they connect. */
  prepare(server: ServerIdentity): Promise<DevCluster["options"]>;
  /** Returns the webhooks as they are registered in this cluster. */
  limit(endpoints: readonly WebhookEndpoint[]): readonly WebhookEndpoint[];
  /** Creates the objects of `--sample`. */
  createSamples?(): Promise<void>;
  close(): Promise<void>;
}

/** Options of the command `gatewright dev`. */
export interface DevOptions extends ClusterOptions {
  readonly config: string;
  readonly port: number;
  readonly inspect?: number | true;
  readonly namespace?: string;
  readonly host?: string;
  readonly sample?: readonly string[];
  readonly reset?: boolean;
  readonly skip?: readonly string[];
  readonly yes?: boolean;
}

/** Starts a real API server on this machine. Its state is in `folder` and survives a restart. */
export async function startOwnCluster(
  terminal: Terminal,
  folder: string,
  { sample = [], reset = false }: DevOptions,
): Promise<DevCluster> {
  // This package is not in the image of a server.
  const { findControlPlane, startControlPlane } = await import("@gatewright/testing/control-plane").catch(
    (error: NodeJS.ErrnoException) => {
      if (error.code !== "ERR_MODULE_NOT_FOUND") throw error;
      const message = `gatewright dev needs a package: ${getInstallAdvice("@gatewright/testing")}`;
      throw new CommandError(message, exitCodes.rejected);
    },
  );
  const kubeconfig = join(folder, "kubeconfig");
  const running = await openCluster(terminal, { kubeconfig }).catch(() => undefined);
  if (running !== undefined) {
    await running.close();
    const message = "gatewright dev is already running in this folder: stop it first";
    throw new CommandError(message, exitCodes.rejected);
  }
  const state = join(folder, "etcd");
  if (reset) await rm(state, { recursive: true, force: true });
  const log = (line: string) => void terminal.stderr.write(`${line}\n`);
  const binaries = await findControlPlane({ log }).catch(({ message }: Error) => {
    const alternative = "To use an existing cluster instead, add --context or --kubeconfig.";
    throw new CommandError(`${message}\n${alternative}`, exitCodes.rejected);
  });
  const { versions, source } = binaries;
  log(`starting a local API server: Kubernetes ${versions.kubernetes} (source: ${source})`);
  const hasState = existsSync(state);
  const plane = await startControlPlane({ binaries, log, etcdFolder: state }).catch((error: Error) => {
    if (!hasState) throw error;
    const advice = "If the state was saved by a different version of etcd or Kubernetes, use --reset.";
    throw new CommandError(`${error.message}\n${advice}`, exitCodes.rejected);
  });
  await writeFile(kubeconfig, await readFile(plane.kubeconfig), { mode: 0o600 });
  const { setUpServiceAccount } = await import("./service-account.ts");
  const connection = await openCluster(terminal, { kubeconfig });
  return {
    connection,
    options: { kubeconfig },
    prepare: async (server) => ({ kubeconfig: await setUpServiceAccount(plane, connection, server) }),
    name: NAME,
    host: "127.0.0.1",
    isOwn: true,
    description: `Kubernetes ${plane.version.replace(/^v/, "")} runs on this machine.`,
    exportCommand: `export KUBECONFIG=${shellQuote(kubeconfig)} PATH=${shellQuote(dirname(binaries.kubectl))}:"$PATH"`,
    limit: (endpoints) => endpoints,
    async createSamples() {
      let hasDefinitions = false;
      for (const file of sample) {
        const path = resolve(terminal.cwd, file);
        const args = ["apply", "--server-side", "--force-conflicts", "-f", path];
        let applied = await plane.kubectl(args);
        // The API server serves a resource a moment after an earlier file has defined it.
        for (let attempt = 0; hasDefinitions && attempt < 20 && NOT_SERVED.test(applied.stderr); attempt++) {
          await delay(250);
          applied = await plane.kubectl(args);
        }
        // An earlier run has put its URL in place of the Service of a conversion webhook, and apply cannot remove it.
        const hasBoth = applied.stderr.includes("exactly one of url or service");
        const { exitCode, stdout, stderr } = hasBoth ? await plane.kubectl(["replace", "-f", path]) : applied;
        terminal.stderr.write(exitCode === 0 ? stdout : `--sample ${file}: ${stderr}`);
        hasDefinitions ||= stdout.includes("customresourcedefinition.");
        if (stderr.includes("no matches for kind")) {
          log("Apply the CustomResourceDefinition with kubectl. It survives a restart.");
        }
      }
      if (hasDefinitions) await plane.kubectl(["wait", "crd", "--all", "--for=condition=Established", "--timeout=5s"]);
    },
    close: () => plane.stop(),
  };
}

/**
 * Connects to the user's cluster. Webhooks get only the requests of one namespace, and never block a request. The user is
 * asked once for each cluster.
 */
export async function openUserCluster(terminal: Terminal, folder: string, options: DevOptions): Promise<DevCluster> {
  if (options.sample !== undefined) {
    const message = "--sample requires the local API server: use kubectl apply instead";
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  if (options.reset === true) {
    const message = "--reset only applies to the local API server: remove it";
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const connection = await openCluster(terminal, options);
  const { namespace = connection.namespace, host = findAddress() } = options;
  await confirm(terminal, folder, `${connection.url} namespace ${namespace}`, options.yes === true);
  const login = toConnectOptions(terminal, options);
  return {
    connection,
    options: login,
    prepare: async () => login,
    name: `${NAME}-${getUser()}`,
    host,
    isOwn: false,
    description: `${connection.url} calls this machine for the namespace ${namespace}.`,
    limit: (endpoints) =>
      endpoints.map((endpoint) => ({
        ...endpoint,
        // After `kill -9`, the webhooks stay registered, and must not block anybody.
        failurePolicy: "Ignore",
        timeoutSeconds: Math.min(endpoint.timeoutSeconds, 5),
        // A selector for namespaces does not exclude cluster-scoped objects.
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
      })),
    close: () => connection.close(),
  };
}

function getUser(): string {
  const name = userInfo()
    .username.toLowerCase()
    .replace(/[^a-z0-9]+/g, "-");
  return name.replace(/^-+|-+$/g, "") || "user";
}

/** Returns the address of this machine in its network. */
function findAddress(): string {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return all.find(({ family, internal }) => family === "IPv4" && !internal)?.address ?? "127.0.0.1";
}

async function confirm({ stderr, isTTY }: Terminal, folder: string, target: string, isYes: boolean): Promise<void> {
  const file = join(folder, "clusters");
  const known = (await readFile(file, "utf8").catch(() => "")).split("\n");
  if (known.includes(target)) return;
  if (!isYes) {
    if (!isTTY.stdin) {
      const message = `gatewright dev registers webhooks in ${target}: confirm with --yes`;
      throw new CommandError(message, exitCodes.wrongUsage);
    }
    const asking = createInterface({ input: process.stdin, output: process.stderr });
    const answer = await asking.question(`Register webhooks in ${target}? [y/N] `);
    asking.close();
    if (!/^y(?:es)?$/i.test(answer.trim())) {
      throw new CommandError("nothing was changed", exitCodes.rejected);
    }
  }
  await mkdir(folder, { recursive: true });
  await writeFile(file, [...known.filter(Boolean), target, ""].join("\n"));
  stderr.write(`${target} is remembered in ${file}\n`);
}
