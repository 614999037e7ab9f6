// Which gaps in the simulation a reply mentions.
import type { NotSimulated } from "@workbook/engine";
import { literalGap } from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { CommandSummary } from "../../../runtime/protocol/command-summary.ts";
import { gapsIn } from "../../../workbench/findings/findings.ts";
import type { Result } from "./state.ts";
import { isSame } from "./submission.ts";
import { loopText } from "../text/loop.ts";

/** A gap in the simulation that the latest action has met. One from an earlier command stays in every later grade. */
export function findNewGap(card: BenchCard, { action, report }: Result): NotSimulated | undefined {
  const gaps = gapsIn(card, report);
  if (!card.takesCommands) return gaps[0];
  return gaps.findLast((gap) => action.before?.notSimulated?.some((known) => isSame(known, gap)) !== true);
}

export function noteEarlierGap(
  card: BenchCard,
  result: Result,
  commands: readonly CommandSummary[],
): readonly string[] {
  if (findNewGap(card, result) !== undefined) return [];
  const gap = gapsIn(card, result.report).findLast(({ command }) => {
    const lines = commands.filter(({ line }) => line.includes(command));
    return lines.length === 0 || lines.some(({ effect }) => effect !== "looked");
  });
  return gap === undefined ? [] : [loopText.earlierGap({ command: literalGap(gap).command })];
}
