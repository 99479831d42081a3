// Worst-case reviews: the maximum number of values, in different shapes.

/**
 * Number of values in each object of a review: just below the limit for an UPDATE that adds none, in
 * packages/core/src/review/wire/complexity.ts. The server counts every comma, colon and opening bracket as a value.
 */
const VALUES = 2 ** 19 - 200;

/** Just below the maximum nesting depth of 1,000. */
const DEPTH = 990;

/** A number of empty containers that fits into a CREATE. */
const CONTAINER_COUNT = 87_000;

/** etcd's default size limit for an object: 1.5 MiB. */
const MAX_STORED_BYTES = 1.5 * 2 ** 20;

export const joinItems = (count: number, item: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => item(index)).join();

const toKey = (index: number): string => index.toString(36);

/** Returns the JSON text of an object with this nesting depth. */
export const nestObjects = (depth: number, key = "a"): string => `${`{"${key}":`.repeat(depth)}0${"}".repeat(depth)}`;

/** Values that replace the containers of a pod, by shape. */
const shapes: Record<string, () => string> = {
  "empty lists": () => joinItems(VALUES / 2, () => "[]"),
  // 2^53 + 1, which JavaScript rounds. Both objects together have exactly `MAX_LARGE_INTEGERS` of them.
  numbers: () => joinItems(2 ** 17, () => "9007199254740993"),
  "deep nesting": () => joinItems(Math.floor(VALUES / 2 / DEPTH), () => nestObjects(DEPTH)),
  "many keys": () => `{${joinItems(VALUES / 3, (index) => `"${toKey(index)}":{}`)}}`,
  // Copying these objects with a spread would allocate 12 KB for each.
  "numeric keys": () => joinItems(VALUES / 7, () => '{"1023":0}'),
  "nested numeric keys": () => joinItems(VALUES / 6 / DEPTH, () => nestObjects(DEPTH, "34")),
  // Go escapes each `<` as six bytes, so both objects take 18 MiB, just below the default body limit of 20 MiB.
  "escaped text": () => `"${"\\u003c".repeat(MAX_STORED_BYTES)}"`,
};

/** Returns the body of an AdmissionReview for a Pod with these containers. */
export function createReviewBody(
  operation: "CREATE" | "UPDATE" | "DELETE",
  containers: string,
  oldContainers = containers,
): Buffer {
  const request = {
    uid: "0ab1c2d3-4e5f-6071-8293-a4b5c6d7e8f9",
    kind: { group: "", version: "v1", kind: "Pod" },
    resource: { group: "", version: "v1", resource: "pods" },
    name: "web",
    namespace: "default",
    operation,
    userInfo: { username: "alice" },
  };
  const toPod = (list: string) => `{"metadata":{"name":"web"},"spec":{"containers":[${list}]}}`;
  const object = operation === "DELETE" ? "null" : toPod(containers);
  const objects = `"object":${object},"oldObject":${operation === "CREATE" ? "null" : toPod(oldContainers)}`;
  // The objects are already JSON text, so splice them in before the request's closing brace.
  const requestJson = `${JSON.stringify(request).slice(0, -1)},${objects}}`;
  return Buffer.from(`{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","request":${requestJson}}`);
}

/** The reviews that are most expensive to handle, by name. */
export const largestReviews: ReadonlyMap<string, () => Buffer> = new Map([
  ...Object.entries(shapes).map(
    ([shape, containers]) => [shape, () => createReviewBody("UPDATE", containers())] as const,
  ),
  // run-as-nonroot changes each container, so the response has 11 MB.
  [
    "a patch for each container",
    () =>
      createReviewBody("CREATE", `{"securityContext":{"runAsNonRoot":true}},${joinItems(CONTAINER_COUNT, () => "{}")}`),
  ],
  // No plugin gets these reviews, because they are too complex.
  ["700,000 lists", () => createReviewBody("UPDATE", "[],".repeat(699_999) + "[]")],
  ["9,000 levels", () => createReviewBody("UPDATE", nestObjects(9_000))],
]);

/** Returns a ConversionReview of `count` objects. Each object has a list with `length` times the JSON text `item`. */
export function createConversionBody(count: number, length: number, item: string, version = "v2"): Buffer {
  const items = joinItems(length, () => item);
  const object = `{"apiVersion":"shop.example.com/v1","kind":"Widget","metadata":{},"spec":[${items}]}`;
  const request = `{"uid":"u","desiredAPIVersion":"shop.example.com/${version}","objects":[${joinItems(count, () => object)}]}`;
  return Buffer.from(`{"apiVersion":"apiextensions.k8s.io/v1","kind":"ConversionReview","request":${request}}`);
}
