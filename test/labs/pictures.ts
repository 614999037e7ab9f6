import { expect } from "vitest";
import type { TrialGrader } from "../../labs/verify/trial-grader.ts";
import { beginForPicture, checkedDrawing } from "../../src/pictures/worker/lab-picture/checked.ts";
import { coverProblems } from "./covers.ts";

/** A pass is drawn only if the starter's run shows trouble and the answer's run shows none. */
export function expectPictures({ lab, prepared, begin, grade, wholeStart }: TrialGrader) {
  const advice = `Look at it with: npm run pictures -- ${lab.id}`;
  const apply = lab.play.idle.length === 0 ? begin : beginForPicture(lab, prepared.start);
  const repair = checkedDrawing(lab, apply, lab.solution, grade(lab.solution));
  expect(repair, advice).toMatchObject({
    before: { showsTrouble: true },
    after: { showsTrouble: false },
  });
  if (repair?.kind === "passed" && repair.after.measure !== undefined)
    expect(repair.after.measure.count, "The repair must change the number.").not.toBe(repair.before.measure?.count);
  expect(coverProblems(lab, wholeStart()), advice).toEqual([]);
}
