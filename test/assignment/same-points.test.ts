import { test } from "vitest";
import { expectSamePoints } from "./same-points.ts";

test("random work earns the same points and verdicts in the page and from the command, whatever its stored scores", async () => {
  const work = "[first-steps/run-a-pod, termination/save-the-requests, ip-classes/quiz, custom/team-rules]";
  await expectSamePoints(`parts: [{ work: ${work} }]\nweights: { ip-classes/quiz: 5 }\n`, { numRuns: 12, seed: 1 });
});
