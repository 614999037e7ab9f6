import type { Prediction } from "@workbook/labs";
import { type ReactNode, type SubmitEvent, useState } from "react";
import { isRepair } from "../loop/is-solved.ts";
import type { RunningLab } from "../loop/use-loop.ts";
import { loopText } from "../text/loop.ts";
import { PredictionQuestion } from "./prediction-question.tsx";

interface Props {
  readonly lab: RunningLab;
  readonly question: Prediction;
}

/** The fields of the current step's question. */
export function QuestionStep({ lab, question }: Props): ReactNode {
  const given = lab.attempt.answers[question.id];
  const [draft, setDraft] = useState(given ?? (question.kind === "order" ? question.steps : undefined));
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (draft !== undefined) lab.answer(question.id, draft);
  };
  return (
    <form onSubmit={submit}>
      <PredictionQuestion card={lab.card} prediction={question} value={draft} isLocked={false} onAnswer={setDraft} />
      <button type="submit" className="button-main">
        {loopText.answer()}
      </button>{" "}
      {given === undefined && !isRepair(lab.card) ? null : (
        <button type="button" onClick={lab.goOn}>
          {given === undefined ? loopText.skip() : loopText.continue()}
        </button>
      )}
    </form>
  );
}
