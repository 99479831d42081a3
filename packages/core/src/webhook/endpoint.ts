import type { MustReceive } from "../plugin/define-plugin.ts";
import type { RegistrationOptions } from "./options.ts";
import type { Rule } from "../k8s/rule.ts";
import { workloadRules } from "../k8s/pod-template.ts";
import type { LoadedHook, LoadedWebhook } from "./loaded-plugin.ts";

/**
 * Phase in which the API server calls a webhook for a request: first `mutate`, to change the object, and then
 * `validate`, to allow or deny the request.
 */
export type Phase = "mutate" | "validate";

/**
 * URL path of a webhook for one phase, `mutate` or `validate`, with the settings for the webhook's registration in the
 * cluster.
 */
export interface WebhookEndpoint extends Readonly<RegistrationOptions> {
  /** The webhook's name, which both phases share. */
  readonly name: string;
  readonly phase: Phase;
  /** The URL path: `/mutate/<name>` or `/validate/<name>`. */
  readonly path: string;
  /** The rules of all plugins in this phase, and those for workloads if a plugin has `podTemplates`. */
  readonly rules: readonly Rule[];
  /** Requests that the registration must not exclude. @default none */
  readonly mustReceive?: MustReceive;
  /** Users for whose requests the API server need not call the webhook, unless they match `except`. @default none */
  readonly exempt?: { readonly usernames: readonly string[]; readonly except: readonly Rule[] };
  /** `None` only if all plugins declare `None`. */
  readonly sideEffects: "None" | "NoneOnDryRun";
  readonly failurePolicy: "Fail" | "Ignore";
  /** The names of the plugins with the enforcement `warn` or `audit`. @default none */
  readonly notEnforced?: readonly string[];
  readonly timeoutSeconds: number;
  /** The names of the plugins, in the configured order. */
  readonly plugins: readonly string[];
}

/**
 * Returns the endpoints of a webhook: one for `mutate` and one for `validate`. An endpoint is left out if no plugin of
 * the webhook uses its phase.
 */
export function listEndpoints(webhook: LoadedWebhook): WebhookEndpoint[] {
  const { name, failurePolicy, timeoutSeconds, registration, plugins } = webhook;
  return (["mutate", "validate"] as const).flatMap((phase): WebhookEndpoint[] => {
    const active = plugins.filter((plugin) => plugin[phase] !== undefined);
    if (active.length === 0) return [];
    const hooks = active.flatMap((plugin) => plugin[phase] ?? []);
    const notEnforced = active
      .filter(({ enforcement }) => enforcement !== "enforce")
      .map((plugin) => plugin.name);
    const isEnforced = notEnforced.length < active.length;
    const mustReceive = joinMustReceive(hooks);
    const { reinvocationPolicy, ...both } = registration;
    const reviewsTemplates =
      phase === "validate" && active.some(({ podTemplates }) => podTemplates !== "off");
    const templateRules = reviewsTemplates ? workloadRules : [];
    const exempt = findExempt([
      ...hooks.flatMap(({ exemptions }) => exemptions),
      { rules: templateRules, usernames: [] },
    ]);
    return [
      {
        name,
        phase,
        path: `/${phase}/${name}`,
        rules: [...hooks.flatMap((hook) => hook.rules), ...templateRules],
        ...(mustReceive.resources.length + mustReceive.namespaces.length > 0 && { mustReceive }),
        ...(exempt.usernames.length > 0 && { exempt }),
        sideEffects: hooks.every((hook) => hook.sideEffects === "None") ? "None" : "NoneOnDryRun",
        // A webhook that enforces nothing must not refuse requests while the server is down.
        failurePolicy: failurePolicy ?? (isEnforced ? "Fail" : "Ignore"),
        ...(notEnforced.length > 0 && { notEnforced }),
        timeoutSeconds,
        plugins: active.map((plugin) => plugin.name),
        ...both,
        ...(phase === "mutate" && reinvocationPolicy !== undefined && { reinvocationPolicy }),
      },
    ];
  });
}

/** Returns the requests that at least one of the hooks must receive. */
export function joinMustReceive(hooks: readonly LoadedHook[]): Required<MustReceive> {
  return {
    resources: [...new Set(hooks.flatMap(({ mustReceive }) => mustReceive.resources))],
    namespaces: [...new Set(hooks.flatMap(({ mustReceive }) => mustReceive.namespaces))],
  };
}

/** Returns the users whom all hooks with `exemptUsernames` name, and the rules of the other hooks. */
function findExempt(hooks: LoadedHook["exemptions"]): NonNullable<WebhookEndpoint["exempt"]> {
  const [first = [], ...others] = hooks
    .map(({ usernames }) => usernames)
    .filter(({ length }) => length > 0);
  return {
    usernames: first.filter((name) => others.every((names) => names.includes(name))),
    except: hooks.flatMap(({ rules, usernames }) => (usernames.length === 0 ? rules : [])),
  };
}
