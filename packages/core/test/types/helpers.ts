/** The helpers for handlers reject what can't work at run time. */
import type { Pod } from "@gatewright/kubernetes-types/core/v1";
import { hasChanged } from "../../src/k8s/has-changed.ts";
import { listNewImages } from "../../src/k8s/list-new-images.ts";
import type { DeepReadonly } from "../../src/k8s/object.ts";
import type { PluginMetrics } from "../../src/plugin/metric-types.ts";

// @ts-expect-error: the field does not exist
hasChanged({ object: { spec: 1 }, oldObject: { spec: 2 } }, (object) => object.sepc);

declare const pod: Pod;
declare const readonlyPod: DeepReadonly<Pod>;
for (const { setImage } of listNewImages({ object: pod, oldObject: null })) setImage("a");
// @ts-expect-error: a validator's Pod is read-only
for (const { setImage } of listNewImages({ object: readonlyPod, oldObject: null })) setImage("a");
const deployment = { kind: "Deployment", spec: { template: pod } };
// @ts-expect-error: not a Pod
listNewImages({ object: deployment, oldObject: null });

declare const metrics: PluginMetrics;
const calls = metrics.counter({ name: "calls", help: "Calls", labelNames: ["code"] });
calls.inc({ code: 1 });
// @ts-expect-error: the label is not declared
calls.inc({ cod: 1 });
