// A stage with all that it inherits from the stages before it.
import type { LabPicture } from "../../model/lab-picture.ts";
import type { Stage } from "../../model/project.ts";
import { omitUndefined } from "../omit-undefined.ts";
import type { DaySpec, LabSpec } from "../spec.ts";

/** It goes with a `LabSpec` that has the inherited settings and the checks of all stages, each with its `day`. */
export interface StageDefinition extends Stage {
  /** The directory names of the stages up to this one. */
  readonly names: readonly string[];
  readonly days: readonly DefinedDay[];
  /** The latest picture of each drawing, in the order in which the drawings were first used. */
  readonly pictures: readonly LabPicture[];
  /** For each check, the name of the stage that added it or last amended it. */
  readonly definedIn: Readonly<Record<string, string>>;
}

export interface DefinedDay extends DaySpec {
  readonly id: string;
  /** The name of the stage that added it or last amended it. */
  readonly definedIn: string;
}

/** The days that have a check. Those of the stage's new checks come first, because the learner waits for them. */
export function daysToPlay({ checks }: LabSpec, { days, checkSince, number }: StageDefinition): readonly DefinedDay[] {
  const isNew = (day: DefinedDay): boolean =>
    checks.some((check) => check.day === day.id && checkSince[check.id] === number);
  const used = days.filter((day) => checks.some((check) => check.day === day.id));
  return [...used.filter(isNew), ...used.filter((day) => !isNew(day))];
}

/** An ordinary lab that has only this day. The stage's traffic and customers come on every day that takes time and has none of its own. */
export function specOfDay(spec: LabSpec, { id, definedIn: _definedIn, ...day }: DefinedDay): LabSpec {
  const { traffic, customers, ...settings } = spec;
  return {
    ...settings,
    ...(day.durationSeconds === undefined ? {} : omitUndefined({ traffic, customers })),
    ...day,
    checks: spec.checks.filter((check) => check.day === id),
  };
}
