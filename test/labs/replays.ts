// Checks that the replay shown to the learner is the run that was graded.
import { isDeepStrictEqual } from "node:util";
import { trace, viewFacts, type World } from "@workbook/engine";
import * as workbook from "@workbook/labs";
import type { Finding, Lab, Playing, Prediction, Report, Submission } from "@workbook/labs";
import { expect } from "vitest";
import { evaluateCondition } from "../../labs/checks/goals.ts";
import { conditionOf } from "../../labs/format/conditions.ts";
import { forEachCase } from "../../labs/format/each.ts";
import type { ConditionSpec } from "../../labs/format/spec.ts";
import { diagnose } from "../../labs/grading/schedule.ts";
import { truthIn } from "../../labs/grading/truth.ts";
import type { Evidence } from "../../labs/model/lab.ts";
import type { ScenarioFrame } from "../../labs/scenario/recording.ts";
import type { TrialGrader } from "../../labs/verify/trial-grader.ts";
import type { BenchCard } from "../../src/runtime/protocol/card.ts";
import { chapterFiles } from "../../src/lab-files/chapters.ts";
import { listDemonstrations } from "../../src/cards/demonstration-cards.ts";
import { replayRequestFor } from "../../src/workbench/watch/replay-request.ts";
import { replayedRun } from "../../src/pictures/worker/views/replayed-run.ts";

const { areRelated, givenBy, hasPlayed, playingOf, playStep, recordFailure, words } = workbook;

/** Output that indicates a broken run, as opposed to a failure that the run demonstrates. */
const MISTAKE =
  /not simulated|unknown (flag|option)|syntax error|did not end|undefined|curl: not found|A fault of the kind/i;

/** Plays every run as the page does. Together they must give the grader's truth, and a wrong cell must open the run that observed it. */
export function expectPredictionReplays({ lab, prepared }: TrialGrader) {
  const played = (lab.runs ?? []).map((_, index) =>
    playToEnd(lab, playingOf(replayedRun(lab, index, prepared.start).recording)),
  );
  const marks = played.map(marksIn);
  expect(
    truthIn(
      lab,
      marks.flat().map(({ mark }) => mark),
    ),
  ).toEqual(prepared.truth);

  const card = { demonstrations: listDemonstrations(lab.id, words.labs[lab.id]!) } as BenchCard;
  const observed = marks.map((run) => run.map(({ mark }) => (mark.kind === "observed" ? mark.path : "")));
  for (const question of lab.predictions) {
    for (const cell of cellsOf(question)) {
      const path = [question.id, ...cell].join("/");
      const findings = [{ cells: cell.length === 0 ? [] : [{ id: cell.join("/"), isRight: false }] }] as never;
      const source = observed.findIndex((paths) => paths.some((observedPath) => areRelated(observedPath, path)));
      for (const about of new Set([question.id, [question.id, ...cell.slice(0, 1)].join("/")]))
        expect(replayRequestFor(card, about, findings)?.first, path).toBe(source < 0 ? undefined : source);
    }
  }

  const all = observed.flat();
  expect(
    all.filter((path, index) => all.indexOf(path) !== index),
    "observed twice",
  ).toEqual([]);
  expect(
    all.filter((path) => !lab.predictions.some(({ id }) => areRelated(id, path))),
    "not asked",
  ).toEqual([]);
  expect(
    observed.filter((paths) => paths.length === 0),
    "observes nothing",
  ).toEqual([]);
  for (const { transcript } of played)
    expect(transcript.map((line) => ("text" in line && line.kind !== "command" ? line.text : "")).join("")).not.toMatch(
      MISTAKE,
    );
  if (lab.kind === "packet-trace prediction" && played.length > 0 && lab.views?.includes("network")) {
    const packets = played.flatMap(
      ({ start, world }) => viewFacts.network(world, start.simulation.trace?.line.id).exchanges,
    );
    expect(packets.length, "shows a packet").toBeGreaterThan(0);
  }
}

function cellsOf(question: Prediction): readonly (readonly string[])[] {
  if (question.kind === "table") return question.rows.flatMap((row) => question.columns.map(({ id }) => [row, id]));
  if (question.kind === "classes") return question.items.map((item) => [item]);
  return question.kind === "many" ? question.options.map((option) => [option]) : [[]];
}

