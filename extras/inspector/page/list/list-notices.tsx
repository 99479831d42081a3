import { formatTimeOfDay } from "@gatewright/ui";
import { MAX_MEBIBYTES, MAX_REVIEWS } from "../../src/protocol/limits.ts";
import type { Model } from "../state/model.ts";

const formatCount = (count: number, noun: string) =>
  `${count.toLocaleString("en-US")} ${noun}${count === 1 ? " was" : "s were"}`;

/** States the limit of the list, and which reviews are missing from it. */
export function ListNotices({ model: { server, hasRestarted } }: { model: Model }) {
  if (server === undefined) return null;
  const { skipped, evicted } = server.omitted;
  return (
    <div class="notices">
      <p class="omitted" role="status">
        {hasRestarted && `The server restarted at ${formatTimeOfDay(server.startedAt)}, so earlier reviews are gone.`}
      </p>
      {skipped > 0 && (
        <p class="omitted">
          {formatCount(skipped, "allowed review")} skipped, because recording all of them would have slowed the server
          down.
        </p>
      )}
      {evicted > 0 && <p class="omitted">{formatCount(evicted, "older review")} dropped to stay within the limit.</p>}
      <p>
        The list keeps {MAX_REVIEWS} reviews or {MAX_MEBIBYTES} MiB, and denials longest.
      </p>
    </div>
  );
}
