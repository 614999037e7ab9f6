// Every page shows this number, so the data behind it loads only for a reader who has something to count.
// If it cannot be loaded, the number keeps its last value.
import { useEffect, useState } from "react";
import { useProgress } from "../../ui/use-progress.ts";
import { useVisitTime } from "../../ui/use-visit-time.ts";

/** How many questions and incidents are due for review. */
export function useDueCount(): number {
  const { items, sittings } = useProgress().progress;
  const now = useVisitTime();
  const [count, setCount] = useState(0);
  const hasAnswers = Object.keys({ ...items, ...sittings }).length > 0;
  useEffect(() => {
    if (!hasAnswers) return;
    import("../quiz/review/count-due.ts")
      .then(({ countDue }) => countDue({ items, sittings }, now))
      .then(setCount, () => undefined);
  }, [hasAnswers, items, sittings, now]);
  return hasAnswers ? count : 0;
}
