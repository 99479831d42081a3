import { connectCluster } from "@gatewright/kubernetes";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { pod } from "./pods.ts";
import { useTestBed } from "./test-fixture.ts";

const rootUser = { runAsNonRoot: true, runAsUser: 0 };

interface StoredEvent {
  involvedObject: { kind: string; name: string };
  message: string;
}

describe("a server with the option events", () => {
  const bed = useTestBed();
  before("start a server that writes Events", () => {
    const cluster = () => connectCluster({ kubeconfig: bed.plane.kubeconfig });
    return bed.serve([{ plugin: runAsNonRoot() }], { server: { events: true, cluster } });
  });
  const listEvents = async (): Promise<StoredEvent[]> => {
    const args = ["get", "events", "--field-selector", "reason=Denied", "--output", "json"];
    return (JSON.parse((await bed.kubectl(args)).stdout) as { items: StoredEvent[] }).items;
  };
  const untilEvents = async (count: number) => {
    await waitUntil(async () => (await listEvents()).length === count, { what: `${count} Events` });
    return listEvents();
  };

  it("writes one Event for repeated denials of an object, and none for a dry run", async () => {
    await bed.kubectl(["create", "--dry-run=server", "-f", "-"], pod("dry-run", rootUser));
    await bed.kubectl(["create", "-f", "-"], pod("web", rootUser));
    await bed.kubectl(["create", "-f", "-"], pod("web", rootUser));
    const [event] = await untilEvents(1);
    expect(event?.involvedObject).to.include({ kind: "Pod", name: "web" });
    expect(event?.message).to.match(/^run-as-nonroot denied CREATE of pods "web" by ".+": uid 0 is root/);
  });

  it("writes the Event on the workload whose Pods are denied, where kubectl shows it", async () => {
    const labels = { app: "shop" };
    await bed.kubectl(["create", "-f", "-"], {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "shop" },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: pod("", rootUser).spec },
      },
    });
    // The other Event is from the previous test.
    const events = await untilEvents(2);
    const names = events.map(({ involvedObject: { kind, name } }) => `${kind}/${name}`);
    expect(names).to.include("Deployment/shop");
    for (const command of [
      ["describe", "deployment", "shop"],
      ["events", "--for", "deployment/shop"],
      ["events", "--for", "pod/web"],
    ]) {
      expect((await bed.kubectl(command)).stdout, command.join(" ")).to.include("run-as-nonroot denied");
    }
  });
});
