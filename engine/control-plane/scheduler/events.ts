// Records the scheduler's events. Follows client-go tools/events event_broadcaster.go and event_recorder.go. Not
// modeled: the heartbeat of a series every 30 minutes.
import type { Pod } from "../../api/generated/stored.ts";
import { rfc3339Micro } from "../../foundations/formats/time.ts";
import type { ApiRequest } from "../../api/wire.ts";
import { eventName } from "../../api-client/event-name.ts";
import { createRequest, patchRequest } from "../../api-client/requests.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { forEach, get, remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";

/** The recent events. A repeated event becomes a series, and only its first repetition is written. */
export interface EventSeriesCache {
  readonly known: SortedMap<string, KnownEvent>;
  /** Makes names unique among events of one millisecond. */
  readonly serial: number;
}

interface KnownEvent {
  readonly name: string;
  readonly namespace: string;
  readonly count: number;
  readonly at: Millis;
}

export const noEvents: EventSeriesCache = { known: null, serial: 0 };

/** Source: event_broadcaster.go finishTime: after six quiet minutes the same event is a new one. */
export const SERIES_MILLIS_MAX: Millis = 360_000;

export interface SchedulerEvent {
  readonly pod: Pod;
  readonly related?: Pod;
  readonly type: "Normal" | "Warning";
  readonly reason: "Scheduled" | "FailedScheduling" | "Preempted";
  readonly action: "Binding" | "Scheduling" | "Preempting";
  readonly note: string;
}

const EVENTS = { group: "events.k8s.io", version: "v1", plural: "events" } as const;

/**
 * Returns the request that records the event, if one is needed. Two events belong to one series if they refer to the
 * same versions of the same objects, regardless of their notes
 * (event_broadcaster.go getKey). So the first retry after a status update is a new event.
 */
export function eventRequest(
  cache: EventSeriesCache,
  event: SchedulerEvent,
  moment: { readonly now: Millis; readonly epochMillis: number; readonly host: string; readonly controller: string },
): { readonly cache: EventSeriesCache; readonly request: ApiRequest | undefined } {
  const { name, namespace } = event.pod.metadata;
  const objectVersions = [event.pod, event.related].map((pod) => [pod?.metadata.uid, pod?.metadata.resourceVersion]);
  const key = [objectVersions, event.type, event.reason, event.action].join(" ");
  const previous = get(cache.known, key);
  const time = rfc3339Micro(moment.epochMillis + moment.now);
  if (previous !== undefined && moment.now - previous.at <= SERIES_MILLIS_MAX) {
    const count = previous.count + 1;
    const known = set(cache.known, key, { ...previous, count, at: moment.now });
    const body = { series: { count, lastObservedTime: time } };
    const target = { resource: EVENTS, namespace: previous.namespace, name: previous.name };
    const request = previous.count === 1 ? patchRequest(target, { dialect: "strategic", body }) : undefined;
    return { cache: { ...cache, known }, request };
  }
  const serial = cache.serial + 1;
  const newName = eventName(name, moment.controller, { ...moment, serial });
  const active = serial % SWEEP_EVENTS === 0 ? withoutFinished(cache.known, moment.now) : cache.known;
  const known = set(active, key, { name: newName, namespace, count: 1, at: moment.now });
  const body = {
    kind: "Event",
    apiVersion: "events.k8s.io/v1",
    metadata: { name: newName, namespace },
    eventTime: time,
    reportingController: moment.controller,
    reportingInstance: `${moment.controller}-${moment.host}`,
    action: event.action,
    reason: event.reason,
    regarding: referenceOf(event.pod),
    ...(event.related === undefined ? {} : { related: referenceOf(event.related) }),
    note: event.note,
    type: event.type,
  };
  return { cache: { known, serial }, request: createRequest({ resource: EVENTS, namespace }, body) };
}

/** After how many new events the finished series are dropped. */
const SWEEP_EVENTS = 4096;

function withoutFinished(known: EventSeriesCache["known"], now: Millis): EventSeriesCache["known"] {
  let active = known;
  forEach(known, ({ at }, key) => {
    if (now - at > SERIES_MILLIS_MAX) active = remove(active, key);
  });
  return active;
}

function referenceOf({ metadata }: Pod): object {
  const { namespace, name, uid, resourceVersion } = metadata;
  return { kind: "Pod", namespace, name, uid, apiVersion: "v1", resourceVersion };
}
