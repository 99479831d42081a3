/** Combines fields and shapes into cases. */
import type { AdmissionRequest } from "@gatewright/core";
import type { Field } from "./find-fields.ts";
import { LIMITS, pad, type Slot } from "./pad.ts";
import { getAt, type Path } from "./paths.ts";
import { listShapes, type Shape, shapes } from "./shapes.ts";

/** A padded AdmissionReview or ConversionReview. */
export interface Case {
  /** `TARGET:FIELD:PLACEMENT:SHAPE`, such as `pods:UPDATE:spec.containers:oldObject:empty-items`. */
  readonly name: string;
  readonly target: string;
  readonly field: string;
  readonly placement: string;
  readonly shape: string;
  /** The plugins that read the field. */
  readonly plugins: readonly string[];
  /** The request before its padding. Undefined for a conversion. */
  readonly sample: AdmissionRequest | undefined;
  /** Returns the body, at a fraction of its full size. Each call has its own sender, and so its own circuit breaker. */
  build(scale: number): Buffer;
}

let senderCount = 0;

const createSender = () => `sender-${senderCount++}`;

/** Returns the body of an AdmissionReview from a new user. */
export function toReviewBody(sample: AdmissionRequest, toJson: (request: object) => string = JSON.stringify): Buffer {
  const username = createSender();
  const request = toJson({ ...sample, uid: username, userInfo: { ...sample.userInfo, username } });
  return Buffer.from(`{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","request":${request}}`);
}

/** Returns the cases by name. */
export function createCases(fields: readonly Field[]): Map<string, Case> {
  const cases = [...fields.flatMap(createReviewCases), ...createConversionCases()];
  const named = cases.map((parts) => {
    const name = [parts.target, parts.field, parts.placement, parts.shape].join(":");
    return [name, { ...parts, name }] as const;
  });
  return new Map(named.toSorted(([a], [b]) => a.localeCompare(b, "en")));
}

function createReviewCases({ target, path, sample, plugins }: Field): Omit<Case, "name">[] {
  const field = (path[0] === "object" || path[0] === "oldObject" ? path.slice(1) : path).join(".") || "root";
  // `managedFields` accepts any JSON.
  const names = field === "metadata.managedFields" ? Object.keys(shapes) : listShapes(getAt(sample, path));
  return Object.entries(listPlacements(path, sample)).flatMap(([placement, slots]) =>
    names.map((shape) => ({
      target,
      field,
      placement,
      shape,
      plugins,
      sample,
      build: (scale) => toReviewBody(sample, (request) => pad(request, slots, shapes[shape] as Shape, scale)),
    })),
  );
}

/** Returns the ways to fill a request through one field. */
function listPlacements(path: Path, { operation, resource }: AdmissionRequest): Record<string, Slot[]> {
  const [root, ...rest] = path;
  const object = ["object", ...rest];
  if (root === "oldObject") {
    const alone = [{ path, values: LIMITS.bodyValues, depth: LIMITS.oldDepth }];
    if (operation !== "UPDATE") return { oldObject: alone };
    const values = LIMITS.nonGrowingUpdateValues;
    return {
      oldObject: alone,
      // A comparison of equal objects reads all of both, and a search in different ones never ends early.
      equal: [object, path].map((slotPath) => ({ path: slotPath, values: LIMITS.updateValues })),
      both: [
        { path: object, values },
        { path, values: LIMITS.bodyValues - values, depth: LIMITS.oldDepth, salt: "b" },
      ],
    };
  }
  const alone = [{ path, values: operation === "UPDATE" ? LIMITS.updateValues : LIMITS.createValues }];
  if (root !== "object") return { request: alone };
  if (resource.resource !== "pods" || rest.join(".") !== "metadata.managedFields") return { object: alone };
  // The server has to parse this before it can deny it.
  const oversized = { path, values: LIMITS.bodyValues, depth: LIMITS.oldDepth, stringLength: LIMITS.bodyBytes };
  return { object: alone, oversized: [oversized] };
}

function createConversionCases(): Omit<Case, "name">[] {
  const routes = [
    ["v1", "v2"],
    ["v2", "v1"],
    ["v1", "v1beta1"],
  ];
  return routes.flatMap(([from, to]) => {
    const plan = {
      apiVersion: `backup.example.com/${from}`,
      kind: "BackupPlan",
      metadata: { name: "orders", labels: {}, annotations: {} },
      spec: { claimName: "orders" },
    };
    const create = (field: string, placement: string, shape: string, slots: Slot[]) => ({
      target: `convert:${from}-${to}`,
      field,
      placement,
      shape,
      plugins: ["conversion"],
      sample: undefined,
      build(scale: number) {
        const object = { ...plan, metadata: { ...plan.metadata, namespace: createSender() } };
        const request = { uid: "1", desiredAPIVersion: `backup.example.com/${to}`, objects: slots.map(() => object) };
        const json = pad(request, slots, shapes[shape] as Shape, scale);
        return Buffer.from(`{"apiVersion":"apiextensions.k8s.io/v1","kind":"ConversionReview","request":${json}}`);
      },
    });
    const padded = ["spec", "spec.extra", "metadata.labels", "metadata.annotations"].flatMap((field) => {
      const values = LIMITS.convertedValues;
      const slots = ["a", "b"].map((salt, index) => ({ path: `objects.${index}.${field}`.split("."), values, salt }));
      return Object.keys(shapes).flatMap((shape) => [
        create(field, "one-object", shape, slots.slice(0, 1)),
        create(field, "two-objects", shape, slots),
      ]);
    });
    return [...padded, create("objects", "list", "empty-items", [{ path: ["objects"], values: LIMITS.bodyValues }])];
  });
}
