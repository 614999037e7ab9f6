import type { ReactNode } from "react";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import type { RunningLab } from "../state/use-loop.ts";
import { findExperiment } from "../reply/find-experiment.ts";
import { findSubjectFile, SubjectFile } from "./subject.tsx";

const LazyExperiment = lazyComponent(async () => (await import("../../../workbench/watch/experiment.tsx")).Experiment);

/**
 * Chooses the picture that goes with a lab's question: an experiment (a run of the simulation
 * that shows the true answer), or the file that the question is about. Returns null if the cluster is shown instead.
 * A learner who has switched on the cluster's clock and views (`hasTools`) keeps it, except for an experiment.
 */
export function findQuestionPicture(lab: RunningLab, { hasTools }: { readonly hasTools: boolean }): ReactNode {
  const picture = findExperimentPicture(lab) ?? (hasTools ? null : findFile(lab));
  return picture && <div className="lab-question-picture">{picture}</div>;
}

function findExperimentPicture(lab: RunningLab): ReactNode {
  const { card, checked, attempt } = lab;
  const request = findExperiment(lab);
  // Help shows the reference answer after the last hint.
  const hasOpenedAllHints = attempt.hints >= card.words.hints.length;
  const knowsSolution = checked.isSolved || hasOpenedAllHints;
  return request === undefined ? null : <LazyExperiment card={card} request={request} knowsSolution={knowsSolution} />;
}

function findFile({ card, position }: RunningLab): ReactNode {
  const path = findSubjectFile(card, position.current);
  return path === undefined ? null : <SubjectFile key={path} card={card} path={path} />;
}
