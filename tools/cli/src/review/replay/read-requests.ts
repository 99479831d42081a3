import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { isRecord } from "@gatewright/core/k8s";
import type { RecordedReview } from "@gatewright/inspector";
import jsonPatch from "fast-json-patch";
import { CommandError, exitCodes } from "../../terminal/errors.ts";
import type { Print } from "../../terminal/progress.ts";
import type { Terminal } from "../../terminal/terminal.ts";

/** A request to the API server, with its reviews by all webhooks. */
export interface RecordedRequest {
  /** File and line of the first review: `reviews.jsonl:17`. */
  readonly place: string;
  /** In the order of the reviews: mutating webhooks are first. */
  readonly reviews: readonly [RecordedReview, ...RecordedReview[]];
  /** Whether a webhook has reviewed similar requests, but its review of this request was probably not recorded. */
  readonly isIncomplete: boolean;
}

export interface RecordedRequests {
  readonly requests: readonly RecordedRequest[];
  readonly notes: readonly string[];
}

type Reviews = [RecordedReview, ...RecordedReview[]];

interface Line {
  readonly place: string;
  readonly review: RecordedReview;
}

/**
 * Reads the files of `gatewright inspect --output`.
 *
 * @throws CommandError with file and line if a line is not a recorded review
 */
export async function readRequests(
  terminal: Terminal,
  files: readonly string[],
  showProgress: Print,
): Promise<RecordedRequests> {
  const lines = new Map<string, Line>();
  const notes: string[] = [];
  for (const file of files) {
    const path = resolve(terminal.cwd, file);
    const isFile = await stat(path).then(
      (found) => found.isFile(),
      () => false,
    );
    if (!isFile) throw new CommandError(`${file} is not a file`, exitCodes.wrongUsage);
    let number = 0;
    let invalid: string | undefined;
    for await (const text of createInterface({ input: createReadStream(path) })) {
      // Only the last line can be incomplete, if the recorder was killed.
      if (invalid !== undefined) throw new CommandError(invalid, exitCodes.wrongUsage);
      number++;
      if (text.trim() === "") continue;
      if (number % 1_000 === 0) showProgress(`reading ${file}, line ${number}`);
      const place = `${file}:${number}`;
      const parsed = parseLine(text);
      if (parsed === undefined) {
        invalid = `${place}: the line is not JSON: record the reviews again, or delete the line`;
      } else if (isRecordedReview(parsed)) {
        // Two recordings can have the same review.
        lines.set(parsed.id, { place, review: parsed });
      } else {
        const message = `${place}: the line is not a recorded review: use a file written by gatewright inspect --output`;
        throw new CommandError(message, exitCodes.wrongUsage);
      }
    }
    if (invalid !== undefined && number === 1) {
      throw new CommandError(invalid, exitCodes.wrongUsage);
    }
    if (invalid !== undefined) notes.push(`${file}:${number} is incomplete and was skipped`);
  }
  return { requests: groupReviews([...lines.values()]), notes };
}

