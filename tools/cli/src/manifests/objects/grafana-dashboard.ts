import type { ObjectToWrite } from "@gatewright/core";
import type { Installation } from "../installation.ts";
import { namespacedMetadata } from "./metadata.ts";
import { createMonitoringQueries } from "./monitoring-queries.ts";

// Grafana's limit for the UID of a dashboard.
const MAX_UID_LENGTH = 40;
// Two panels per row, on Grafana's grid of 24 columns.
const PANEL_WIDTH = 12;
const PANEL_HEIGHT = 8;
const DATASOURCE = { type: "prometheus", uid: "${datasource}" };
const REFRESH_ON_TIME_RANGE_CHANGE = 2;

/** Returns a ConfigMap with the dashboard, which Grafana's sidecar finds by its labels. */
export function createGrafanaDashboard(
  installation: Installation,
  { labels }: NonNullable<Installation["grafanaDashboard"]>,
) {
  const { name } = installation;
  const metadata = namespacedMetadata(installation, `${name}-dashboard`);
  return {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { ...metadata, labels: { ...metadata.labels, ...labels } },
    data: { [`gatewright-${name}.json`]: JSON.stringify(createDashboardModel(installation)) },
  } as const satisfies ObjectToWrite<"v1/configmaps">;
}

function createDashboardModel(installation: Installation) {
  // Installations with the same name share a dashboard, because Grafana requires unique UIDs and titles.
  const queries = createMonitoringQueries({ ...installation, namespace: "$namespace" });
  const panels = [
    ...(installation.isSelfRegistering
      ? [createPanel("Webhooks registered (1: yes)", "none", [[queries.registered, "registered"]])]
      : []),
    createPanel("Replicas", "none", [
      [queries.replicasAvailable, "available"],
      [queries.replicasWanted, "wanted"],
    ]),
    createPanel("Reviews by result", "reqps", [[queries.reviews, "{{result}}"]]),
    createPanel("Denials and mutations by plugin", "reqps", [[queries.enforced, "{{plugin}}: {{kind}}"]]),
    createPanel("Errors by webhook", "reqps", [[queries.errors, "{{webhook}}"]]),
    createPanel("Review latency, p99", "s", [[queries.p99, "{{webhook}}"]]),
    createPanel("Days until certificates expire", "d", [[queries.certificateDays, "{{certificate}}"]]),
    createPanel("Replicas with a stale cache", "none", [[queries.staleCaches, "{{resource}}"]]),
    createPanel("Service calls by result", "reqps", [[queries.serviceCalls, "{{plugin}}, {{service}}: {{result}}"]]),
  ];
  return {
    uid: `gatewright-${installation.name}`.slice(0, MAX_UID_LENGTH),
    title: `Gatewright: ${installation.name}`,
    tags: ["gatewright"],
    schemaVersion: 39,
    refresh: "30s",
    time: { from: "now-6h", to: "now" },
    templating: {
      list: [
        { name: "datasource", type: "datasource", query: "prometheus" },
        {
          name: "namespace",
          type: "query",
          datasource: DATASOURCE,
          query: `label_values(up{job="${installation.name}"}, namespace)`,
          refresh: REFRESH_ON_TIME_RANGE_CHANGE,
        },
      ],
    },
    panels: panels.map((definition, index) => ({
      id: index + 1,
      ...definition,
      gridPos: {
        x: (index % 2) * PANEL_WIDTH,
        y: Math.floor(index / 2) * PANEL_HEIGHT,
        w: PANEL_WIDTH,
        h: PANEL_HEIGHT,
      },
    })),
  };
}

function createPanel(title: string, unit: string, queries: readonly [expr: string, legend: string][]) {
  return {
    type: "timeseries",
    title,
    datasource: DATASOURCE,
    fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
    targets: queries.map(([expr, legendFormat], index) => ({
      refId: String.fromCharCode("A".charCodeAt(0) + index),
      datasource: DATASOURCE,
      expr,
      legendFormat,
    })),
  };
}
