// A lab's known answers, under the names that `verdicts.txt` gives them.
import type { Lab, Submission } from "@workbook/labs";
import { daysOfChecks, ownDaysOf } from "../../labs/grading/bad-days.ts";
import { starterOf } from "../../labs/grading/stage.ts";
import type { Cases } from "../../labs/format/mistake.ts";
import type { StopCondition, TrialGrader } from "../../labs/verify/trial-grader.ts";
import { checksChangedBy, isLastStage } from "./load.ts";
import { verdictOf, type Verdicts } from "./verdicts.ts";

export interface KnownAnswer {
  /** It does not say whether the answer is right, so that an answer that changes sides counts as a changed verdict. */
  readonly name: string;
  readonly submission: Submission;
  /** How many schedules the tests run at least. */
  readonly schedules: number;
  /** The check that a wrong case must fail. */
  readonly fails?: string;
}

export function referenceAndStarter(lab: Lab): readonly KnownAnswer[] {
  // A stage plays each of its days once in any case.
  const schedules = lab.stage === undefined ? 12 : 1;
  return [
    { name: "reference", submission: lab.solution, schedules },
    { name: "starter", submission: starterOf(lab), schedules },
  ];
}

export function otherAnswers(lab: Lab, { alternatives, mistakes, harmless, blind }: Cases): readonly KnownAnswer[] {
  const named = [
    ...alternatives.map(({ id, submission }) => ({
      name: `case ${id}`,
      submission,
      schedules: lab.stage === undefined ? 3 : 1,
    })),
    ...mistakes.map(({ id, submission, refusedBy }) => ({
      name: `case ${id}`,
      submission,
      schedules: 1,
      fails: refusedBy,
    })),
    ...blind.map(({ says, submission }) => ({ name: `blind: ${says}`, submission, schedules: 1 })),
  ];
  const duplicate = named.find(({ name }, index) => named.findIndex((other) => other.name === name) !== index);
  if (duplicate !== undefined) throw new Error(`${lab.id} has two answers named "${duplicate.name}".`);
  return [...harmless.map(({ submission }) => ({ name: "every harmless change", submission, schedules: 1 })), ...named];
}

export function verdictsOn(answers: readonly KnownAnswer[], { grade }: TrialGrader): Verdicts {
  const verdicts = new Map<string, Set<string>>();
  for (const { name, submission } of answers)
    verdicts.set(name, (verdicts.get(name) ?? new Set<string>()).add(verdictOf(grade(submission))));
  return Object.fromEntries([...verdicts].map(([name, found]) => [name, [...found].join(", ")]));
}

/**
 * Lets the grade of a known answer end once it has reached its recorded verdict. A check that has become weaker is still found, since its
 * failure is waited for. One that has become stricter is found only in the schedules that are run; `workbook verify` runs them all.
 */
export function untilRecorded(answers: readonly KnownAnswer[], recorded: Verdicts) {
  const known = new Map(answers.toReversed().map((answer) => [JSON.stringify(answer.submission), answer]));
  return (submission: Submission): StopCondition | undefined => {
    const answer = known.get(JSON.stringify(submission));
    if (answer === undefined) return undefined;
    return (report) => report.schedules.run >= answer.schedules && verdictOf(report) === recorded[answer.name];
  };
}

/**
 * The bad days that a stage plays for each answer. A wrong case plays those on which it fails,
 * and any other answer the stage's own too. `isRecording` adds the stage's own days for a wrong case.
 * The reference plays all when it is recorded and in the last stage, and otherwise those that the stage has changed.
 */
export function daysToTest(
  lab: Lab,
  answers: readonly KnownAnswer[],
  recorded: Verdicts,
  { isRecording = false } = {},
) {
  const known = new Map(answers.toReversed().map((answer) => [JSON.stringify(answer.submission), answer]));
  return (submission: Submission): readonly string[] | undefined => {
    const { name = "", fails } = known.get(JSON.stringify(submission)) ?? {};
    if (lab.stage === undefined) return undefined;
    if (name === "reference")
      return isRecording || isLastStage(lab) ? undefined : daysOfChecks(lab, checksChangedBy(lab));
    const red = daysOfChecks(lab, [fails ?? "", ...(recorded[name]?.split(" ") ?? [])]);
    return fails === undefined || isRecording ? [...red, ...ownDaysOf(lab)] : red;
  };
}
