import type { Answer } from "@workbook/labs";
import type { ReactNode, SubmitEvent } from "react";
import { isEmptyAnswer } from "../../../ui/answers/answer.ts";
import { areQuestionsOptional, type QuestionStep } from "../model/steps/steps.ts";
import { isSame } from "../model/grade/submission.ts";
import type { RunningLab } from "../state/use-loop.ts";
import { loopText } from "../text/loop.ts";
import { labQuestionsText } from "../text/lab-questions.ts";
import {
  findCompleteAnswer,
  createDraft,
  hasOptionForNone,
  isComplete,
  isOneChoice,
  withKey,
} from "../model/steps/parts.ts";
import { keepFocus } from "./keep-focus.ts";
import { Question } from "./question.tsx";
import { canJudge } from "../reply/reply-to-answer.ts";
import { isSettled, judgeStep, type StepVerdict } from "../model/steps/verdict.ts";

interface Props {
  readonly lab: RunningLab;
  readonly step: QuestionStep;
}

/**
 * The form for the question of the current step. One button first submits the answer and then continues to the next
 * step, so that the keyboard focus stays on it.
 */
export function QuestionForm({ lab, step }: Props): ReactNode {
  const { card, attempt, goOn } = lab;
  const { question, row } = step;
  // What the form shows: what the learner has entered, or else their stored answer.
  const draft = lab.bookmark.drafts[step.id] ?? createDraft(attempt.answers, step);
  const verdict = judgeDraft(lab, step, draft);
  const canSkip = areQuestionsOptional(card);
  const mayStayWrong = canSkip && verdict.kind === "wrong";
  // An answer is settled if it is right, or can only be judged together with later answers.
  const canGoOn = isSettled(verdict) || mayStayWrong;
  const send = (value: Answer): void => {
    // A step may ask for one row of a table, but the table is stored as one answer.
    const wholeAnswer = row === undefined ? value : withKey(attempt.answers[question.id], row, value);
    lab.answer({ [question.id]: wholeAnswer });
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (canGoOn) return goOn();
    if (!isComplete(step, draft)) return;
    send(draft);
    // Without a check of its own, the answer gets no verdict to wait for.
    if (step.checks.length === 0) goOn();
  };
  // In a single-choice question, a click on an option submits it, so there is no Answer button.
  const submitsOnPick = isOneChoice(step);
  const keepAsDraft = (value: Answer): void => lab.draft(step.id, value);
  const needsSubmitButton = canGoOn || !submitsOnPick;
  return (
    <form
      ref={keepFocus}
      className="lab-question"
      data-question={step.id}
      data-verdict={verdict.kind}
      onSubmit={submit}
    >
      <Question
        card={card}
        step={step}
        value={draft}
        wrong={listWrongCells(verdict)}
        onAnswer={submitsOnPick ? send : keepAsDraft}
      />
      <div className="lab-question-buttons">
        {needsSubmitButton ? (
          <button
            type="submit"
            className="button-main"
            data-action={canGoOn ? "continue" : "answer"}
            disabled={!isComplete(step, draft)}
          >
            {canGoOn ? loopText.continue() : labelAnswer(step, draft)}
          </button>
        ) : null}
        {canSkip && !canGoOn ? (
          <button type="button" className="button-text" onClick={goOn}>
            {loopText.skip()}
          </button>
        ) : null}
      </div>
    </form>
  );
}

/** The label of the submit button, which reads "None of these" where an empty selection is a valid answer. */
function labelAnswer(step: QuestionStep, draft: Answer): string {
  const meansNone = isComplete(step, draft) && isEmptyAnswer(draft) && !hasOptionForNone(step);
  return meansNone ? labQuestionsText.noneOfThese() : loopText.answer();
}

/** The verdict on what the form shows. It is `open` unless exactly this answer has been graded. */
function judgeDraft({ card, state }: RunningLab, step: QuestionStep, draft: Answer): StepVerdict {
  const { result } = state;
  if (result === undefined || !canJudge(state)) return { kind: "open" };
  const gradedAnswer = findCompleteAnswer(result.submission.answers, step);
  return isSame(gradedAnswer, draft) ? judgeStep(card, step, result) : { kind: "open" };
}

function listWrongCells(verdict: StepVerdict): readonly string[] {
  const cells = verdict.kind === "wrong" ? verdict.findings.flatMap((finding) => finding.cells ?? []) : [];
  return cells.filter(({ isRight }) => !isRight).map(({ id }) => id);
}
