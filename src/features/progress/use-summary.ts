// Every page shows these numbers, so the data behind them loads only for a reader who has something to count.
// If it cannot be loaded, a number keeps its last value.
import { useEffect, useState } from "react";
import { versionsOf } from "../../runtime/storage/progress.ts";
import { useProgress } from "../../ui/use-progress.ts";

/** How many questions and incidents are due for review. */
export function useDueCount(): number {
  const { items } = useProgress().progress;
  const [count, setCount] = useState(0);
  const hasAnswers = Object.keys(items).length > 0;
  useEffect(() => {
    if (!hasAnswers) return;
    import("../quiz/review/count-due.ts").then(({ countDue }) => countDue(items)).then(setCount, () => undefined);
  }, [hasAnswers, items]);
  return hasAnswers ? count : 0;
}

/** The share of the core path's labs that is solved, from 0 to 1. */
export function useSolvedShare(): number {
  const { progress } = useProgress();
  const [share, setShare] = useState(0);
  const hasSolved = Object.values(progress.labs).some((lab) => versionsOf(lab).some(({ passed }) => passed));
  useEffect(() => {
    if (!hasSolved) return;
    import("../../ui/contents/course.ts")
      .then(({ coreLabs, solvedLessons }) => solvedLessons(progress, coreLabs))
      .then(
        ({ solved, of }) => setShare(solved / of),
        () => undefined,
      );
  }, [hasSolved, progress]);
  return hasSolved ? share : 0;
}
