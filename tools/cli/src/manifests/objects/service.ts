import type { ObjectToWrite } from "@gatewright/core";
import type { Installation } from "../installation.ts";
import { namespaced, selectorLabels } from "./metadata.ts";

export function serviceObject(installation: Installation) {
  const { servicePort, metricsPort } = installation;
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: namespaced(installation),
    spec: {
      selector: selectorLabels(installation),
      ports: [
        {
          name: "https",
          port: servicePort,
          targetPort: "https",
          protocol: "TCP",
          appProtocol: "https",
        },
        ...(metricsPort === undefined
          ? []
          : [
              {
                name: "metrics",
                port: metricsPort,
                targetPort: "metrics",
                protocol: "TCP",
                appProtocol: "http",
              } as const,
            ]),
      ],
    },
  } as const satisfies ObjectToWrite<"v1/services">;
}

export function serviceMonitorObject(
  installation: Installation,
  { labels }: NonNullable<Installation["serviceMonitor"]>,
) {
  const metadata = namespaced(installation);
  return {
    apiVersion: "monitoring.coreos.com/v1",
    kind: "ServiceMonitor",
    metadata: { ...metadata, labels: { ...metadata.labels, ...labels } },
    spec: {
      selector: { matchLabels: selectorLabels(installation) },
      endpoints: [{ port: "metrics", path: "/metrics", scheme: "http" }],
    },
  };
}
