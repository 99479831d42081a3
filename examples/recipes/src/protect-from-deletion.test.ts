import { deletes, PluginTester, updates } from "@gatewright/testing";
import plugin from "./protect-from-deletion.ts";

const claim = (labels = {}) => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "data", labels },
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
});
const labeled = claim({ "gatewright.dev/protected": "true" });
const garbageCollector = { serviceAccount: "kube-system:generic-garbage-collector" };

PluginTester.run(plugin, {
  allows: [deletes(claim()), updates(labeled, claim(), { user: "bob", groups: ["storage-admins"] })],
  denies: [
    { request: deletes(labeled), message: /protected from deletion/ },
    { request: deletes(labeled, garbageCollector), message: /protected from deletion/ },
    { request: updates(labeled, claim()), message: /only storage-admins/ },
    { request: updates(labeled, claim(), { subResource: "status" }), message: /only storage-admins/ },
  ],
});
