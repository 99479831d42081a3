import { definePlugin } from "@gatewright/core";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { createRelease } from "./helm-release.ts";
import { useTestBed } from "./test-fixture.ts";

const NAME = "giants.large.example.com";
const CRDS = "apiextensions.k8s.io/v1/customresourcedefinitions";

const range = <T>(length: number, create: (index: number) => T) => Array.from({ length }, (_, index) => create(index));

/** The Endpoints of a Service with 11,000 Pods, as a controller that doesn't truncate them writes them. */
const createEndpoints = () => ({
  subsets: [
    {
      addresses: range(11_000, (index) => ({
        ip: `10.1.${index >> 8}.${index & 255}`,
        nodeName: `node-pool-a-${index % 500}`,
        targetRef: {
          kind: "Pod",
          namespace: "production",
          name: `web-7d9c6b5f4-${index}`,
          uid: `00000000-0000-4000-8000-${String(index).padStart(12, "0")}`,
        },
      })),
      ports: [{ name: "http", port: 8080 }],
    },
  ],
});

/** A CRD with 12,000 described fields, like those that embed several Pod templates. */
function createDefinition() {
  const toSchema = (count: number, field: object) => ({
    type: "object",
    properties: Object.fromEntries(range(count, (index) => [`field${index}`, field])),
  });
  const field = { type: "string", description: "Name of the referent. Defaults to <none> if it isn't set explicitly." };
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    spec: {
      group: "large.example.com",
      scope: "Namespaced",
      names: { kind: "Giant", plural: "giants" },
      versions: [
        { name: "v1", served: true, storage: true, schema: { openAPIV3Schema: toSchema(120, toSchema(100, field)) } },
      ],
    },
  };
}

/** Grafana dashboards, close to the limit of 1 MiB for a ConfigMap. */
function createConfigMap() {
  const panel = { title: "Requests", targets: [{ expr: 'sum(rate(requests_total{code=~"5.."}[5m])) > 0' }] };
  const dashboard = JSON.stringify({ panels: range(600, () => panel) }, undefined, 2);
  return { data: Object.fromEntries(range(10, (index) => [`dashboard-${index}.json`, dashboard])) };
}

const onAll = <const T>(operations: T) => ({
  "v1/endpoints": operations,
  [CRDS]: operations,
  "v1/configmaps": operations,
  "v1/secrets": operations,
});
const validated = new Set<string>();
const labelAndRecord = definePlugin({
  name: "label-and-record",
  mutate: {
    on: onAll(["CREATE", "UPDATE"]),
    handle({ operation, object }) {
      object.metadata.labels = { ...object.metadata.labels, mutated: operation };
    },
  },
  validate: { on: onAll(["CREATE", "UPDATE", "DELETE"]), handle: ({ operation }) => void validated.add(operation) },
});

describe("everyday objects near the size limit of etcd, under a mutating and a validating webhook", () => {
  const bed = useTestBed();
  const labels = { size: "large" };
  before(() => bed.serve([labelAndRecord()], { failurePolicy: "Fail", objectSelector: { matchLabels: labels } }));

  for (const [what, resource, createObject, minBytes] of [
    ["Endpoints", "endpoints", createEndpoints, 1_500_000],
    ["a CRD", CRDS, createDefinition, 1_300_000],
    ["a ConfigMap", "configmaps", createConfigMap, 1_000_000],
    ["a Helm release Secret", "secrets", createRelease, 1_390_000],
  ] as const) {
    it(`creates, updates and deletes ${what}`, async () => {
      const path = resource === CRDS ? `/apis/${CRDS}` : `/api/v1/namespaces/${bed.namespace}/${resource}`;
      const body = { ...createObject(), metadata: { name: NAME, labels } };
      expect(JSON.stringify(body).length).to.be.above(minBytes);
      validated.clear();

      const created = await bed.plane.request(path, { body });
      expect(created.status, created.text.slice(0, 500)).to.equal(201);
      expect(created.body.metadata.labels.mutated).to.equal("CREATE");
      const change = { metadata: { annotations: { changed: "yes" } } };
      const updated = await bed.plane.request(`${path}/${NAME}`, { method: "PATCH", body: change });
      expect(updated.status, updated.text.slice(0, 500)).to.equal(200);
      expect(updated.body.metadata.labels.mutated).to.equal("UPDATE");
      const deleted = await bed.plane.request(`${path}/${NAME}`, { method: "DELETE" });
      expect(deleted.status, deleted.text.slice(0, 500)).to.equal(200);
      expect([...validated]).to.have.members(["CREATE", "UPDATE", "DELETE"]);
    });
  }
});
