import { evaluateCondition } from "../checks/goals.ts";
import type { Evidence } from "../model/lab.ts";
import type { ProgressPart } from "../model/progress.ts";
import type { MilestoneSpec } from "./spec.ts";
import { conditionOf } from "./conditions.ts";
import { forEachCase } from "./each.ts";
import { omitUndefined } from "./omit-undefined.ts";

/** One part for each case of a milestone of `lab.yaml`. If it has `observed`, that counts what is still wrong. */
export function measureMilestone(milestone: MilestoneSpec, { world, ran }: Evidence): readonly ProgressPart[] {
  const named = { ...milestone, ...omitUndefined({ name: milestone.each && "<<id>>" }) };
  return forEachCase(named).flatMap(({ name, ...spec }) => {
    const { message, observed } = spec;
    const found = evaluateCondition(conditionOf(spec, message), world, ran);
    const remaining = found === undefined ? 0 : Number(observed === undefined ? 1 : found);
    // A count that could not be taken is compared with nothing.
    return Number.isNaN(remaining) ? [] : [{ milestone: message, remaining, ...omitUndefined({ name }) }];
  });
}
