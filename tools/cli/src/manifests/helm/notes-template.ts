import type { Installation } from "../installation.ts";
import { getPodSecurityLevel } from "../objects/namespace.ts";

// Only warn, because `helm template` and `helm lint` also use this namespace unless they're given another one.
const DEFAULT_NAMESPACE_WARNING = `{{- if eq .Release.Namespace "default" }}

WARNING: The server is in the namespace "default". Its webhooks skip their own namespace unless you've disabled that
exclusion, so nothing in "default" is reviewed. Uninstall the release, and install it with --namespace in a dedicated one.
{{- end }}`;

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
  return `${parts.join("\n\n")}\n${DEFAULT_NAMESPACE_WARNING}\n`;
}
