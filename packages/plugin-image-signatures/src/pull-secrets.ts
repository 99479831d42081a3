import { type Cluster, type DeepReadonly, type Kinds, matchesGlob } from "@gatewright/core";
import { normalizeHost, type Pod } from "./images.ts";
import { parseJson } from "./registry.ts";

const MAX_SECRETS = 10;
const MAX_SECRET_LENGTH = 64 * 1024;
/** Limits for each Secret: the entries that the plugin reads, and the logins that it keeps. */
const MAX_ENTRIES = 100;
const MAX_LOGINS = 20;
const MAX_KEY_LENGTH = 256;
const MAX_AUTHS_LENGTH = 16 * 1024;
/** No Secret or service account has a longer name, but Kubernetes accepts references of any length. */
const MAX_NAME_LENGTH = 253;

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
  const keys = Object.keys(auths).slice(0, MAX_ENTRIES);
  // Invalid UTF-8 grows when it is decoded, and a tenant must not get more memory than its Secrets have bytes.
  let room = Math.min(encoded.length, MAX_AUTHS_LENGTH);
  const logins = keys.flatMap((key) => {
    const auth = readAuth(auths[key]);
    if (!auth || auth.length > room || key.length > MAX_KEY_LENGTH) return [];
    // Like the keyring in kubernetes/pkg/credentialprovider: `https://index.docker.io/v1/` is a registry.
    const [host = "", ...path] = key.replace(/^https?:\/\//, "").split("/");
    const below = path.filter((part, index) => part && !(index === 0 && /^v[12]$/.test(part)));
    const labels = normalizeHost(host).split(".");
    const matching = registries
      .filter((registry) => registry.split(".").length === labels.length)
      .filter((registry) => matchesGlob(labels.join("."), registry));
    if (matching.length > 0) room -= auth.length;
    return matching.map((registry) => ({ prefix: [registry, ...below].join("/"), auth }));
  });
  return logins.slice(0, MAX_LOGINS);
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
  return (imagePullSecrets ?? [])
    .slice(0, MAX_SECRETS)
    .map(({ name }) => name ?? "")
    .filter((name) => name.length <= MAX_NAME_LENGTH);
}

/** Returns the logins that the kubelet has for the images of a Pod. */
export async function findLogins(
  cluster: Cluster<PullSecrets>,
  namespace: string,
  { spec }: Pod,
): Promise<Login[]> {
  // The API server copies the service account's pull secrets into Pods, but not into Pod templates.
  const account = spec.serviceAccountName || "default";
  const names =
    spec.imagePullSecrets?.length || account.length > MAX_NAME_LENGTH
      ? keepSecretNames(spec)
      : await cluster.get("v1/serviceaccounts", account, { namespace });
  const secrets = await Promise.all(
    (names ?? []).map((name) => cluster.get("v1/secrets", name, { namespace })),
  );
  return secrets.flatMap((logins) => logins ?? []);
}
