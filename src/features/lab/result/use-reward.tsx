import { BOOK_PROJECT } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { LazyReward } from "../../project/stage/lazy-project.tsx";
import type { LearnerAction } from "../model/grade/state.ts";
import type { RunningLab } from "../state/use-loop.ts";

/**
 * Returns the reward for solving a stage, which is one lab of the book's project, and a function that closes it. The
 * reward is a view of the learner's running shop, which replaces the picture until they go back to work. At other times
 * it is null.
 */
export function useReward({
  card,
  session,
  attempt,
  state,
  checked,
}: RunningLab): readonly [ReactNode, close: () => void] {
  // Each of the learner's actions that solves the stage earns the reward once, so closing it notes that action.
  const [rewardedAction, setRewardedAction] = useState<LearnerAction>();
  const latestAction = state.result?.action;
  const isEarned = checked.isSolved && latestAction !== undefined && latestAction !== rewardedAction;
  const close = (): void => {
    if (isEarned) setRewardedAction(latestAction);
  };
  if (card.stage?.project !== BOOK_PROJECT || !isEarned) return [null, close];
  // A learner who has gone on working is not interrupted. React renders again at once, and the reward is then closed
  // for good, even if they undo that work.
  const hasGoneOnWorking = state.isEdited || state.isClusterChangedByHand;
  if (hasGoneOnWorking) close();
  const backToFiles = (): void => {
    close();
    const applyButton = `[data-bench="${card.id}"] .wb-apply`;
    requestAnimationFrame(() => document.querySelector<HTMLElement>(applyButton)?.focus());
  };
  const isFromLink = attempt.stageWork?.isFromLink === true;
  const reward = <LazyReward stage={card.stage} session={session} isFromLink={isFromLink} onClose={backToFiles} />;
  return [reward, close];
}
