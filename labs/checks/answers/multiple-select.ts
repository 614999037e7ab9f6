import type { Evaluator, Evidence, Judgement } from "../../model/lab.ts";
import {
  type AnswerCheckOptions,
  answerTo,
  checkIdOf,
  failureWith,
  idsIn,
  unansweredFailure,
  predictionOf,
  answerExcerpt,
} from "../../model/answer.ts";
import { judgeCell } from "./cell.ts";
import { judgeCells } from "./judge-cells.ts";
import { phrase } from "../../model/phrase.ts";

interface ManyQuestion extends AnswerCheckOptions {
  /** The belief behind choosing an option that is wrong, or behind leaving out one that is right. Its message is `check/option`. */
  readonly misconceptions?: Readonly<Record<string, string>>;
}

/**
 * Checks a multiple-select prediction against the list `truth[id]`. Partial credit counts only options that were chosen
 * or should have been.
 */
export function predictsMany(question: ManyQuestion): Evaluator {
  return { kind: "table", judge: (evidence) => judgeMany(question, evidence) };
}

function judgeMany(question: ManyQuestion, evidence: Evidence): Judgement {
  const { options } = predictionOf(evidence, question.id, "many");
  const right = idsIn(evidence.truth[question.id]) ?? [];
  const answer = answerTo(evidence, question.id);
  const unanswered = unansweredFailure(answer, right.join(", "));
  if (unanswered !== undefined) return unanswered;
  const chosen = idsIn(answer);
  if (chosen === undefined || chosen.some((id) => !options.includes(id))) {
    return failureWith("unreadable", { form: phrase("form-list", { options }), answered: answerExcerpt(answer) });
  }
  const cells = options
    .filter((id) => chosen.includes(id) || right.includes(id))
    .map((id) => {
      const answered = chosen.includes(id) ? "yes" : "no";
      const misconception = question.misconceptions?.[id];
      return judgeCell(checkIdOf(question), {
        id,
        question: { kind: "choice", options: ["yes", "no"] },
        answer: answered,
        truth: right.includes(id) ? "yes" : "no",
        tolerance: 0,
        beliefs: misconception === undefined ? [] : [{ id, answer: answered, misconception }],
      });
    });
  return judgeCells(checkIdOf(question), question.id, cells);
}
