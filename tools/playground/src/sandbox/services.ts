/** The page can't reach a service, so it doesn't run the handlers of a plugin that declares one. */
import type { AroundHandler, Plugin, PluginEntry } from "@gatewright/core";
import type { LoadedPlugin } from "@gatewright/core/config";
import type { Admission, Unchecked } from "@gatewright/simulator";
import type { SubjectReview } from "@gatewright/simulator/manifests";

export const UNCHECKED_REASON = "The result depends on a service, which the playground can't call.";

interface SkippedHandler {
  /** The `uid` of the webhook's call. */
  readonly uid: string;
  readonly plugin: string;
  readonly isMutator: boolean;
  readonly message: string;
}

/** Returns settings with which a plugin loads, on the page and in an exported project. `.invalid` never resolves. */
export function toPlaceholderSettings({ definition: { services } }: Plugin): Pick<PluginEntry, "services"> {
  // Leave an invalid list to the validation of the definition.
  if (!Array.isArray(services) || services.length === 0) return {};
  return { services: Object.fromEntries(services.map((name) => [name, { url: `https://${name}.invalid` }])) };
}

/** Skips handlers instead of failing them, because a mutator's error would keep the other plugins from running. */
export class ServiceSkipper {
  readonly #plugins: readonly LoadedPlugin[];
  readonly #skipped: SkippedHandler[] = [];

  constructor(plugins: readonly LoadedPlugin[]) {
    this.#plugins = plugins;
  }

  readonly aroundHandler: AroundHandler = ({ plugin, phase, request, context }, next) => {
    const { services = [] } = this.#plugins.find(({ name }) => name === plugin)?.definition ?? {};
    if (services.length === 0) return next(context);
    const names = services.map((name) => `"${name}"`).join(", ");
    const message = `it calls the service${services.length > 1 ? "s" : ""} ${names}`;
    this.#skipped.push({ uid: request.uid, plugin, isMutator: phase === "mutate", message });
    return undefined;
  };

  /** Returns a review that names the plugins skipped for the object or its Pods, or undefined if there were none. */
  mark(review: SubjectReview): SubjectReview | undefined {
    const marked = this.#markAdmission(review);
    const pods = review.pods && this.#markAdmission(review.pods);
    if (pods === undefined) return marked;
    const workload = marked ?? review;
    return { ...workload, pods, verdict: workload.verdict === "allowed" ? "unchecked" : workload.verdict };
  }

  #markAdmission<Review extends Admission>(admission: Review): Review | undefined {
    const skipped = admission.calls.flatMap(({ endpoint, request }) =>
      this.#skipped.filter(({ uid }) => uid === request.uid).map((handler) => ({ ...handler, endpoint })),
    );
    if (skipped.length === 0) return undefined;
    // Another plugin's denial stands, unless a skipped mutator could have prevented it.
    const isDenied = admission.verdict === "denied" && !skipped.some(({ isMutator }) => isMutator);
    const unchecked = skipped.map(
      ({ endpoint, plugin, message }): Unchecked => ({
        // As for a webhook that may not be called, the object is known, but not what the plugin does with it.
        reason: "match",
        message,
        endpoint,
        plugins: [plugin],
        enforcement: "enforce",
      }),
    );
    return {
      ...admission,
      verdict: isDenied ? "denied" : "unchecked",
      unchecked: [...admission.unchecked, ...unchecked],
    };
  }
}
