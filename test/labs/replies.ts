// How the page replies to a lab's known answers.
import { isFinished, pointsOf, reportOf, starterOf, step, type Submission, words } from "@workbook/labs";
import { expect } from "vitest";
import type { Cases } from "../../labs/format/mistake.ts";
import type { TrialGrader } from "../../labs/verify/trial-grader.ts";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { findPosition } from "../../src/features/lab/model/steps/position.ts";
import { isDamage } from "../../src/features/lab/model/steps/progress.ts";
import type { LoopState, Result } from "../../src/features/lab/model/grade/state.ts";
import { classifyAction } from "../../src/features/lab/reply/effect.ts";
import { chooseReply } from "../../src/features/lab/reply/choose-reply.ts";
import { isAidedLevel } from "../../src/runtime/protocol/card.ts";
import type { LiveLab } from "./live-lab.ts";

export function effectIn({ card, loop, position }: LiveLab) {
  return classifyAction({ card, state: loop.state(), position: position() }, loop.state().result!);
}

/** Each case with a `move` is taken as one action in the untouched lab. */
export function expectReplies(grader: TrialGrader, { mistakes }: Cases) {
  const card = benchCard(grader.lab, words, pointsOf(grader.lab));
  const action = { number: 1, kind: "change", reportBefore: gradeAsPage(grader, starterOf(grader.lab)) } as const;
  for (const { id, move, submission } of mistakes.filter((one) => one.move !== undefined)) {
    const report = gradeAsPage(grader, submission);
    const result: Result = {
      action,
      submission,
      report,
      final: report,
      isSolved: false,
      isTouched: true,
      observed: {},
    };
    const position = findPosition(card, result, { chosen: undefined, skipped: [] });
    const state = { result, commands: [] } as unknown as LoopState;
    const scene = { card, state, position, showsRun: false, hasQuestionMark: false };
    const reply = chooseReply(scene);
    const isHarmful = move === "harmful";
    // A half repair that has broken something else gets no praise.
    const progress = position.failure && isDamage(card, position.failure) ? ["detour"] : ["closer", "stepDone"];
    expect.soft(isHarmful ? ["harm"] : progress, id).toContain(classifyAction(scene, result));
    if (isHarmful) expect.soft(reply.tone, id).toBe(card.level === undefined ? "bad" : "wait");
    else expect.soft(isAidedLevel(card) ? ["bad", "wait"] : ["bad"], id).not.toContain(reply.tone);
    expect.soft(JSON.stringify(reply), id).not.toMatch(/\{(?:name|count|before)\}/);
    if (isHarmful) expect.soft(reply.praise, id).toBeUndefined();
  }
}

function gradeAsPage({ begin, grade }: TrialGrader, submission: Submission) {
  const graded = grade(submission);
  const begun = begin(submission);
  const seeds = { ...begun.seeds, count: graded.schedules.run };
  let grading: typeof begun = { ...begun, seeds, reportsProgress: true, isShrunk: true, isRunAgain: true };
  while (!isFinished(grading)) grading = step(grading, seeds.count);
  const report = reportOf(grading);
  expect([report.points, report.digest], "progress is not graded").toEqual([graded.points, graded.digest]);
  return report;
}
