import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import type { ExampleTarget } from "./insert-example.ts";
import { levelFrameText } from "../text/level-frame.ts";

// An ordinary lab has the same screen, and must not load it.
const LevelExample = lazyComponent(async () => (await import("./level-example.tsx")).LevelExample);

interface Props {
  readonly card: BenchCard;
  readonly step: string;
  /** Absent until the level runs. */
  readonly target: ExampleTarget | undefined;
}

/**
 * The example of the last level of a series, folded until the learner asks for it. If it has one paragraph for each
 * step of the task, only that of this step is shown.
 */
export function FoldedExample({ card, step, target }: Props): ReactNode {
  const example = card.level?.example;
  if (example === undefined) return null;
  const paragraphs = example.split("\n\n");
  const steps = Object.keys(card.words.steps ?? {});
  const hasOneForEachStep = paragraphs.length === steps.length;
  const paragraph = hasOneForEachStep ? paragraphs[steps.indexOf(step)] : undefined;
  return (
    <details className="level-reminder">
      <summary>{levelFrameText.showSyntax()}</summary>
      <LevelExample text={paragraph ?? example} target={target} />
    </details>
  );
}
