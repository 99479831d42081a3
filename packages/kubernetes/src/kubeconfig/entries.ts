/** The fields of a kubeconfig's cluster that Gatewright reads. */
export interface ClusterEntry {
  server?: string;
  "certificate-authority"?: string;
  "certificate-authority-data"?: string;
  "insecure-skip-tls-verify"?: boolean;
  "tls-server-name"?: string;
  "proxy-url"?: string;
  "disable-compression"?: boolean;
  extensions?: { name: string; extension: unknown }[];
}

/** The fields of a kubeconfig's user that Gatewright reads. */
export interface UserEntry {
  token?: string;
  tokenFile?: string;
  username?: string;
  password?: string;
  "client-certificate"?: string;
  "client-certificate-data"?: string;
  "client-key"?: string;
  "client-key-data"?: string;
  "auth-provider"?: AuthProviderEntry;
  exec?: ExecEntry | undefined;
  as?: string;
  "as-uid"?: string;
  "as-groups"?: string[];
  "as-user-extra"?: Record<string, string[]>;
}

/** The settings of an `auth-provider`, such as OpenID Connect. */
export interface AuthProviderEntry {
  name?: string;
  config?: object;
}

/** The settings of an exec credential plugin. */
export interface ExecEntry {
  apiVersion?: string;
  command?: string;
  args?: string[] | null;
  env?: { name: string; value: string }[] | null;
  installHint?: string;
  interactiveMode?: string;
  provideClusterInfo?: boolean;
}

const EXEC_V1 = "client.authentication.k8s.io/v1";
const EXEC_V1BETA1 = "client.authentication.k8s.io/v1beta1";

/**
 * Returns why kubectl would reject a cluster and a user. Most of these settings contradict each other, so a guess could
 * skip the verification of the server, or log in as another user than intended.
 */
export function findEntryError(cluster: ClusterEntry, user: UserEntry): string | undefined {
  const hasCa = cluster["certificate-authority"] || cluster["certificate-authority-data"];
  if (cluster["insecure-skip-tls-verify"] && hasCa && cluster.server?.startsWith("https:")) {
    return "set either insecure-skip-tls-verify or a certificate authority";
  }
  if (cluster["certificate-authority"] && cluster["certificate-authority-data"]) {
    return "set either certificate-authority or certificate-authority-data";
  }
  if (hasClientCertificate(user)) {
    if (user["client-certificate"] && user["client-certificate-data"]) {
      return "set either client-certificate or client-certificate-data";
    }
    if (Boolean(user["client-key"]) === Boolean(user["client-key-data"])) {
      return "a client certificate needs either client-key or client-key-data";
    }
  }
  if (user.token && (user.username || user.password)) return "set either a token or a username and password";
  if (user.exec && user["auth-provider"]) return "set either exec or auth-provider";
  return user.exec ? findExecError(user.exec) : undefined;
}

function findExecError({ command, apiVersion, interactiveMode }: ExecEntry): string | undefined {
  if (!command) return "set exec.command";
  if (apiVersion !== EXEC_V1 && apiVersion !== EXEC_V1BETA1) {
    return `set exec.apiVersion to ${EXEC_V1} or ${EXEC_V1BETA1}`;
  }
  // Only v1beta1 has a default, which is IfAvailable.
  const isValidMode = interactiveMode
    ? ["Never", "IfAvailable", "Always"].includes(interactiveMode)
    : apiVersion === EXEC_V1BETA1;
  return isValidMode ? undefined : "set exec.interactiveMode to Never, IfAvailable or Always";
}

/** Returns the user's exec plugin, unless the user has other credentials. kubectl prefers those. */
export function getActiveExec(user: UserEntry): ExecEntry | undefined {
  const hasCredentials = user.token || user.tokenFile || user.username || hasClientCertificate(user);
  return hasCredentials ? undefined : (user.exec ?? undefined);
}

function hasClientCertificate(user: UserEntry): boolean {
  return Boolean(user["client-certificate"] || user["client-certificate-data"]);
}
