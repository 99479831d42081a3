// The kubeconfigs and environments in which the CLI must behave like kubectl.
import { stringify } from "yaml";
import { type CompanyCluster, FULL_CHAIN_HOST, PRIVATE_HOST, pki } from "./company-cluster.ts";
import { PROXY_LOGIN } from "./proxies.ts";
import { PROMPT, type Setup, toKubeconfig } from "./run-in-setup.ts";

/** What kubectl does. Without it, a typo in a row would pass, because both programs would refuse. */
type Outcome = "refused" | "alice" | "bob" | "carol" | "admin" | `${"alice" | "admin"} via ${string}`;
type Row = [title: string, outcome: Outcome, createSetup: (cluster: CompanyCluster) => Setup];

const V1 = "client.authentication.k8s.io/v1";
const V1BETA1 = "client.authentication.k8s.io/v1beta1";
export const DEVICE_CODE = "enter the code ABCD-1234";

const trusting = (...cas: string[]) => ({ "certificate-authority-data": btoa(cas.join("")) });
const noCa = { "certificate-authority-data": undefined };
const insecure = { "insecure-skip-tls-verify": true };
const fullChain = { "tls-server-name": FULL_CHAIN_HOST };
const asData = ({ cert, key }: typeof pki.carol) => ({
  "client-certificate-data": btoa(cert),
  "client-key-data": btoa(key),
});
const token = ({ plane }: CompanyCluster, user: string) => ({ token: plane.token(user) });
const carolsStatus = { clientCertificateData: pki.carol.cert, clientKeyData: pki.carol.key };

/** Returns a setup with an exec plugin that runs `script`, and then prints `status`. It logs its runs in `~/runs`. */
export function withPlugin(status: object, exec: object = {}, script = "", printedVersion = V1) {
  const credential = JSON.stringify({ apiVersion: printedVersion, kind: "ExecCredential", status });
  const plugin = `#!/bin/sh\nset -e\necho "$KUBERNETES_EXEC_INFO" >> ~/runs\n${script}\ncat <<'END'\n${credential}\nEND\n`;
  return {
    user: { exec: { apiVersion: V1, command: "sso-login", interactiveMode: "IfAvailable", ...exec } },
    files: { "bin/sso-login": plugin, ".kube/plugins/login": plugin },
  };
}
export const ASK_FOR_CODE = `printf '${PROMPT} ' >&2; read code; test "$code" = 123456`;

export const viaKubectlProxy = ({ kubectlProxyPort }: CompanyCluster, host = "127.0.0.1") => ({
  server: `http://${host}:${kubectlProxyPort}/k8s/clusters/a`,
  ...noCa,
});
export const privateServer = ({ port }: CompanyCluster) => ({ server: `https://${PRIVATE_HOST}:${port}` });
/** Linux routes 0.0.0.0 to this machine, but Go doesn't treat it as a loopback address. */
export const serverByIp = ({ port }: CompanyCluster) => ({
  server: `https://0.0.0.0:${port}`,
  "tls-server-name": "localhost",
});
const proxyUrl = ({ proxies }: CompanyCluster) => `http://${proxies.addresses.http}`;
const withNoProxy = (c: CompanyCluster, cluster: object, NO_PROXY: string) => ({
  cluster,
  env: { HTTPS_PROXY: proxyUrl(c), NO_PROXY },
});
const withProxy = (c: CompanyCluster, HTTPS_PROXY: string) => ({ cluster: privateServer(c), env: { HTTPS_PROXY } });
const proxyLogin = `${PROXY_LOGIN.username}:${encodeURIComponent(PROXY_LOGIN.password)}`;

