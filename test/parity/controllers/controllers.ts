/**
 * Compares the engine's controllers with the recorded scenarios in test/parity/data/controllers. Users and kubelets act
 * as recorded. The test compares each actor's writes to each object, in order and in full, and the Events with their
 * counts. Values that vary between runs are masked.
 * The number of intermediate statuses depends on how responses interleave, even on a real cluster. So observed state (a
 * status, endpoints) is compared only when the cluster had settled before a user acted, and at the end, unless the
 * object was deleted right afterwards. In between, only the transitions of conditions, phases and revisions are
 * compared. One of the tried interleavings must match the recording.
 * A count of 2 or more may differ by one, because the recorded cluster's timers had a different phase.
 */
import { readdirSync } from "node:fs";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { project } from "./project.ts";
import { type Recording, readRecording, type ObjectChange } from "./recording.ts";
import { binderPhases, type Disturbance, INTERLEAVINGS, type Interleaving, hasGeneratedName, play } from "./replay.ts";
import { statusText, desiredStateText } from "./canonical-text.ts";
import { type Cases, type ParityCase, difference } from "../parity-case.ts";
import { isRecorded } from "../recorded-file.ts";

export const cases: Cases = (directory) =>
  readdirSync(directory)
    .filter((name) => isRecorded(`${directory}/${name}/writes.jsonl`))
    .toSorted()
    .map((name): ParityCase => ({ name, compare: () => compare(readRecording(directory, name)) }));

function compare(recording: Recording): string | undefined {
  let firstDifference: string | undefined;
  for (const interleaving of INTERLEAVINGS) {
    const found = compareWith(recording, interleaving);
    if (found === undefined) return undefined;
    firstDifference ??= found;
  }
  return binderPhases(recording).some((phase) => compareWith(recording, undefined, phase) === undefined)
    ? undefined
    : firstDifference;
}

/** A recording has no end time, so these delays after its last write are tried. */
const LATER_MILLIS: readonly number[] = [3000, 300];

function compareWith(
  recording: Recording,
  interleaving?: Interleaving,
  disturbances: readonly Disturbance[] = [],
): string | undefined {
  const { seen, refusals } = play(recording, disturbances, interleaving);
  let firstDifference: string | undefined;
  for (const later of LATER_MILLIS) {
    const { expected, got } = comparableSides(
      recording,
      seen.filter(({ at }) => at <= recording.end + later),
    );
    const found = difference(expected, got);
    if (found === undefined) return undefined;
    firstDifference ??= found;
  }
  return `${firstDifference}${refusals.length === 0 ? "" : ` (refused: ${refusals.slice(0, 2).join("; ")})`}`;
}

interface Sides {
  readonly expected: Side;
  readonly got: Side;
}

interface Side {
  readonly writes: Readonly<Record<string, readonly string[]>>;
  readonly events: Readonly<Record<string, number>>;
}

/** Both sides in the form in which they are compared. */
function comparableSides(recording: Recording, played: readonly ObjectChange[]): Sides {
  const steps = settledTimes(recording);
  const hasSecrets = recording.seen.some(({ object }) => object.kind === "Secret");
  const isOurs = ({ object }: ObjectChange): boolean =>
    belongsToScenario(object, recording) && (object.kind !== "Secret" || hasSecrets);
  const ours = played.filter(isOurs);
  return {
    expected: { writes: writesOf(recording.seen.filter(isOurs), steps), events: eventsOf(recording.seen) },
    got: { writes: writesOf(ours, steps), events: withTolerance(eventsOf(ours), eventsOf(recording.seen)) },
  };
}

/** The cluster counts as settled after this long without a write. */
const REST_MILLIS = 500;

/** Returns the times at which a user acted on a settled cluster. */
function settledTimes({ writes, seen }: Recording): readonly number[] {
  const times = seen.filter(({ object }) => object.kind !== "Event").map(({ at }) => at);
  return writes
    .filter(({ user }) => user === "kubernetes-admin")
    .map(({ t }) => t)
    .filter((t) => !times.some((at) => at > t - REST_MILLIS && at < t - 1));
}

