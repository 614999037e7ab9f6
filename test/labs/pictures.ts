// Checks that a lab's picture draws what its sentence tells. Both come from the function that the page uses.
import { trace, type World } from "@workbook/engine";
import * as workbook from "@workbook/labs";
import type { Finding, Submission } from "@workbook/labs";
import { assert, expect, vi } from "vitest";
import { diagnose } from "../../labs/grading/schedule.ts";
import type { TrialGrader } from "../../labs/verify/trial-grader.ts";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { findPosition } from "../../src/features/lab/model/steps/position.ts";
import type { LoopState } from "../../src/features/lab/model/grade/state.ts";
import { findStarterFailure } from "../../src/features/lab/model/evaluator/starter-runs.ts";
import { toPicture } from "../../src/features/lab/model/evaluator/to-picture.ts";
import { drawingOf } from "../../src/features/lab/reply/choose-run.ts";
import { choosePresentation } from "../../src/features/lab/reply/presentation.ts";
import { findNewGap } from "../../src/features/lab/model/grade/gaps.ts";
import { findReader } from "../../src/pictures/drawings/read.ts";
import { checkedDrawing } from "../../src/pictures/worker/lab-picture/checked.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import type { LabDrawing } from "../../src/runtime/protocol/lab-picture.ts";
import { refusalIn } from "../../src/workbench/findings/findings.ts";
import { coverProblems, looksIn } from "./covers.ts";
import { listFaults } from "./drawn-faults.ts";
import type { KnownAnswer } from "./known-answers.ts";

const { describeFailure, drawParameters, givenBy, labs, SCOPE_REASONS, starterOf, words } = workbook;

/** The book's labs are repairs, so their endings go from trouble to none. A level may ask for damage instead. */
export function expectPictures(grader: TrialGrader) {
  const { lab, begin, wholeStart } = grader;
  const advice = `Look at it with: npm run pictures -- ${lab.id}`;
  const { card, state, position } = sceneAfter(grader, starterOf(lab), false);
  const starterFailure = findStarterFailure(card, state.result!, position);
  const repair = checkedDrawing(lab, begin, { submission: lab.solution, starterFailure });
  if (lab.level !== undefined && lab.level.finale !== true) {
    const start = checkedDrawing(lab, begin, { submission: starterOf(lab), failure: starterFailure });
    assert(repair?.kind === "passed" && start?.kind === "failed", advice);
    expect(repair.after.snapshot, "The win must change the picture.").not.toEqual(start.drawing.snapshot);
    expect(looksIn(liveDrawing(lab, [wholeStart()])), "A level covers nothing.").toEqual([]);
    return;
  }
  expect(repair, advice).toMatchObject({ before: { showsTrouble: true }, after: { showsTrouble: false } });
  if (repair?.kind === "passed" && repair.after.measure !== undefined)
    expect(repair.after.measure.count, "The repair must change the number.").not.toBe(repair.before?.measure?.count);
  const hasFacts = typeof lab.picture === "object" && lab.picture.facts !== undefined;
  const failed = hasFacts
    ? checkedDrawing(lab, begin, { submission: starterOf(lab), failure: starterFailure }, [])
    : undefined;
  expect(coverProblems(lab, wholeStart(), failed?.kind === "failed" ? failed.drawing : undefined), advice).toEqual([]);
}

/** The learner's cluster shows some trouble or other, which must not be taken for the one that is told. */
const LIVE = { showsTrouble: true } as LabDrawing;

