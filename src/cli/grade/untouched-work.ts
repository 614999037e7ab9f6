// Keeping a lab's rules earns points, so work that is handed in as it was handed out has some.
import { reportText } from "../text.ts";
import type { GradedLab } from "./grade-document.ts";

/** A stage's starter is the reference of the stage before it, and so passes an assignment of that one. */
export function isUntouchedWork({ attempted, notGraded, passed }: GradedLab): boolean {
  return attempted === false && notGraded === undefined && !passed;
}

export function withZeroIfUntouched(lab: GradedLab): GradedLab {
  if (!isUntouchedWork(lab) || lab.points === 0) return lab;
  return {
    ...lab,
    points: 0,
    checks: lab.checks.map((check) => ({ ...check, points: 0 })),
    warnings: [reportText.untouchedEarnsNothing(), ...lab.warnings],
  };
}