/** Plays the test run of each failed check that offers one, and expects the observation, the numbers and the time of the message. */
export function expectFailureReplays(
  { lab, begin }: TrialGrader,
  name: string,
  submission: Submission,
  report: Report,
) {
  const findings = report.findings.filter(({ drawn }) => drawn !== undefined);
  if (findings.length === 0) return;
  const context = givenBy(begin(submission));
  for (const { id, drawn = {}, facts, at } of findings) {
    const label = `${name}: ${id}`;
    const { start, frames } = recordFailure(context, id, drawn);
    const whole = playingOf({ start, frames });
    // Slices only repeat the simulation between frames, for animation. They are played for the starter only.
    const remaining = whole.remaining.filter(({ kind }) => kind !== "slice" || name === "starter");
    const playing = playToEnd(lab, { ...whole, remaining });
    // A remark separates the schedule from the check's own steps.
    const remark = frames.findIndex(({ kind }) => kind === "remark");
    const steps = remark < 0 ? [] : frames.slice(remark + 1, -1);
    const world = frames[remark]?.world ?? playing.world;
    expect.soft(playing.world === (steps.at(-1)?.world ?? world), `${label} ends in the judged world`).toBe(true);

    const forkedAt = start.simulation.now;
    const isOver = world.simulation.now >= forkedAt + lab.play.lengthMillis(drawn);
    const evidence = { ...context, drawn, forkedAt, isOver, lines: trace(world, start.simulation.trace?.line.id) };
    const check = lab.checks.find((candidate) => candidate.id === id)!;
    const judged = check.judge({ ...evidence, before: readOnly(start), world: remark < 0 ? readOnly(world) : world });
    const { failedSchedules: _failed, schedules: _run, ...numbers } = facts;
    expect.soft(judged.kind, label).not.toBe("passed");
    const diagnosed = diagnose({ ...evidence, before: start, world }, id, judged);
    expect.soft(diagnosed.kind === "failed" ? diagnosed.facts : {}, label).toEqual(numbers);
    const conditions = remark < 0 ? [] : conditionsOf(lab, id);
    // A diagnosis may replace what the check itself has found.
    const found = judged.kind === "failed" ? judged.facts["found"] : undefined;
    if (conditions.length > 0)
      expect.soft(foundAfter(steps, conditions, { ...context, world }), label).toContainEqual(found);

    const times = marksIn(playing).map(({ atMillis }) => atMillis);
    expect.soft(times, label).toEqual([at ?? expect.any(Number)]);
    const lines = playing.transcript.map((line) => ("text" in line ? line.text : "")).join("\n");
    expect.soft(lines, label).not.toMatch(/(?:^sleep [\d.]+\n){3}/m);
    expectStory(report, { id, drawn }, times[0]);
  }
}

function readOnly(world: World): World {
  return {
    ...world,
    get visitors(): never {
      throw new Error("The check runs something that its replay does not show.");
    },
  };
}

function conditionsOf({ id }: Lab, check: string): readonly ConditionSpec[] {
  const { spec } = chapterFiles(id.split("/")[0]!).definition.labs.find((candidate) => candidate.id === id)!;
  const { when, conditions = [] } = spec.checks.find((candidate) => candidate.id === check)!;
  return when === "never" ? [] : conditions.flatMap(forEachCase);
}

/**
 * Evaluates conditions in the replay's worlds. Skips those whose commands in `lab.yaml` differ from the replay's steps.
 */
function foundAfter(
  steps: readonly ScenarioFrame[],
  conditions: readonly ConditionSpec[],
  { world, ran }: Pick<Evidence, "world" | "ran">,
) {
  const lines = steps.map((step) => (step.kind === "command" ? step.line : ""));
  return conditions.flatMap(({ after = [], ...spec }) => {
    const isProbe = [spec.connection, spec.ping, spec.serves].some((field) => field !== undefined);
    const commands = isProbe ? lines.slice(-1) : [spec.command ?? []].flat();
    if (!isDeepStrictEqual(lines, [...after, ...commands])) return [];
    return [evaluateCondition(conditionOf(spec, ""), steps[after.length - 1]?.world ?? world, ran)];
  });
}

function expectStory({ failingSchedule }: Report, { id, drawn }: Pick<Finding, "id" | "drawn">, failedAt?: number) {
  if (failingSchedule?.check !== id) return;
  expect.soft([failingSchedule.smallest, failingSchedule.failedAtMillis], id).toEqual([drawn, failedAt]);
}

function playToEnd(lab: Lab, first: Playing): Playing {
  let playing = first;
  while (!hasPlayed(playing)) playing = playStep(lab, playing);
  return playing;
}

function marksIn({ transcript }: Playing) {
  return transcript.filter((line) => line.kind === "mark");
}
