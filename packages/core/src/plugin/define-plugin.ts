import type { SideEffects } from "../k8s/rule.ts";
import type { AccessSubject, NonResourceAttributes, ResourceAttributes } from "../cluster/access-review.ts";
import type { Cluster, TypeHint, ResourceKey, WriteVerb } from "../cluster/cluster.ts";
import type { ConfigurationIssue } from "../errors.ts";
import type { ConfigInput, ConfigOf, ConfigSchema, StandardConfigSchema } from "./config-types.ts";
import type { Logger } from "../logger.ts";
import type { LabelSelector } from "../k8s/label-selector.ts";
import type { PluginMetrics } from "../metrics/types.ts";
import type { PolicyRule } from "../k8s/resource.ts";
import type { Infer, Readable, Reads } from "./read-types.ts";
import type { AnyReconcileHook, ReconcileHook } from "./reconcile-types.ts";
import type { Checked } from "./definition-mistakes.ts";
import type {
  InferredResources,
  KnownKeys,
  MutateRequest,
  ReviewedResources,
  ValidateRequest,
} from "./request-types.ts";

/** Details of a denial, such as the denied field and the HTTP status: the second argument of `context.deny`. */
export interface DenialDetails {
  /** The path of the denied field, which the user sees before the message: `spec.containers[0].image`. */
  field?: string;
  /**
   * A machine-readable reason. The response has it in `status.reason`, and in the `reason` of the denial's cause.
   * If all denials of a request are `Invalid`, kubectl prints `The CronJob "x" is invalid: field: message`.
   * Without `field`, the field is then `object`.
   * @default "Forbidden"
   */
  reason?: string;
  /**
   * The HTTP status of the response, from 400 to 599. `kubectl drain` retries only on 429.
   * @default the code of a standard `reason`, such as 422 for `Invalid` and 409 for `Conflict`; otherwise 403
   */
  code?: number;
  /** With 429 or 5xx: the delay before a retry, in whole seconds (`status.details.retryAfterSeconds`). */
  retryAfterSeconds?: number;
}

/**
 * Second argument of a plugin's `validate.handle` and `mutate.handle`, with the configuration and methods such as
 * `deny`. These methods do not end the handler, and can be called several times. After the end of the plugin's review,
 * the methods throw `GW_CONTEXT_ENDED`.
 */
export interface ReviewContext<Config = unknown, State = unknown, Kept = Record<never, never>> {
  /** The validated configuration, deeply frozen except for instances of classes, such as a `RegExp` of a transform. */
  readonly config: Config;
  /** The value that `setup` returned. */
  readonly state: State;
  /** The cluster, limited to the plugin's `reads` and `writes`. */
  readonly cluster: Cluster<Kept>;
  /**
   * Returns whether the user of the request, or the subject in `as`, may do something, by a SubjectAccessReview. It needs
   * no `reads` or `writes`, and also works in a dry run. The server needs a cluster.
   *
   * @throws GatewrightError `GW_INVALID_ARGUMENT` for a wrong name or an empty `as`; `GW_CLUSTER_CONFIG` if the server has no cluster
   * @throws ClusterError if the API server does not answer
   * @example
   * if (!(await can({ verb: "get", resource: "v1/secrets", namespace, name: "tls" }))) deny("you may not read it");
   * await can({ verb: "get", path: "/metrics", as: { serviceAccount: "collector", namespace } });
   */
  readonly can: (
    action: (ResourceAttributes | NonResourceAttributes) & { readonly as?: AccessSubject },
  ) => Promise<boolean>;
  /** The plugin's logger. Each line has the review's uid and the plugin's name. */
  readonly log: Logger;
  /** Aborts at this plugin's deadline, which is never later than the API server's timeout. */
  readonly signal: AbortSignal;
  /**
   * The time at which `signal` aborts, in milliseconds since the epoch. Use it for calls that take a deadline instead
   * of a signal.
   */
  readonly deadline: number;
  /** Denies the request. The user gets the first 100 denials of a plugin, in order. */
  readonly deny: (message: string, details?: DenialDetails) => void;
  /** Shows a warning to the user, whether the request is allowed or denied. Each line becomes one warning. */
  readonly warn: (message: string) => void;
  /**
   * Adds an annotation to the audit event, under the webhook's name.
   *
   * @param key - at most 63 characters of `[A-Za-z0-9_.-]`, with a letter or digit at both ends
   * @throws GatewrightError `GW_INVALID_ARGUMENT` for any other key
   */
  readonly audit: (key: string, value: string) => void;
}

