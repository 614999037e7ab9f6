// Chooses when a reply says "not simulated". A gap is a command or a field that the learner has used and that the
// simulation does not model, so the grade may differ from what a real cluster would do.
import type { NotSimulated } from "@workbook/engine";
import { literalGap } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { CommandSummary } from "../../../../runtime/protocol/command-summary.ts";
import { gapsIn } from "../../../../workbench/findings/findings.ts";
import type { Result } from "./state.ts";
import { isSame } from "./submission.ts";
import { loopText } from "../../text/loop.ts";

/** Returns a gap that the learner's latest action has met. */
export function findNewGap(card: BenchCard, { action, report }: Result): NotSimulated | undefined {
  const gaps = gapsIn(card, report);
  // Files are applied as a whole each time, so all of their gaps are new, and the first will do.
  if (!card.takesCommands) return gaps[0];
  // A grade runs all commands again, so it also lists the gaps of earlier commands, before the newer ones.
  const earlierGaps = action.reportBefore?.notSimulated ?? [];
  const isNew = (gap: NotSimulated): boolean => !earlierGaps.some((earlier) => isSame(earlier, gap));
  return gaps.findLast(isNew);
}

/**
 * Returns a sentence that recalls the latest earlier gap that may have affected the grade. The list is empty if there
 * is none, or if the page has a new gap to explain.
 */
export function noteEarlierGap(
  card: BenchCard,
  result: Result,
  commands: readonly CommandSummary[],
): readonly string[] {
  if (findNewGap(card, result) !== undefined) return [];
  const gap = gapsIn(card, result.report).findLast((one) => mayAffectGrade(one, commands));
  if (gap === undefined) return [];
  const escaped = literalGap(gap);
  return [loopText.earlierGap({ command: escaped.command })];
}

/** A gap is harmless only if it is known to come from commands that did nothing but read. */
function mayAffectGrade(gap: NotSimulated, commands: readonly CommandSummary[]): boolean {
  const sources = commands.filter(({ line }) => line.includes(gap.command));
  const isSourceUnknown = sources.length === 0;
  return isSourceUnknown || sources.some(({ effect }) => effect !== "looked");
}
