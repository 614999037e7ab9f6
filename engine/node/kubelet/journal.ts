// What the kubelet logs. The messages themselves are in engine/node/os/system/daemon-logs.ts, which loads on demand.
import type { Pod } from "./pod-type.ts";
import type { KubeletTurn } from "./state.ts";

const ENTRIES_MAX = 200;

export function log(turn: KubeletTurn, event: string, ...values: readonly string[]): void {
  const { state, now } = turn;
  turn.state = { ...state, journal: [...state.journal.slice(1 - ENTRIES_MAX), [now, event, ...values]] };
}

/** The first three values are the Pod's namespace, name and UID. */
export function logPod(turn: KubeletTurn, event: string, { metadata }: Pod, ...values: readonly string[]): void {
  log(turn, event, metadata.namespace, metadata.name, metadata.uid, ...values);
}