const certificateAuthorities: Row[] = [
  ["only the intermediate CA", "alice", () => ({})],
  ["the intermediate CA, which the server also sends", "alice", () => ({ cluster: fullChain })],
  ["the root CA and a complete chain", "alice", () => ({ cluster: { ...trusting(pki.root), ...fullChain } })],
  ["the root CA and an incomplete chain", "refused", () => ({ cluster: trusting(pki.root) })],
  ["a bundle of CAs", "alice", () => ({ cluster: trusting(pki.stranger, pki.sibling, pki.intermediate) })],
  ["the server's own certificate", "alice", () => ({ cluster: trusting(pki.server) })],
  ["an expired intermediate CA", "refused", () => ({ cluster: trusting(pki.expired) })],
  ["an expired CA and its renewal", "alice", () => ({ cluster: trusting(pki.expired, pki.intermediate) })],
  ["another intermediate of the root", "refused", () => ({ cluster: { ...trusting(pki.sibling), ...fullChain } })],
  ["another CA with the same name", "refused", () => ({ cluster: { ...trusting(pki.namesake), ...fullChain } })],
  ["a CA that isn't PEM", "refused", () => ({ cluster: trusting("text") })],
  ["no CA", "refused", () => ({ cluster: noCa })],
  [
    "no CA, and NODE_TLS_REJECT_UNAUTHORIZED",
    "refused",
    () => ({ cluster: noCa, env: { NODE_TLS_REJECT_UNAUTHORIZED: "0" } }),
  ],
  [
    "a CA of the operating system",
    "alice",
    () => ({ cluster: noCa, files: { cas: pki.intermediate }, env: { SSL_CERT_FILE: "cas" } }),
  ],
  [
    "a wrong CA, and the right one in the operating system",
    "refused",
    () => ({ cluster: trusting(pki.stranger), files: { cas: pki.intermediate }, env: { SSL_CERT_FILE: "cas" } }),
  ],
  [
    "a CA both as a file and as data",
    "refused",
    () => ({ cluster: { "certificate-authority": "ca" }, files: { ".kube/ca": pki.intermediate } }),
  ],
  ["insecure-skip-tls-verify", "alice", () => ({ cluster: { ...noCa, ...insecure } })],
  ["insecure-skip-tls-verify and a CA", "refused", () => ({ cluster: insecure })],
  [
    "a wrong tls-server-name",
    "refused",
    ({ plane }) => ({ cluster: { ...trusting(plane.ca), "tls-server-name": "other.invalid" } }),
  ],
  [
    "an IP address as tls-server-name",
    "alice",
    (c) => ({ cluster: { ...serverByIp(c), ...trusting(c.plane.ca), "tls-server-name": "127.0.0.1" } }),
  ],
];

const users: Row[] = [
  ["a wrong token", "refused", () => ({ user: { token: "wrong" } })],
  [
    "a token and a tokenFile",
    "bob",
    (c) => ({
      user: { ...token(c, "alice"), tokenFile: "token" },
      files: { ".kube/token": `${c.plane.token("bob")}\n` },
    }),
  ],
  ["a token and a missing tokenFile", "alice", (c) => ({ user: { ...token(c, "alice"), tokenFile: "token" } })],
  ["a missing tokenFile", "refused", () => ({ user: { tokenFile: "token" } })],
  ["a token and a password", "refused", (c) => ({ user: { ...token(c, "alice"), username: "a", password: "b" } })],
  ["a client certificate", "carol", () => ({ user: asData(pki.carol) })],
  ["a client certificate and a token", "carol", (c) => ({ user: { ...asData(pki.carol), ...token(c, "alice") } })],
  ["a client certificate of another CA", "refused", () => ({ user: asData(pki.mallory) })],
  [
    "a client certificate without a key",
    "refused",
    (c) => ({ user: { "client-certificate-data": btoa(pki.carol.cert), ...token(c, "alice") } }),
  ],
  [
    "impersonation",
    "bob",
    (c) => ({
      user: {
        ...token(c, "admin"),
        as: "bob",
        "as-uid": "7",
        "as-groups": ["a", "b"],
        "as-user-extra": { "example.com/team": ["c", "d"] },
      },
    }),
  ],
  ["impersonation without permission", "refused", (c) => ({ user: { ...token(c, "alice"), as: "bob" } })],
  ["as-groups without as", "refused", (c) => ({ user: { ...token(c, "admin"), "as-groups": ["a"] } })],
  [
    "a context without a user, behind kubectl proxy",
    "admin",
    (c) => ({ cluster: viaKubectlProxy(c), context: { user: undefined } }),
  ],
  [
    "a context with an unknown user, behind kubectl proxy",
    "admin",
    (c) => ({ cluster: viaKubectlProxy(c), context: { user: "gone" } }),
  ],
  ["a context without a user, as an anonymous user", "refused", () => ({ context: { user: undefined } })],
  [
    "a token, which must not be sent without TLS",
    "admin",
    (c) => ({ cluster: { ...viaKubectlProxy(c), ...insecure } }),
  ],
  ["impersonation behind kubectl proxy", "bob", (c) => ({ cluster: viaKubectlProxy(c), user: { as: "bob" } })],
];

