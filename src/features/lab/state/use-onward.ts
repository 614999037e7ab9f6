import { useState } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { hasSolved } from "../../../ui/contents/series.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { findOnward, type Onward } from "../model/levels/onward.ts";

/**
 * Finds where the learner goes after winning this level, from their stored progress. A level that is already solved
 * when the caller mounts is being played again (`isReplay`).
 */
export function useOnward({ id, level }: BenchCard): Onward {
  const { progress } = useProgress();
  const [isReplay] = useState(() => hasSolved(progress, id));
  return findOnward(level, { won: id, isReplay, hasSolved: (other) => hasSolved(progress, other) });
}
