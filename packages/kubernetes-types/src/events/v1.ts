// Generated from the OpenAPI of kube-apiserver v1.38.0 by `npm run generate types`. Do not edit.

import type { EventSource, ObjectReference } from "../core/v1.ts";
import type { ObjectMeta } from "../meta/v1.ts";

export interface Event {
  apiVersion: "events.k8s.io/v1";
  kind: "Event";
  metadata: ObjectMeta;
  action?: string; // Compatible with v1.36.3
  deprecatedCount?: number;
  deprecatedFirstTimestamp?: string | null;
  deprecatedLastTimestamp?: string | null;
  deprecatedSource?: EventSource;
  eventTime: string | null;
  note?: string;
  reason?: string; // Compatible with v1.36.3
  regarding?: ObjectReference;
  related?: ObjectReference;
  reportingController?: string; // Compatible with v1.36.3
  reportingInstance?: string; // Compatible with v1.36.3
  series?: EventSeries;
  type?: string; // Compatible with v1.36.3
}

export interface EventSeries {
  count: number;
  lastObservedTime: string | null;
}
