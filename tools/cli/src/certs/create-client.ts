import { CLOCK_SKEW_MS, generateKey, issueCa, issueLeaf } from "@gatewright/core/tls";
import { formatYaml } from "@gatewright/simulator/yaml";

const CONFIG_API_VERSION = "apiserver.config.k8s.io/v1";

/**
 * Files that give kube-apiserver a client certificate for its calls to webhook servers, and the CA of this certificate.
 */
export interface ClientFiles {
  /** The new CA as PEM. Its private key is discarded, so the CA cannot sign other certificates. */
  readonly ca: string;
  /** Contents of the configuration files, by file name. */
  readonly files: ReadonlyMap<string, string>;
}

/**
 * Creates a client certificate for kube-apiserver, and the files for its flag `--admission-control-config-file`.
 *
 * @param host - host in the URL that kube-apiserver calls, with the port unless it is 443:
 * `gatewright.gatewright-system.svc`
 * @param folder - absolute path of the folder where kube-apiserver finds the files
 */
export async function createClientFiles(host: string, folder: string, notAfter: Date): Promise<ClientFiles> {
  const dates = { notBefore: new Date(Date.now() - CLOCK_SKEW_MS), notAfter };
  const caKey = await generateKey();
  const ca = await issueCa(caKey, "Gatewright clients", dates);
  const key = await generateKey();
  const cert = await issueLeaf(
    key,
    { cert: ca, key: caKey },
    { ...dates, commonName: "kube-apiserver", hosts: [], usage: "clientAuth" },
  );
  const user = {
    "client-certificate-data": toBase64(cert),
    "client-key-data": toBase64(key.export({ type: "pkcs8", format: "pem" })),
  };
  const plugins = ["MutatingAdmissionWebhook", "ValidatingAdmissionWebhook"].map((name) => ({
    name,
    configuration: {
      apiVersion: CONFIG_API_VERSION,
      kind: "WebhookAdmissionConfiguration",
      kubeConfigFile: `${folder}/kubeconfig.yaml`,
    },
  }));
  return {
    ca,
    files: new Map([
      ["admission.yaml", formatYaml({ apiVersion: CONFIG_API_VERSION, kind: "AdmissionConfiguration", plugins })],
      ["kubeconfig.yaml", formatYaml({ apiVersion: "v1", kind: "Config", users: [{ name: host, user }] })],
    ]),
  };
}

function toBase64(text: string): string {
  return Buffer.from(text).toString("base64");
}