/** Argument of a plugin's `setup` function: the plugin's configuration, logger and metrics. */
export interface SetupContext<Config = unknown> {
  readonly config: Config;
  readonly log: Logger;
  /** The plugin's own counters and gauges, on the server's `/metrics`. */
  readonly metrics: PluginMetrics;
  /** The name of the webhook that lists the plugin, such as `pods.example.com`. */
  readonly webhook: string;
  /** The plugin's `enforcement` in the configuration. An exception can lower it for single requests. */
  readonly enforcement: "enforce" | "warn" | "audit";
  /** The `namespaceSelector` of each webhook of the server that has one, by the webhook's name. Includes `otherNamespaceSelectors`. */
  readonly namespaceSelectors: Readonly<Record<string, LabelSelector>>;
}

/**
 * Requests that a plugin must receive to protect anything. Otherwise, the operator or a default exclusion could keep
 * them from the webhook.
 */
export interface MustReceive {
  /**
   * Resources that Gatewright excludes by default. The webhook then cannot have selectors or match conditions.
   * - `namespaces`: the Namespaces `kube-system`, `kube-node-lease` and the server's own, but not the objects in them
   * - `leases`: Leases outside of `kube-system` and `kube-node-lease`, except from the namespace's own service accounts
   *
   * Requests of users who may delete webhook configurations stay excluded, so that the cluster can recover.
   */
  readonly resources?: readonly ("namespaces" | "leases")[];
  /** Namespaces whose objects the plugin protects. */
  readonly namespaces?: readonly string[];
}

/** The keys that the `mutate` and the `validate` part of a plugin have in common. */
export interface Hook<On extends ReviewedResources, Config = unknown> {
  /** The requests for this hook. They determine the types of `object` and `oldObject`. */
  on: (On & KnownKeys<On>) | ((config: Config) => On);
  /** Limits wildcards in `on` to resources with or without a namespace, as in a webhook's rule. @default both */
  scope?: "Cluster" | "Namespaced";
  /** `NoneOnDryRun` if `handle` writes to the cluster or elsewhere, except in a dry run. @default "None" */
  sideEffects?: SideEffects;
  /**
   * Users for whose requests `handle` is not called, such as `SYSTEM_CONTROLLERS`. If no other hook of the webhook needs
   * such a request, the API server does not send it. An outage of the server then does not stop these users.
   * Controllers act on behalf of users, so read the warning on `SYSTEM_CONTROLLERS` before you exempt one.
   * @default none
   */
  exemptUsernames?: readonly string[] | ((config: Config) => readonly string[]);
  /**
   * Requests that must not be excluded from the webhook. If the operator excludes them, the server does not start
   * without `allowExclusions`.
   * @default the registration excludes all requests that a cluster needs to recover
   */
  mustReceive?: MustReceive | ((config: Config) => MustReceive);
}

/**
 * The `mutate` part of a plugin, which changes objects before they are validated and stored. Plugins run one after
 * another, and each plugin gets the object with the changes of the previous plugins.
 */
export interface MutateHook<
  On extends ReviewedResources,
  Config = unknown,
  State = unknown,
  Kept = Record<never, never>,
> extends Hook<On, Config> {
  /**
   * Whether the changes also apply with `enforcement: warn` or `audit`. Use it for changes that only record a fact,
   * such as an annotation with the creator of an object.
   * @default false
   */
  alwaysApply?: boolean;
  /**
   * Changes `request.object` in place, and returns nothing. An exception is an error of the plugin, and discards its
   * changes.
   */
  handle(request: MutateRequest<On>, context: ReviewContext<Config, State, Kept>): void | Promise<void>;
}

/**
 * The `validate` part of a plugin, which allows or denies requests. The plugin gets each object as it will be stored.
 * The `validate` parts of all plugins run in parallel.
 */
