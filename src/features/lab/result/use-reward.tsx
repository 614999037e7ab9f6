import { BOOK_PROJECT } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { LazyReward } from "../../project/stage/lazy-project.tsx";
import type { Action } from "../model/state.ts";
import type { RunningLab } from "../state/use-loop.ts";

/** The learner's shop, from the grade that solves its stage until they go back to work. Otherwise it is null. */
export function useReward({ card, session, state, checked }: RunningLab): readonly [ReactNode, close: () => void] {
  const [closedAfter, setClosedAfter] = useState<Action>();
  const action = state.result?.action;
  const isEarned = checked.isSolved && action !== undefined && action !== closedAfter;
  const close = (): void => (isEarned ? setClosedAfter(action) : undefined);
  if (card.stage?.project !== BOOK_PROJECT || !isEarned) return [null, close];
  // Work that went on during the grade is not interrupted, now or when an edit is undone.
  if (state.isEdited || state.hasOwnChanges) close();
  const backToFiles = (): void => {
    close();
    requestAnimationFrame(() => document.querySelector<HTMLElement>(`[data-bench="${card.id}"] .wb-apply`)?.focus());
  };
  const reward = <LazyReward stage={card.stage} session={session} onClose={backToFiles} />;
  return [reward, close];
}
