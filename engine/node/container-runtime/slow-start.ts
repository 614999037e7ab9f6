// A step that waits for the network is suspended without effect (queries.ts). If that step starts a container, the
// container must still appear to run in the meantime.
import type { Effect, Millis, Moment, Outcome } from "../../foundations/kernel/process.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";
import type { ContainerView } from "./cri.ts";
import type { Task } from "../os/processes/task.ts";
import { runOrSuspend } from "../queries.ts";
import { type Container, type RuntimeState, withContainer, withLog } from "../state.ts";
import { reply } from "./lifecycle.ts";
import { startNote, commandLineOf } from "./main-process.ts";

/** Like `runOrSuspend`, but keeps the wake `slow-start CONTAINER` pending while a start is suspended. */
export const runWithSlowStartTimer: typeof runOrSuspend = (state, step, moment, run) => {
  const outcome = runOrSuspend(state, step, moment, run);
  const { kind, key = "" } = step.message as { readonly kind: string; readonly key?: string };
  const isSuspended = outcome.state.nextHeld !== state.nextHeld;
  const wasSuspended = step.known.length > 0;
  if (kind !== "wake" || !key.startsWith("start ") || isSuspended === wasSuspended) return outcome;
  const effect: Effect = isSuspended
    ? { kind: "wake", key: `slow-${key}`, at: moment.now + SLOW_START_MILLIS }
    : { kind: "cancel", key: `slow-${key}` };
  return { ...outcome, effects: [...outcome.effects, effect] };
};

/** How long a start may wait for the network before the container counts as running. A choice of this model. */
const SLOW_START_MILLIS: Millis = 1000;

/**
 * Reports a container as running while its start hangs on a request. A placeholder is PID 1 until `startMainProcess`
 * completes.
 */
export function reportRunning(state: RuntimeState, container: Container, { now }: Moment): Outcome<RuntimeState> {
  if (container.view.state !== "created") return { state, effects: [] };
  const view: ContainerView = { ...container.view, state: "running", startedAt: now - SLOW_START_MILLIS };
  const command = commandLineOf(container).join(" ");
  const main: Task = {
    kind: "wait",
    pid: 1,
    command,
    since: now,
    exitCode: 0,
    until: undefined,
    periodMillis: undefined,
  };
  const replies = (container.stopping?.calls ?? []).map((call) =>
    reply(state.settings.kubelet, call, { kind: "container", container: view }),
  );
  const start = values(state.held).find(
    ({ message }) => (message as { readonly key?: string }).key === `start ${view.id}`,
  );
  const running = withLog({ ...container, view, main, stopping: undefined }, start?.printed ?? []);
  return { state: withContainer(state, running), effects: [...replies, startNote(view)] };
}