export interface ValidateHook<
  On extends ReviewedResources,
  Config = unknown,
  State = unknown,
  Kept = Record<never, never>,
> extends Hook<On, Config> {
  /**
   * Whether the hook can also write with `enforcement: warn` or `audit`. Use it for records that the plugin needs when it
   * is enforced later. The hook's denials still have no effect.
   * @default false: a plugin that is not enforced gets each request as a dry run
   */
  alwaysApply?: boolean;
  /** Validates a request, which is read-only. An exception is an error of the plugin, and not a denial. */
  handle(request: ValidateRequest<On>, context: ReviewContext<Config, State, Kept>): void | Promise<void>;
}

/**
 * Resources that a plugin writes to the cluster, each with its RBAC verbs, such as `create` and `delete`. Server-side
 * apply needs both `create` and `patch`.
 */
export type Writes = {
  readonly [Key in ResourceKey]?: readonly WriteVerb[];
};

/**
 * Argument of `definePlugin`: the name of a plugin, its hooks, and the resources that it uses. Settings for operators,
 * such as `enforcement`, are in the server's configuration instead.
 */
export interface PluginDefinition<
  Schema extends ConfigSchema | StandardConfigSchema | undefined,
  State,
  M extends ReviewedResources,
  V extends ReviewedResources,
  ManyM extends readonly ReviewedResources[],
  ManyV extends readonly ReviewedResources[],
  Kept,
  Declared,
  Reconciled extends ResourceKey,
