// `reads` in `lab.yaml`: what the learner must look at. The goals and the picture's facts are both decided here.
import { type LineSpan, worldAtStep } from "@workbook/engine";
import { evaluateCondition } from "../checks/goals.ts";
import type { Lab } from "../model/lab.ts";
import type { LabPicture } from "../model/lab-picture.ts";
import type { CheckSpec, LabSpec, ReadSpec } from "./spec.ts";
import { conditionOf } from "./conditions.ts";
import { omitUndefined } from "./omit-undefined.ts";
import { patternOf } from "./pattern.ts";
import { listAnswers, type SourceAnswer, wildcardPattern } from "./read-sources.ts";

/** Each test of `while` runs the line again, so only so many of a line's latest answers get one. */
const MOMENTS_MAX = 5;

export function readFinderOf(reads: NonNullable<LabSpec["reads"]>): NonNullable<Lab["findReads"]> {
  const finders = Object.entries(reads).map(([id, ways]) => ({ id, tests: [ways].flat().map(testOf) }));
  return (line) => finders.filter(({ tests }) => tests.some((test) => test(line))).map(({ id }) => id);
}

function testOf(spec: ReadSpec): (line: LineSpan) => boolean {
  const owners = [spec.of ?? "*"].flat().map(wildcardPattern);
  const content = patternOf(spec.matches ?? "");
  const fits = ({ owner, text }: SourceAnswer): boolean => owners.some((one) => one.test(owner)) && content.test(text);
  const wasTrue = spec.while === undefined ? () => true : momentTestOf(spec.while);
  return (line) => {
    const answers = [spec.from].flat().flatMap((source) => listAnswers(source, line).filter(fits));
    const moments = new Map(answers.map(({ moment }) => [moment.step, moment]));
    return [...moments.values()].slice(-MOMENTS_MAX).some((moment) => wasTrue(line, moment));
  };
}

type ReadMoment = SourceAnswer["moment"];

/** A node runs a whole line in one step, which may change what it has read. So the world on either side of the step counts. */
function momentTestOf(spec: NonNullable<ReadSpec["while"]>): (line: LineSpan, moment: ReadMoment) => boolean {
  const condition = conditionOf(spec, "");
  // Every move is graded with all the earlier lines.
  const known = new WeakMap<LineSpan["after"], Map<number, boolean>>();
  return (line, { step, at }) => {
    const results = known.get(line.after) ?? new Map<number, boolean>();
    const holdsAt = (one: number): boolean =>
      evaluateCondition(condition, worldAtStep(line, { step: one, at })) === undefined;
    const isSettled = step <= line.after.simulation.steps;
    const result = results.get(step) ?? (holdsAt(step) || holdsAt(step - 1));
    if (isSettled) known.set(line.after, results.set(step, result));
    return result;
  };
}

/** Gives each fact that is a read the goal which that read meets, unless it names one. */
export function withGoals(picture: LabPicture, { checks }: LabSpec): LabPicture {
  const facts = Object.entries(picture.facts ?? {});
  if (facts.every(([, { source }]) => source !== undefined)) return picture;
  const goalOf = (id: string): string | undefined => checks.find((check) => isMetBy(check, id))?.id;
  const linked = facts.map(([id, fact]) => [
    id,
    fact.source === undefined ? { ...omitUndefined({ goal: goalOf(id) }), ...fact } : fact,
  ]);
  return { ...picture, facts: Object.fromEntries(linked) };
}

function isMetBy({ id, conditions }: CheckSpec, read: string): boolean {
  if (conditions === undefined) return id === read;
  const reads = conditions.flatMap((condition) => condition.read ?? []);
  return reads.length === 1 && reads[0] === read;
}
