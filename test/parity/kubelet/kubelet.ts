/**
 * Compares the simulated kubelet with recordings of a real one: the order of states and Events, and their times within
 * 1.5 s (2 s after the tenth restart).
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Pod } from "../../../engine/api/generated/types.ts";
import type { ParityCase } from "../parity-case.ts";
import { changes, type ProjectedPodState, statesOf, withoutAddresses } from "./projection.ts";
import { readRecording, type Recording, type SeenEvent } from "./recording.ts";
import { replay } from "./replay.ts";
import { isMirror, SCENARIO_START, UNSEEN_RELISTS } from "./machine.ts";
import type { FakeServerState } from "./fake-api-server.ts";
import { differenceOfStatus } from "./compare-status.ts";
import { isRecorded } from "../recorded-file.ts";

const TOLERANCE_MILLIS = 1500;
const LATE_TOLERANCE_MILLIS = 2000;
const LATE_RESTARTS = 10;

export function* cases(directory: string): Generator<ParityCase> {
  for (const name of readdirSync(directory).toSorted()) {
    if (!isRecorded(join(directory, name, "watch.jsonl"))) continue;
    yield { name, compare: () => compareRecording(readRecording(directory, name)) };
  }
}

export function compareRecording(recording: Recording): string | undefined {
  return compareReplays(recording, (state) => compareRun(recording, state));
}

/**
 * Replays with each candidate time for the unrecorded relist. Returns undefined if any replay matches, or else the
 * first difference.
 */
export function compareReplays(
  recording: Recording,
  compare: (state: FakeServerState) => string | undefined,
): string | undefined {
  const found: string[] = [];
  for (const relist of UNSEEN_RELISTS) {
    const difference = compare(replay(recording, relist));
    if (difference === undefined) return undefined;
    found.push(difference);
  }
  return found[0];
}

export function compareRun(recording: Recording, state: FakeServerState): string | undefined {
  for (const pod of new Set(recording.pods.map((it) => it.pod))) {
    const found = comparePod(recording, pod, state) ?? compareEvents(recording, pod, state);
    if (found !== undefined) return `${pod}: ${found}`;
  }
  return undefined;
}

