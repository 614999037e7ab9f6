import { test } from "vitest";
import { expectSamePoints } from "./same-points.ts";

const WORK =
  "[probes/slow-starter, termination/save-the-requests, probes/quiz, services/quiz, custom/database-outage, custom/team-rules, incident/level-1, project/orders]";

test.each([false, true])(
  "every kind of work earns the same in the page and from the command, with seedPerLearner: %s",
  async (isPerLearner) => {
    const fields = `parts: [{ work: ${WORK} }]\nweights: { project: 7.5 }\nseedPerLearner: ${isPerLearner}\n`;
    await expectSamePoints(fields, { numRuns: 25, seed: 2 });
  },
);
