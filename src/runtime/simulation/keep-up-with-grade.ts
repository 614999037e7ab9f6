import { simplestOf } from "@workbook/labs";
import { isLook } from "../protocol/command-summary.ts";
import type { LabState } from "./lab-state.ts";
import { step } from "./run.ts";
import { summaryOf } from "./summarize-commands.ts";

/** A level is judged some time after its last command. That time passes in the learner's cluster too, so both show the same moment. */
export function keepUpWithGrade(state: LabState): void {
  const { level, takesCommands, play } = state.lab;
  if (level === undefined || takesCommands !== true || state.running !== undefined || state.past !== undefined) return;
  const endedAt = endOfLastGradedCommand(state);
  if (endedAt === undefined) return;
  const judgedAt = endedAt + play.warmUpMillis + play.lengthMillis(simplestOf(state.lab));
  if (state.head.simulation.now < judgedAt) step(state, judgedAt);
}

/** A command that only looks starts no grade, unless the level draws a test run, which is drawn again after a look too. */
function endOfLastGradedCommand({ lab, head, typed }: LabState): number | undefined {
  const isAlwaysGraded = lab.level?.draws === "run";
  return typed.findLast((entry) => entry.command > 0 && (isAlwaysGraded || !isLook(summaryOf(head, entry))))?.to;
}
