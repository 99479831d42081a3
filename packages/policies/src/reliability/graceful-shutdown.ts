import { definePlugin } from "@gatewright/core";
import { type Container, listContainers } from "../containers.ts";

/** Marks a Pod whose grace period has already been extended. Its containers may define identical hooks themselves. */
const DONE = "gatewright.dev/graceful-shutdown";

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600 };

/** Returns for how many seconds the preStop hook of a container sleeps, also with commands such as `sleep 1m`. */
function getSleep({ lifecycle }: Container): number {
  const { sleep, exec } = lifecycle?.preStop ?? {};
  const sleeps = (exec?.command?.join(" ") ?? "").matchAll(/\bsleep +(\d+)([smh]?)/g);
  const seconds = [...sleeps].map(([, time, unit]) => Number(time) * (SECONDS[unit || "s"] ?? 1));
  return sleep?.seconds ?? seconds.reduce((sum, duration) => sum + duration, 0);
}

export default definePlugin({
  name: "graceful-shutdown",
  description: "Containers keep serving until load balancers notice that their Pod is terminating",
  config: {
    type: "object",
    additionalProperties: false,
    properties: {
      sleepSeconds: {
        description:
          "How long containers keep running after their Pod is deleted. The grace period is extended by the same amount.",
        type: "integer",
        minimum: 1,
        default: 5,
      },
    },
  },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object: { metadata, spec } }, { config: { sleepSeconds: seconds } }) {
      // Job Pods, identified by their restart policy, don't serve traffic. Some Pods must terminate immediately.
      if (spec.restartPolicy !== "Always" || spec.terminationGracePeriodSeconds === 0) return;
      const longest = listContainers({ spec }).reduce(
        (most, { container }) => Math.max(most, getSleep(container)),
        spec.terminationGracePeriodSeconds ?? 30,
      );
      const without = (spec.containers ?? []).filter((container) => !container.lifecycle?.preStop);
      for (const container of without) {
        container.lifecycle = { ...container.lifecycle, preStop: { sleep: { seconds } } };
      }
      // The API server can call mutators a second time, for example after another one added a sidecar.
      if (without.length === 0 || metadata.annotations?.[DONE] !== undefined) return;
      (metadata.annotations ??= {})[DONE] = `${seconds}s`;
      spec.terminationGracePeriodSeconds = longest + seconds;
    },
  },
});
