import type { ObjectReview, Place, ReviewMessage, ReviewReport } from "@gatewright/simulator/manifests";

/** A plugin's message about an object, in the form in which a CI system shows it. */
export interface Problem {
  /** `error` fails the run. `note` is for `enforcement: audit`. */
  readonly level: "error" | "warning" | "note";
  readonly plugin: string;
  /** `Deployment team-a/api`, or the path of a file that cannot be read. */
  readonly object: string;
  /** The message with the field, and with the enforcement if the plugin is not enforced. */
  readonly text: string;
  readonly place: Place;
}

/** Returns the messages of a review report for a CI system, and the files that cannot be read. */
export function listProblems({ objects = [], unchecked = [], errors = [] }: Partial<ReviewReport>): Problem[] {
  const fileErrors = errors.map(
    ({ message, place }): Problem => ({
      level: "error",
      plugin: "gatewright",
      object: place.file,
      text: message,
      place,
    }),
  );
  const findings = objects.flatMap((object) =>
    object.messages
      // Omit enforced changes: the plugin applies them, so the user has nothing to fix.
      .filter((message) => message.kind !== "change" || message.enforcement !== "enforce")
      .map((message) => ({
        level: getLevel(message),
        plugin: message.plugin,
        object: formatName(object),
        text: getText(message),
        place: message.place,
      })),
  );
  const gaps = unchecked.map(({ name, message, place, level }): Problem => {
    return { level, plugin: "gatewright", object: name, text: `not checked: ${message}`, place };
  });
  return [...fileErrors, ...findings, ...gaps];
}

/** Formats the kind, namespace and name of an object for people: `Deployment team-a/api`. */
export function formatName({ kind, namespace, name }: Pick<ObjectReview, "kind" | "namespace" | "name">): string {
  return `${kind} ${namespace === "" ? "" : `${namespace}/`}${name}`;
}

function getLevel({ kind, enforcement, service }: ReviewMessage): Problem["level"] {
  if (service !== undefined) return "error";
  if (enforcement === "audit") return "note";
  return enforcement === "warn" || kind === "warning" ? "warning" : "error";
}

function getText({ kind, plugin, enforcement, message }: ReviewMessage): string {
  // Prefix these messages with the plugin, because they start with a verb, such as "changes".
  const startsWithVerb = kind === "change" || kind === "unknown";
  const text = startsWithVerb ? `${plugin} ${message}` : message;
  return enforcement === "enforce" ? text : `${text} (enforcement: ${enforcement})`;
}
