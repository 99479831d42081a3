import { type Cluster, type DeepReadonly, type Kinds, matchesGlob } from "@gatewright/core";
import { normalizeHost, type Pod } from "./images.ts";
import { parseJson } from "./parse-json.ts";

/** Larger pull secrets are ignored, because reviews parse them and a Secret can hold 1 MiB. */
const MAX_SECRET_LENGTH = 64 * 1024;
/** Further pull secrets are ignored, because each costs an API call and a Pod can list thousands. */
const MAX_SECRETS = 16;

/** The `auths` of Docker's `config.json`: credentials by registry. */
type Auths = Record<string, { auth?: unknown; username?: unknown; password?: unknown } | null>;

/** A login of a pull secret, for a registry or a path in it. `auth` is `user:password` in base64. */
export interface Login {
  readonly prefix: string;
  readonly auth: string;
}

/** What the plugin extracts from Secrets and service accounts. */
export interface PullSecrets {
  "v1/secrets": Login[] | undefined;
  "v1/serviceaccounts": string[];
}

/** Returns the logins of a pull secret for the given registries, or undefined for other Secrets. */
export function keepLogins(
  { type, data }: DeepReadonly<Kinds["v1/secrets"]>,
  registries: readonly string[],
): Login[] | undefined {
  const isLegacyFormat = type === "kubernetes.io/dockercfg";
  if (!isLegacyFormat && type !== "kubernetes.io/dockerconfigjson") return undefined;
  const encoded = data?.[isLegacyFormat ? ".dockercfg" : ".dockerconfigjson"] ?? "";
  if (encoded.length > MAX_SECRET_LENGTH) return [];
  const text = Buffer.from(encoded, "base64");
  const auths = isLegacyFormat ? parseJson<Auths>(text) : parseJson<{ auths?: Auths }>(text)?.auths;
  if (typeof auths !== "object" || auths === null) return [];
  return Object.entries(auths).flatMap(([key, entry]) => {
    const auth = readAuth(entry);
    return auth ? listPrefixes(key, registries).map((prefix) => ({ prefix, auth })) : [];
  });
}

/** Returns what a key of `auths`, such as `*.example.com/shop`, covers in the given registries. */
function listPrefixes(key: string, registries: readonly string[]): string[] {
  // Drop the scheme and API version, as in `https://index.docker.io/v1/`, like kubernetes/pkg/credentialprovider.
  const [host = "", ...path] = key.replace(/^https?:\/\//, "").split("/");
  const repositoryPath = path.filter((part, index) => part && !(index === 0 && /^v[12]$/.test(part)));
  const hostPattern = normalizeHost(host);
  // Also compare the number of DNS labels, so that a `*` can't match across dots.
  const labelCount = hostPattern.split(".").length;
  return registries
    .filter((registry) => registry.split(".").length === labelCount && matchesGlob(hostPattern, registry))
    .map((registry) => [registry, ...repositoryPath].join("/"));
}

function readAuth(entry: Auths[string] | undefined): string | undefined {
  const { auth, username, password } = entry ?? {};
  // `base64` wraps long lines. The kubelet ignores the line breaks, but an HTTP header can't have any.
  if (typeof auth === "string" && auth !== "") return auth.replaceAll(/[\r\n]/g, "");
  if (typeof username !== "string" || typeof password !== "string") return undefined;
  return Buffer.from(`${username}:${password}`).toString("base64");
}

/** Returns the names of the pull secrets of a service account, or of a Pod's spec. */
export function keepSecretNames({
  imagePullSecrets,
}: Pick<DeepReadonly<Kinds["v1/serviceaccounts"]>, "imagePullSecrets">): string[] {
  return [...new Set(imagePullSecrets?.flatMap(({ name }) => name || []))];
}

/** Returns the logins that the kubelet has for the images of a Pod. */
export async function findLogins(cluster: Cluster<PullSecrets>, namespace: string, { spec }: Pod): Promise<Login[]> {
  // Fall back to the service account, whose pull secrets the API server copies into Pods but not into Pod templates.
  const account = spec.serviceAccountName || "default";
  const names = spec.imagePullSecrets?.length
    ? keepSecretNames(spec)
    : await cluster.get("v1/serviceaccounts", account, { namespace });
  const secrets = await Promise.all(
    (names ?? []).slice(0, MAX_SECRETS).map((name) => cluster.get("v1/secrets", name, { namespace })),
  );
  return secrets.flatMap((logins) => logins ?? []);
}
