/** Reviews the manifest of the page with the code of `gatewright review --new-cluster`. */
import policies from "bundled:policies";
import type { AdmissionRequest, ClusterConnection, Plugin, UserInfo } from "@gatewright/core";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { toJsonSchema } from "@gatewright/core/config";
import { isRecord } from "@gatewright/core/k8s";
import {
  type SkippedInterceptor,
  createRequestReview,
  indexClusterObjects,
  type SourceObject,
} from "@gatewright/simulator";
import { createGivenCluster } from "@gatewright/simulator/cluster";
import { getPath } from "@gatewright/simulator/unstructured";
import {
  createSubjects,
  ManifestError,
  parseManifests,
  reviewSubject,
  sortSubjects,
} from "@gatewright/simulator/manifests";
import { parseYaml, toYaml } from "@gatewright/ui/yaml";
import { getModule } from "../catalog.ts";
import { parseConfig } from "../config-texts.ts";
import type { SandboxResponse, Issue, ObjectResult, Schema } from "../messages.ts";
import { type ConfigTexts, type State, WEBHOOK } from "../state.ts";
import { getMessage, toIssues } from "./issues.ts";
import { importPlugin, INSTALLATION, startPlugins, hasPodValidator } from "./start-plugins.ts";
import { toResult } from "./to-result.ts";

/** The page stays fast with this number of results. */
const MAX_OBJECTS = 200;

export async function reviewState(state: State): Promise<SandboxResponse> {
  const issues: Issue[] = [];
  const names: string[] = [];
  const attempt = async <T>(source: Issue["source"], run: () => T) => {
    try {
      return await run();
    } catch (error) {
      issues.push(...toIssues(source, error, { code: state.code, names }));
      return undefined;
    }
  };
  const sources = await attempt("manifest", () => parseObjects(state.manifest));
  const existing = await attempt("existing", () => parseObjects(state.existing));
  const own = state.runsCode ? await attempt("code", () => importPlugin(state.code)) : undefined;
  const plugin = own && (await attempt("code", () => ({ name: own().name, schema: getSchema(own()) })));

  const { namespace: home, name } = INSTALLATION;
  const cluster = createGivenCluster(`system:serviceaccount:${home}:${name}`, home, true);
  const notes = new Set<string>();
  const connection: ClusterConnection = {
    ...cluster.connection,
    async create(resource, object, options) {
      if (resource !== ACCESS_REVIEWS) return cluster.connection.create(resource, object, options);
      notes.add(
        `${options.plugin} checks the user's permissions. The page answers ${state.can ? "yes" : "no"}, as set in the Cluster tab.`,
      );
      return { ...object, status: { allowed: state.can } };
    },
  };
  const started = await attempt("config", async () => {
    const settings = parseYaml(state.webhook) ?? {};
    if (!isRecord(settings)) throw new Error("The webhook settings must be a YAML map.");
    const entries = Object.entries(state.policies).map(([name, texts]) =>
      configure(getModule(name), policies[name] as (config?: object) => Plugin, texts),
    );
    if (own) entries.push(configure(`my-policies/${own().name}`, own, state.config));
    const plugins = entries.map((entry) => entry.plugin);
    names.push(...plugins.map(({ name }) => name));
    const listed = entries.map(({ module, config }) => ({ plugin: module, config }));
    // The page starts with this setting, but a server rejects it without a plugin for Pods.
    if (settings["podTemplates"] === "deny" && !(await hasPodValidator(plugins))) delete settings["podTemplates"];
    const configFile = toYaml({
      apiVersion: "gatewright.dev/v1",
      kind: "Configuration",
      cluster: {},
      metrics: { port: 9090 },
      tls: { secret: {} },
      registration: {},
      webhooks: { [WEBHOOK]: { ...settings, plugins: listed } },
    });
    return { configFile, ...(await startPlugins({ ...settings, plugins }, connection)) };
  });
  const common = { issues, ...(plugin && { plugin }) };
  if (!sources || !existing || !started || issues.length > 0) {
    return { ...common, objects: [], notes: [] };
  }

  const { plugins, reviewers, interceptors, configFile } = started;
  if (sources.length > MAX_OBJECTS) {
    notes.add(`The page reviews only the first ${MAX_OBJECTS} objects. Use gatewright review for more.`);
  }
  const shown = sources.slice(0, MAX_OBJECTS);
  const namespace = state.namespace.trim() || "default";
  const given = [...existing, ...addNamespace(namespace, [...existing, ...shown])];
  const changes = { deleted: shown, unchanged: [], old: new Map() };
  const input = state.command === "delete" ? { objects: [], changes } : { objects: shown };
  const userInfo = getUserInfo(state);
  const subjects = createSubjects({ ...input, given, namespace, userInfo }, cluster, interceptors);
  const objects = indexClusterObjects({ objects: [...given, ...shown], complete: true });
  const review = createRequestReview({ reviewers, interceptors, objects });
  const results: ObjectResult[] = [];
  for (const subject of sortSubjects(subjects)) {
    const index = subjects.indexOf(subject);
    const reviewed = subject.validationError ? undefined : await reviewSubject(subject, review, cluster);
    const result = toResult(shown[index] as SourceObject, subject, reviewed);
    results[index] = result;
    if (reviewed?.calls.some(({ lacksConversion }) => lacksConversion)) {
      notes.add(`A cluster converts ${result.title} for the webhook, but this page cannot. Use the plugin's version.`);
    } else if (reviewed?.calls.some(({ uncertainty }) => uncertainty !== undefined)) {
      notes.add(
        `Only a cluster knows whether the webhook receives ${result.title}. The result doesn't include the webhook.`,
      );
    } else if (reviewed?.calls.length === 0 && !reviewed.pods?.calls.length) {
      results[index] = {
        ...result,
        ...explainUnchecked(subject.request, [...reviewed.skipped, ...(reviewed.pods?.skipped ?? [])]),
      };
    }
  }
  for (const { name, access, connections, reconcile } of plugins) {
    if (access.reads.size > 0) {
      const resources = [...access.reads.keys()].map((key) => key.split("/").at(-1)).join(", ");
      notes.add(`${name} reads ${resources}. It sees only the manifest and the existing objects on this page.`);
    }
    if (connections.length > 0) notes.add(`${name} calls a service. On this page, each call fails.`);
    if (reconcile) notes.add(`${name} has a controller, which does not run on this page.`);
  }
  return { ...common, objects: results, notes: [...notes], configFile };
}

