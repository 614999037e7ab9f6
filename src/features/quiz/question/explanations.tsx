import type { ItemWords, MisconceptionWords } from "@workbook/labs";
import type { ReactNode } from "react";
import { quizText } from "../text/quiz.ts";
import { gap, separator } from "../../../text/join.ts";
import { Inline } from "../../../ui/prose.tsx";

interface Props {
  readonly ids: readonly string[];
  readonly words: ItemWords;
}

/** The general explanation of a wrong answer would only repeat that of the right one. */
export function Explanations({ ids, words }: Props): ReactNode {
  return ids
    .filter((id) => id !== "wrong" || !ids.includes("right"))
    .flatMap((id) => words.explanations[id] ?? [])
    .map((text) => (
      <p key={text} className="quiz-why">
        <Inline text={text} />
      </p>
    ));
}

interface BackgroundProps {
  readonly belief?: MisconceptionWords | undefined;
  readonly source: string | undefined;
}

/** The misconception behind a wrong answer, and the source of the right one. */
export function Background({ belief, source }: BackgroundProps): ReactNode {
  return (
    <>
      {belief === undefined ? null : (
        <details className="quiz-aside">
          <summary>{quizText.belief()}</summary>
          <q>
            <Inline text={belief.belief} />
          </q>
          {gap() + quizText.inFact() + gap()}
          <Inline text={belief.truth} />
        </details>
      )}
      {source === undefined ? null : (
        <p className="quiz-aside">
          {quizText.source() + separator("colon")}
          <Inline text={source} />
        </p>
      )}
    </>
  );
}
