import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { RequestOptions } from "node:https";
import { homedir } from "node:os";
import { delimiter, dirname, join, resolve, sep } from "node:path";
import { GatewrightError } from "@gatewright/core";
import { parse } from "yaml";
import { getErrorMessage } from "./errors.ts";

/** An API server and a user, from a kubeconfig or the Pod's service account. */
export interface Login {
  /** Describes the login in messages, such as `context "dev" of ~/.kube/config`. */
  readonly description: string;
  /** The context's name. Undefined for a service account. */
  readonly context?: string;
  /**
   * Undefined for a service account. Users compile this declaration, and the library's own types need `@types/ws`.
   */
  readonly kubeConfig?: LoadedKubeconfig;
  /** The namespace of the Pod or the context, else `default`, as in kubectl. */
  readonly namespace: string;
  readonly server: string;
  readonly proxyUrl?: string | undefined;
  /** Returns the current headers and TLS options. Reads files, and runs an exec plugin if necessary. */
  authenticate(): Promise<RequestOptions>;
}

export function invalid(message: string, cause?: unknown): GatewrightError {
  return new GatewrightError("GW_CLUSTER_CONFIG", message, { cause });
}

export async function readToken(file: string): Promise<string> {
  // The file may end with a newline, which is invalid in a header.
  const token = (await readFile(file, "utf8")).trim();
  // Without a token, the API server treats the request as anonymous.
  if (token === "") throw new Error(`${file} is empty`);
  return token;
}

/**
 * A `KubeConfig` from `@kubernetes/client-node`. It's typed structurally, because the class's private members would tie
 * it to one version of that package.
 */
export interface LoadedKubeconfig {
  /** Returns the kubeconfig as JSON. */
  exportConfig(): string;
}

/** Fields of a user that `KubeConfig` of `@kubernetes/client-node` ignores. */
interface UserFields {
  tokenFile?: string;
  "as-uid"?: string;
  "as-groups"?: string[];
  "as-user-extra"?: Record<string, string[]>;
}

/** The lists of a kubeconfig, and the fields that `KubeConfig` of `@kubernetes/client-node` ignores. */
interface Kubeconfig {
  clusters?: { name: string; cluster?: { extensions?: { name: string; extension: unknown }[] } }[];
  users?: { name: string; user?: UserFields }[];
  contexts?: object[];
  "current-context"?: string | undefined;
}

/**
 * Returns the login for a context of a kubeconfig.
 *
 * @param kubeconfig - by default the files in `KUBECONFIG`, else `~/.kube/config`
 * @throws GatewrightError `GW_CLUSTER_CONFIG`
 */
