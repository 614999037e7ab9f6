import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { answersOf } from "../../src/cards/lab-cards.ts";
import { describePoints, listOpenQuestions, presentWorkOf } from "../../src/features/lab/model/steps/points.ts";
import { openLiveLab } from "../labs/live-lab.ts";

test("each open row of a table counts as a question", async () => {
  const lab = labOf("pod-creation/ten-broken-pods")!;
  const live = openLiveLab(lab);
  const statedPoints = async (): Promise<string> => {
    await live.finish();
    const state = live.loop.state();
    return describePoints(presentWorkOf(state), listOpenQuestions(state.result, live.position()));
  };
  live.sync.replace({ ...live.sync.files(), ...lab.solution.files });
  live.loop.apply();
  expect(await statedPoints()).toBe("9 of 14 points: 10 questions are open.");
  const rows = Object.entries(answersOf(lab.solution.answers)["stages"]!);
  live.answer({ stages: Object.fromEntries(rows.slice(0, 1)) });
  expect(await statedPoints()).toContain("9 questions are open");
  live.answer({ stages: Object.fromEntries(rows) });
  expect(await statedPoints()).toBe("14 of 14 points");
  live.close();
});
