import {
  hasIngressForwarded,
  type NotSimulated,
  notSimulatedSince,
  omissionsSince,
  type World,
} from "@workbook/engine";
import type { Check } from "../../model/lab.ts";
import type { Finding, Report } from "../../model/report.ts";
import { simplestOf } from "../draw.ts";
import { type Grading, isPrediction } from "../grading-state.ts";
import { isUnrelatedField } from "./ignored-fields.ts";
import { shortenToLine } from "./notes.ts";
import { outcomeOf } from "../outcome.ts";
import { indirectOmissions, isUnusedRead, usedOmissions } from "../questions.ts";
import type { ScheduleContext } from "../schedule.ts";
import { killIdleProcesses, stage, starterOf } from "../stage.ts";

const GAPS_MAX = 10;

/**
 * Returns the unsimulated features that a submission used. If it failed, those that cannot be the reason are left out.
 * A field among them gets a note, because nothing else tells the learner that it was ignored.
 */
export function gapsOf(
  context: ScheduleContext,
  { start, outcomes }: Grading,
  findings: readonly Finding[],
): Required<Pick<Report, "notSimulated" | "notes">> {
  const { lab, submission, before } = context;
  const isPractical = (index: number): boolean => !isPrediction(lab.checks[index]);
  const failed = findings.filter(({ passed }, index) => !passed && isPractical(index));
  if (failed.length === 0 && findings.some(({ passed }) => !passed)) return { notSimulated: [], notes: [] };
  // Each schedule is a fork, so what one that passed has met cannot affect another.
  const runs = [...outcomes.values()].filter(
    ({ decisions }) => failed.length === 0 || decisions.some((decision, index) => decision && isPractical(index)),
  );
  const checks = lab.checks.filter((check) => failed.some(({ id }) => id === check.id));
  const isIrrelevant = (gap: NotSimulated): boolean =>
    lab.traits?.isIrrelevantGap?.(gap, submission.commands) ??
    (checks.length > 0 && isUnusedRead(gap, submission.commands) && checks.every(ignoresReads));
  const recorded = [...notSimulatedSince(start, before), ...runs.flatMap((run) => run.notSimulated)];
  const omissions = failed.length === 0 ? [] : omissionsSince(start, before);
  const used = checks.some(readsOutput) ? omissions.map(({ gap }) => gap) : usedOmissions(omissions);
  const encountered = [...recorded, ...used].filter((gap) => !isIrrelevant(gap));
  const gaps = ownGaps(context, start, encountered);
  const isBehindIngress = runs.some((run) => run.failsBehindIngress) || hasIngressForwarded(before);
  const unrelated = gaps.filter(
    (gap) => failed.length > 0 && isUnrelatedField(gap, { failed, checks, isBehindIngress }),
  );
  return {
    notSimulated: gaps.filter((gap) => !unrelated.includes(gap)).slice(-GAPS_MAX),
    notes: unrelated.slice(-GAPS_MAX).map(({ command, what }) => ({ kind: "ignoredField", facts: { command, what } })),
  };
}

/** A read shows only in the output of the learner's commands and in an audit log. Code may look at either. */
function ignoresReads({ conditions, onApi }: Check): boolean {
  return conditions === undefined ? onApi !== undefined : !/commands|audit/.test(JSON.stringify(conditions));
}

function readsOutput({ conditions = [] }: Check): boolean {
  return conditions.some((condition) => /commands.*stdout/.test(JSON.stringify(condition)));
}

/** Leaves out repeated gaps, and those that the untouched lab meets too. */
function ownGaps(
  context: ScheduleContext,
  start: World,
  encountered: readonly NotSimulated[],
): readonly NotSimulated[] {
  if (encountered.length === 0) return [];
  const baseline = baselineGaps.get(start) ?? new Set(gapsOfUntouchedLab(context, start).map(keyOf));
  baselineGaps.set(start, baseline);
  const gaps = encountered
    .filter((gap) => !baseline.has(keyOf(gap)))
    .map((gap) => ({ ...gap, command: shortenToLine(gap.command), what: shortenToLine(gap.what) }));
  return [...new Map(gaps.map((gap) => [identityOf(gap), gap])).values()];
}

/** A gap is the same in every replica, and on every line of a file. */
function identityOf({ command, what }: NotSimulated): string {
  return `${command.replace(/^Pod .*/, "")}\n${what.replace(/( in \S+):\d+/, "$1")}`;
}

const baselineGaps = new WeakMap<World, ReadonlySet<string>>();

/** Returns the gaps that the lab's setup, starter files, faults and checks run into. */
function gapsOfUntouchedLab({ lab, truth }: ScheduleContext, start: World): readonly NotSimulated[] {
  const submission = starterOf(lab);
  const { world, ran, refusal } = stage(lab, submission, start);
  const context = { lab, submission, start, before: killIdleProcesses(lab, world), truth, ran };
  const inRun = refusal === undefined ? outcomeOf(context, simplestOf(lab), new Map()).notSimulated : [];
  return [...notSimulatedSince(undefined, world), ...indirectOmissions(omissionsSince(undefined, world)), ...inRun];
}

/** `command` is left out because it may be a Pod's generated name, but only it tells unknown images apart. */
function keyOf({ command, what }: NotSimulated): string {
  return command.startsWith("image: ") ? command : what;
}
