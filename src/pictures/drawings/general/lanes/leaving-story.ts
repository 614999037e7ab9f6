// Describes a deleted Pod for the animated scene above a lab's lanes: the states that it passes through, and how much of
// its shutdown it completes. Times count from the deletion. `workDoneAt` is when the application would finish its
// shutdown if it were not killed, and is undefined if SIGTERM never reached it.
import type { Span } from "../../sketch/model.ts";
import type { Handover } from "./handover-model.ts";
import type { PodStory } from "./model.ts";
import { programsOf, type ShutdownTimes } from "./shutdown.ts";

/** A connection is known to be open only when it carries a request, and the next one may follow this much later. */
const REQUEST_GAP_MILLIS = 500;

export function leavingStory(handover: Handover, shutdown: ShutdownTimes, window: Span): PodStory {
  const { run, life, routing, options, lostByAllPods } = handover;
  const [mainProgram, childProgram] = programsOf(run, life, shutdown.grace.from);
  // A shell that is PID 1 does not pass SIGTERM on to its child.
  const isSignalWithheld = childProgram !== undefined && shutdown.workDoneAt === undefined;
  const story = {
    lost: lostByAllPods,
    sigtermAt: shutdown.sigtermAt,
    // When kube-proxy's rules began to lead to the Pod.
    routedAt: routing.routed[0]?.from,
    // The program that keeps the signal from the application.
    wrapper: isSignalWithheld ? mainProgram : undefined,
    connections: connectionsOf(handover, shutdown),
  };
  if (!isRunningAtDeletion(handover)) return { ...story, states: [{ at: window.from, state: "failing" }] };
  return { ...story, states: statesOf(shutdown, window), orders: ordersOf(shutdown, options.orders) };
}

function connectionsOf({ routing, ownLosses }: Handover, { exitAt, ending }: ShutdownTimes): PodStory["connections"] {
  const { hasKeptConnections, keptUntil } = routing;
  if (!hasKeptConnections) return undefined;
  const lastUntilExit = keptUntil > exitAt - REQUEST_GAP_MILLIS;
  if (lastUntilExit && ending === "running") return { until: undefined, areCut: false };
  return { until: Math.min(keptUntil, exitAt), areCut: lastUntilExit && ownLosses.length > 0 };
}

/** A learner's mistake can leave the Pod without a running container. */
export function isRunningAtDeletion({ run, life }: Handover): boolean {
  return run.samples.some((sample) => sample.at === 0 && life.activityAt(sample)?.container !== undefined);
}

function statesOf({ sigtermAt, exitAt, ending, workDoneAt }: ShutdownTimes, window: Span): PodStory["states"] {
  const states: PodStory["states"] = [
    { at: window.from, state: "serving" },
    { at: 0, state: "hook" },
    { at: sigtermAt, state: workDoneAt === undefined ? "notSignaled" : "shutdown" },
  ];
  // The run may end during the hook, and then there was no SIGTERM.
  if (ending === "running") return states.filter(({ at }) => at < exitAt);
  return [...states, { at: exitAt, state: ending === "killed" ? "killedWithCode" : "exited" }];
}

/**
 * The scene draws the shutdown's work as `count` customer orders, which the application saves at an even pace. Those
 * that it has not saved when it exits are lost.
 */
export function ordersOf(
  { sigtermAt, exitAt, workDoneAt }: ShutdownTimes,
  count: number | undefined,
): PodStory["orders"] {
  if (count === undefined) return undefined;
  const workMillis = (workDoneAt ?? Infinity) - sigtermAt;
  return Array.from({ length: count }, (_, index) => {
    const savedAt = sigtermAt + (workMillis * (index + 1)) / count;
    return { at: Math.min(savedAt, exitAt), isOk: savedAt <= exitAt };
  });
}
