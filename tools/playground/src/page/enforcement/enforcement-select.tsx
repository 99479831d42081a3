import type { Enforcement } from "@gatewright/core";
import { useEffect, useId, useMemo, useState } from "preact/hooks";
import type * as SettingsText from "./settings-text.ts";

const LABELS: Record<Enforcement, string> = {
  enforce: "enforce: deny and change",
  warn: "warn: only show warnings",
  audit: "audit: only log",
};

/** Shows and edits `enforcement` in the text of the webhook settings. */
export function EnforcementSelect({ settings, onChange }: { settings: string; onChange: (settings: string) => void }) {
  const id = useId();
  const [parser, setParser] = useState<typeof SettingsText>();
  // Import lazily, so that the first result doesn't wait for the YAML library.
  useEffect(() => void import("./settings-text.ts").then(setParser), []);
  const enforcement = useMemo(() => parser?.getEnforcement(settings), [parser, settings]);
  return (
    <div class="enforcement">
      <label for={id}>Enforcement</label>
      <select
        id={id}
        value={Object.keys(LABELS).find((name) => name === enforcement) ?? ""}
        disabled={enforcement === undefined}
        onInput={({ currentTarget }) =>
          parser && onChange(parser.setEnforcement(settings, currentTarget.value as Enforcement))
        }
      >
        <option value="" disabled hidden>
          unknown
        </option>
        {Object.entries(LABELS).map(([name, label]) => (
          <option value={name}>{label}</option>
        ))}
      </select>
    </div>
  );
}
