import { shorten } from "./format.ts";
import type { Finding } from "./yaml.ts";

export const resultNames = {
  denied: "Denied",
  error: "Error",
  changed: "Changed",
  allowed: "Allowed",
  unchecked: "Not checked",
} as const;

/** The result as a colored symbol, with a name for screen readers. */
export function ResultIcon({ result }: { result: keyof typeof resultNames }) {
  const symbols = { denied: "✕", error: "!", changed: "~", allowed: "✓", unchecked: "?" };
  return (
    <span class={`icon ${result}`} role="img" aria-label={resultNames[result]}>
      {symbols[result]}
    </span>
  );
}

const enforcedEffects = {
  denial: "denied the request",
  warning: "warns",
  error: "failed",
  change: "changed the object",
};

/** The effects of a plugin in warn or audit mode. */
const unenforcedEffects = {
  denial: "would deny the request",
  warning: "would warn",
  error: "failed (ignored)",
  change: "would change the object",
};

interface FindingsProps {
  findings: readonly Finding[];
  /** Called when the user selects the field of a finding. Without it, the field is text. */
  onField?: (field: string) => void;
}

/** The denials, warnings and errors of a review. */
export function Findings({ findings, onField }: FindingsProps) {
  return (
    <ul class="findings">
      {findings.map(({ plugin, kind, message, field, enforcement }) => (
        <li class={enforcement ? "warning" : kind}>
          <p>
            <b>{plugin}</b> {enforcement ? unenforcedEffects[kind] : enforcedEffects[kind]}
            {enforcement && <small> enforcement: {enforcement}</small>}
          </p>
          <p class="message">{shorten(message)}</p>
          {field &&
            (onField ? (
              <button type="button" class="field" onClick={() => onField(field)}>
                {field}
              </button>
            ) : (
              <code>{field}</code>
            ))}
        </li>
      ))}
    </ul>
  );
}
