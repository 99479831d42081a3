import { resolve } from "node:path";
import type { ClusterConnection } from "@gatewright/core";
import { DEFAULT_CONFIG, DEFAULT_NAME, getDefaultNamespace } from "@gatewright/server/program";
import type { Command } from "commander";
import { type ShowProgress, withProgress } from "../terminal/progress.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { findServerNames } from "./server-names.ts";

export { DEFAULT_NAME, getDefaultNamespace, getServerIdentity, type ServerIdentity } from "@gatewright/server/program";

/** The default of `port` in @gatewright/core. */
export const DEFAULT_PORT = 8443;

/** The default port of @gatewright/inspector. */
export const DEFAULT_INSPECTOR_PORT = 8400;

export interface ClusterOptions {
  readonly kubeconfig?: string;
  readonly context?: string;
}

export function addClusterOptions(command: Command): Command {
  return command
    .option("--kubeconfig <file>", "path to the kubeconfig file (default: same as kubectl)")
    .option("--context <name>", "kubeconfig context (default: the current context)");
}

export interface ServerSelection extends ClusterOptions {
  readonly config?: string;
  readonly namespace?: string;
  readonly name?: string;
}

export function addServerOptions(command: Command): Command {
  command
    .option("-c, --config <file>", `the configuration file (default: ${DEFAULT_CONFIG}, if it exists)`)
    .option(
      "-n, --namespace <namespace>",
      "namespace of the server (default: from the configuration file, or its name followed by -system)",
    )
    .option("--name <name>", "name of the server's Deployment (default: from the configuration file, or gatewright)");
  return addClusterOptions(command);
}

/** Fills in the server's name, namespace and inspector port from the configuration file. Flags take precedence. */
export async function resolveServer<T extends ServerSelection>(
  terminal: Pick<Terminal, "cwd">,
  options: T,
): Promise<T & { name: string; namespace: string; inspectorPort: number }> {
  const isIdentified = Boolean(options.name && options.namespace);
  const { deployment, inspector } = await findServerNames(terminal, options.config, isIdentified);
  return {
    name: deployment?.name ?? DEFAULT_NAME,
    namespace: deployment?.namespace ?? getDefaultNamespace(options.name ?? deployment?.name),
    inspectorPort: inspector?.port ?? DEFAULT_INSPECTOR_PORT,
    ...options,
  };
}

/** Returns the options for `connectCluster`, with `--kubeconfig` resolved against the working directory. */
export function toConnectOptions(
  { cwd }: Pick<Terminal, "cwd">,
  { kubeconfig, context }: ClusterOptions,
): ClusterOptions & { isCommandLine: true } {
  return {
    isCommandLine: true,
    ...(kubeconfig === undefined ? {} : { kubeconfig: resolve(cwd, kubeconfig) }),
    ...(context === undefined ? {} : { context }),
  };
}

/** Connects to the cluster that `--kubeconfig` and `--context` select. */
export async function openCluster(
  terminal: Pick<Terminal, "cwd">,
  options: ClusterOptions,
): Promise<ClusterConnection> {
  // Import lazily, so that `--help` and commands that need no cluster start quickly.
  const { connectCluster } = await import("@gatewright/kubernetes");
  return connectCluster(toConnectOptions(terminal, options));
}

/** Runs `work` with a connection to the cluster, and shows the progress. */
export async function withCluster<T>(
  terminal: Terminal,
  options: ClusterOptions,
  work: (connection: ClusterConnection, showProgress: ShowProgress) => Promise<T>,
): Promise<T> {
  // Connect before any progress is shown, because it would overwrite the prompt of an exec credential plugin.
  const connection = await openCluster(terminal, options);
  try {
    return await withProgress(terminal, `connected to ${connection.url}`, (showProgress) =>
      work(connection, showProgress),
    );
  } finally {
    await connection.close();
  }
}
