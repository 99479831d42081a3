import type { Installation } from "../installation.ts";

/** Reads the exclusions from `$config`, because the chart's `config` value can change them. */
const READ_EXCLUSIONS = `{{- $skipsOwnNamespace := false -}}
{{- range (fromYaml $config).webhooks -}}
{{- if not (has "own-namespace" (.disableDefaultExclusions | default list)) -}}
{{- $skipsOwnNamespace = true -}}
{{- end -}}
{{- end -}}`;

/**
 * Returns template lines that reject a first installation in `default`, which is where Helm installs without
 * `--namespace`, if a webhook would then skip that namespace.
 */
export function rejectDefaultNamespace({ name, configText, skipsOwnNamespace }: Installation): string {
  return `${configText === undefined ? `{{- $skipsOwnNamespace := ${skipsOwnNamespace} -}}` : READ_EXCLUSIONS}
{{- /* helm template and helm lint also count as an installation in default, but their lookups find nothing. */ -}}
{{- if and $skipsOwnNamespace .Release.IsInstall (eq .Release.Namespace "default") (lookup "v1" "Service" "default" "kubernetes") -}}
{{- fail "the webhooks skip the server's namespace, so nothing in default would be reviewed: install with --namespace ${name}-system" -}}
{{- end -}}
`;
}
