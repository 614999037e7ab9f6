import type { Evaluator, Evidence, Judgement } from "../../model/lab.ts";
import {
  acceptedValues,
  type AnswerCheckOptions,
  answerTo,
  checkIdOf,
  failureWith,
  misconceptionOf,
  unansweredFailure,
  answerExcerpt,
} from "../../model/answer.ts";
import { EITHER } from "../../model/prediction.ts";
import { plainText } from "../../model/plain-text.ts";
import { phrase } from "../../model/phrase.ts";

/** Wrong answers that a known misconception leads to. */
export interface TextBelief {
  /** The second half of the message's name. */
  readonly id: string;
  readonly answers: readonly string[];
  readonly misconception?: string;
}

interface TextQuestion extends AnswerCheckOptions {
  /** Correct answers in addition to `truth[id]`. */
  readonly accepted?: readonly string[];
  readonly beliefs?: readonly TextBelief[];
}

/** Checks a short text against `truth[id]` and `accepted`, ignoring case, quotes and extra spaces. */
export function predictsText(question: TextQuestion): Evaluator {
  return { kind: "text", judge: (evidence) => judgeText(question, evidence) };
}

function judgeText(question: TextQuestion, evidence: Evidence): Judgement {
  const { id, beliefs = [] } = question;
  const truths = acceptedValues(evidence.truth[id]).map(String);
  const expected = truths.join(EITHER) || (question.accepted?.[0] ?? "");
  const answer = answerTo(evidence, id);
  const unanswered = unansweredFailure(answer, expected);
  if (unanswered !== undefined) return unanswered;
  if (typeof answer !== "string" && typeof answer !== "number") {
    return failureWith("unreadable", { form: phrase("form-text"), answered: answerExcerpt(answer) });
  }
  const normalizedAnswer = plainText(String(answer));
  if ([...truths, ...(question.accepted ?? [])].some((text) => plainText(text) === normalizedAnswer))
    return { kind: "passed" };
  const facts = { question: id, expected, answered: answerExcerpt(answer) };
  const belief = beliefs.find((candidate) => candidate.answers.some((text) => plainText(text) === normalizedAnswer));
  const check = checkIdOf(question);
  if (belief === undefined) return failureWith(check, facts);
  return { ...failureWith(`${check}/${belief.id}`, facts), ...misconceptionOf(belief) };
}
