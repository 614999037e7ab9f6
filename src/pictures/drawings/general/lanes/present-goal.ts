// A task about a rollout under load has four goals, which are reached in order, so that a learner sees one kind of harm at a time.
import type { PresentGoal } from "../../contract.ts";
import type { RolloutColumn, RolloutPicture } from "./model.ts";

export type RolloutGoal = "ready" | "requests" | "shutdown" | "deadline";

export const rolloutGoal: PresentGoal<RolloutPicture, RolloutGoal> = { find, reduce };

/** Undefined if the whole rollout is drawn, because its task sets no deadline or sends no requests. */
function find({ columns, endpoints, lost, withinSeconds }: RolloutPicture): RolloutGoal | undefined {
  if (withinSeconds === undefined || columns.every(({ lostShare }) => lostShare === undefined)) return undefined;
  if (columns.some(({ ready }) => ready < endpoints)) return "ready";
  if (lost > 0) return "requests";
  return columns.some(({ pods }) => pods.some(({ isKilled }) => isKilled)) ? "shutdown" : "deadline";
}

/** Leaves out the requests and the kills, unless the goal is about them. */
function reduce(rollout: RolloutPicture, goal: RolloutGoal): RolloutPicture {
  const reduceColumn = (column: RolloutColumn): RolloutColumn => ({
    ...column,
    lostShare: goal === "requests" ? column.lostShare : undefined,
    pods: column.pods
      .map(({ state, isLosing, isKilled }) => ({
        state,
        isLosing: isLosing && goal === "requests",
        isKilled: isKilled && goal === "shutdown",
      }))
      .filter(({ state, isLosing, isKilled }) => state !== "deleted" || isLosing || isKilled),
  });
  return {
    ...rollout,
    columns: rollout.columns.map(reduceColumn),
    doneAt: goal === "deadline" ? rollout.doneAt : undefined,
  };
}
