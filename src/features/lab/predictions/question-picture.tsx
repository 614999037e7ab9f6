import type { ReactNode } from "react";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import type { RunningLab } from "../loop/use-loop.ts";
import { findExperiment } from "./answering-run.ts";

const LazyExperiment = lazyComponent(async () => (await import("../../../workbench/watch/experiment.tsx")).Experiment);

/** What takes the place of the lab's picture because of a question. Null if nothing does. */
export function findQuestionPicture(lab: RunningLab): ReactNode {
  const { card, checked, attempt } = lab;
  const request = findExperiment(lab);
  if (request === undefined) return null;
  const knowsSolution = checked.isSolved || attempt.hints >= card.words.hints.length;
  return (
    <div className="lab-question-picture">
      <LazyExperiment card={card} request={request} knowsSolution={knowsSolution} />
    </div>
  );
}