> {
  /** A DNS label such as `no-host-network`. Responses, logs and metrics contain this name. */
  name: string;
  /** One sentence about the plugin without a full stop, for lists such as `gatewright policies`. @default none */
  description?: string;
  /**
   * The schema of the configuration: a JSON Schema of type `object`, in which `additionalProperties: false` rejects
   * unknown keys. Or a schema of zod, Valibot or ArkType, for which all keys that it does not declare are rejected.
   */
  config?: Schema;
  /**
   * Resources that `context.cluster` and `reconcile` can read. Each has a function that returns what the plugin keeps of
   * an object. The server caches only these results, and the plugin is not ready before the caches are filled. A plugin
   * with `reads` or `writes` needs a server with a cluster.
   *
   * Users can fill fields such as `metadata.labels` with a megabyte in each object, so keep single values if possible.
   * If a function throws for an object, `get` and `list` throw when they would return this object.
   *
   * @default none
   * @example
   * reads: {
   *   "v1/namespaces": ({ metadata }) => ({ team: metadata.labels?.["team"] }),
   *   "v1/pods": { keep: ({ spec }) => spec.nodeName, namespaces: ["kube-system"], labelSelector: "app=etcd" },
   *   "v1/secrets": { cache: false },
   * }
   */
  reads?: (Reads<Kept> & Infer<Declared>) | ((config: ConfigOf<Schema>) => Reads<Kept> & Infer<Declared>);
  /**
   * Writes that `context.cluster` allows, in `reconcile` and in hooks whose `sideEffects` is `NoneOnDryRun`. To read
   * these resources, declare them in `reads`, too.
   *
   * @default none
   * @example
   * writes: { "v1/resourcequotas": ["create", "patch", "delete"] }
   */
  writes?: Writes | ((config: ConfigOf<Schema>) => Writes);
  /**
   * RBAC rules that the server needs in addition to `reads` and `writes`, for verbs that `context.cluster` does not
   * use. For example, a server needs `bind` to grant a role that it does not have. Limit the rules by `resourceNames`
   * if possible.
   *
   * @default none
   * @example
   * policyRules: ({ role }) => [
   *   { apiGroups: ["rbac.authorization.k8s.io"], resources: ["clusterroles"], verbs: ["bind"], resourceNames: [role] },
   * ]
   */
  policyRules?: readonly PolicyRule[] | ((config: ConfigOf<Schema>) => readonly PolicyRule[]);
  /**
   * URLs of the services that the plugin calls, apart from the API server. `gatewright manifests` allows these
   * connections in the server's NetworkPolicy. Only the host and the port matter.
   *
   * @default none
   * @example
   * connects: ({ url }) => [url, "https://scanner.security.svc:8443"]
   */
  connects?: readonly string[] | ((config: ConfigOf<Schema>) => readonly string[]);
  /**
   * Finds mistakes in the configuration that the schema cannot express, before any plugin is set up.
   * `gatewright manifests` and `gatewright doctor` run this check, too.
   *
   * @returns all mistakes, or an empty list. With any other result, such as a promise, the server does not start.
   * @example
   * checkConfig: ({ min, max }) => (min <= max ? [] : [{ path: ["max"], message: "must be at least min" }])
   */
  checkConfig?(config: ConfigOf<Schema>): readonly ConfigurationIssue[];
  /**
   * Finds conflicts with the other plugins of all webhooks, such as a mutator that hides an object from this plugin.
   * It runs after `checkConfig` of all plugins, and gets their validated configurations.
   *
   * @returns the mistakes in this plugin's configuration, as `checkConfig` does
   */
  checkConflicts?(
    config: ConfigOf<Schema>,
    others: readonly { readonly name: string; readonly config: unknown }[],
  ): readonly ConfigurationIssue[];
  /**
   * Runs once before the server listens. The result becomes `context.state`. If `setup` throws, the server does not
   * start.
   */
  setup?(context: SetupContext<ConfigOf<Schema>>): State | Promise<State>;
  /** Returns whether the plugin is ready, for `/readyz`. The plugin is also not ready if this method throws. */
  ready?(state: StateOf<State>): boolean | Promise<boolean>;
  /** Releases the resources of `setup`. Plugins are closed in reverse order of their start. */
  close?(state: StateOf<State>): void | Promise<void>;
  /** One hook, or a list of hooks for different resources. All hooks that match a request run in this order. */
  mutate?:
    | MutateHook<M, ConfigOf<Schema>, StateOf<State>, Readable<Kept, Declared>>
    | {
        readonly [Index in keyof ManyM]: MutateHook<
          ManyM[Index],
          ConfigOf<Schema>,
          StateOf<State>,
          Readable<Kept, Declared>
        >;
      };
  /** One hook, or a list of hooks for different resources. All hooks that match a request run in this order. */
  validate?:
    | ValidateHook<V, ConfigOf<Schema>, StateOf<State>, Readable<Kept, Declared>>
    | {
        readonly [Index in keyof ManyV]: ValidateHook<
          ManyV[Index],
          ConfigOf<Schema>,
          StateOf<State>,
          Readable<Kept, Declared>
        >;
      };
  reconcile?: ReconcileHook<Reconciled, ConfigOf<Schema>, StateOf<State>, Readable<Kept, Declared>>;
}

/**
 * Type of `context.state`: undefined without `setup`. If `undefined` were the default of the type parameter itself, the
 * compiler would report a mistake in `on` as a mistake in `setup`.
 */
type StateOf<State> = 0 extends 1 & State ? State : unknown extends State ? undefined : State;

/** The `reads` of any plugin. */
export type AnyReads = Reads<Record<string, unknown>>;

/** A plugin's definition, without the types of its configuration, state and requests. */
export interface AnyPluginDefinition {
  name: string;
  description?: string;
  config?: ConfigSchema | StandardConfigSchema;
  reads?: AnyReads | ((config: unknown) => AnyReads);
  writes?: Writes | ((config: unknown) => Writes);
  policyRules?: readonly PolicyRule[] | ((config: unknown) => readonly PolicyRule[]);
  connects?: readonly string[] | ((config: unknown) => readonly string[]);
  checkConfig?(config: unknown): readonly ConfigurationIssue[];
  checkConflicts?(
    config: unknown,
    others: readonly { readonly name: string; readonly config: unknown }[],
  ): readonly ConfigurationIssue[];
  setup?(context: SetupContext): unknown;
  ready?(state: unknown): boolean | Promise<boolean>;
  close?(state: unknown): void | Promise<void>;
  mutate?: AnyHook | readonly AnyHook[];
  validate?: AnyHook | readonly AnyHook[];
  reconcile?: AnyReconcileHook;
}

