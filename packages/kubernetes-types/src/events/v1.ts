// Generated from the OpenAPI of kube-apiserver v1.36.3 by `npm run generate:types`. Do not edit.

import type { EventSource, ObjectReference } from "../core/v1.ts";
import type { ObjectMeta } from "../meta/v1.ts";

export interface Event {
  apiVersion: "events.k8s.io/v1";
  kind: "Event";
  metadata: ObjectMeta;
  action?: string;
  deprecatedCount?: number;
  deprecatedFirstTimestamp?: string | null;
  deprecatedLastTimestamp?: string | null;
  deprecatedSource?: EventSource;
  eventTime: string | null;
  note?: string;
  reason?: string;
  regarding?: ObjectReference;
  related?: ObjectReference;
  reportingController?: string;
  reportingInstance?: string;
  series?: EventSeries;
  type?: string;
}

export interface EventSeries {
  count: number;
  lastObservedTime: string | null;
}