function parseLine(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

function isRecordedReview(value: unknown): value is RecordedReview {
  if (!isRecord(value)) return false;
  const { id, time, path, request, findings, patch, plugins } = value;
  return (
    [id, time, path].every((field) => typeof field === "string") &&
    [findings, patch, plugins].every((list) => Array.isArray(list) && list.every(isRecord)) &&
    (plugins as Record<string, unknown>[]).every(({ reads }) => Array.isArray(reads)) &&
    isRecord(request) &&
    isRecord(request["kind"]) &&
    isRecord(request["resource"]) &&
    isRecord(request["userInfo"])
  );
}

/** Longest time between the first and the last review of a request: the longest timeout of a webhook. */
const MAX_MS = 30_000;

/**
 * Finds the reviews of the same request. The API server sends a new `uid` to each webhook, so the object, the user and
 * the time must identify a request.
 */
function groupReviews(lines: readonly Line[]): RecordedRequest[] {
  const requests: Omit<RecordedRequest, "isIncomplete">[] = [];
  const paths = new Map<string, Set<string>>();
  const recent = new Map<string, Reviews[]>();
  for (const { place, review } of lines.toSorted((a, b) => compare(a.review.time, b.review.time))) {
    const kind = getKind(review);
    paths.set(kind, (paths.get(kind) ?? new Set()).add(review.path));
    const key = getRequestKey(review);
    const open = (recent.get(key) ?? []).filter(
      ([first]) => Date.parse(review.time) - Date.parse(first.time) <= MAX_MS,
    );
    recent.set(key, open);
    if (open.some((reviews) => isReinvocation(reviews, review))) continue;
    const candidates = open.filter((reviews) => canFollow(reviews, review));
    const same = findMostSimilar(candidates, review);
    if (same !== undefined) {
      same.push(review);
      continue;
    }
    const reviews: Reviews = [review];
    open.push(reviews);
    requests.push({ place, reviews });
  }
  // A busy server leaves out reviews. After a denial by a mutating webhook, the later webhooks are not called.
  return requests.map((request) => {
    const { reviews } = request;
    const isDenied = reviews.some((review) => isMutating(review) && review.result === "denied");
    const usual = paths.get(getKind(reviews[0]))?.size ?? 0;
    return { ...request, isIncomplete: !isDenied && reviews.length < usual };
  });
}

/** Returns the properties that usually decide which webhooks get a request. */
function getKind({ request }: RecordedReview): string {
  const { operation, resource, subResource, namespace } = request;
  return JSON.stringify([operation, resource.group, resource.resource, subResource, namespace]);
}

const compare = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);

function getRequestKey({ request }: RecordedReview): string {
  const { operation, namespace, name, userInfo, object, oldObject, dryRun = false } = request;
  const { group, resource } = request.requestResource ?? request.resource;
  const { generateName } = object?.metadata ?? {};
  const { resourceVersion } = oldObject?.metadata ?? {};
  return JSON.stringify([
    operation,
    group,
    resource,
    request.subResource,
    namespace,
    userInfo.username,
    dryRun,
    // Only the validating webhooks get a generated name.
    ...(operation === "CREATE" && generateName ? ["", generateName] : [name]),
    ...(operation === "DELETE" ? [] : [resourceVersion]),
  ]);
}

/** Returns whether a review can belong to the same request as earlier reviews. */
function canFollow(earlier: readonly RecordedReview[], review: RecordedReview): boolean {
  // The API server can call a webhook twice for one deletion.
  const isDeletion = review.request.operation === "DELETE";
  return earlier.every((previous) => {
    if (previous.path === review.path && !isDeletion) return false;
    if (isMutating(previous)) return previous.result !== "denied";
    // All validating webhooks get the same generated name.
    return !isMutating(review) && getName(previous) === getName(review);
  });
}

const getName = ({ request }: RecordedReview) => request.object?.metadata?.name ?? "";

/**
 * Returns the request whose last review has the object that is most similar to that of a review; among equal ones, the
 * oldest. Concurrent requests can have the same key, such as Pods with one `generateName`, and can overtake each other.
 */
function findMostSimilar(requests: readonly Reviews[], review: RecordedReview): Reviews | undefined {
  if (requests.length <= 1) return requests[0];
  const distances = requests.map((reviews) => compareObjects(reviews.at(-1) ?? reviews[0], review).length);
  return requests[distances.indexOf(Math.min(...distances))];
}

function compareObjects(earlier: RecordedReview, later: RecordedReview) {
  return jsonPatch.compare(earlier.request.object ?? {}, later.request.object ?? {});
}

/**
 * Returns whether the API server called a mutating webhook again, because a later webhook has added something to the
 * object. A client that tries again sends the first object again.
 */
function isReinvocation(earlier: readonly RecordedReview[], review: RecordedReview): boolean {
  const first = earlier.find(({ path }) => path === review.path);
  if (first === undefined || !earlier.every(isMutating) || review.result === "denied") return false;
  const changes = compareObjects(first, review);
  return changes.length > 0 && changes.every(({ op }) => op === "add");
}

export function isMutating({ path }: Pick<RecordedReview, "path">): boolean {
  return path.startsWith("/mutate/");
}
