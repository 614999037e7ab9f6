import type { Pod } from "./pod-type.ts";
import { rfc3339 } from "../../foundations/formats/time.ts";
import {
  type EventNote,
  handleEventResponse as updateRecorder,
  record,
  sendNext,
} from "../../api-client/event-recorder.ts";
import type { ApiResponse } from "../../api/wire.ts";
import { containerNamed } from "./pod-spec.ts";
import { log } from "./journal.ts";
import { send } from "./send.ts";
import type { KubeletTurn } from "./state.ts";

/** Events whose cause the kubelet also logs. */
const LOGGED_REASONS: readonly string[] = ["FailedCreatePodSandBox", "NetworkNotReady"];

/** Adds an Event to the trace immediately, and queues it to be written to the API server. */
export function recordKubeletEvent(turn: KubeletTurn, note: EventNote): void {
  const { kind = "", metadata } = note.object;
  const { namespace = "", name = "", uid = "" } = metadata;
  const facts = { message: note.message, fieldPath: note.fieldPath ?? "" };
  turn.effects.push({ kind: "note", note: { reason: note.reason, object: { kind, namespace, name, uid }, facts } });
  if (LOGGED_REASONS.includes(note.reason)) log(turn, note.reason, namespace, name, uid, note.message);
  const { state, now } = turn;
  if (state.settings.events === "traced") return;
  const date = rfc3339(state.epochMillis + now);
  const recorder = record(state.recorder, note, { now, epochMillis: state.epochMillis, date });
  turn.state = { ...state, recorder };
  writeNext(turn);
}

export function recordPodEvent(turn: KubeletTurn, pod: Pod, note: Omit<EventNote, "object">): void {
  recordKubeletEvent(turn, { ...note, object: { ...pod, kind: "Pod", apiVersion: "v1" } });
}

export function recordContainerEvent(
  turn: KubeletTurn,
  pod: Pod,
  container: string,
  note: Omit<EventNote, "object" | "fieldPath">,
): void {
  const fieldPath = containerNamed(pod, container)?.fieldPath ?? "";
  recordPodEvent(turn, pod, { ...note, fieldPath });
}

function writeNext(turn: KubeletTurn): void {
  const next = sendNext(turn.state.recorder, turn.now);
  turn.state = { ...turn.state, recorder: next.recorder };
  if (next.request !== undefined) send(turn, { kind: "event" }, next.request);
}

export function handleEventResponse(turn: KubeletTurn, response: ApiResponse): void {
  const next = updateRecorder(turn.state.recorder, response);
  turn.state = { ...turn.state, recorder: next.recorder };
  if (next.request === undefined) writeNext(turn);
  else send(turn, { kind: "event" }, next.request);
}
