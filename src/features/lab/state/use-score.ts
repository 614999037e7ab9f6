// Provides the points that a lab shows, and keeps the learner's best work so that they can return to it.
import type { Submission } from "@workbook/labs";
import { useEffect, useMemo } from "react";
import { BEST_LENGTH_MAX, canKeep, withBest } from "../../../runtime/storage/best-work.ts";
import type { BestWork } from "../../../runtime/storage/progress.ts";
import type { LabStore } from "../../../workbench/session/save-lab.ts";
import { useStoredProgress } from "../../../workbench/session/use-saved-work.ts";
import type { ManagedSession } from "../../../workbench/session/use-managed-session.ts";
import { findLimitWarning } from "../model/loop/limit-warning.ts";
import { gradedWorkOf, presentWorkOf, workToKeep } from "../model/steps/points.ts";
import { scoreText } from "../text/score.ts";
import { type BestWorkOffer, offerBest, offerSolvedStage, solvedStageWork } from "./best-work-offer.ts";
import type { RunningLab } from "./use-loop.ts";

/** The points that a lab shows, each with the work that earned them. A `BestWork` is any such pair. */
export interface LabScore {
  /** The latest finished grade. It stays while the next one runs, so that the displayed points do not flicker. */
  readonly latest: BestWork | undefined;
  /** The same grade, or undefined if the learner has changed the work since. */
  readonly present: BestWork | undefined;
  /** The best work so far, which the learner can restore. */
  readonly best: BestWorkOffer | undefined;
  /** Says that the work exceeds a limit, such as the size that can be stored. */
  readonly warning: string | undefined;
  /** Returns the work to download. If the page states points, this is exactly the work that earned them. */
  readonly work: () => Promise<Submission>;
}

/** Returns a lab's points, and stores the work whenever a grade is the best so far. */
export function useScore(lab: RunningLab, managed: ManagedSession): LabScore {
  const { card, state, attempt } = lab;
  const { scored: latestResult } = state;
  const store = managed.store.progress;
  const progress = useStoredProgress(store);
  // A stage is one lab of a project. The project keeps its own history, and applies its own limits.
  const isStage = card.stage !== undefined;
  useEffect(() => {
    const work = isStage ? undefined : workToKeep(latestResult);
    if (work !== undefined) storeIfBest(store, card, work);
  }, [store, card, latestResult, isStage]);
  const warning = useMemo(
    () => (isStage ? undefined : findWarning(gradedWorkOf(latestResult))),
    [latestResult, isStage],
  );
  const present = presentWorkOf(state) ?? solvedStageWork(lab, progress);
  const downloadsGradedWork = present !== undefined && !isStage;
  return {
    latest: gradedWorkOf(latestResult),
    present,
    best: isStage ? offerSolvedStage(lab, progress, present) : offerBest(lab, managed, progress),
    warning,
    work: downloadsGradedWork ? () => Promise.resolve(present) : attempt.work,
  };
}

function storeIfBest(store: LabStore, card: RunningLab["card"], work: BestWork): void {
  const stored = store.state().progress;
  // `withBest` returns the same object unless the work replaces the best so far.
  const isNewBest = withBest(stored, card, work) !== stored;
  if (isNewBest) store.update((progress) => withBest(progress, card, work));
}

function findWarning(work: BestWork | undefined): string | undefined {
  if (work === undefined) return undefined;
  const isTooLargeToKeep = work.passed && !canKeep(work);
  const max = BEST_LENGTH_MAX.toLocaleString("en");
  return findLimitWarning(work) ?? (isTooLargeToKeep ? scoreText.notKept({ max }) : undefined);
}
