import { begin, isSolvedBy, labOf, prepare, reportOf, starterOf, step, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { benchCard } from "../../../cards/lab-cards.ts";
import { findPosition } from "../model/steps/position.ts";
import type { LoopState, Result } from "../model/grade/state.ts";
import { chooseReply } from "./choose-reply.ts";

const lab = labOf("packet/across-the-router")!;
const card = benchCard(lab, words, 0);
const prepared = prepare(lab);
const [route = "", entry = ""] = lab.solution.commands;

/** The reply to the last of these commands. */
function replyTo(...commands: string[]) {
  const gradeOf = (some: string[]) => {
    const grading = begin(lab, { ...starterOf(lab), commands: some }, { prepared, count: 1 });
    return reportOf(step({ ...grading, reportsProgress: true }, 1));
  };
  const report = gradeOf(commands);
  const result: Result = {
    submission: { ...starterOf(lab), commands },
    report,
    final: report,
    action: { number: 1, kind: "change", reportBefore: gradeOf(commands.slice(0, -1)) },
    isSolved: isSolvedBy(card, report),
    isTouched: true,
    observed: {},
  };
  const position = findPosition(card, result, { chosen: undefined, skipped: [] });
  const state = { result, commands: [] } as unknown as LoopState;
  return chooseReply({ card, state, position, showsRun: false, hasQuestionMark: false });
}

test("a level marks a command that does harm as a mistake, but not one without effect", () => {
  expect(replyTo(route, entry.replace("192.168.70.3", "192.168.64.1")).tone).toBe("wait");
  expect(replyTo(route, route).tone).toBe("plain");
});

test("the reply to a level's win does not repeat its goal", () => {
  expect(replyTo(route, entry)).toEqual({ tone: "good", lead: "Solved.", notes: [] });
});
