// Checks that the reference solution passes however fast the learner types it.
import * as fc from "fast-check";
import { expect } from "vitest";
import type { TrialGrader } from "../../labs/verify/trial-grader.ts";
import { type LocalSession, startLocal } from "../../src/worker/local.ts";
import type { Pace } from "../../src/runtime/protocol/session.ts";

/** The speed of the cluster's clock, and the real milliseconds that pass before each line. */
const speed = fc.record({
  pace: fc.constantFrom<Pace>(0, 1, 20),
  pauses: fc.array(fc.integer({ min: 0, max: 4000 }), { minLength: 8, maxLength: 8 }),
});

/** The reference is checked as soon as its last line is entered. */
export async function expectAnySpeed(grader: TrialGrader) {
  const { id, solution } = grader.lab;
  let session: LocalSession | undefined;
  const typedAt = fc.property(speed, async ({ pace, pauses }) => {
    // Starting over saves a boot, but drops the answer's files.
    if (session === undefined || Object.keys(solution.files).length > 0) session = startLocal(id, solution.files);
    else session.reset();
    session.setPace(pace);
    for (const [index, line] of solution.commands.entries()) {
      session.pass(pauses[index] ?? 0);
      session.command(line);
    }
    expect(await verdictOn(grader, session)).toEqual([]);
  });
  await fc.assert(typedAt, { numRuns: 2 });
}

/** Why the session's commands fail; empty for a pass. */
export async function verdictOn({ lab, grade }: TrialGrader, session: LocalSession): Promise<readonly string[]> {
  const submission = { ...lab.solution, commands: await session.typed() };
  return grade(submission)
    .findings.filter((finding) => !finding.passed)
    .map((finding) => `${finding.reason} after ${submission.commands.join("; ")}`);
}
