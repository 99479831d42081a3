import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { OutgoingHttpHeaders } from "node:http";
import type { RequestOptions } from "node:https";
import { homedir } from "node:os";
import { delimiter, dirname, join, resolve, sep } from "node:path";
import { isatty } from "node:tty";
import { parse } from "yaml";
import { type ClusterEntry, findEntryError, getActiveExec, type UserEntry } from "../kubeconfig/entries.ts";
import { type ExecOptions, getExecCredentials } from "../kubeconfig/exec-plugin.ts";
import { findProxy, normalizeProxyUrl } from "../kubeconfig/proxy.ts";
import { createClusterConfigError, getErrorMessage } from "./errors.ts";

/** An API server and a user, from a kubeconfig or the Pod's service account. */
export interface Login {
  /** Describes the login in messages, such as `context "dev" of ~/.kube/config`. */
  readonly description: string;
  /** The context's name. Undefined for a service account. */
  readonly context?: string;
  /** False or undefined for the Pod's service account, even if a `KubeConfig` has loaded it. */
  readonly usesKubeconfig?: boolean;
  /** The namespace of the Pod or the context, else `default`, as in kubectl. */
  readonly namespace: string;
  readonly server: string;
  readonly proxyUrl?: string | undefined;
  /** Whether `authenticate` may wait for a person, who can take any time. */
  readonly mayPrompt?: boolean;
  /** Whether `authenticate` runs an exec plugin, which has its own timeout. */
  readonly hasExecPlugin?: boolean;
  /**
   * Returns the current headers and TLS options. Reads files, and runs an exec plugin if necessary.
   *
   * @param ignoreCache - runs the exec plugin even if its last credentials haven't expired
   */
  authenticate(ignoreCache?: boolean): Promise<RequestOptions>;
}

/**
 * A `KubeConfig` from `@kubernetes/client-node`. It's typed structurally, because the class's private members would tie
 * it to one version of that package.
 */
export interface LoadedKubeconfig {
  /** Returns the kubeconfig as JSON. */
  exportConfig(): string;
}

interface ContextEntry {
  cluster?: string;
  user?: string;
  namespace?: string;
}

interface KubeconfigContent {
  clusters?: { name: string; cluster?: ClusterEntry }[];
  users?: { name: string; user?: UserEntry }[];
  contexts?: { name: string; context?: ContextEntry }[];
  "current-context"?: string | undefined;
}

/**
 * Returns the login for a context of a kubeconfig.
 *
 * @param kubeconfig - by default the files in `KUBECONFIG`, else `~/.kube/config`
 * @throws GatewrightError `GW_CLUSTER_CONFIG`
 */
export async function openKubeconfig(
  kubeconfig?: string | LoadedKubeconfig,
  contextName?: string,
  { isCommandLine = false } = {},
): Promise<Login> {
  const isLoaded = typeof kubeconfig === "object";
  const files = isLoaded ? [] : resolveKubeconfigFiles(kubeconfig);
  const source = isLoaded ? "the KubeConfig" : files.join(" and ");
  const content: KubeconfigContent = isLoaded
    ? JSON.parse(kubeconfig.exportConfig())
    : mergeKubeconfigs(await Promise.all(files.map(readKubeconfig)));

  const { name, context, cluster } = selectContext(content, contextName);
  if (!name || !context || !cluster?.server) {
    const names = (content.contexts ?? []).map((entry) => `"${entry.name}"`);
    throw createClusterConfigError(
      `${source}: ${name ? `the context "${name}"` : "the current-context"} does not exist, or its cluster ` +
        `is missing. Existing contexts: ${names.join(", ") || "none"}`,
    );
  }
  // A context needs no user, because a proxy such as `kubectl proxy` can add the credentials.
  const user = content.users?.find((entry) => entry.name === context.user)?.user ?? {};
  const description = `context "${name}" of ${source}`;
  try {
    const entryError = findEntryError(cluster, user);
    if (entryError !== undefined) throw new Error(entryError);
    const server = toServerUrl(cluster.server);
    // In a server's Pod, the proxy variables are meant for the plugins' calls to the internet.
    const isServerInPod = !isCommandLine && Boolean(process.env["KUBERNETES_SERVICE_HOST"]);
    const proxy = cluster["proxy-url"] || findProxy(new URL(server), isServerInPod ? {} : process.env);
    return {
      description,
      context: name,
      // `KubeConfig.loadFromCluster`, which `loadFromDefault` calls in a Pod, gives its context this name.
      usesKubeconfig: !(isLoaded && name === "inClusterContext"),
      namespace: context.namespace || "default",
      server,
      proxyUrl: proxy && normalizeProxyUrl(proxy),
      ...(await createAuthenticator({ ...cluster, server }, user, isCommandLine || isatty(0) || isatty(2))),
    };
  } catch (error) {
    throw createClusterConfigError(`${description}: ${getErrorMessage(error)}`, error);
  }
}

