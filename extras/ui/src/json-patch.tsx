import { shorten } from "./format.ts";

/** Limits the number of elements, to keep the page responsive. */
const MAX_OPERATIONS = 500;

/** Shows a JSON Patch as JSON, with one operation on each line. */
export function JsonPatch({ patch }: { patch: readonly object[] }) {
  return (
    <pre class="yaml json-patch" tabIndex={0}>
      <div>[</div>
      {patch.slice(0, MAX_OPERATIONS).map((operation, index) => (
        <div>{`  ${shorten(JSON.stringify(operation))}${index < patch.length - 1 ? "," : ""}`}</div>
      ))}
      {patch.length > MAX_OPERATIONS && <p>{patch.length - MAX_OPERATIONS} more operations</p>}
      <div>]</div>
    </pre>
  );
}
