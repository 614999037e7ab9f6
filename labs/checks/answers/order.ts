import type { Evaluator, Evidence, Judgement } from "../../model/lab.ts";
import {
  type AnswerCheckOptions,
  answerTo,
  checkIdOf,
  failureWith,
  misconceptionOf,
  idsIn,
  unansweredFailure,
  predictionOf,
  answerExcerpt,
} from "../../model/answer.ts";
import { phrase } from "../../model/phrase.ts";
import type { OrderedPair } from "../../model/prediction.ts";

/** A misconception that a learner shows by reversing `pair`. */
export interface OrderBelief {
  /** The second half of the message's name. */
  readonly id: string;
  readonly pair: OrderedPair;
  readonly misconception?: string;
}

interface OrderQuestion extends AnswerCheckOptions {
  /** Every order that satisfies these pairs is right. A function derives the pairs from the run. */
  readonly before: readonly OrderedPair[] | ((evidence: Evidence) => readonly OrderedPair[]);
  readonly beliefs?: readonly OrderBelief[];
}

/**
 * Checks a predicted order of steps against a partial order, with partial credit for each pair. The facts `first` and
 * `second` name a violated pair.
 * Throws if the order that the engine produced, `truth[id]`, violates a pair, because then the lab is wrong.
 */
export function predictsOrder(question: OrderQuestion): Evaluator {
  return { kind: "order", judge: (evidence) => judgeOrder(question, evidence) };
}

function judgeOrder(question: OrderQuestion, evidence: Evidence): Judgement {
  const { steps } = predictionOf(evidence, question.id, "order");
  const before = typeof question.before === "function" ? question.before(evidence) : question.before;
  const actualOrder = idsIn(evidence.truth[question.id]);
  const contradicted = actualOrder === undefined ? undefined : violatedPairs(actualOrder, before)[0];
  if (contradicted !== undefined) {
    throw new Error(`${evidence.lab.id}/${question.id}: the engine broke "${contradicted.join(" before ")}"`);
  }
  const answer = answerTo(evidence, question.id);
  const unanswered = unansweredFailure(answer, (actualOrder ?? linearOrder(steps, before)).join(", "));
  if (unanswered !== undefined) return unanswered;
  const predicted = idsIn(answer) ?? [];
  if (predicted.length !== steps.length || !steps.every((step) => predicted.includes(step))) {
    return failureWith("unreadable", { form: phrase("form-order", { steps }), answered: answerExcerpt(answer) });
  }
  return judgePairs(question, predicted, before);
}

function judgePairs(question: OrderQuestion, predicted: readonly string[], before: readonly OrderedPair[]): Judgement {
  const violated = violatedPairs(predicted, before);
  const [first] = violated;
  if (first === undefined) return { kind: "passed" };
  const isViolated = ({ pair }: OrderBelief): boolean => predicted.indexOf(pair[0]) > predicted.indexOf(pair[1]);
  const belief = (question.beliefs ?? []).find(isViolated);
  const pair = belief?.pair ?? first;
  const check = checkIdOf(question);
  return {
    kind: "failed",
    reason: belief === undefined ? check : `${check}/${belief.id}`,
    facts: { question: question.id, first: pair[0], second: pair[1] },
    earnedPercent: Math.floor(((before.length - violated.length) * 100) / before.length),
    ...misconceptionOf(belief),
  };
}

function violatedPairs(order: readonly string[], before: readonly OrderedPair[]): readonly OrderedPair[] {
  return before.filter(
    ([first, second]) =>
      order.includes(first) && order.includes(second) && order.indexOf(first) > order.indexOf(second),
  );
}

/** Sorts the steps topologically. Returns them unchanged if the pairs form a cycle. */
export function linearOrder(steps: readonly string[], before: readonly OrderedPair[]): readonly string[] {
  const remaining = [...steps];
  const sorted: string[] = [];
  while (remaining.length > 0) {
    const next = remaining.findIndex((step) =>
      before.every(([first, second]) => second !== step || sorted.includes(first) || !steps.includes(first)),
    );
    if (next < 0) return steps;
    sorted.push(...remaining.splice(next, 1));
  }
  return sorted;
}

/** Returns the pairs that put each step before the next. */
export function inOrder(...steps: readonly string[]): readonly OrderedPair[] {
  return steps.slice(1).map((step, index) => [steps[index] ?? "", step]);
}
