import { creates, PluginTester } from "@gatewright/testing";
import { expect } from "chai";
import { pod } from "../../test/pod.ts";
import plugin from "./zone-spread.ts";

const withLabels = (labels: object, spec = {}) => ({
  ...pod({}, { restartPolicy: "Always", ...spec }),
  metadata: { name: "db-0", labels },
});
const constraint = {
  maxSkew: 2,
  topologyKey: "example.com/rack",
  whenUnsatisfiable: "DoNotSchedule",
};

PluginTester.run(plugin, {
  allows: [
    { name: "a Pod without labels", request: creates(withLabels({})) },
    {
      name: "the Pod of a Job",
      request: creates(withLabels({ app: "training" }, { restartPolicy: "OnFailure" })),
    },
    {
      name: "a Pod with a constraint of its own",
      request: creates(withLabels({ app: "db" }, { topologySpreadConstraints: [constraint] })),
    },
  ],
  patches: [
    {
      name: "a Pod of a StatefulSet",
      request: creates(
        withLabels({
          app: "db",
          "apps.kubernetes.io/pod-index": "0",
          "statefulset.kubernetes.io/pod-name": "db-0",
          "strimzi.io/pod-name": "db-0",
        }),
      ),
      object({ spec }) {
        const [zones, nodes] = spec.topologySpreadConstraints;
        expect(zones).to.deep.equal({
          maxSkew: 1,
          topologyKey: "topology.kubernetes.io/zone",
          whenUnsatisfiable: "ScheduleAnyway",
          labelSelector: { matchLabels: { app: "db" } },
        });
        expect(nodes).to.deep.equal({ ...zones, topologyKey: "kubernetes.io/hostname" });
      },
    },
  ],
});
