import { describeFailure } from "@workbook/labs";
import { messageOf } from "../../../workbench/findings/findings.ts";
import type { Reaction, Scene } from "../result/reaction.ts";

/** The sentence while a question is the current step. Undefined where something else matters more. */
export function reactToAnswer({ card, state, position: { current, isRuleBroken } }: Scene): Reaction | undefined {
  const { result, error, grading } = state;
  if (current?.question === undefined || isRuleBroken || error !== undefined) return undefined;
  if (result?.submission.answers[current.question.id] === undefined) return { tone: "plain" };
  if (grading !== undefined && grading.action !== result.action) return undefined;
  const findings = result.report.findings.filter(({ id }) => current.checks.includes(id));
  const wrong = findings.find(({ passed }) => !passed);
  if (wrong === undefined) return { tone: "good", praise: findings.map((one) => messageOf(card, one).message).at(-1) };
  return { tone: "wait", text: describeFailure(card.words, wrong, card.phrases), next: messageOf(card, wrong).message };
}
