// After kubernetes v1.36 pkg/apis/core/validation/events.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems, labelKeyProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, invalid, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { type Errors, isSet, addInvalidErrors } from "../validation/rules.ts";

type Event = DecodedObject<api.Event>;

/** Source: reportingInstanceLengthLimit and its neighbours. */
const FIELD_LENGTH_MAX = 128;
const NOTE_LENGTH_MAX = 1024;

/** Applies the rules of both API groups. They name the reporting controller's field differently. */
export function validateEvent(event: Event, controllerField: string): readonly FieldError[] {
  const errors: Errors = [];
  const { namespace = "" } = event.metadata;
  const involved = event.involvedObject?.namespace ?? "";
  const hasEventTime = isSet(event.eventTime ?? undefined);
  if (!isNamespaceValid(namespace, involved, hasEventTime))
    errors.push(invalid("involvedObject.namespace", involved, "does not match event.namespace"));
  if (hasEventTime) validateReportingFields(event, controllerField, errors);
  addInvalidErrors(dnsSubdomainProblems(namespace), namespace, "namespace", errors);
  return errors;
}

/** An event about a cluster-scoped object must be in `default`, or in `kube-system` if it has an `eventTime`. */
function isNamespaceValid(namespace: string, involved: string, hasEventTime: boolean): boolean {
  if (involved !== "") return hasEventTime || involved === namespace;
  return namespace === "default" || namespace === (hasEventTime ? "kube-system" : "");
}

/** Validates the fields that are required only when `eventTime` is set. */
function validateReportingFields(event: Event, controllerField: string, errors: Errors): void {
  const { reportingComponent = "", reportingInstance = "", action = "", reason = "", message = "" } = event;
  const atMost = (length: number): string => `can have at most ${length} characters`;
  if (reportingComponent === "") errors.push(required(controllerField));
  addInvalidErrors(labelKeyProblems(reportingComponent), reportingComponent, controllerField, errors);
  if (reportingInstance === "") errors.push(required("reportingInstance"));
  if (reportingInstance.length > FIELD_LENGTH_MAX)
    errors.push(invalid("reportingInstance", "", atMost(FIELD_LENGTH_MAX)));
  if (action === "") errors.push(required("action"));
  if (action.length > FIELD_LENGTH_MAX) errors.push(invalid("action", "", atMost(FIELD_LENGTH_MAX)));
  if (reason === "") errors.push(required("reason"));
  if (reason.length > FIELD_LENGTH_MAX) errors.push(invalid("reason", "", atMost(FIELD_LENGTH_MAX)));
  if (message.length > NOTE_LENGTH_MAX) errors.push(invalid("message", "", atMost(NOTE_LENGTH_MAX)));
}

/** Applies the common rules and the stricter ones of events.k8s.io/v1. */
export function validateNewEvent(event: Event): readonly FieldError[] {
  const errors: Errors = [...validateEvent(event, "reportingController")];
  const { type = "", firstTimestamp, lastTimestamp, count, source } = event;
  const detail = "needs to be unset";
  validateSeries(event, errors);
  if (!isSet(event.eventTime ?? undefined)) errors.push(required("eventTime"));
  if (type !== "Normal" && type !== "Warning") errors.push(invalid("type", "", `has invalid value: ${type}`));
  if (isSet(firstTimestamp ?? undefined)) errors.push(invalid("firstTimestamp", "", detail));
  if (isSet(lastTimestamp ?? undefined)) errors.push(invalid("lastTimestamp", "", detail));
  if (count !== undefined) errors.push(invalid("count", "", detail));
  if (source?.component !== undefined || source?.host !== undefined) errors.push(invalid("source", "", detail));
  return errors;
}

function validateSeries({ series }: Event, errors: Errors): void {
  if (series === undefined) return;
  if ((series.count ?? 0) < 2) errors.push(invalid("series.count", "", "should be at least 2"));
  if (!isSet(series.lastObservedTime ?? undefined)) errors.push(required("series.lastObservedTime"));
}

/** Each immutable field, with its Go type if it is a struct. The order is upstream's, which checks `reason` twice. */
const IMMUTABLE_FIELDS = [
  ["involvedObject", "ObjectReference"],
  ["reason"],
  ["message"],
  ["source", "EventSource"],
  ["firstTimestamp"],
  ["lastTimestamp"],
  ["count"],
  ["reason"],
  ["type"],
  ["eventTime"],
  ["action"],
  ["related", "ObjectReference"],
  ["reportingComponent"],
  ["reportingInstance"],
] as const;

/** In events.k8s.io/v1 only the series of an event may change. */
export function validateNewEventUpdate(event: Event, old: Event): readonly FieldError[] {
  const errors: Errors = [...validateEvent(event, "reportingController")];
  if (!isSemanticallyEqual(event.series, old.series)) validateSeries(event, errors);
  for (const [name, goType] of IMMUTABLE_FIELDS) {
    const value = event[name];
    if (isSemanticallyEqual(value, old[name])) continue;
    const path = name === "reportingComponent" ? "reportingController" : name;
    const shown = goType === undefined ? (value ?? "") : goStruct(goType, value as object | undefined);
    errors.push(invalid(path, shown, "field is immutable"));
  }
  return errors;
}