/** Returns why no webhook receives a request, or the request for the Pods of a workload. */
function explainUnchecked(
  request: AdmissionRequest,
  skipped: readonly SkippedInterceptor[],
): Pick<ObjectResult, "unchecked" | "isExcluded"> {
  const { operation, resource, namespace } = request;
  const excluded = skipped.find(({ field }) => field !== "rules");
  if (excluded === undefined) return { unchecked: `No selected policy matches ${operation} of ${resource.resource}.` };
  const unchecked = ["kube-system", "kube-node-lease", INSTALLATION.namespace].includes(namespace ?? "")
    ? `By default, the webhook excludes the namespace ${namespace}.`
    : `The webhook does not receive this request: ${excluded.reason}.`;
  return { unchecked, isExcluded: true };
}

function getSchema({ definition: { config } }: Plugin): Schema | undefined {
  return config && toJsonSchema(config);
}

function configure(module: string, factory: (config?: object) => Plugin, texts: ConfigTexts) {
  const plugin = factory();
  try {
    const config = parseConfig(texts, getSchema(plugin));
    return { module, config, plugin: factory(config) };
  } catch (cause) {
    throw new Error(`${plugin.name}: ${getMessage(cause)}`, { cause });
  }
}

/** @throws ManifestError if a document is not a Kubernetes object */
function parseObjects(text: string): SourceObject[] {
  const sources = parseManifests("", text);
  for (const { object, placeOf } of sources) {
    const has = (field: string) => typeof getPath(object, ...field.split(".")) === "string";
    const name = has("metadata.generateName") ? "metadata.generateName" : "metadata.name";
    const missing = ["apiVersion", "kind", name].find((field) => !has(field));
    if (missing === undefined) continue;
    const place = { file: "", line: 1, column: 1, ...placeOf?.("") };
    throw new ManifestError(`not a Kubernetes object: ${missing} is missing`, place);
  }
  return sources;
}

/** Returns the default namespace as an object, unless a document defines it. In a cluster, it would exist. */
function addNamespace(name: string, sources: readonly SourceObject[]): SourceObject[] {
  const isDefined = sources.some(
    ({ object }) => getPath(object, "kind") === "Namespace" && getPath(object, "metadata", "name") === name,
  );
  return isDefined ? [] : [{ object: { apiVersion: "v1", kind: "Namespace", metadata: { name } } }];
}

function getUserInfo({ user, groups }: State): UserInfo | undefined {
  const own = groups.split(",").map((group) => group.trim());
  if (user.trim() === "" && own.join("") === "") return undefined;
  return {
    username: user.trim() || "user",
    groups: [...own.filter(Boolean), "system:authenticated"],
  };
}