export function expectOneJudge(grader: TrialGrader, { name, submission }: Pick<KnownAnswer, "name" | "submission">) {
  const { lab, begin, grade } = grader;
  const scene = { ...sceneAfter(grader, submission, true), live: LIVE };
  const { card, state, position } = scene;
  const { failure } = position;
  if (failure === undefined || card.picture !== "drawn") return;
  const options = lab.picture as workbook.LabPicture;
  const { request } = choosePresentation(scene);
  const hasNoRun = (refusalIn(grade(submission)) ?? findNewGap(card, state.result!)) !== undefined;
  if (hasNoRun || SCOPE_REASONS.includes(failure.reason)) return expect.soft(request, name).toBeUndefined();
  if (request === undefined) {
    // A journey sends the check's requests itself.
    const didMore = options["calls"] === undefined && (failure.drawn ?? failure.unreplayed) !== undefined;
    const isOwnCluster = lab.takesCommands === true && !didMore;
    expect.soft(isOwnCluster, `${name}: the learner's cluster is shown for a run that did more`).toBe(true);
    return;
  }

  const read = vi.spyOn(findReader(options), "read");
  const picture = toPicture(request.key, checkedDrawing(lab, begin, request), 0);
  const worlds = read.mock.calls.map(([{ world }]) => world);
  read.mockRestore();
  const { run, reply } = choosePresentation({ ...scene, state: { ...state, picture } });
  const sentence = describeFailure(card.words, failure, card.phrases);
  expect.soft(`${reply.text} ${reply.advice?.text}`, name).toContain(sentence);
  const { failedSchedules: _failed, schedules: _run, ...facts } = failure.facts;
  const judged = worlds.map((world) => judgeIn(world, begin(submission), failure));
  expect.soft(judged, `${name}: the one world that is drawn has the sentence's facts`).toEqual([facts]);
  const drawing = drawingOf(run, undefined);
  expect.soft(drawing, `${name}: the run is drawn`).toBeDefined();
  if (drawing) expectSubject(drawing, sentence, name);
}

function sceneAfter({ lab, grade }: TrialGrader, submission: Submission, isTouched: boolean) {
  const card = benchCard(lab, words, 0, labs);
  const report = grade(submission);
  const action = { number: 1, kind: isTouched ? "change" : "opening", reportBefore: grade(starterOf(lab)) } as const;
  const result = { action, submission, report, final: report, isSolved: false, isTouched, observed: {} };
  const { failure, steps } = findPosition(card, result, { chosen: undefined, skipped: [] });
  // An open question would hold back both the run and the sentence.
  const goals = steps.filter(({ question }) => question === undefined);
  const step = goals.find(({ checks }) => checks.some((id) => id === failure?.id)) ?? goals[0];
  return {
    card,
    state: { result, commands: [] } as unknown as LoopState,
    position: findPosition(card, result, { chosen: step?.id, skipped: [] }),
  };
}

/** The facts with which the finding's check fails in this world. */
function judgeIn(world: World, grading: workbook.Grading, { id, schedule = 0 }: Finding) {
  const context = givenBy(grading);
  const { lab, before } = context;
  const drawn = drawParameters(lab, lab.seed, schedule);
  const forkedAt = before.simulation.now;
  const isOver = world.simulation.now >= forkedAt + lab.play.lengthMillis(drawn);
  const lines = trace(world, before.simulation.trace?.line.id);
  const check = lab.checks.find((candidate) => candidate.id === id)!;
  const evidence = { ...context, world, drawn, forkedAt, isOver, lines };
  const judged = diagnose(evidence, id, check.judge(evidence));
  return judged.kind === "failed" ? judged.facts : judged.kind;
}

/** The sentence names no fault more fully than the one that is marked. */
function expectSubject(drawing: LabDrawing, sentence: string, name: string) {
  const quoted = new Set(sentence.split("`").filter((_, index) => index % 2 === 1));
  const faults = listFaults(drawing).map((fault) => ({
    ...fault,
    named: [...new Set(fault.names)].filter((one) => quoted.has(one)),
  }));
  const marked = faults.find(({ isMarked }) => isMarked);
  if (marked === undefined) return;
  const better = faults.filter(({ named }) => named.length > marked.named.length);
  expect
    .soft(
      better.map(({ names }) => names.join(" ")),
      `${name}: ${marked.names.join(" ")} is marked for: ${sentence}`,
    )
    .toEqual([]);
}
