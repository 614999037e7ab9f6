import type { Lab } from "../model/lab.ts";
import { casesOf } from "./cases.ts";
import { caseTrials, referenceTrials } from "./lab-trials.ts";
import { trialGrader } from "./trial-grader.ts";
import type { Trial } from "../model/trial.ts";

/** Returns all trials of a lab's grader, as functions for the caller to run. */
export function trialsOf(lab: Lab): readonly (() => Trial)[] {
  const grader = trialGrader(lab);
  return [...referenceTrials(grader), ...caseTrials(grader, casesOf(lab))];
}
