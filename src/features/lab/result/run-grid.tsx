import { type ReactNode, use, useState } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { watchText } from "../../../workbench/text/watch.ts";
import type { Attempt } from "../use-attempt.ts";
import { ReplayContext } from "../../../workbench/watch/replay-request.ts";
import { LARGE_CELLS_MAX, RunCells } from "../../../workbench/findings/run-cells.tsx";

/** The test runs of a lab's check, if they are few enough to tell apart. A cell opens its run. */
export function RunGrid({ card, attempt }: { readonly card: BenchCard; readonly attempt: Attempt }): ReactNode {
  const { runs, state } = attempt.checking;
  const { play } = use(ReplayContext);
  const [chosen, setChosen] = useState<number>();
  const isRunning = state === "running";
  if (isRunning && chosen !== undefined) setChosen(undefined);
  const count = isRunning ? card.schedules : runs.length;
  if (card.schedules < 2 || card.schedules > LARGE_CELLS_MAX || count === 0) return null;
  const open = (schedule: number, opener: HTMLElement): void => {
    if (isRunning) return;
    setChosen(schedule);
    play({ first: { submission: attempt.checkedSubmission, schedule }, offered: [], report: attempt.report, opener });
  };
  return (
    <RunCells
      runs={runs}
      count={count}
      skipped={card.schedules - count}
      isRunning={isRunning}
      chosen={chosen}
      onChoose={setChosen}
      onOpen={open}
    >
      <small>{watchText.chooseRun()}</small>
    </RunCells>
  );
}