function comparePod(recording: Recording, pod: string, state: FakeServerState): string | undefined {
  const expected = statesOf(recording.pods.filter((it) => it.pod === pod));
  const podEvents = state.told.filter((it) => it.object.kind === "Pod" && it.object.metadata.name === pod);
  const all = statesOf(
    podEvents.map((it) => ({ at: it.at - SCENARIO_START, type: it.type, object: it.object as Pod })),
  );
  const got = dropUnrecordedStates(all, expected);
  for (let index = 0; index < Math.max(expected.length, got.length); index++) {
    const found =
      compareState(expected.slice(0, index + 1), got.slice(0, index + 1), index, recording.endsAt) ??
      compareWhole(expected[index], got[index]);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * A recording may lack the state in which only the sandbox is ready: a busy machine merges two status writes, and
 * kubelets before 1.35 do not report it.
 */
function dropUnrecordedStates(
  got: readonly ProjectedPodState[],
  expected: readonly ProjectedPodState[],
): readonly ProjectedPodState[] {
  return got.filter((state, index) => {
    const next = got[index + 1];
    if (next === undefined) return true;
    const isOnlySandbox = [changes(state, next), changes(got[index - 1], state)].includes(
      "cond.PodReadyToStartContainers: False → True",
    );
    return (
      !isOnlySandbox || expected.some((it) => JSON.stringify(sortedFields(it)) === JSON.stringify(sortedFields(state)))
    );
  });
}

function compareState(
  expected: readonly ProjectedPodState[],
  got: readonly ProjectedPodState[],
  index: number,
  endsAt: number,
): string | undefined {
  const recorded = expected[index];
  const simulated = got[index];
  if (recorded === undefined)
    return simulated === undefined || simulated.at > endsAt - TOLERANCE_MILLIS
      ? undefined
      : `state ${index} is too much: +${simulated.at}ms ${changes(got[index - 1], simulated)}`;
  if (simulated === undefined)
    return recorded.at > endsAt - TOLERANCE_MILLIS
      ? undefined
      : `state ${index} is missing: +${recorded.at}ms ${changes(expected[index - 1], recorded)}`;
  if (JSON.stringify(sortedFields(recorded)) !== JSON.stringify(sortedFields(simulated))) {
    return `state ${index} at +${recorded.at}ms (engine +${simulated.at}ms), engine against recording: ${changes(recorded, simulated)} || recorded step: ${changes(expected[index - 1], recorded)}`;
  }
  const tolerance = recorded.restarts > LATE_RESTARTS ? LATE_TOLERANCE_MILLIS : TOLERANCE_MILLIS;
  if (Math.abs(recorded.at - simulated.at) > tolerance)
    return `state ${index} at +${simulated.at}ms instead of +${recorded.at}ms: ${changes(expected[index - 1], recorded)}`;
  return undefined;
}

/**
 * Compares the rest of the status: resources, mounts, users, IDs and times. Skips mirror Pods, to which only a real API
 * server adds fields.
 */
function compareWhole(
  recorded: ProjectedPodState | undefined,
  simulated: ProjectedPodState | undefined,
): string | undefined {
  if (recorded === undefined || simulated === undefined || isMirror(recorded.pod)) return undefined;
  const found = differenceOfStatus(recorded.pod, simulated.pod);
  return found === undefined ? undefined : `at +${recorded.at}ms ${found}`;
}

function sortedFields(state: ProjectedPodState): readonly (readonly [string, string])[] {
  return Object.entries(state.fields).toSorted(([left], [right]) => (left < right ? -1 : 1));
}

interface RawEvent {
  readonly involvedObject: { readonly name?: string; readonly fieldPath?: string; readonly uid?: string };
  readonly reason: string;
  readonly message: string;
  readonly type: string;
  readonly count: number;
}

function eventText(event: Pick<SeenEvent, "type" | "reason" | "count" | "fieldPath" | "message">): string {
  const message = withoutAddresses(event.message)
    .replace(/\([0-9a-f]{8}-[0-9a-f-]{27}\)/g, "(<uid>)")
    .replace(/\b[0-9a-f]{64}\b/g, "<id>")
    .replace(/in \S+ \(\S+ including waiting\)/, "in <time>");
  return `${event.type} ${event.reason} x${event.count} ${event.fieldPath} ${message}`;
}

interface TimedEvent extends Pick<SeenEvent, "type" | "reason" | "count" | "fieldPath" | "message"> {
  readonly at: number;
}

/** Events of different containers that come within a moment of each other come in any order. */
const REORDER_WINDOW_MILLIS = 150;

function compareEvents(recording: Recording, pod: string, state: FakeServerState): string | undefined {
  const expected: TimedEvent[] = recording.events.filter((it) => it.pod === pod && it.component === "kubelet");
  const got: TimedEvent[] = state.told
    .filter((it) => it.object.kind === "Event" && (it.object as unknown as RawEvent).involvedObject.name === pod)
    .map((it) => {
      const raw = it.object as unknown as RawEvent;
      return { ...raw, at: it.at - SCENARIO_START, fieldPath: raw.involvedObject.fieldPath ?? "" };
    });
  for (let index = 0; index < Math.max(expected.length, got.length); index++) {
    const recorded = expected[index];
    const simulated = recorded === undefined ? got[index] : alignEvent(got, index, recorded);
    const found = compareEvent(recorded, simulated, { index, endsAt: recording.endsAt });
    if (found === "end") return undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Moves the expected Event to `index` if it occurs within the reorder window. */
function alignEvent(got: TimedEvent[], index: number, wanted: TimedEvent): TimedEvent | undefined {
  const first = got[index];
  if (first === undefined) return undefined;
  const place = got.findIndex(
    (it, at) => at >= index && it.at - first.at <= REORDER_WINDOW_MILLIS && eventText(it) === eventText(wanted),
  );
  if (place > index) got.splice(index, 0, ...got.splice(place, 1));
  return got[index];
}

function compareEvent(
  recorded: TimedEvent | undefined,
  simulated: TimedEvent | undefined,
  { index, endsAt }: { readonly index: number; readonly endsAt: number },
): string | undefined {
  if (recorded === undefined) {
    if (simulated === undefined || simulated.at > endsAt - TOLERANCE_MILLIS) return undefined;
    return `event ${index} is too much: +${simulated.at}ms ${eventText(simulated)}`;
  }
  if (simulated === undefined)
    return recorded.at > endsAt - TOLERANCE_MILLIS
      ? "end"
      : `event ${index} is missing: +${recorded.at}ms ${eventText(recorded)}`;
  if (eventText(recorded) !== eventText(simulated))
    return `event ${index}: expected +${recorded.at}ms ${eventText(recorded)}, got +${simulated.at}ms ${eventText(simulated)}`;
  if (Math.abs(recorded.at - simulated.at) > TOLERANCE_MILLIS)
    return `event ${index} at +${simulated.at}ms instead of +${recorded.at}ms: ${eventText(recorded)}`;
  return undefined;
}
