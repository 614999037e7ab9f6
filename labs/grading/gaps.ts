import { type NotSimulated, notSimulatedSince, type World } from "@workbook/engine";
import { simplestOf } from "./draw.ts";
import { shortenToLine } from "./notes.ts";
import { outcomeOf, type OutcomeCache } from "./outcome.ts";
import { isQuestion } from "./questions.ts";
import type { ScheduleContext } from "./schedule.ts";
import { killIdleProcesses, stage, starterOf } from "./stage.ts";

const GAPS_MAX = 10;

/** Returns the unsimulated features that a submission used, except those that the untouched lab uses too. */
export function gapsOf(context: ScheduleContext, start: World, outcomes: OutcomeCache): readonly NotSimulated[] {
  const encountered = [
    ...notSimulatedSince(start, context.before),
    ...[...outcomes.values()].flatMap((outcome) => outcome.notSimulated),
  ].filter((gap) => !(context.lab.id.startsWith("incident/") && isQuestion(gap, context.submission.commands)));
  if (encountered.length === 0) return [];
  const baseline = baselineGaps.get(start) ?? new Set(gapsOfUntouchedLab(context, start).map(keyOf));
  baselineGaps.set(start, baseline);
  const gaps = encountered
    .filter((gap) => !baseline.has(keyOf(gap)))
    .map((gap) => ({ ...gap, command: shortenToLine(gap.command), what: shortenToLine(gap.what) }));
  return [...new Map(gaps.map((gap) => [JSON.stringify(gap), gap])).values()].slice(-GAPS_MAX);
}

const baselineGaps = new WeakMap<World, ReadonlySet<string>>();

/** Returns the gaps that the lab's setup, starter files, faults and checks run into. */
function gapsOfUntouchedLab({ lab, truth }: ScheduleContext, start: World): readonly NotSimulated[] {
  const submission = starterOf(lab);
  const { world, ran, refusal } = stage(lab, submission, start);
  const context = { lab, submission, start, before: killIdleProcesses(lab, world), truth, ran };
  const inRun = refusal === undefined ? outcomeOf(context, simplestOf(lab), new Map()).notSimulated : [];
  return [...notSimulatedSince(undefined, world), ...inRun];
}

/** `command` is left out because it may be a Pod's generated name, but only it tells unknown images apart. */
function keyOf({ command, what }: NotSimulated): string {
  return command.startsWith("image: ") ? command : what;
}
