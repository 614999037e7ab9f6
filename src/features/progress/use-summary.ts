// Every page shows these numbers, so the data behind them loads only for a reader who has something to count.
// If it cannot be loaded, a number keeps its last value.
import { useLocation } from "@docusaurus/router";
import { useEffect, useState } from "react";
import { versionsOf } from "../../runtime/storage/progress.ts";
import { useProgress } from "../../ui/use-progress.ts";

/** How many questions and incidents are due for review. */
export function useDueCount(): number {
  const { items, sittings } = useProgress().progress;
  const [count, setCount] = useState(0);
  const hasAnswers = Object.keys({ ...items, ...sittings }).length > 0;
  useEffect(() => {
    if (!hasAnswers) return;
    import("../quiz/review/count-due.ts")
      .then(({ countDue }) => countDue({ items, sittings }))
      .then(setCount, () => undefined);
  }, [hasAnswers, items, sittings]);
  return hasAnswers ? count : 0;
}

/** How much of the part that the learner is in is done, from 0 to 1. */
export function useSolvedShare(): number {
  const { progress } = useProgress();
  const { pathname } = useLocation();
  const [share, setShare] = useState(0);
  const hasResults =
    Object.values(progress.labs).some((lab) => versionsOf(lab).some(({ passed }) => passed)) ||
    Object.keys(progress.items).length > 0;
  useEffect(() => {
    if (!hasResults) return;
    import("./counts.ts")
      .then(({ shareOfPartAt }) => shareOfPartAt(progress, pathname))
      .then(setShare, () => undefined);
  }, [hasResults, pathname, progress]);
  return hasResults ? share : 0;
}
