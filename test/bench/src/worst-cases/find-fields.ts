/** Finds the fields that plugins read, by running them on sample requests that record every access. */
import { type AdmissionRequest, clone, definePlugin, type Plugin } from "@gatewright/core";
import { createPipeline } from "@gatewright/testing";
import { getAt, type Path, withValueAt } from "./paths.ts";
import { createSamples } from "./samples.ts";
import { createCluster, createPlugins, createWebhooks } from "./shipped.ts";

/** A field of a request, such as `object.spec.containers` in the creation of a Pod. */
export interface Field {
  /** The resource and the operation, such as `pods:CREATE`. */
  readonly target: string;
  readonly path: Path;
  /** The sample in which the most plugins read the field. */
  readonly sample: AdmissionRequest;
  readonly plugins: readonly string[];
}

/** The parts of a request that the server doesn't limit to short strings. */
const ROOTS = /^(object|oldObject|options|name|userInfo\.(groups|extra))(\.|$)/;

/** Users can pad these in every kind, and the server itself copies them. */
const COMMON_FIELDS = ["managedFields", "labels", "annotations"].map((key) => ["metadata", key]);

type OnRead = (plugin: string, path: Path, request: AdmissionRequest) => void;

export async function findFields(receiver: string): Promise<Field[]> {
  let onRead: OnRead;
  const plugins = (await createPlugins(receiver)).map((plugin) => observe(plugin, (...read) => onRead(...read)));
  const pipeline = await createPipeline({ webhooks: createWebhooks(plugins), cluster: createCluster });
  const fields = new Map<string, Field>();

  async function record(sample: AdmissionRequest, { onlyNew }: { onlyNew: boolean }): Promise<void> {
    const readers = new Map<string, Set<string>>();
    for (const root of ["object", "oldObject"] as const) {
      for (const path of sample[root] ? COMMON_FIELDS : []) readers.set(JSON.stringify([root, ...path]), new Set());
    }
    onRead = (plugin, path, { kind }) => {
      // The Pod that the server builds from a template has the same fields as the samples of Pods.
      if (kind.kind !== sample.kind.kind || !ROOTS.test(path.join("."))) return;
      const key = JSON.stringify(path);
      readers.set(key, (readers.get(key) ?? new Set()).add(plugin));
    };
    for (const { review } of pipeline.reviewers.values()) await review(sample);
    const target = `${[sample.resource.resource, sample.subResource].filter(Boolean).join("/")}:${sample.operation}`;
    for (const [key, names] of readers) {
      const path = JSON.parse(key) as Path;
      const known = fields.get(target + key);
      if (known !== undefined && (onlyNew || known.plugins.length >= names.size)) continue;
      fields.set(target + key, { target, path, sample, plugins: [...names].toSorted() });
    }
  }

  try {
    for (const sample of createSamples(receiver)) await record(sample, { onlyNew: false });
    // A field that a sample lacks can have fields of its own. This loop also visits those that it adds.
    for (const { sample, path } of fields.values()) {
      if (getAt(sample, path) !== undefined || path.length > 8) continue;
      for (const value of [{}, [{}]]) await record(withValueAt(sample, path, value), { onlyNew: true });
    }
  } finally {
    await pipeline.close();
  }
  return [...fields.values()];
}

/** Returns a plugin whose handlers report what they read. Its mutators change nothing, because they get a copy. */
function observe({ name, definition, config }: Plugin, onRead: OnRead): Plugin {
  const wrap = (phase: "mutate" | "validate") =>
    [definition[phase] ?? []].flat().map((hook) => ({
      ...hook,
      handle(request: AdmissionRequest, context: never) {
        const watched = watch(clone(request), [], (path) => onRead(name, path, request));
        return hook.handle(watched, context);
      },
    }));
  const hooks = (["mutate", "validate"] as const).filter((phase) => definition[phase]).map((key) => [key, wrap(key)]);
  const create = definePlugin({ ...definition, ...Object.fromEntries(hooks) } as never) as (config: unknown) => Plugin;
  return create(config);
}

function watch(value: unknown, path: Path, onRead: (path: Path) => void): unknown {
  if (typeof value !== "object" || value === null) return value;
  return new Proxy(value, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key);
      if (typeof key === "symbol" || key in Array.prototype || key === "toJSON" || key === "then") {
        // A field can have the name of an array's method, such as `values`.
        if (typeof key === "symbol" || Array.isArray(target) || !Object.hasOwn(target, key)) return member;
      }
      // The first item stands for all items of a list.
      if (Array.isArray(target) && key !== "0") return member;
      onRead([...path, key]);
      return watch(member, [...path, key], onRead);
    },
  });
}
