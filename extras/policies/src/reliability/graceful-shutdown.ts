import { definePlugin } from "@gatewright/core";
import { type Container, listContainers } from "../containers.ts";
import { toText } from "../shapes.ts";

/** Marks a Pod whose grace period has already been extended. Its containers may define identical hooks themselves. */
const EXTENDED_ANNOTATION = "gatewright.dev/graceful-shutdown";

const DEFAULT_GRACE_PERIOD_SECONDS = 30;
const SECONDS_PER_UNIT: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600 };
/** A shell command such as `sleep 30` or `sleep 1m`. Captures the number and the unit. */
const SLEEP_COMMAND = /\bsleep +(\d+)([smh]?)/g;

/** Returns how long a container's preStop hook sleeps, either natively or with commands such as `sleep 1m`. */
function getSleepSeconds({ lifecycle }: Container): number {
  const { sleep, exec } = lifecycle?.preStop ?? {};
  const command = exec?.command?.map(toText).join(" ") ?? "";
  let seconds = 0;
  for (const [, time, unit] of command.matchAll(SLEEP_COMMAND)) {
    seconds += Number(time) * (SECONDS_PER_UNIT[unit || "s"] ?? 1);
  }
  return Number(toText(sleep?.seconds ?? seconds));
}

export default definePlugin({
  name: "graceful-shutdown",
  description: "Adds a fixed preStop sleep to containers, to give load balancers time to stop sending traffic",
  config: {
    type: "object",
    additionalProperties: false,
    properties: {
      sleepSeconds: {
        description:
          "How long containers keep running after their Pod is deleted. " +
          "The grace period is extended by the same amount.",
        type: "integer",
        minimum: 1,
        default: 5,
      },
    },
  },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object: { metadata, spec } }, { config: { sleepSeconds: seconds } }) {
      // Skip Job Pods, which don't serve traffic, and Pods that must terminate immediately.
      if (spec.restartPolicy !== "Always" || spec.terminationGracePeriodSeconds === 0) return;
      // The time that the Pod needs on its own: its grace period, or its longest existing sleep if that is longer.
      const shutdownSeconds = listContainers({ spec }).reduce(
        (max, { container }) => Math.max(max, getSleepSeconds(container)),
        Number(toText(spec.terminationGracePeriodSeconds ?? DEFAULT_GRACE_PERIOD_SECONDS)),
      );
      const withoutHook = (spec.containers ?? []).filter((container) => !container.lifecycle?.preStop);
      for (const container of withoutHook) (container.lifecycle ??= {}).preStop = { sleep: { seconds } };
      // Extend the grace period only once, even if the mutator is reinvoked after another one adds a sidecar.
      if (withoutHook.length === 0 || metadata.annotations?.[EXTENDED_ANNOTATION] !== undefined) return;
      (metadata.annotations ??= {})[EXTENDED_ANNOTATION] = `${seconds}s`;
      spec.terminationGracePeriodSeconds = shutdownSeconds + seconds;
    },
  },
});
