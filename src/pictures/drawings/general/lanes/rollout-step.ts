// A task about a rollout under load has four aims, which are reached in order. Until all are, the chart draws only the
// first that is missed, so that a learner sees one kind of harm at a time.
import type { RolloutColumn, RolloutPicture } from "./model.ts";

export type RolloutStep = "ready" | "requests" | "shutdown" | "deadline";

/** Undefined if the whole rollout is drawn, because its task sets no deadline or sends no requests. */
export function stepOf({ columns, endpoints, lost, withinSeconds }: RolloutPicture): RolloutStep | undefined {
  if (withinSeconds === undefined || columns.every(({ lostShare }) => lostShare === undefined)) return undefined;
  if (columns.some(({ ready }) => ready < endpoints)) return "ready";
  if (lost > 0) return "requests";
  return columns.some(({ pods }) => pods.some(({ isKilled }) => isKilled)) ? "shutdown" : "deadline";
}

/** Leaves out the requests and the kills, unless the step is about them. */
export function reducedTo(step: RolloutStep, rollout: RolloutPicture): RolloutPicture {
  const reduce = (column: RolloutColumn): RolloutColumn => ({
    ...column,
    lostShare: step === "requests" ? column.lostShare : undefined,
    pods: column.pods
      .map(({ state, isLosing, isKilled }) => ({
        state,
        isLosing: isLosing && step === "requests",
        isKilled: isKilled && step === "shutdown",
      }))
      .filter(({ state, isLosing, isKilled }) => state !== "deleted" || isLosing || isKilled),
  });
  return { ...rollout, columns: rollout.columns.map(reduce), doneAt: step === "deadline" ? rollout.doneAt : undefined };
}