/** Returns a setup whose kubeconfig is the result of editing its YAML. */
function edited(c: CompanyCluster, edit: (yaml: string) => string | Buffer, setup: Setup = {}): Setup {
  return { files: { ...setup.files, ".kube/config": edit(stringify(toKubeconfig(c, setup))) } };
}
const toUtf16 = (yaml: string) => Buffer.from(`\uFEFF${yaml.replaceAll("\n", "\r\n")}`, "utf16le");
const withInsecure = (c: CompanyCluster, value: string, cluster: object = noCa) =>
  edited(c, (yaml) => yaml.replace("verify: true", `verify: ${value}`), { cluster: { ...cluster, ...insecure } });

const files: Row[] = [
  ["UTF-16LE", "alice", (c) => edited(c, toUtf16)],
  ["UTF-16BE", "alice", (c) => edited(c, (yaml) => toUtf16(yaml).swap16())],
  ["UTF-8 with a byte order mark", "alice", (c) => edited(c, (yaml) => `\uFEFF${yaml}`)],
  ["a final ---", "alice", (c) => edited(c, (yaml) => `---\n${yaml}---\n`)],
  ["an invalid second document", "alice", (c) => edited(c, (yaml) => `${yaml}---\nusers: [`)],
  ["a repeated key", "bob", (c) => edited(c, (yaml) => yaml.replace(/ +token: /, `$&x\n$&${c.plane.token("bob")} # `))],
  ["insecure-skip-tls-verify: Yes", "alice", (c) => withInsecure(c, "Yes")],
  ['insecure-skip-tls-verify: "yes"', "refused", (c) => withInsecure(c, '"yes"')],
  ["insecure-skip-tls-verify: off", "refused", (c) => withInsecure(c, "off")],
  ["insecure-skip-tls-verify: no, and a CA", "alice", (c) => withInsecure(c, "no", {})],
  [
    "yes and no in an exec plugin's settings",
    "bob",
    (c) =>
      edited(c, (yaml) => yaml, {
        ...withPlugin(token(c, "bob"), { provideClusterInfo: "on" }),
        cluster: { extensions: [{ name: "client.authentication.k8s.io/exec", extension: { a: ["yes", "no"] } }] },
      }),
  ],
  [
    "provideClusterInfo: no",
    "bob",
    (c) => edited(c, (yaml) => yaml, withPlugin(token(c, "bob"), { provideClusterInfo: "no" })),
  ],
  [
    "relative paths",
    "carol",
    (c) => ({
      args: ["--kubeconfig", "deep/config"],
      files: {
        "deep/config": toKubeconfig(c, {
          cluster: { ...noCa, "certificate-authority": "../ca" },
          user: { "client-certificate": "crt", "client-key": "./key" },
        }),
        ca: pki.intermediate,
        "deep/crt": pki.carol.cert,
        "deep/key": pki.carol.key,
      },
    }),
  ],
  [
    "empty fields",
    "alice",
    (c) => ({
      cluster: { "certificate-authority": "", "proxy-url": "" },
      user: { ...token(c, "alice"), tokenFile: "", "client-key": "", as: "" },
    }),
  ],
  [
    "a KUBECONFIG list with missing and empty entries",
    "bob",
    (c) => ({
      env: { KUBECONFIG: ":gone:empty:b:.kube/config" },
      files: { empty: "", b: toKubeconfig(c, { user: token(c, "bob") }) },
    }),
  ],
  [
    "a context and its user in different files",
    "bob",
    (c) => ({
      env: { KUBECONFIG: ".kube/config:b" },
      context: { user: "b" },
      files: { b: toKubeconfig(c, { user: token(c, "bob") }, "b") },
    }),
  ],
  [
    "an incomplete cluster that hides a complete one",
    "refused",
    (c) => ({
      env: { KUBECONFIG: "b:.kube/config" },
      files: { b: toKubeconfig(c, { cluster: { server: undefined } }) },
    }),
  ],
  [
    "--context",
    "bob",
    (c) => ({
      args: ["--context", "b"],
      env: { KUBECONFIG: ".kube/config:b" },
      files: { b: toKubeconfig(c, { user: token(c, "bob") }, "b") },
    }),
  ],
  ["an unknown --context", "refused", () => ({ args: ["--context", "b"] })],
  ["a missing --kubeconfig", "refused", () => ({ args: ["--kubeconfig", "gone"] })],
  ["a server with a trailing slash", "alice", ({ port }) => ({ cluster: { server: `https://localhost:${port}/` } })],
  [
    "a server with a path and a trailing slash",
    "admin",
    (c) => ({ cluster: { server: `${viaKubectlProxy(c).server}/` } }),
  ],
];

