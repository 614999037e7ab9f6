// Makes the two lanes of a deleted Pod for handover.ts: how long requests still reach it, and below that its preStop
// hook and its shutdown. Times count from the deletion.
// The `life` is what has happened to the Pod, and the `window` is the part of the run that the time axis shows.
import type { Span } from "../../sketch/model.ts";
import { axisOf, type Handover, type HandoverLanes, LANE } from "./handover-model.ts";
import { isRunningAtDeletion, leavingStory } from "./leaving-story.ts";
import type { LaneBar, LaneGoal } from "./model.ts";
import { trafficBars } from "./routing.ts";
import { type ShutdownTimes, shutdownOf } from "./shutdown.ts";
import { deletionMarks } from "./termination.ts";

/** How far the outline around a wanted SIGKILL reaches to each side. One that comes a second late is outside. */
const KILL_GOAL_MILLIS = 500;

export function leavingLanes(handover: Handover, grace: Span): HandoverLanes {
  const { run, life, routing, options, isSolved } = handover;
  const shutdown = shutdownOf(run, life, grace);
  const window = axisOf(options, lastEventOf(shutdown, run.length));
  const goal = goalOf(handover);
  const wasRunning = isRunningAtDeletion(handover);
  const kill = wasRunning ? killOf(shutdown, window) : undefined;
  const showsKill = kill !== undefined;

  // The hollow bar says that requests now go elsewhere. The vertical line of SIGKILL would cross its label.
  const traffic = trafficBars(run, life, routing).filter(({ isHollow }) => !(showsKill && isHollow));
  // A solved level gets one check mark: on the goal's outline if there is one, and otherwise on the shutdown.
  const hasCheckMark = isSolved && goal === undefined;
  const notRunning: LaneBar = { ...window, tone: "bad", isHollow: true, text: { key: "failing" } };
  const process = wasRunning ? processBars(shutdown, window, { hasCheckMark }) : [notRunning];
  const failedHook = failedHookBars(handover, { from: shutdown.exitAt, to: window.to });
  return {
    window,
    goal,
    kill,
    lanes: [
      { title: { key: "proxyRules" }, icon: "service", bars: traffic },
      { title: { key: "oldPod" }, icon: "pod", bars: [...process, ...failedHook] },
    ],
    marks: deletionMarks(life),
    // The grace period is drawn as a line that leads to SIGKILL.
    grace: showsKill ? grace : undefined,
    // A marker at SIGTERM, which can be dragged.
    handle: { from: 0, to: shutdown.sigtermAt, lane: LANE.pod, text: "SIGTERM" },
    lossSpans: lossSpansOf(handover, shutdown),
    // The animation of the Pod above the lanes.
    story: leavingStory(handover, shutdown, window),
  };
}

/** The time of the last event that the axis must include. An event that never happened has the time `runLength`. */
function lastEventOf({ exitAt, sigtermAt }: ShutdownTimes, runLength: number): number {
  if (exitAt < runLength) return exitAt;
  return sigtermAt < runLength ? sigtermAt : 0;
}

/** Outlines what the task wants: a kill at a given time, an exit by a deadline, or else serving while requests arrive. */
function goalOf({ options, routing, isSolved }: Handover): LaneGoal | undefined {
  const { killSeconds, withinSeconds: deadlineSeconds, shutdownSeconds = 0 } = options;
  const goal = { lane: LANE.pod, isMet: isSolved };
  if (killSeconds !== undefined) {
    const at = killSeconds * 1000;
    const text = { key: "goalKill", value: killSeconds } as const;
    return { ...goal, from: at - KILL_GOAL_MILLIS, to: at + KILL_GOAL_MILLIS, text, isHarm: true };
  }

  // The other two goals are about requests. These arrive until kube-proxy's rules stop leading to the Pod.
  const { routed, reroutedAt: requestsEndAt } = routing;
  const getsRequests = routed.length > 0;
  if (!getsRequests) return undefined;
  if (deadlineSeconds === undefined) return { ...goal, from: 0, to: requestsEndAt, text: { key: "goalServe" } };

  const deadline = deadlineSeconds * 1000;
  const earliestSafeExit = Math.min(deadline, requestsEndAt + shutdownSeconds * 1000);
  // That time would give the answer away, so the outline begins at the deletion until the level is solved.
  const from = isSolved ? earliestSafeExit : 0;
  return { ...goal, from, to: deadline, text: { key: "goalExit", value: deadlineSeconds } };
}

/** When SIGKILL was sent, or when it would have been, if that is on the axis. */
function killOf({ grace, exitAt, ending }: ShutdownTimes, window: Span): HandoverLanes["kill"] {
  if (ending === "killed") return { at: exitAt, isSent: true };
  return grace.to <= window.to ? { at: grace.to, isSent: false } : undefined;
}

/** The bars of the Pod's lane: serving, the preStop hook, the shutdown, and any work that the exit cuts off. */
function processBars(
  { sigtermAt, exitAt, ending, workDoneAt }: ShutdownTimes,
  window: Span,
  { hasCheckMark }: { readonly hasCheckMark: boolean },
): readonly LaneBar[] {
  const serving: LaneBar = { from: window.from, to: 0, tone: "good", text: { key: "serving" } };
  const outlastsAxis = sigtermAt > window.to;
  // The bar names its whole length while it still grows.
  const pause = { key: outlastsAxis ? "longPause" : "pauseOf", value: Math.round(sigtermAt / 1000) } as const;
  const hook: LaneBar = { from: 0, to: sigtermAt, tone: "good", text: pause };
  const afterSigterm = { from: sigtermAt, to: exitAt, endsWell: hasCheckMark ? true : undefined };
  // If the signal never reached the application, it does not shut down, so there is no time at which it would be done.
  if (workDoneAt === undefined) return [serving, hook, { ...afterSigterm, tone: "wait", text: { key: "notSignaled" } }];

  const shuttingDown: LaneBar = { ...afterSigterm, tone: "leave", text: { key: "shutdown" } };
  if (ending === "running") return [serving, hook, shuttingDown];
  // After a complete shutdown, this bar has no length.
  const cutOff: LaneBar = { from: exitAt, to: workDoneAt, tone: "bad", isHollow: true, text: { key: "cutOff" } };
  return [serving, hook, shuttingDown, cutOff];
}

/** A bar that says that the preStop hook has failed, and why. It tells only what the learner has found with commands. */
function failedHookBars({ life, sight }: Handover, span: Span): readonly LaneBar[] {
  const [program] = life.pod.spec.containers[0]?.lifecycle?.preStop?.exec?.command ?? [];
  const knowsOfFailure = sight.foundAt("hook").length > 0;
  const knowsProgramIsMissing = sight.foundAt("program").length > 0;
  if (program === undefined || !knowsOfFailure) return [];
  const key = knowsProgramIsMissing ? "notFound" : "hookFailed";
  return [{ ...span, tone: "bad", isHollow: true, text: { key, value: program } }];
}

/** The period to shade red: from the first lost request or the exit, until no more requests reach the Pod. */
function lossSpansOf({ ownLosses: [firstLoss], routing }: Handover, { exitAt }: ShutdownTimes): readonly Span[] {
  if (firstLoss === undefined) return [];
  // Keep-alive connections can outlast kube-proxy's rules, and `keptUntil` is when both have ended.
  return [{ from: Math.min(firstLoss.at, exitAt), to: Math.max(firstLoss.at, routing.keptUntil) }];
}
