import { createIssue, type LocatedIssue } from "@gatewright/core/config";
import type { ConfigFile } from "@gatewright/server";
import type { ReportIssue } from "../installation.ts";
import { checkDeployment, checkEnv, checkResources, checkVolumes, describeUnmountedFile } from "./check-deployment.ts";
import { checkImage } from "./check-image.ts";
import { checkAddresses, checkHostNetwork, checkPaths, checkService } from "./check-network.ts";
import { checkPlugins } from "./check-plugins.ts";

/**
 * Checks whether a configuration file that works on a laptop also works in a cluster. With `errors`, the installation
 * cannot work. With `warnings`, it works, but can be improved.
 *
 * @param image - the server's image, from the file or the command line
 * @param isYaml - whether the file is YAML, which the manifests contain. Any other file must be in the image.
 */
export function checkInstallation(
  file: ConfigFile,
  image: string | undefined,
  isYaml: boolean,
): Record<"errors" | "warnings", LocatedIssue[]> {
  const errors: LocatedIssue[] = [];
  const warnings: LocatedIssue[] = [];
  const error: ReportIssue = (pointer, message) => errors.push(createIssue(pointer, message));
  const warn: ReportIssue = (pointer, message) => warnings.push(createIssue(pointer, message));
  checkAddresses(file, error, warn);
  checkCertificateAndFiles(file, error);
  if (file.registration === undefined) {
    const settings = ["registration: {}"];
    if (file.cluster === undefined) settings.push("cluster: { inCluster: true }");
    if (file.tls?.files !== undefined && file.tls.files.ca === undefined) settings.push("tls.files.ca");
    error(
      "/registration",
      `is missing, so nothing would call the server: set ${settings.join(" and ")} to let the server register its ` +
        "webhooks, or registration: false if you register them yourself",
    );
  }
  // The loader accepts this, so that commands that start no server, such as `review` and `unregister`, still work.
  if (file.events === true && file.cluster === undefined) {
    error("/events", "needs a cluster, or the server exits: add cluster: { inCluster: true }");
  }
  checkPlugins(file, error, warn);
  checkImage(image, isYaml, error, warn);
  checkDeployment(file, error, warn);
  checkVolumes(file, error, warn);
  checkEnv(file, error);
  checkService(file, warn);
  checkPaths(file, error);
  if (file.deployment?.hostNetwork === true) checkHostNetwork(file, error, warn);
  checkResources(file, error);
  return { errors, warnings };
}

/** Checks whether the server's certificate and other configured files exist in the server's pods. */
function checkCertificateAndFiles({ tls, cluster, registration, deployment }: ConfigFile, error: ReportIssue): void {
  const { files, secret, certManager } = tls ?? {};
  if (files === undefined && secret === undefined && certManager === undefined) {
    error(
      "/tls",
      "a cluster needs a certificate that the API servers trust: set tls.secret: {}, tls.certManager or tls.files",
    );
  }
  const mounted = (deployment?.volumes ?? []).map(({ path }) => path);
  for (const [pointer, path] of [
    ["/tls/files/cert", files?.cert],
    ["/tls/files/key", files?.key],
    ["/tls/files/ca", files?.ca],
    ["/cluster/kubeconfig", cluster?.kubeconfig],
  ] as const) {
    const message = path === undefined ? undefined : describeUnmountedFile(path, mounted);
    if (message !== undefined) error(pointer, message);
  }
  if (cluster?.kubeconfig === undefined && cluster?.context !== undefined) {
    error("/cluster/context", "a pod uses its service account instead of a kubeconfig: set cluster: {}");
  }
  if (registration && files !== undefined && files.ca === undefined) {
    error("/tls/files", "registration needs the CA of the certificate: also set ca");
  }
}
