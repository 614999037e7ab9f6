// Follows kubernetes v1.36 pkg/scheduler/schedule_one.go truncateMessage.
import type { Pod } from "../../api/generated/stored.ts";
import { eventRequest, type SchedulerEvent } from "./events.ts";
import { sendEvent, type SchedulerStep } from "./state.ts";

/** Source: pkg/apis/core/validation/events.go NoteLengthLimit. */
const NOTE_LENGTH_MAX = 1024;

/** Writes an event about a pod, unless it only repeats one. */
export function recordEvent(turn: SchedulerStep, event: SchedulerEvent): void {
  const { state, moment } = turn;
  const controller = event.pod.spec.schedulerName ?? "default-scheduler";
  const note = event.note.length <= NOTE_LENGTH_MAX ? event.note : `${event.note.slice(0, NOTE_LENGTH_MAX - 4)} ...`;
  const result = eventRequest(
    state.events,
    { ...event, note },
    { now: moment.now, epochMillis: moment.epochMillis, host: state.host, controller },
  );
  turn.state = { ...state, events: result.cache };
  if (result.request !== undefined) sendEvent(turn, result.request);
}

export function recordFailedScheduling(turn: SchedulerStep, pod: Pod, note: string): void {
  recordEvent(turn, { pod, type: "Warning", reason: "FailedScheduling", action: "Scheduling", note });
}

/** Source: framework/preemption/executor.go PreemptPod. */
export function recordPreempted(
  turn: SchedulerStep,
  { victim, preemptor, node }: { readonly victim: Pod; readonly preemptor: Pod; readonly node: string },
): void {
  const note = `Preempted by pod ${preemptor.metadata.uid} on node ${node}`;
  recordEvent(turn, {
    pod: victim,
    related: preemptor,
    type: "Normal",
    reason: "Preempted",
    action: "Preempting",
    note,
  });
}
