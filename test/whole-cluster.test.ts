// Manifests are graded in a reduced cluster, for speed. That must be invisible: the learner's own cluster gives the same verdicts.
import { isDeepStrictEqual } from "node:util";
import { labs, prepare, stageStarter } from "@workbook/labs";
import { expect, test } from "vitest";
import { gradedCluster } from "../labs/grading/stage.ts";
import { cases } from "../labs/verify/cases.ts";
import type { Variant } from "../labs/verify/mistake.ts";
import { TRIAL_SCHEDULES } from "../labs/verify/verify-lab.ts";
import { failuresOf } from "./blind-answers/verdict.ts";

// The other labs are graded in the learner's cluster anyway, or have only a form.
const reduced = labs.filter(
  (lab) => gradedCluster(lab) !== lab.cluster && (lab.handIn.length > 0 || lab.takesCommands),
);

test.each(reduced.map((lab) => [lab.id, lab] as const))("%s gets the same verdicts in the whole cluster", (id, lab) => {
  const whole = { ...prepare(lab), start: stageStarter(lab).world };
  // An answer that differs from the reference only in the form does to the cluster what the reference does.
  const isPractical = ({ submission: { files, commands } }: Pick<Variant, "submission">): boolean =>
    !isDeepStrictEqual([files, commands], [lab.solution.files, lab.solution.commands]);
  const alternatives = cases[id]?.alternatives.filter(isPractical) ?? [];
  const mistakes = cases[id]?.mistakes.filter(isPractical) ?? [];
  for (const right of [{ id: "the reference", submission: lab.solution }, ...alternatives]) {
    expect.soft(failuresOf(lab, right.submission, whole, 1), right.id).toEqual([]);
  }
  for (const mistake of mistakes) {
    expect.soft(failuresOf(lab, mistake.submission, whole, TRIAL_SCHEDULES), mistake.id).not.toEqual([]);
  }
});