/** Kinds that report what was observed. */
const OBSERVATIONS: readonly string[] = ["Endpoints", "EndpointSlice"];

function belongsToScenario(object: KubernetesObject, { namespace, seen }: Recording): boolean {
  // Events about cluster-scoped objects are stored in `default`.
  const { involvedObject } = object as unknown as Partial<RecordedEvent>;
  if (object.kind === "Event" && involvedObject?.kind === "Node") return true;
  if (object.metadata.namespace !== undefined) return object.metadata.namespace === namespace;
  return seen.some(
    (change) => change.object.kind === object.kind && change.object.metadata.name === object.metadata.name,
  );
}

/** Excludes users and kubelets, whose writes are replayed from the recording. */
function isCompared(user: string): boolean {
  return user !== "" && user !== "kubernetes-admin" && !user.startsWith("node:") && user !== "apiserver";
}

/** The API server's admission updates quotas under the name of the requesting user. */
function isAdmission(user: string, { kind }: KubernetesObject): boolean {
  return kind === "ResourceQuota" && user !== "resourcequota-controller" && user !== "gone";
}

/** `web-7866ccff64-x2b1p` → `web-7866ccff64-*`. */
function maskOf(seen: readonly ObjectChange[]): (text: string) => string {
  const names = new Map<string, string>();
  for (const { object } of seen) {
    const { generateName, name = "" } = object.metadata;
    if (hasGeneratedName(object.metadata)) names.set(name, `${generateName}*`);
  }
  const all = [...names].toSorted(([one], [other]) => other.length - one.length);
  return (text) => {
    let masked = text;
    for (const [name, mask] of all) masked = masked.replaceAll(name, mask);
    return masked
      .replaceAll(/-[a-z0-9]{5}"/g, '-*"')
      .replaceAll(/\b(\d{1,3}\.){3}\d{1,3}\b/g, "IP")
      .replaceAll(/-\d{8}\b/g, "-TIME");
  };
}

interface Entry {
  readonly at: number;
  readonly isStatus: boolean;
  readonly isGoing: boolean;
  readonly text: string;
}

/** One actor's writes to one object. */
interface ObjectWrites {
  readonly what: string;
  readonly uid: string;
  readonly key: string;
  readonly entries: Entry[];
  readonly goneAt: number;
}

function writesOf(
  seen: readonly ObjectChange[],
  steps: readonly number[],
): Readonly<Record<string, readonly string[]>> {
  const mask = maskOf(seen);
  const byObject = new Map<string, ObjectWrites>();
  const goneAt = new Map(
    seen.filter(({ type }) => type === "DELETED").map(({ at, object }) => [object.metadata.uid, at] as const),
  );
  for (const change of seen) {
    if (!isCounted(change)) continue;
    const { name = "", uid = "" } = change.object.metadata;
    const what = `${change.object.kind ?? ""}/${mask(name)}`;
    const key = `${writerOf(change)} ${what}`;
    const found = byObject.get(`${key} ${uid}`) ?? {
      what,
      uid,
      key,
      entries: [],
      goneAt: goneAt.get(uid) ?? Number.POSITIVE_INFINITY,
    };
    byObject.set(`${key} ${uid}`, found);
    found.entries.push(entryOf(change, mask));
  }
  const writes: Record<string, string[]> = {};
  const objects = [...byObject.values()];
  for (const { what, uid, key, entries, goneAt: end } of objects) {
    const isOneOfSeveral = objects.some((other) => other.what === what && other.uid !== uid);
    if (isOneOfSeveral && key.includes(" EndpointSlice/")) {
      if (!key.startsWith("gone ")) writes[key] = [...(writes[key] ?? []), ...statesAtRest(entries, steps, end)];
      continue;
    }
    writes[`${key} turns`] = [...(writes[`${key} turns`] ?? []), transitionsOf(entries).join("\n")];
    const texts = settledEntries(entries, steps, end).map(({ isStatus, text }) =>
      isStatus ? text : withoutStatus(text),
    );
    writes[key] = [...(writes[key] ?? []), texts.join("\n")];
  }
  const ordered = Object.entries(writes).map(([key, all]) => [key, all.toSorted()] as const);
  return Object.fromEntries(ordered.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}

/**
 * Returns an object's state at each settled time. Used for a Service with several EndpointSlices, where the choice of
 * slice to reuse is random.
 */
function statesAtRest(entries: readonly Entry[], steps: readonly number[], goneAt: number): readonly string[] {
  return [...steps, Number.POSITIVE_INFINITY].flatMap((step, index) => {
    const last = entries.findLast(({ at }) => at < step);
    return last === undefined || goneAt < step ? [] : [`${index} ${last.text.replace(/^[A-Z]+ /, "")}`];
  });
}

/** Audit logs and traces attribute an object's final removal differently, so it gets the writer `gone`. */
function writerOf({ type, user, object }: ObjectChange): string {
  return type === "DELETED" && object.kind !== "Pod" ? "gone" : user;
}

function isCounted(change: ObjectChange): boolean {
  const { at, type, verb, object } = change;
  const user = writerOf(change);
  if (at < 0 || object.kind === "Event" || !isCompared(user) || isAdmission(user, object)) return false;
  // A collection's deletion cannot be joined with the objects in the audit log.
  if (type !== "DELETED" && verb.startsWith("deletecollection")) return false;
  // A Pod's last update is part of its deletion, and is attributed to another actor.
  return object.kind !== "Pod" || type !== "MODIFIED" || object.metadata.deletionGracePeriodSeconds !== 0;
}

function entryOf({ at, type, verb, object }: ObjectChange, mask: (text: string) => string): Entry {
  const isObserved = OBSERVATIONS.includes(object.kind ?? "");
  const whole = project(object, mask);
  const text = isObserved ? whole.replace(/"gen":\d+/, "") : ownPart(object, verb, whole);
  const isStatus = /status/.test(verb) || (isObserved && type === "MODIFIED");
  return {
    at,
    isStatus,
    isGoing: object.metadata.deletionTimestamp !== undefined,
    text: `${type} ${text} ${type === "DELETED" ? "" : mask(wholePart(object, isStatus))}`,
  };
}

/** Kinds in whose status kubelets have a part, which are compared in the short form only. */
const SHARED_STATUS: readonly string[] = ["Pod", "Node"];

function wholePart(object: KubernetesObject, isStatus: boolean): string {
  const { kind = "" } = object;
  if (kind === "Node" || (isStatus && SHARED_STATUS.includes(kind))) return "";
  return isStatus && !OBSERVATIONS.includes(kind) ? statusText(object) : desiredStateText(object);
}

/** Keeps every write of desired state, but only the last status before each settled time. */
function settledEntries(entries: readonly Entry[], steps: readonly number[], goneAt: number): readonly Entry[] {
  return entries.filter(({ at, isStatus, isGoing }, index) => {
    if (!isStatus) return true;
    if (isGoing && goneAt - at < REST_MILLIS) return false;
    const next = entries.slice(index + 1).find((other) => other.isStatus);
    const step = steps.find((time) => time > at) ?? Number.POSITIVE_INFINITY;
    return next === undefined || next.at > step;
  });
}

const TRANSITION_FIELDS = /"(cond|phase|curRev|updRev|obs|failedIdx)":("[^"]*"|\d+)/g;

/**
 * Returns the distinct transitions of conditions, phases and revisions, which do not depend on the number of status
 * writes. Repeats are ignored: two concurrent evictions make a Deployment unavailable once or twice.
 */
function transitionsOf(entries: readonly Entry[]): readonly string[] {
  const states = entries
    .filter(({ isStatus }) => isStatus)
    .map(({ text }) => (text.match(TRANSITION_FIELDS) ?? []).join(","));
  const transitions = states.map((state, index) =>
    state === states[index - 1] ? "" : `${states[index - 1] ?? "nothing"} → ${state}`,
  );
  return [...new Set(transitions)].toSorted();
}

/** Removes the fields of a Pod that other actors set: finalizers, generation and, for a patch, the deletion. */
function ownPart({ kind }: KubernetesObject, verb: string, text: string): string {
  if (kind !== "Pod") return text;
  const plain = text.replaceAll(/"(fin|gen)":("[^"]*"|\d+),?/g, "");
  return verb.startsWith("patch") ? plain.replaceAll(/"del":"[^"]*",?/g, "") : plain;
}

/** A write of the spec shows whatever status the object had at that moment, which is not the writer's doing. */
function withoutStatus(text: string): string {
  return text.replaceAll(/"(obs|st|cond|phase|bound)":("[^"]*"|\d+|true|false),?/g, "");
}

function eventsOf(seen: readonly ObjectChange[]): Readonly<Record<string, number>> {
  const mask = maskOf(seen);
  const last = new Map<string, EventSummary>();
  for (const { at, type, object } of seen) {
    // The API server forgets Events after an hour.
    if (object.kind !== "Event" || type === "DELETED" || at < 0) continue;
    const event = object as unknown as RecordedEvent;
    const component = event.source?.component ?? event.reportingComponent ?? "";
    if (component === "kubelet" || component === "default-scheduler") continue;
    const about = `${event.involvedObject.kind}/${mask(event.involvedObject.name)}`;
    const subject = `${event.type} ${event.reason} ${about} [${component}]`;
    last.set(object.metadata.name ?? "", { subject, message: mask(event.message), count: event.count ?? 1 });
  }
  const counts: Record<string, number> = {};
  for (const [text, count] of eventCounts([...last.values()])) counts[text] = (counts[text] ?? 0) + count;
  return Object.fromEntries(Object.entries(counts).toSorted(([one], [other]) => (one < other ? -1 : 1)));
}

interface EventSummary {
  readonly subject: string;
  readonly message: string;
  readonly count: number;
}

const COMBINED = "(combined from similar events)";

/**
 * From the tenth message about a subject, it is random which messages are combined, so all are counted together.
 * Source: client-go tools/record/events_cache.go EventAggregate, which evicts an arbitrary known message.
 */
function eventCounts(events: readonly EventSummary[]): readonly (readonly [string, number])[] {
  const combined = new Set(events.filter(({ message }) => message.startsWith(COMBINED)).map(({ subject }) => subject));
  return events.flatMap(({ subject, message, count }) => {
    if (!combined.has(subject)) return [[`${subject} ${message}`, count] as const];
    const individual = message.startsWith(COMBINED) ? [] : [[`${subject} ${message}`, 1] as const];
    return [...individual, [`${subject} ${COMBINED}`, count] as const];
  });
}

function withTolerance(
  got: Readonly<Record<string, number>>,
  expected: Readonly<Record<string, number>>,
): Readonly<Record<string, number>> {
  return Object.fromEntries(
    Object.entries(got).map(([key, count]) => {
      const wanted = expected[key] ?? 0;
      // The controller repeats this Event if it sees its own write just after provisioning, rather than during it.
      const least = key.includes(" ExternalProvisioning ") ? 1 : 2;
      return [key, count >= least && wanted >= least && Math.abs(count - wanted) <= 1 ? wanted : count] as const;
    }),
  );
}

interface RecordedEvent {
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  readonly count?: number;
  readonly source?: { readonly component?: string };
  readonly reportingComponent?: string;
  readonly involvedObject: { readonly kind: string; readonly name: string };
}
