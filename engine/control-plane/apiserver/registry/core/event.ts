// After kubernetes v1.36 pkg/registry/core/event/strategy.go, pkg/apis/events/v1/conversion.go.
import type * as api from "../../../../api/generated/types.ts";
import { pathSegmentProblems } from "../../../../api/names.ts";
import type { KubernetesObject } from "../../../../api/object.ts";
import { ageOf } from "../../../../foundations/formats/time.ts";
import { nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { allowPrefix } from "../metadata.ts";
import { isSet } from "../validation/rules.ts";
import type { Cell, Strategy } from "../strategy.ts";
import { validateEvent, validateNewEvent, validateNewEventUpdate } from "./event-rules.ts";

type Event = DecodedObject<api.Event>;
type EventsEvent = DecodedObject<api.EventsEvent>;

type Selectable<Kind> = Readonly<Record<string, (event: Kind) => string>>;

const OBJECT_FIELDS = ["kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath"] as const;

const coreFields: Selectable<Event> = {
  reportingComponent: (event) => event.reportingComponent ?? "",
  source: (event) => event.source?.component || (event.reportingComponent ?? ""),
};

export const events: Strategy<Event> = kindStrategy<Event>({
  place: ["", "v1", "events"],
  takesAnyFinalizer: true,
  nameRule: allowPrefix(pathSegmentProblems),
  createOnUpdate: true,
  validate: (event) => validateEvent(event, "reportingComponent"),
  cells,
  fields: { ...fieldsOf<Event>("involvedObject", (event) => event), ...coreFields },
});

/** The same objects in the shape of events.k8s.io/v1. */
export const newEvents: Strategy<EventsEvent> = kindStrategy<EventsEvent>({
  place: ["events.k8s.io", "v1", "events"],
  takesAnyFinalizer: true,
  createOnUpdate: true,
  stored: { group: "", version: "v1", plural: "events", toStored: toCore, fromStored: fromCore },
  validate: (event) => validateNewEvent(asCore(event)),
  validateUpdate: (event, old) => validateNewEventUpdate(asCore(event), asCore(old)),
  cells: (event, now) => cells(toCore(event), now),
  fields: fieldsOf<EventsEvent>("regarding", asCore),
});

function asCore(event: EventsEvent): Event {
  return toCore(event as KubernetesObject) as unknown as Event;
}

/**
 * Builds the field selectors that both groups share. `objectField` is the group's name for the involved object. Source:
 * pkg/apis/{core,events}/v1/conversion.go.
 */
function fieldsOf<Kind>(objectField: "involvedObject" | "regarding", core: (event: Kind) => Event): Selectable<Kind> {
  const fields: Record<string, (event: Kind) => string> = {
    reason: (event) => core(event).reason ?? "",
    type: (event) => core(event).type ?? "",
  };
  for (const key of OBJECT_FIELDS) fields[`${objectField}.${key}`] = (event) => core(event).involvedObject?.[key] ?? "";
  if (objectField === "regarding") fields["reportingController"] = (event) => core(event).reportingComponent ?? "";
  return fields;
}

type Fields = Readonly<Record<string, unknown>>;

/** The names of the fields in the two groups: core's first. */
const RENAMED_FIELDS: readonly (readonly [core: string, events: string])[] = [
  ["involvedObject", "regarding"],
  ["message", "note"],
  ["reportingComponent", "reportingController"],
  ["source", "deprecatedSource"],
  ["firstTimestamp", "deprecatedFirstTimestamp"],
  ["lastTimestamp", "deprecatedLastTimestamp"],
  ["count", "deprecatedCount"],
];

const toEvents: ReadonlyMap<string, string> = new Map(RENAMED_FIELDS);
const toCoreNames: ReadonlyMap<string, string> = new Map(RENAMED_FIELDS.map(([core, events]) => [events, core]));

function renameFields(object: KubernetesObject, apiVersion: string, to: ReadonlyMap<string, string>): KubernetesObject {
  const fields = object as unknown as Fields;
  const result: Record<string, unknown> = {};
  for (const key in fields) if (fields[key] !== undefined) result[to.get(key) ?? key] = fields[key];
  return { ...(result as unknown as KubernetesObject), apiVersion };
}

function toCore(object: KubernetesObject): KubernetesObject {
  return renameFields(object, "v1", toCoreNames);
}

/** Omits empty reporter fields, which only the core group shows. */
function fromCore(object: KubernetesObject): KubernetesObject {
  const { reportingInstance, reportingComponent, ...rest } = object as KubernetesObject & Event;
  const reporter = {
    ...(isSet(reportingComponent) ? { reportingComponent } : {}),
    ...(isSet(reportingInstance) ? { reportingInstance } : {}),
  };
  return renameFields({ ...rest, ...reporter }, "events.k8s.io/v1", toEvents);
}

function cells(event: Event, now: number): readonly Cell[] {
  const { involvedObject = {}, series } = event;
  const first = ageOf(event.firstTimestamp ?? event.eventTime, now);
  const plainLast =
    event.lastTimestamp === undefined || event.lastTimestamp === null ? first : ageOf(event.lastTimestamp, now);
  const last = series === undefined ? plainLast : ageOf(series.lastObservedTime, now);
  const count = series?.count ?? event.count ?? 1;
  const kind = (involvedObject.kind ?? "").toLowerCase();
  const target = isSet(involvedObject.name) ? `${kind}/${involvedObject.name}` : kind;
  const { type = "", reason = "", message = "" } = event;
  return [
    last,
    type,
    reason,
    target,
    involvedObject.fieldPath ?? "",
    sourceCell(event),
    message.trim(),
    first,
    count,
    nameOf(event),
  ];
}

/** `kubelet, worker-1`. */
function sourceCell({ source = {}, reportingComponent = "", reportingInstance = "" }: Event): string {
  const component = isSet(source.component) ? source.component : reportingComponent;
  const instance = isSet(source.host) ? source.host : reportingInstance;
  return instance === "" ? component : `${component}, ${instance}`;
}