function selectContext(content: KubeconfigContent, contextName?: string) {
  const name = contextName || content["current-context"];
  const context = content.contexts?.find((entry) => entry.name === name)?.context;
  const cluster = content.clusters?.find((entry) => entry.name === context?.cluster)?.cluster;
  return { name, context, cluster };
}

/**
 * Returns whether kubectl would prefer `~/.kube/config` to a Pod's service account. It ignores a file that selects no
 * server, but fails if the current context is missing (client-go/tools/clientcmd/merged_client_builder.go).
 *
 * @throws GatewrightError `GW_CLUSTER_CONFIG` if the file can't be read
 */
export async function prefersHomeKubeconfig(): Promise<boolean> {
  // Don't call `homedir()`, which throws without HOME if the Pod's uid has no entry in /etc/passwd.
  const file = join(process.env["HOME"] ?? "", ".kube", "config");
  if (!existsSync(file)) return false;
  const { name, context, cluster } = selectContext(await readKubeconfig(file));
  return Boolean(name) && (context === undefined || Boolean(cluster?.server));
}

/** Like kubectl, assumes HTTP if a server has no scheme. */
function toServerUrl(server: string): string {
  return (server.includes("://") ? server : `http://${server}`).replace(/\/$/, "");
}

/** Implements the part of `Login` that gets the credentials. */
async function createAuthenticator(
  cluster: ClusterEntry,
  user: UserEntry,
  isAttended: boolean,
): Promise<Pick<Login, "authenticate" | "mayPrompt" | "hasExecPlugin">> {
  // Like kubectl, never send credentials without TLS.
  if (cluster.server?.startsWith("http:")) {
    return { authenticate: async () => ({ headers: toImpersonationHeaders(user) }) };
  }
  // Import lazily: this takes a second and 90 MB, and a server that uses its service account doesn't need it.
  const { KubeConfig } = await import("@kubernetes/client-node");
  // `KubeConfig` handles certificates, tokens, passwords and OpenID Connect.
  const config = new KubeConfig();
  config.loadFromString(
    JSON.stringify({
      clusters: [{ name: "selected", cluster }],
      users: [{ name: "selected", user: { ...user, exec: undefined, as: undefined } }],
      contexts: [{ name: "selected", context: { cluster: "selected", user: "selected" } }],
      "current-context": "selected",
    }),
  );
  const hasExecPlugin = getActiveExec(user) !== undefined;
  return {
    hasExecPlugin,
    mayPrompt: hasExecPlugin && isAttended,
    async authenticate(ignoreCache = false) {
      const options: RequestOptions = { headers: toImpersonationHeaders(user) };
      await config.applyToHTTPSOptions(options);
      const { token, ...tls } = await readRotatingCredentials(cluster, user, { isAttended, ignoreCache });
      return {
        ...options,
        ...tls,
        headers: { ...(options.headers as OutgoingHttpHeaders), ...(token && { Authorization: `Bearer ${token}` }) },
      };
    },
  };
}

