// Says what is still not so after a wrong answer, without giving the repair away.
import { explain } from "../../format/explain-failure.ts";
import type { ConditionSpec } from "../../format/spec.ts";
import type { Fact } from "../../model/phrase.ts";

export interface Shortfall {
  /** What an unmet condition found, in the grader's common phrases. */
  readonly found: Fact;
}

/** These say only that an expression is false. */
const VAGUE_PHRASES = ["not-true", "is-different", "nothing"];

/** The wanted value is left out. */
export function unmetCondition(
  { equals: _equals, image: _image, ...condition }: ConditionSpec,
  observed: Fact,
): Shortfall | undefined {
  const found = explain(condition, observed);
  const isClear = phraseOf(found) !== undefined && !VAGUE_PHRASES.some((vague) => vague === phraseOf(observed));
  return isClear && condition.phrase === undefined ? { found } : undefined;
}

function phraseOf(fact: Fact): string | undefined {
  return typeof fact === "object" && "phrase" in fact ? fact.phrase : undefined;
}
