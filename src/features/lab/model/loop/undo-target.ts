// Chooses the command that Undo takes back. That is the last one that wrote something, unless the learner has broken a
// rule of the lab, such as "keep the Service working". Then it is the command that broke the rule. A prefix is the
// first so many commands of the history.
import type { Finding, Report } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { type CommandSummary, isUndoable } from "../../../../runtime/protocol/command-summary.ts";
import type { Session } from "../../../../runtime/protocol/session.ts";
import { breaksIn } from "../steps/broken-rule.ts";
import type { ShownState } from "../evaluator/evaluator-types.ts";
import { findPosition } from "../steps/position.ts";
import type { Result } from "../grade/state.ts";

/** Returns the command that Undo would take back now. It is called after every change of the state. */
export type FindUndoTarget = (state: ShownState, commands: readonly CommandSummary[]) => CommandSummary | undefined;

/** The grade of the learner's first commands. */
interface GradedPrefix {
  readonly lines: readonly string[];
  readonly report: Report;
}

/**
 * Creates that function for one running lab. Each command is graded, so the grades so far usually tell which one broke
 * a rule. After a reload they do not. The history is then bisected with further grades, and `onChange` is called after
 * each.
 */
export function createUndoTarget(card: BenchCard, evaluate: Session["evaluate"], onChange: () => void): FindUndoTarget {
  let prefixes: readonly GradedPrefix[] = [];
  let latestResult: Result | undefined;
  /** The failed check of the rule that `latestResult` breaks. */
  let brokenRule: Finding | undefined;
  /** The length of the prefix whose grade was requested last. */
  let requestedLength: number | undefined;

  function onNewResult(result: Result): void {
    const { commands } = result.submission;
    // After an Undo, some of the graded prefixes are no longer part of the history.
    const stillValid = prefixes.filter(({ lines }) => isShorterPrefix(lines, commands));
    prefixes = [...stillValid, { lines: commands, report: result.report }];
    const { isRuleBroken, failure } = findPosition(card, result, { chosen: undefined, skipped: [] });
    brokenRule = isRuleBroken ? failure : undefined;
    latestResult = result;
    requestedLength = undefined;
  }

  async function gradePrefix(result: Result, length: number): Promise<void> {
    if (requestedLength === length) return;
    requestedLength = length;
    const lines = result.submission.commands.slice(0, length);
    const outcome = await evaluate({ submission: { ...result.submission, commands: lines } });
    if (outcome.kind !== "evaluated" || latestResult !== result) return;
    prefixes = [...prefixes, { lines, report: outcome.final }];
    onChange();
  }

  /** Halves the suspects by grading the commands before the middle one. */
  function narrowDown(result: Result, suspects: readonly CommandSummary[]): void {
    const middle = suspects.length > 1 ? suspects[Math.floor(suspects.length / 2)] : undefined;
    if (middle !== undefined) void gradePrefix(result, middle.index);
  }

  return ({ result, grading }, commands) => {
    if (!card.takesCommands) return undefined;
    if (result !== undefined && result !== latestResult) onNewResult(result);
    if (result === undefined || brokenRule === undefined) return commands.findLast(isUndoable);
    const suspects = listSuspects(commands, prefixes, brokenRule);
    // A request to the worker would cancel a grade that is under way.
    if (grading === undefined) narrowDown(result, suspects);
    return chooseSuspect(suspects) ?? commands.findLast(isUndoable);
  };
}

/** The last suspect that wrote something. A rule can also forbid reading, so a command that only reads comes next. */
function chooseSuspect(suspects: readonly CommandSummary[]): CommandSummary | undefined {
  const isSaveInEditor = ({ effect }: CommandSummary): boolean => effect === "edited";
  return suspects.findLast(isUndoable) ?? suspects.findLast((command) => !isSaveInEditor(command));
}

/** The commands between the longest prefix that is known to keep the rule and the next graded one, which breaks it. */
function listSuspects(
  commands: readonly CommandSummary[],
  prefixes: readonly GradedPrefix[],
  rule: Finding,
): readonly CommandSummary[] {
  const lengthsOf = (some: readonly GradedPrefix[]): readonly number[] => some.map(({ lines }) => lines.length);
  // `Math.max()` of nothing is -Infinity. So if no prefix keeps the rule, the suspects begin with the first command.
  const keptLength = Math.max(...lengthsOf(prefixes.filter(({ report }) => !breaksIn(report, rule))));
  const brokenLength = Math.min(...lengthsOf(prefixes).filter((length) => length > keptLength));
  return commands.filter(({ index }) => index >= keptLength && index < brokenLength);
}

function isShorterPrefix(lines: readonly string[], whole: readonly string[]): boolean {
  return lines.length < whole.length && lines.every((line, index) => line === whole[index]);
}
