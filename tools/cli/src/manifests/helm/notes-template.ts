import type { Installation } from "../installation.ts";
import { getPodSecurityLevel } from "../objects/namespace.ts";

/** Returns the file `templates/NOTES.txt` of the Helm chart, which Helm prints after an installation. */
export function createNotesTemplate({
  name,
  isSelfRegistering,
  hostNetwork,
  issuerRef,
  configText,
}: Installation): string {
  const file = configText === undefined ? "gatewright.config.ts" : "gatewright.yaml";
  const flags = `--config ${file} --namespace {{ .Release.Namespace }}`;
  const level = getPodSecurityLevel({ hostNetwork });
  const parts = [
    `To wait for the server:

    kubectl --namespace {{ .Release.Namespace }} rollout status deployment/${name}`,
    isSelfRegistering
      ? `Nothing is enforced until the server has registered its webhooks, which \`helm --wait\` doesn't wait for. It logs
"registered the webhooks" at that point. To wait for it:

    gatewright register ${flags}`
      : `Then register the webhooks:

    gatewright register ${flags}

Before \`helm uninstall\`, unregister them:

    gatewright unregister --config ${file}`,
    ...(issuerRef === undefined ? [] : ["The cluster needs cert-manager and the configured issuer."]),
    ...(hostNetwork
      ? ["With hostNetwork, the Pods need the Pod Security level privileged. To replace a level, add --overwrite."]
      : []),
    `Only if the namespace is dedicated to this server, set its Pod Security level:

    kubectl label namespace {{ .Release.Namespace }} pod-security.kubernetes.io/enforce=${level}`,
  ];
  return `${parts.join("\n\n")}\n`;
}