/** A `mutate` or `validate` hook of any plugin. */
export interface AnyHook extends Hook<ReviewedResources> {
  alwaysApply?: boolean;
  handle(request: unknown, context: ReviewContext): unknown;
}

// With `Symbol.for`, plugins that use another copy of `@gatewright/core` are recognized, too.
const brand = Symbol.for("gatewright.dev/plugin");

/** Version of the plugin interface. Increase it with each change that breaks plugins. A server refuses other versions. */
export const INTERFACE_VERSION = 1;

/**
 * Plugin together with its configuration. Add this object to the `plugins` list of a webhook.
 *
 * Don't implement this type: it has an internal marker. Call the function that `definePlugin` returns instead.
 */
export interface Plugin {
  /** Version of the plugin interface in the `@gatewright/core` that the plugin uses. */
  readonly interfaceVersion: number;
  readonly name: string;
  /** The configuration as given, not yet validated. */
  readonly config: unknown;
  readonly definition: AnyPluginDefinition;
  /** @internal The plugin itself. In a copy, this field refers to the original, so copies are detected. */
  readonly [brand]: unknown;
}

/**
 * Function that takes the configuration of a plugin and returns the `Plugin` for a webhook. The configuration is
 * optional if its schema requires no property.
 */
export type PluginFactory<Schema extends ConfigSchema | StandardConfigSchema | undefined = undefined> = {
  (
    ...config: Schema extends ConfigSchema | StandardConfigSchema
      ? Record<never, never> extends ConfigInput<Schema>
        ? [config?: ConfigInput<Schema>]
        : [config: ConfigInput<Schema>]
      : []
  ): Plugin;
  readonly definition: AnyPluginDefinition;
  /** Does not exist at run time. The compiler shows this text for `plugins: [myPlugin]`. */
  readonly plugin: TypeHint<"Call the plugin, as in plugins: [myPlugin()]">;
};

/**
 * Defines a plugin. Returns a function that takes the configuration and creates the plugin for a webhook. Mistakes in
 * the definition are reported when the server starts.
 *
 * @example
 * export default definePlugin({
 *   name: "no-host-network",
 *   validate: {
 *     on: { "v1/pods": ["CREATE"] },
 *     handle({ object }, { deny }) {
 *       if (object.spec?.hostNetwork) deny("host network is not allowed", { field: "spec.hostNetwork" });
 *     },
 *   },
 * });
 */
export function definePlugin<
  const Schema extends ConfigSchema | StandardConfigSchema | undefined = undefined,
  State = unknown,
  const M extends InferredResources = Record<never, never>,
  const V extends InferredResources = Record<never, never>,
  const ManyM extends readonly InferredResources[] = [],
  const ManyV extends readonly InferredResources[] = [],
  Kept = Record<never, never>,
  Declared = unknown,
  const Reconciled extends ResourceKey = ResourceKey,
  Written = never,
>(
  definition: Checked<
    PluginDefinition<Schema, State, M, V, ManyM, ManyV, Kept, Declared, Reconciled>,
    Written,
    keyof AnyPluginDefinition,
    AnyHook
  >,
): PluginFactory<Schema> {
  const declared = definition as unknown as AnyPluginDefinition;
  const factory = (config?: unknown): Plugin => {
    // The definition can be invalid here. The server reports the mistakes when it starts.
    const name = (declared as AnyPluginDefinition | null | undefined)?.name as string;
    const plugin = {
      interfaceVersion: INTERFACE_VERSION,
      name,
      config,
      definition: declared,
      [brand]: undefined as unknown,
    };
    plugin[brand] = plugin;
    return Object.freeze(plugin);
  };
  // If the factory is listed without a call, the server's error contains the plugin's name, and not "factory".
  Object.defineProperty(factory, "name", { value: declared?.name });
  return Object.assign(factory, { definition: declared }) as unknown as PluginFactory<Schema>;
}

/**
 * Returns whether a value is an original `Plugin` object. Returns false for a copy, such as `{ ...plugin }`.
 * @internal
 */
export function isPlugin(value: unknown): value is Plugin {
  return typeof value === "object" && value !== null && (value as Plugin)[brand] === value;
}