/** Returns the credentials from the user's `tokenFile` or exec plugin. */
async function readRotatingCredentials(
  cluster: ClusterEntry,
  user: UserEntry,
  execOptions: ExecOptions,
): Promise<{ token?: string | undefined; cert?: string; key?: string | undefined }> {
  if (user.tokenFile) {
    // Like kubectl, prefer the file, but fall back to the token in the kubeconfig.
    const reading = readToken(user.tokenFile);
    return { token: await (user.token ? reading.catch(() => user.token) : reading) };
  }
  const exec = getActiveExec(user);
  if (exec === undefined) return {};
  const {
    token,
    clientCertificateData: cert,
    clientKeyData: key,
  } = await getExecCredentials(exec, cluster, execOptions);
  return cert ? { token, cert, key } : { token };
}

export async function readToken(file: string): Promise<string> {
  // The file may end with a newline, which is invalid in a header.
  const token = (await readFile(file, "utf8")).trim();
  // Reject an empty file, because the API server would treat the requests as anonymous.
  if (token === "") throw new Error(`${file} is empty`);
  return token;
}

function toImpersonationHeaders(user: UserEntry): Record<string, string | string[]> {
  const extra = Object.entries(user["as-user-extra"] ?? {});
  return {
    ...(user.as && { "impersonate-user": user.as }),
    ...(user["as-uid"] && { "impersonate-uid": user["as-uid"] }),
    ...(user["as-groups"] && { "impersonate-group": user["as-groups"] }),
    ...Object.fromEntries(extra.map(([key, values]) => [`impersonate-extra-${encodeURIComponent(key)}`, values])),
  };
}

export const TEST_ADVICE =
  "In a test, start the configuration with startTestServer() from @gatewright/testing/control-plane";

function resolveKubeconfigFiles(kubeconfig?: string): string[] {
  const files = kubeconfig
    ? [kubeconfig]
    : (process.env["KUBECONFIG"] || join(homedir(), ".kube", "config")).split(delimiter);
  // Skip missing files, as kubectl does. `KubeConfig` would fail on them.
  const existing = files.filter((file) => existsSync(file));
  if (existing.length > 0) return existing;
  // Name no flag, because a program that calls `connectCluster()` has none. An explicit path overrides KUBECONFIG.
  const advice = kubeconfig ? "Check the path" : "Set KUBECONFIG to the path of a kubeconfig";
  throw createClusterConfigError(`the kubeconfig ${files.join(" or ")} does not exist. ${advice}. ${TEST_ADVICE}`);
}

/** The keys of a kubeconfig whose values are always file paths. */
const PATH_KEYS = /^(certificate-authority|client-certificate|client-key|tokenFile)$/;

async function readKubeconfig(file: string): Promise<KubeconfigContent> {
  // Resolve paths relative to the file, which `KubeConfig` does only for certificates. A command without a separator
  // stays as it is, because it's looked up in the PATH.
  const isPath = (key: unknown, value: string) =>
    key === "command" ? value.includes(sep) : PATH_KEYS.test(String(key));
  const toAbsolute = (key: unknown, value: unknown) =>
    typeof value === "string" && value !== "" && isPath(key, value) ? resolve(dirname(file), value) : value;
  try {
    return (parse(await readFile(file, "utf8"), toAbsolute, { merge: true }) ?? {}) as KubeconfigContent;
  } catch (error) {
    // Keep only the first line of a YAML error, because the others quote the file.
    const [reason] = getErrorMessage(error).split(/:?\n/);
    throw createClusterConfigError(`cannot read the kubeconfig ${file}: ${reason}`, error);
  }
}

/**
 * Merges the files in `KUBECONFIG`. If several entries have the same name, the first one wins, as in kubectl.
 * `KubeConfig.mergeConfig` rejects such entries, and uses the last `current-context`.
 */
function mergeKubeconfigs(files: readonly KubeconfigContent[]): KubeconfigContent {
  return {
    clusters: files.flatMap(({ clusters }) => clusters ?? []),
    users: files.flatMap(({ users }) => users ?? []),
    contexts: files.flatMap(({ contexts }) => contexts ?? []),
    "current-context": files.map((file) => file["current-context"]).find(Boolean),
  };
}
