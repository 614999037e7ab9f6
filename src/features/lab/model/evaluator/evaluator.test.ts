import { labOf, pointsOf, type Report, starterOf, type Submission, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { benchCard } from "../../../../cards/lab-cards.ts";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { Evaluated } from "../../../../runtime/protocol/evaluation.ts";
import { evaluateNow } from "../../../../workbench/worker/evaluate.ts";
import { start, step } from "./evaluator.ts";
import type { EvaluatorEffect, EvaluatorEvent, EvaluatorState, LearnerMove } from "./evaluator-types.ts";
import { findPosition } from "../steps/position.ts";
import { guessFailureOrder } from "./evaluator-requests.ts";

const lab = labOf("termination/save-the-requests")!;
const level = benchCard(lab, words, pointsOf(lab));
const manyRuns: BenchCard = { ...level, schedules: 50, level: { ...level.level!, finale: true } };
const ofCommands: BenchCard = { ...level, takesCommands: true };

function sleeping(seconds: number): Submission {
  const starter = starterOf(lab);
  return {
    ...starter,
    files: { "web.yaml": starter.files["web.yaml"]!.replace(/seconds: \d+/, `seconds: ${seconds}`) },
  };
}

const answers = { short: sleeping(1), longer: sleeping(2), right: lab.solution };
type Name = keyof typeof answers;
const picture = { order: guessFailureOrder(level), starterFailure: undefined, seen: [] };
const outcomes = Object.fromEntries(
  Object.entries(answers).map(([name, submission]) => [name, evaluateNow(lab.id, { submission, picture })]),
) as Record<Name, Evaluated>;
const nameOf = (submission?: Submission) => Object.entries(answers).find(([, one]) => one === submission)?.[0];
const reportName = (report?: Report) => Object.entries(outcomes).find(([, one]) => one.report === report)?.[0];

/** An event, or one that replies to the effects so far. */
type Input = EvaluatorEvent | ((effects: readonly EvaluatorEffect[]) => EvaluatorEvent);

const DRAG = { kind: "dragging" } as const;
const move = (name: Name, kind: LearnerMove["kind"] = "change", gesture?: LearnerMove["gesture"]): Input => ({
  kind: "moved",
  move: { kind, submission: answers[name], gesture },
});
const drag = (name: Name) => move(name, "change", DRAG);
const reply = (turn: number, name: Name, change: object = {}): Input => ({
  kind: "evaluated",
  turn,
  submission: answers[name],
  outcome: { ...outcomes[name], ...change },
});
const interim = (turn: number, name: Name): Input => {
  const { report, finding, drawing } = outcomes[name];
  return { kind: "progressed", turn, progress: { share: 0.5, runs: [false], interim: { report, finding, drawing } } };
};
const drawn: Input = (effects) => {
  const { result, request, clueCount } = effects.findLast((effect) => effect.kind === "draw")!;
  return { kind: "drawn", result, picture: { key: request.key, clueCount } };
};
const OTHER_FAILURE = { finding: undefined };
const FAILED = { kind: "failed", message: "broken" };
const COVERED = { drawing: { kind: "failed", drawing: { isCovered: true } } };
const EXPIRED: Input = { kind: "wait-expired" };
const CLUE: Input = { kind: "clue-found", hints: ["a hint"] };

/** Returns the last state, and the effects of the last event. */
function play(card: BenchCard, inputs: readonly Input[]) {
  const positionOf = (result: Parameters<typeof findPosition>[1]) =>
    findPosition(card, result, { chosen: undefined, skipped: [] });
  const all: EvaluatorEffect[] = [];
  let last: { state: EvaluatorState; effects: readonly EvaluatorEffect[] } = { state: start(card), effects: [] };
  for (const input of inputs) {
    const event = typeof input === "function" ? input(all) : input;
    last = step(Object.freeze(last.state), event, { card, commands: [], positionOf });
    all.push(...last.effects);
  }
  return last;
}

// prettier-ignore
test.each<[string, BenchCard, Input[], phase: string, effects: string, shown?: Name]>([
  ["a move is sent at once", level, [move("short")], "grading", "evaluate short"],
  ["its evaluation is shown", level, [move("short"), reply(1, "short")], "idle", "", "short"],
  ["a second move waits, for a limited time", level, [move("short"), move("longer")], "grading", "start-timer"],
  ["a third does not extend that time", level, [move("short"), move("longer"), move("right")], "grading", ""],
  ["only the newest move follows", level, [move("short"), move("longer"), move("right"), reply(1, "short")], "grading", "stop-timer, evaluate right", "short"],
  ["a stuck evaluation is abandoned", level, [move("short"), move("right"), EXPIRED], "grading", "stop-timer, evaluate right"],
  ["its late reply is not shown", level, [move("short"), move("right"), EXPIRED, reply(1, "short")], "grading", ""],
  ["but it is kept", level, [move("short"), move("right"), EXPIRED, reply(1, "short"), move("short")], "grading", "recall short"],
  ["a drag waits without a limit", level, [drag("short"), drag("longer")], "grading", ""],
  ["until it ends", level, [drag("short"), drag("longer"), { kind: "gesture-ended" }], "grading", "start-timer"],
  ["a grade of many runs is abandoned at once", manyRuns, [move("short"), move("right")], "grading", "evaluate right"],
  ["its first runs are shown", manyRuns, [move("short"), interim(1, "short")], "grading", "", "short"],
  ["but not those of a look", ofCommands, [move("short"), reply(1, "short"), move("longer", "look"), interim(2, "longer")], "grading", "", "short"],
  ["commands are never recalled", ofCommands, [move("short"), reply(1, "short"), move("short")], "grading", "evaluate short", "short"],
  ["nor is a drawing that failed", level, [move("short"), reply(1, "short", { drawing: { kind: "error" } }), move("short")], "grading", "evaluate short", "short"],
  ["a result waits for the right picture", level, [move("short"), reply(1, "short", OTHER_FAILURE)], "drawing", "draw"],
  ["and is shown with it", level, [move("short"), reply(1, "short", OTHER_FAILURE), drawn], "idle", "", "short"],
  ["unless it was abandoned", level, [move("short"), reply(1, "short", OTHER_FAILURE), move("right"), EXPIRED, drawn], "grading", ""],
  ["a clue draws a covered picture again", level, [move("short"), reply(1, "short", COVERED), CLUE], "idle", "draw", "short"],
  ["also if it comes during the grade", level, [move("short"), CLUE, reply(1, "short", COVERED)], "drawing", "draw"],
  ["and leaves any other picture", level, [move("short"), reply(1, "short"), CLUE], "idle", "", "short"],
  ["a failure keeps the last result", level, [move("short"), reply(1, "short"), move("right"), reply(2, "right", FAILED)], "idle", "", "short"],
  ["and lets the waiting move begin", level, [move("short"), move("right"), reply(1, "short", FAILED)], "grading", "stop-timer, evaluate right"],
  ["starting over drops both moves", level, [move("short"), move("right"), { kind: "restored" }], "idle", "stop-timer"],
  ["an earlier visit's grade is shown, and then drawn", level, [{ kind: "restored", known: { submission: answers.short, report: outcomes.short.final } }], "idle", "draw", "short"],
])("%s", (_, card, inputs, ...[phase, effects, shown]) => {
  const last = play(card, inputs);
  const named = last.effects.map((one) => (one.kind === "recall" ? { ...one.event, kind: one.kind } : one)).map((one) => ("submission" in one ? `${one.kind} ${nameOf(one.submission)}` : one.kind));
  expect([last.state.phase.kind, named.join(", "), nameOf(last.state.shown.result?.submission)]).toEqual([phase, effects, shown]);
  expect(last.state.shown.grading === undefined).toBe(phase === "idle");
});

const OPENED = [move("short", "opening"), reply(1, "short")];

// prettier-ignore
test.each<[string, BenchCard, Input[], kind: string, number: number, before?: Name]>([
  ["the opening is compared with nothing", level, [], "opening", 1],
  ["a change is compared with the last result", level, [move("longer"), reply(2, "longer"), move("right"), reply(3, "right")], "change", 3, "longer"],
  ["a drag is compared with its start", level, [drag("longer"), reply(2, "longer"), drag("right"), reply(3, "right")], "change", 3, "short"],
  ["so are pasted commands", ofCommands, [move("longer"), move("right"), reply(2, "longer"), reply(3, "right")], "change", 3, "short"],
  ["a look continues the action", ofCommands, [move("short", "look"), reply(2, "short")], "opening", 1],
  ["unless it changes the grade", ofCommands, [move("right", "look"), reply(2, "right")], "change", 2, "short"],
  ["or replaces a waiting move", ofCommands, [move("short", "look"), move("longer", "undo"), move("right", "look"), reply(2, "short"), reply(3, "right")], "undo", 2, "short"],
])("%s", (_, card, inputs, ...[kind, number, before]) => {
  const { action } = play(card, [...OPENED, ...inputs]).state.shown.result!;
  expect([action.kind, action.number, reportName(action.reportBefore)]).toEqual([kind, number, before]);
});

test("an error is shown until the next move", () => {
  const failed = [move("short"), reply(1, "short", FAILED)];
  expect(play(level, failed).state.shown.error).toBe("broken");
  expect(play(level, [...failed, move("right")]).state.shown.error).toBeUndefined();
});