export async function openKubeconfig(kubeconfig?: string | LoadedKubeconfig, context?: string): Promise<Login> {
  const isLoaded = typeof kubeconfig === "object";
  const files = isLoaded ? [] : findFiles(kubeconfig);
  const where = isLoaded ? "the KubeConfig" : files.join(" and ");
  const content: Kubeconfig = isLoaded
    ? JSON.parse(kubeconfig.exportConfig())
    : merge(await Promise.all(files.map(readKubeconfig)));

  // This import takes a second and 90 MB, so a server in a Pod must not need it.
  const clientNode = await import("@kubernetes/client-node");
  const config = new clientNode.KubeConfig();
  // kubectl also ignores incomplete entries.
  config.loadFromString(JSON.stringify(content), { onInvalidEntry: "filter" });
  if (context !== undefined) config.setCurrentContext(context);
  const name = config.getCurrentContext();
  const [cluster, user] = [config.getCurrentCluster(), config.getCurrentUser()];
  if (cluster === null || user === null) {
    const names = config.getContexts().map((entry) => `"${entry.name}"`);
    throw invalid(
      `${where}: ${name ? `the context "${name}"` : "the current-context"} does not exist, or its cluster or ` +
        `user is missing. Existing contexts: ${names.join(", ") || "none"}`,
    );
  }

  const { exec } = user;
  if (exec) {
    // `KubeConfig` does not set this variable, and some exec plugins fail without it.
    const entry = content.clusters?.find((candidate) => candidate.name === cluster.name)?.cluster;
    const execExtension = entry?.extensions?.find(
      (extension) => extension.name === "client.authentication.k8s.io/exec",
    );
    const info = exec.provideClusterInfo && { cluster: { ...entry, config: execExtension?.extension } };
    const spec = { interactive: false, ...info };
    const value = JSON.stringify({ apiVersion: exec.apiVersion, kind: "ExecCredential", spec });
    exec.env = [...(exec.env ?? []), { name: "KUBERNETES_EXEC_INFO", value }];
  }
  const { tokenFile, ...ignored } = content.users?.find((candidate) => candidate.name === user.name)?.user ?? {};
  const extra = Object.entries(ignored["as-user-extra"] ?? {});
  return {
    description: `context "${name}" of ${where}`,
    context: name,
    kubeConfig: config,
    namespace: config.getContextObject(name)?.namespace ?? "default",
    server: cluster.server,
    proxyUrl: cluster.proxyUrl || undefined,
    async authenticate() {
      if (tokenFile) Object.assign(user, { token: await readToken(tokenFile) });
      const headers = {
        "impersonate-uid": ignored["as-uid"],
        "impersonate-group": ignored["as-groups"],
        ...Object.fromEntries(extra.map(([key, values]) => [`impersonate-extra-${encodeURIComponent(key)}`, values])),
      };
      const options: RequestOptions = { headers };
      await config.applyToHTTPSOptions(options).catch((error: NodeJS.ErrnoException) => {
        if (!error.syscall?.startsWith("spawn")) throw error;
        const { installHint = "Install it, or correct its path in the kubeconfig" } = exec;
        throw new Error(`cannot run the exec credential plugin: ${error.message}. ${installHint}`);
      });
      return options;
    },
  };
}

function findFiles(kubeconfig?: string): string[] {
  const files = kubeconfig
    ? [kubeconfig]
    : (process.env["KUBECONFIG"] || join(homedir(), ".kube", "config")).split(delimiter);
  // kubectl ignores missing files of `KUBECONFIG`, but `KubeConfig` fails.
  const existing = files.filter((file) => existsSync(file));
  if (existing.length > 0) return existing;
  throw invalid(
    `the kubeconfig ${files.join(" or ")} does not exist. Use --kubeconfig FILE, set KUBECONFIG, ` +
      `or set cluster.kubeconfig in the configuration file`,
  );
}

const PATHS = /^(certificate-authority|client-certificate|client-key|tokenFile)$/;

async function readKubeconfig(file: string): Promise<Kubeconfig> {
  // `KubeConfig` does this only for certificates. A command without a separator is searched in the PATH.
  const isPath = (key: unknown, value: string) => (key === "command" ? value.includes(sep) : PATHS.test(String(key)));
  const toAbsolute = (key: unknown, value: unknown) =>
    typeof value === "string" && isPath(key, value) ? resolve(dirname(file), value) : value;
  try {
    return (parse(await readFile(file, "utf8"), toAbsolute) ?? {}) as Kubeconfig;
  } catch (error) {
    // The other lines of a YAML error quote the file.
    const [reason] = getErrorMessage(error).split(/:?\n/);
    throw invalid(`cannot read the kubeconfig ${file}: ${reason}`, error);
  }
}

/**
 * Merges the files of `KUBECONFIG`. Of several entries with one name, the first one counts, as in kubectl.
 * `KubeConfig.mergeConfig` rejects such entries, and uses the last `current-context`.
 */
function merge(files: readonly Kubeconfig[]): Kubeconfig {
  return {
    clusters: files.flatMap(({ clusters }) => clusters ?? []),
    users: files.flatMap(({ users }) => users ?? []),
    contexts: files.flatMap(({ contexts }) => contexts ?? []),
    "current-context": files.map((file) => file["current-context"]).find(Boolean),
  };
}
