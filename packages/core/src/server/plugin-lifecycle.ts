import type { Registry } from "@prometheus-io/client";
import { GatewrightError } from "../diagnostics/errors.ts";
import { describeError, formatCause } from "../diagnostics/format-cause.ts";
import { withSafeMessage } from "../diagnostics/redact-error.ts";
import { watchPluginCode } from "../diagnostics/watch-code.ts";
import { createPluginMetrics } from "../features/telemetry/plugin-metrics.ts";
import type { LabelSelector } from "../k8s/label-selector.ts";
import type { LoadedWebhook } from "../webhook/loaded-plugin.ts";
import { type GuardedPlugin, toLoggableError } from "../webhook/running-plugin.ts";
import { CLOSE_TIMEOUT_MS } from "./shutdown.ts";

/** What the `setup` of each plugin has returned, in the order of the calls. */
export type PluginStates = ReadonlyMap<GuardedPlugin, unknown>;

/** Calls each plugin's `setup` in turn. If one fails, closes those before it. */
export async function setUpPlugins(
  webhooks: readonly LoadedWebhook<GuardedPlugin>[],
  registry: Registry,
  otherNamespaceSelectors: Readonly<Record<string, LabelSelector>> | undefined,
): Promise<PluginStates> {
  const namespaceSelectors = { ...otherNamespaceSelectors };
  for (const { name, registration } of webhooks) {
    if (registration.namespaceSelector !== undefined) namespaceSelectors[name] = registration.namespaceSelector;
  }
  const states = new Map<GuardedPlugin, unknown>();
  try {
    for (const plugin of webhooks.flatMap(({ plugins }) => plugins)) {
      states.set(plugin, await setUpPlugin(plugin, registry, namespaceSelectors));
    }
    return states;
  } catch (error) {
    await closePlugins(states);
    throw error;
  }
}

const SLOW_SETUP_MS = 10_000;

async function setUpPlugin(
  plugin: GuardedPlugin,
  registry: Registry,
  namespaceSelectors: Readonly<Record<string, LabelSelector>>,
): Promise<unknown> {
  const { name, config, definition, webhook } = plugin;
  const log = plugin.secretGuard?.setupLog ?? plugin.log;
  const slowWarningTimer = setTimeout(
    () => log.warn(`setup() is still running after ${SLOW_SETUP_MS / 1_000} s; startup is blocked until it finishes`),
    SLOW_SETUP_MS,
  );
  try {
    const metrics = createPluginMetrics(registry, plugin);
    const context = { config, log, webhook, enforcement: plugin.enforcement, namespaceSelectors, metrics };
    return await watchPluginCode(name, () => plugin.run(() => definition.setup?.(context)));
  } catch (cause) {
    const message = `plugin "${name}" failed in setup(): ${describeError(cause)}`;
    throw new GatewrightError("GW_PLUGIN_SETUP", message, { cause });
  } finally {
    clearTimeout(slowWarningTimer);
  }
}

/** Calls each plugin's `close`, in reverse order, and logs any errors. */
export async function closePlugins(states: PluginStates): Promise<void> {
  for (const [plugin, state] of [...states].toReversed()) {
    const { definition, run } = plugin;
    const timeout = Promise.withResolvers<never>();
    const timer = setTimeout(
      timeout.reject,
      CLOSE_TIMEOUT_MS,
      withSafeMessage(new Error(`timed out after ${CLOSE_TIMEOUT_MS} ms`)),
    ).unref();
    try {
      await Promise.race([run(() => definition.close?.(state)), timeout.promise]);
    } catch (error) {
      plugin.log.error({ cause: formatCause(toLoggableError(plugin, error)) }, "close() failed");
    } finally {
      clearTimeout(timer);
    }
  }
}