const execPlugins: Row[] = [
  ["a token", "bob", (c) => withPlugin(token(c, "bob"))],
  ["a client certificate", "carol", () => withPlugin(carolsStatus)],
  [
    "a certificate without a key",
    "refused",
    (c) => withPlugin({ ...token(c, "bob"), clientCertificateData: pki.carol.cert }),
  ],
  ["no credentials", "refused", () => withPlugin({})],
  [
    "a relative path, arguments and variables",
    "bob",
    (c) =>
      withPlugin(
        token(c, "bob"),
        { command: "./plugins/login", args: ["a b"], env: [{ name: "TEAM", value: "c" }] },
        'test "$1 $TEAM" = "a b c"',
      ),
  ],
  [
    "provideClusterInfo",
    "bob",
    (c) => ({
      ...withPlugin(token(c, "bob"), { provideClusterInfo: true }),
      files: { ...withPlugin(token(c, "bob")).files, ".kube/ca": pki.intermediate },
      cluster: {
        ...noCa,
        ...fullChain,
        "certificate-authority": "ca",
        extensions: [{ name: "client.authentication.k8s.io/exec", extension: { audience: "a" } }],
      },
    }),
  ],
  ["a device code, without a terminal", "bob", (c) => withPlugin(token(c, "bob"), {}, `echo ${DEVICE_CODE} >&2`)],
  ["an MFA code", "bob", (c) => ({ ...withPlugin(token(c, "bob"), {}, ASK_FOR_CODE), types: "123456" })],
  ["a wrong MFA code", "refused", (c) => ({ ...withPlugin(token(c, "bob"), {}, ASK_FOR_CODE), types: "0" })],
  ["an MFA code, without a terminal", "refused", (c) => withPlugin(token(c, "bob"), {}, ASK_FOR_CODE)],
  [
    "interactiveMode Always",
    "bob",
    (c) => ({ ...withPlugin(token(c, "bob"), { interactiveMode: "Always" }, ASK_FOR_CODE), types: "123456" }),
  ],
  [
    "interactiveMode Always, without a terminal",
    "refused",
    (c) => withPlugin(token(c, "bob"), { interactiveMode: "Always" }),
  ],
  [
    "interactiveMode Never, on a terminal",
    "bob",
    (c) => ({ ...withPlugin(token(c, "bob"), { interactiveMode: "Never" }, "test ! -t 0"), types: "" }),
  ],
  ["v1 without interactiveMode", "refused", (c) => withPlugin(token(c, "bob"), { interactiveMode: undefined })],
  [
    "v1beta1 without interactiveMode",
    "bob",
    (c) => ({
      ...withPlugin(token(c, "bob"), { apiVersion: V1BETA1, interactiveMode: undefined }, ASK_FOR_CODE, V1BETA1),
      types: "123456",
    }),
  ],
  ["output in another version", "refused", (c) => withPlugin(token(c, "bob"), {}, "", V1BETA1)],
  [
    "an unknown version",
    "refused",
    (c) => withPlugin(token(c, "bob"), { apiVersion: `${V1}alpha1` }, "", `${V1}alpha1`),
  ],
  ["a missing command", "refused", (c) => withPlugin(token(c, "bob"), { command: "absent-login" })],
  [
    "a token in the kubeconfig, too",
    "alice",
    (c) => ({ ...withPlugin({}), user: { ...withPlugin({}).user, ...token(c, "alice") } }),
  ],
  [
    "a certificate in the kubeconfig, too",
    "carol",
    () => ({ ...withPlugin({}), user: { ...withPlugin({}).user, ...asData(pki.carol) } }),
  ],
];

