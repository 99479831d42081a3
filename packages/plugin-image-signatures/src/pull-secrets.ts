import { type Cluster, type DeepReadonly, type Kinds, matchesGlob } from "@gatewright/core";
import { normalizeHost, type Pod } from "./images.ts";
import { parseJson } from "./registry.ts";

/** Each review parses the Pod's pull secrets, and a Secret can have 1 MiB. */
const MAX_SECRET_LENGTH = 64 * 1024;
/** Each pull secret costs a call to the API server, and a Pod can name thousands. */
const MAX_SECRETS = 16;

type Auths = Record<string, { auth?: unknown; username?: unknown; password?: unknown } | null>;

/** A login of a pull secret, for a registry or a path in it. `auth` is `user:password` in base64. */
export interface Login {
  readonly prefix: string;
  readonly auth: string;
}

/** What the plugin keeps of Secrets and service accounts. */
export interface PullSecrets {
  "v1/secrets": Login[] | undefined;
  "v1/serviceaccounts": string[];
}

/** Returns the logins of a pull secret for the given registries, or undefined for other Secrets. */
export function keepLogins(
  { type, data }: DeepReadonly<Kinds["v1/secrets"]>,
  registries: readonly string[],
): Login[] | undefined {
  const isOld = type === "kubernetes.io/dockercfg";
  if (!isOld && type !== "kubernetes.io/dockerconfigjson") return undefined;
  const encoded = data?.[isOld ? ".dockercfg" : ".dockerconfigjson"] ?? "";
  if (encoded.length > MAX_SECRET_LENGTH) return [];
  const text = Buffer.from(encoded, "base64");
  const auths = isOld ? parseJson<Auths>(text) : parseJson<{ auths?: Auths }>(text)?.auths;
  if (typeof auths !== "object" || auths === null) return [];
  return Object.entries(auths).flatMap(([key, entry]) => {
    const auth = readAuth(entry);
    if (!auth) return [];
    // Like the keyring in kubernetes/pkg/credentialprovider: `https://index.docker.io/v1/` is a registry.
    const [host = "", ...path] = key.replace(/^https?:\/\//, "").split("/");
    const below = path.filter((part, index) => part && !(index === 0 && /^v[12]$/.test(part)));
    const labels = normalizeHost(host).split(".");
    const matching = registries
      .filter((registry) => registry.split(".").length === labels.length)
      .filter((registry) => matchesGlob(labels.join("."), registry));
    return matching.map((registry) => ({ prefix: [registry, ...below].join("/"), auth }));
  });
}

function readAuth(entry: Auths[string] | undefined): string | undefined {
  const { auth, username, password } = entry ?? {};
  if (typeof auth === "string" && auth !== "") return auth;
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
  // The API server copies the service account's pull secrets into Pods, but not into Pod templates.
  const account = spec.serviceAccountName || "default";
  const names = spec.imagePullSecrets?.length
    ? keepSecretNames(spec)
    : await cluster.get("v1/serviceaccounts", account, { namespace });
  const secrets = await Promise.all(
    (names ?? []).slice(0, MAX_SECRETS).map((name) => cluster.get("v1/secrets", name, { namespace })),
  );
  return secrets.flatMap((logins) => logins ?? []);
}
