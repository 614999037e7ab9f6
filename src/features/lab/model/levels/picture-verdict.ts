import type { Verdict } from "../../../../pictures/drawings/contract.ts";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { Result } from "../grade/state.ts";
import { holdsIn } from "../steps/steps.ts";

/**
 * Tells a picture which checks have passed, so that it can tick the goals that it draws. Returns undefined if the
 * result says nothing about what is shown.
 */
export function verdictOf(
  { checks }: BenchCard,
  result: Result | undefined,
  shown: {
    /** Whether the picture is that of an earlier answer. */
    readonly isOld: boolean;
    /** Whether the answer could not run. */
    readonly isUnknown: boolean;
  },
): Verdict | undefined {
  if (result === undefined || shown.isOld || shown.isUnknown) return undefined;
  return { isSolved: result.isSolved, passed: checks.filter((id) => holdsIn(result.report, [id])) };
}