const proxies: Row[] = [
  ["HTTPS_PROXY", "alice via http", (c) => withProxy(c, proxyUrl(c))],
  [
    "https_proxy",
    "alice via http",
    (c) => ({ cluster: privateServer(c), env: { HTTPS_PROXY: "", https_proxy: proxyUrl(c) } }),
  ],
  [
    "both cases",
    "alice via http",
    (c) => ({
      cluster: serverByIp(c),
      env: { HTTPS_PROXY: proxyUrl(c), https_proxy: c.proxies.addresses.withLogin, NO_PROXY: "other", no_proxy: "*" },
    }),
  ],
  ["a proxy without a scheme", "alice via http", (c) => withProxy(c, c.proxies.addresses.http)],
  [
    "a proxy with a login",
    "alice via withLogin",
    (c) => withProxy(c, `http://${proxyLogin}@${c.proxies.addresses.withLogin}`),
  ],
  ["a proxy with a wrong login", "refused", (c) => withProxy(c, `http://me:wrong@${c.proxies.addresses.withLogin}`)],
  [
    "an HTTPS proxy with an IP address",
    "alice via https",
    (c) => ({
      cluster: privateServer(c),
      files: { root: pki.root },
      env: { HTTPS_PROXY: `https://${c.proxies.addresses.https}`, NODE_EXTRA_CA_CERTS: "root" },
    }),
  ],
  [
    "an HTTPS proxy",
    "alice via https",
    (c) => ({
      cluster: privateServer(c),
      files: { root: pki.root },
      // Only port forwards need the extra CA, which is a documented difference.
      env: {
        HTTPS_PROXY: `https://${c.proxies.addresses.https.replace("127.0.0.1", "localhost")}`,
        NODE_EXTRA_CA_CERTS: "root",
      },
    }),
  ],
  [
    "a SOCKS proxy and an IP address",
    "alice via socks",
    (c) => ({
      // The certificate has the address of the `kubernetes` Service.
      cluster: {
        server: `https://127.96.0.1:${c.port}`,
        ...trusting(c.plane.ca),
        "proxy-url": `socks5://${c.proxies.addresses.socks}`,
      },
    }),
  ],
  [
    "a SOCKS proxy and an IP address that the certificate lacks",
    "refused",
    (c) => ({
      cluster: {
        server: `https://0.0.0.0:${c.port}`,
        ...trusting(c.plane.ca),
        "proxy-url": `socks5://${c.proxies.addresses.socks}`,
      },
    }),
  ],
  ["a SOCKS proxy", "alice via socks", (c) => withProxy(c, `socks5://${c.proxies.addresses.socks}`)],
  ["a socks5h proxy", "alice via socks", (c) => withProxy(c, `socks5h://${c.proxies.addresses.socks}`)],
  ["a proxy that is down", "refused", (c) => ({ cluster: serverByIp(c), env: { HTTPS_PROXY: "127.0.0.1:1" } })],
  [
    "a proxy and a wrong CA",
    "refused",
    (c) => ({ ...withProxy(c, proxyUrl(c)), cluster: { ...privateServer(c), ...trusting(pki.sibling) } }),
  ],
  [
    "HTTP_PROXY and ALL_PROXY for an https server",
    "alice",
    (c) => ({ cluster: serverByIp(c), env: { HTTP_PROXY: proxyUrl(c), ALL_PROXY: proxyUrl(c) } }),
  ],
  [
    "HTTP_PROXY for an http server",
    "admin via http",
    (c) => ({ cluster: viaKubectlProxy(c, PRIVATE_HOST), env: { HTTP_PROXY: proxyUrl(c) } }),
  ],
  ["a proxy and localhost", "alice", (c) => withNoProxy(c, {}, "")],
  ["a proxy and a loopback address", "alice", (c) => withNoProxy(c, { ...serverByIp(c), server: c.plane.url }, "")],
  [
    "NODE_USE_ENV_PROXY and localhost",
    "alice",
    (c) => ({ env: { HTTPS_PROXY: proxyUrl(c), NODE_USE_ENV_PROXY: "1" } }),
  ],
  ["~/.kube/config in a CI Pod", "alice", () => ({ env: { KUBERNETES_SERVICE_HOST: "127.0.0.1" } })],
  [
    "a proxy in a CI Pod",
    "alice via http",
    (c) => ({
      cluster: privateServer(c),
      env: { HTTPS_PROXY: proxyUrl(c), KUBECONFIG: ".kube/config", KUBERNETES_SERVICE_HOST: "10.0.0.1" },
    }),
  ],
  ["NO_PROXY=*", "alice", (c) => withNoProxy(c, serverByIp(c), "*")],
  [
    "no_proxy with the address",
    "alice",
    (c) => ({ cluster: serverByIp(c), env: { HTTPS_PROXY: proxyUrl(c), no_proxy: "other, 0.0.0.0 " } }),
  ],
  ["NO_PROXY with the address and the port", "alice", (c) => withNoProxy(c, serverByIp(c), `0.0.0.0:${c.port}`)],
  ["NO_PROXY with the address's CIDR", "alice", (c) => withNoProxy(c, serverByIp(c), "fd00::/8,0.1.2.3/8")],
  [
    "NO_PROXY with other addresses",
    "alice via http",
    (c) => withNoProxy(c, serverByIp(c), "10.0.0.0/8,0.0.0.0:1,.0.0,0.0.0.0/33,::/0,"),
  ],
  // Without a proxy, the name doesn't resolve.
  ["NO_PROXY with the host", "refused", (c) => withNoProxy(c, privateServer(c), `API.corp.invalid:${c.port}`)],
  ["NO_PROXY with the domain", "refused", (c) => withNoProxy(c, privateServer(c), "corp.invalid")],
  ["NO_PROXY with a leading dot", "refused", (c) => withNoProxy(c, privateServer(c), ".corp.invalid")],
  ["NO_PROXY with a wildcard", "refused", (c) => withNoProxy(c, privateServer(c), "*.invalid")],
  [
    "NO_PROXY with similar names",
    "alice via http",
    (c) => withNoProxy(c, privateServer(c), `orp.invalid,.${PRIVATE_HOST},corp.invalid:1,0.0.0.0/0,a corp.invalid`),
  ],
  [
    "proxy-url, which overrides the variables",
    "alice via http",
    (c) => ({ cluster: { "proxy-url": proxyUrl(c) }, env: { HTTPS_PROXY: "127.0.0.1:1", NO_PROXY: "*" } }),
  ],
  [
    "proxy-url with a login",
    "alice via withLogin",
    (c) => ({ cluster: { "proxy-url": `http://${proxyLogin}@${c.proxies.addresses.withLogin}` } }),
  ],
  ["proxy-url without a scheme", "refused", (c) => ({ cluster: { "proxy-url": c.proxies.addresses.http } })],
];

export const SETUPS: Record<string, Row[]> = {
  "certificate authorities": certificateAuthorities,
  users,
  "kubeconfig files": files,
  "exec plugins": execPlugins,
  proxies,
};
