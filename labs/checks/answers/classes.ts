import type { Evaluator, Evidence, Judgement } from "../../model/lab.ts";
import { NOT_SURE } from "../../model/prediction.ts";
import {
  type AnswerCheckOptions,
  answerTo,
  checkIdOf,
  failureWith,
  isMissing,
  propertyOf,
  predictionOf,
} from "../../model/answer.ts";
import { type CellBelief, judgeCell } from "./cell.ts";
import { judgeCells } from "./judge-cells.ts";

/** A belief about one item, or about all items if `item` is `*`. */
export interface ClassBelief extends CellBelief {
  readonly item: string;
}

interface ClassQuestion extends AnswerCheckOptions {
  readonly beliefs?: readonly ClassBelief[];
}

/**
 * Checks a prediction that sorts items into classes. `truth[id][item]` is the correct class or a list of them. Each
 * item earns partial credit.
 */
export function predictsClasses(question: ClassQuestion): Evaluator {
  return { kind: "table", judge: (evidence) => judgeClasses(question, evidence) };
}

function judgeClasses(question: ClassQuestion, evidence: Evidence): Judgement {
  const { id, beliefs = [] } = question;
  const { items, classes } = predictionOf(evidence, id, "classes");
  const answer = answerTo(evidence, id);
  if (isMissing(answer)) return failureWith("unanswered", {});
  const cells = items.map((item) =>
    judgeCell(checkIdOf(question), {
      id: item,
      question: { kind: "choice", options: classes },
      answer: answer === NOT_SURE ? NOT_SURE : propertyOf(answer, item),
      truth: propertyOf(evidence.truth[id], item),
      tolerance: 0,
      beliefs: beliefs.filter((belief) => belief.item === "*" || belief.item === item),
    }),
  );
  return judgeCells(checkIdOf(question), id, cells);
}
