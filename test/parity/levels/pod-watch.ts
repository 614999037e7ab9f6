// Follows the Pods and Events of the namespace `default`. All times are seconds since the start of the run.
import { spawn } from "node:child_process";
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { containerOf, isReady, type Pod } from "../verdicts/trial.ts";

/** Where verdicts/web-app.ts takes its faults. */
export const CONTROL_PORT = 9999;

interface Measures {
  /** When the kubelet began to kill a container because of a probe. */
  readonly kills: readonly number[];
  readonly probeFailures: readonly number[];
  /** For each deleted Pod: its exit code, its grace period, and the seconds from the deletion to its application's end. */
  readonly exits: readonly Exit[];
  /** Neither counts deleted Pods. */
  readonly readyMin: number;
  readonly podsMax: number;
  readonly readyAtEnd: number;
  /** Since when all Pods have been ready. */
  readonly allReadyAt?: number;
}

interface Exit {
  code?: number;
  seconds?: number;
  readonly grace?: number;
}

interface KubernetesEvent {
  readonly reason: string;
  readonly message: string;
  readonly lastTimestamp: string;
}

interface Watch {
  /** Those that are not deleted, by name. */
  readonly pods: () => readonly Pod[];
  readonly measures: () => Measures;
}

export function watchPods(elapsed: () => number, signal: AbortSignal): Watch {
  const startedAt = Date.now();
  const living = new Map<string, Pod>();
  const exits = new Map<string, Exit>();
  const states: { readonly at: number; readonly ready: number; readonly count: number }[] = [];
  const kills: number[] = [];
  const probeFailures: number[] = [];
  follow<Pod>("pods", signal, (pod, type) => {
    const { name = "", deletionTimestamp } = pod.metadata;
    // The watch begins by listing the Pods one by one, and only the complete list is a state.
    if (type === "ADDED" && elapsed() < 1) states.length = 0;
    if (deletionTimestamp === undefined) living.set(name, pod);
    else if (living.delete(name)) exits.set(name, timeExit(pod, elapsed));
    const exit = exits.get(name);
    if (exit !== undefined) exit.code ??= containerOf(pod)?.state?.terminated?.exitCode;
    states.push({ at: elapsed(), ready: [...living.values()].filter(isReady).length, count: living.size });
  });
  follow<KubernetesEvent>("events", signal, ({ reason, message, lastTimestamp }) => {
    if (Date.parse(lastTimestamp) < startedAt) return;
    if (reason === "Killing" && message.includes("probe")) kills.push(elapsed());
    if (reason === "Unhealthy") probeFailures.push(elapsed());
  });
  return {
    pods: () => [...living.keys()].toSorted().flatMap((name) => living.get(name) ?? []),
    measures: () => ({
      kills: [...kills],
      exits: structuredClone([...exits.values()]),
      readyMin: Math.min(...states.map(({ ready }) => ready)),
      podsMax: Math.max(...states.map(({ count }) => count)),
      readyAtEnd: states.at(-1)?.ready ?? 0,
      allReadyAt: states[states.findLastIndex(({ ready, count }) => ready < count) + 1]?.at,
      probeFailures: [...probeFailures],
    }),
  };
}

/** A Pod's status reports an exit up to a second late, but a connection to the application ends with it. */
function timeExit({ metadata, status }: Pod, elapsed: () => number): Exit {
  const deletedAt = elapsed();
  const exit: Exit = { grace: metadata.deletionGracePeriodSeconds };
  const socket = connect(CONTROL_PORT, status.podIP).resume();
  socket.on("error", () => socket.destroy());
  socket.on("close", () => (exit.seconds = Math.round((elapsed() - deletedAt) * 10) / 10));
  return exit;
}

function follow<Item>(plural: string, signal: AbortSignal, take: (object: Item, type: string) => void): void {
  const path = `/api/v1/namespaces/default/${plural}?watch=1&resourceVersion=0`;
  const watch = spawn("kubectl", ["get", "--raw", path], { signal });
  watch.on("error", (error) => signal.aborted || console.error(error));
  createInterface(watch.stdout).on("line", (line) => {
    const { type, object } = JSON.parse(line) as { type: string; object: Item };
    take(object, type);
  });
}
