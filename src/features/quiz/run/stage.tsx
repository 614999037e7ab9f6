import { type ComponentProps, type ReactNode, Suspense } from "react";
import type { Shown } from "../../../runtime/protocol/quiz-run.ts";
import { quizText } from "../text/quiz.ts";
import { Playback } from "./playback.tsx";
import { Scene } from "./scene.tsx";

interface Props extends Pick<ComponentProps<typeof Playback>, "cluster" | "decision" | "startsAtEnd"> {
  readonly situation: Shown;
  /** What the answer has set off. */
  readonly run: Shown | undefined;
}

/** The side of a question that has its situation. The run continues in the same terminal. */
export function Stage({ situation, run, ...playing }: Props): ReactNode {
  const isEmpty = situation.drawing === undefined && situation.transcript.length === 0;
  const before = isEmpty ? <p className="quiz-curtain">{quizText.runsHere()}</p> : <Scene shown={situation} />;
  if (run === undefined) return before;
  // A run that plays changes the cluster, so the drawing of the situation would contradict it.
  const keepsDrawing = run.drawing === undefined && playing.startsAtEnd === true;
  return (
    <Suspense fallback={before}>
      {keepsDrawing ? <Scene shown={{ ...situation, transcript: [] }} /> : null}
      <Playback shown={run} earlier={situation.transcript} {...playing} />
    </Suspense>
  );
}
