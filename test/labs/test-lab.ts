// The tests of one lab. `vitest.config.mts` runs them for each `verdicts.txt`, as if that were a test file.
// To save time, a grade ends once it has reached its recorded verdict, and runs up to 12 schedules for a reference, 3
// for an alternative and 1 for other right answers. A group of generated harmless changes is made in one answer, and
// tried one by one only if that fails. This misses a change that fails only without the others. `workbook verify` tries
// each, with up to 60 schedules.
// In a stage, most answers play only some of the bad days: see `daysToTest`. Of its right cases only the first is graded,
// and only its starter is replayed. `npm run verdicts` and `workbook verify` grade them all.
// They run in the background at the lowest priority, so they must not depend on real time.
import { isDeepStrictEqual } from "node:util";
import { digest, exec, trace } from "@workbook/engine";
import type { Lab, Report, Trial } from "@workbook/labs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { ownDaysOf, withOnlyDays } from "../../labs/grading/bad-days.ts";
import { grade as gradeFully } from "../../labs/grading/grade.ts";
import { simulatedOnlyReason } from "../../labs/model/simulated-only.ts";
import { isGradedInWholeCluster, stageStarter, starterOf } from "../../labs/grading/stage.ts";
import { caseTrials, referenceTrials } from "../../labs/verify/lab-trials.ts";
import type { Cases, Variant } from "../../labs/format/mistake.ts";
import { TRIAL_SCHEDULES, type TrialGrader, trialGrader } from "../../labs/verify/trial-grader.ts";
import { combinedVariants } from "../../labs/format/variants.ts";
import { sentenceOf } from "../../labs/text/lookup.ts";
import { labHash } from "../../src/cli/pins/lab-hash.ts";
import type { FirstFrame } from "../../src/tools/site-data/first-frames.ts";
import { readResult, simulationOfLab } from "../../src/tools/site-data/simulation-cache.ts";
import { gradesKnownAnswers, gradesOnApi, playsLab } from "../../src/tools/testing/tiers.ts";
import { differingHandouts, expectHandoutToHold } from "./earlier-versions.ts";
import { referenceEvents } from "./events.ts";
import { failuresIn } from "./failures.ts";
import { combinedHarmless } from "./harmless.ts";
import {
  daysToTest,
  type KnownAnswer,
  otherAnswers,
  referenceAndStarter,
  untilRecorded,
  verdictsOn,
} from "./known-answers.ts";
import { isInFirstParts, loadLab } from "./load.ts";
import { expectRulesOnApi } from "./on-api.ts";
import { tryPrinting } from "./printed-evidence.ts";
import { readRecorded } from "./verdicts.ts";

/** None, because `npm test` gives these tests only the time that the others leave. A limit could not interrupt a simulation anyway. */
const timeout = 0;

/** Loaded late, because the page's code imports every lab. */
const replays = () => import("./replays.ts");

export function testLab(id: string) {
  const { lab, cases } = loadLab(id);
  const { version, hash, events, verdicts = {} } = readRecorded(id) ?? {};
  const alternatives = lab.stage === undefined ? cases.alternatives : cases.alternatives.slice(0, 1);
  const skipped = new Set(cases.alternatives.slice(alternatives.length).map((one) => `case ${one.id}`));
  const { reference, starter, ...rest } = verdicts;
  const recorded = Object.fromEntries(Object.entries(rest).filter(([name]) => !skipped.has(name)));
  const first = referenceAndStarter(lab);
  const advice = `If this change is intended, run: npm run verdicts -- ${id}`;
  let grader: TrialGrader;
  const harmless = () => combinedHarmless(lab, cases.harmless, (submission) => grader.grade(submission).passed);
  const others = () => otherAnswers(lab, { ...cases, alternatives, harmless: harmless() });
  const everyHarmless = [...cases.harmless, ...combinedVariants(lab).map(({ whole }) => whole)];
  const known = [...first, ...(gradesKnownAnswers() ? otherAnswers(lab, { ...cases, harmless: everyHarmless }) : [])];
  beforeAll(
    () => void (grader = trialGrader(lab, untilRecorded(known, verdicts), daysToTest(lab, known, verdicts))),
    timeout,
  );
  // The worker keeps this closure, and would keep every lab's worlds with it.
  afterAll(() => void (grader = undefined as never), timeout);

  describe(id, { timeout }, () => {
    test("the reference passes and the starter fails, the same each time", () => {
      expect(failedTrials(referenceTrials(grader))).toEqual([]);
      expectMessages(grader.grade(starterOf(lab)));
    });
    test("the version, the reference and the starter are as recorded", () => {
      expect({ version: lab.version, hash: labHash(lab) }, advice).toEqual({ version, hash });
      expect(verdictsOn(first, grader), advice).toEqual({ reference, starter });
      expect(referenceEvents(grader), advice).toEqual(events);
    });
    test("the learner's cluster comes up, the same each time", () => expectCluster(grader));
    for (const handout of differingHandouts(lab))
      test(`the released solution of version ${handout.version} passes, and its starter fails`, () =>
        expectHandoutToHold(lab, handout));
    if (gradesKnownAnswers()) {
      test("every case is judged as its author says", () => {
        expect(failedTrials(caseTrials(grader, cases, harmless(), alternatives))).toEqual([]);
      });
      const hasWork = Object.keys(lab.solution.files).length + lab.solution.commands.length > 0;
      if (needsBlindAnswers(lab) ? hasWork : cases.blind.length > 0)
        test("every blind answer is judged as its label says", () => expectBlindAnswers(grader, cases));
      test("every answer gets its recorded verdict", () => {
        expect(verdictsOn(others(), grader), advice).toEqual(recorded);
      });
    }
    testSuggestedCommands(() => grader, lab, cases);
    testOnApi(() => grader, lab, cases);
    if (playsLab(lab)) {
      if (lab.predictions.length > 0)
        test("a wrong prediction replays the run that produced the truth", async () =>
          (await replays()).expectPredictionReplays(grader));
      test("the numbers in each failure's message are those of its replay", async () => {
        const { expectFailureReplays } = await replays();
        for (const { name, submission } of lab.stage === undefined ? distinctWork(others()) : [])
          expectFailureReplays(grader, name, submission, grader.grade(submission));
        // The other grades skip the search for the simplest failing scenario, which replaces the numbers.
        const isSearched = Object.keys(lab.play.parameters).length > 0;
        const unchanged = starterOf(lab);
        const report = isSearched
          ? gradeFully(withOnlyDays(lab, ownDaysOf(lab)), unchanged, { prepared: grader.prepared, count: 1 })
          : grader.grade(unchanged);
        expectFailureReplays(grader, "starter", unchanged, report);
      });
      // The other labs are graded in the learner's cluster anyway, or have only a form.
      if (!isGradedInWholeCluster(lab) && (lab.handIn.length > 0 || lab.takesCommands))
        test("the learner's cluster gives the verdicts of the reduced one", () => expectSameInWhole(grader, cases));
      if (typeof lab.picture === "object")
        test("the picture shows trouble for the starter, and none after the reference", async () =>
          (await import("./pictures.ts")).expectPictures(grader));
      if (typeof lab.picture === "object" && lab.stage === undefined)
        test("the picture and the sentence of each wrong answer have the same run and subject", async () => {
          const expectOneJudge =
            lab.level?.draws === "cluster"
              ? (await import("./live-level.ts")).expectLiveVerdict
              : (await import("./pictures.ts")).expectOneJudge;
          const wrong = distinctWork(
            otherAnswers(lab, {
              ...cases,
              alternatives: [],
              harmless: [],
              blind: cases.blind.filter(({ isRight }) => !isRight),
            }),
          );
          for (const answer of [...first.slice(1), ...wrong]) expectOneJudge(grader, answer);
        });
      if (isLesson(lab)) {
        test("acting alone leads from a wrong answer to the reference's score", async () =>
          (await import("./walk-lab.ts")).expectWalk(id, cases));
        test("each command that a step or a ? offers works at that step", async () =>
          expect((await import("./offers.ts")).offerProblems(grader, cases)).toEqual([]));
      }
      testRightCommands(lab);
      testReplies(() => grader, cases);
      testPrintedEvidence(() => grader, lab, cases);
      if (lab.takesCommands === true)
        test("the reference passes at any speed of typing", async () =>
          (await import("./typing.ts")).expectAnySpeed(grader));
    }
  });
}

/** Answers that differ only in their predictions have the same runs. */
function distinctWork(answers: readonly KnownAnswer[]) {
  return new Map(answers.map((one) => [JSON.stringify([one.submission.files, one.submission.commands]), one])).values();
}

function testOnApi(grader: () => TrialGrader, lab: Lab, cases: Cases) {
  if (!gradesOnApi() || simulatedOnlyReason(lab) !== undefined) return;
  test("a real cluster accepts the right answers, and refuses the wrong ones", () => expectRulesOnApi(grader(), cases));
}

function testSuggestedCommands(grader: () => TrialGrader, lab: Lab, cases: Cases) {
  if (!gradesKnownAnswers() || lab.level !== undefined || lab.stage !== undefined || !isInFirstParts(lab)) return;
  test("each command that a reply suggests prints what the reply promises", async () =>
    expect((await import("./suggested-commands.ts")).suggestionProblems(grader(), cases)).toEqual([]));
}

function testRightCommands(lab: Lab) {
  if (isLesson(lab) || lab.solution.commands.length < 2) return;
  test("no command of the reference looks like a mistake", async () =>
    (await import("./walk-lab.ts")).expectNoReproach(lab));
}

function testReplies(grader: () => TrialGrader, cases: Cases) {
  if (cases.mistakes.some(({ move }) => move !== undefined))
    test("the page replies to a half repair as progress, and to a harmful move as damage", async () =>
      (await import("./replies.ts")).expectReplies(grader(), cases));
}

function testPrintedEvidence(grader: () => TrialGrader, lab: Lab, { alternatives }: Cases) {
  if (lab.level === undefined || lab.takesCommands !== true) return;
  test("no goal of evidence is met by text that the learner printed", () => {
    for (const { id, submission } of [{ id: "the reference", submission: lab.solution }, ...alternatives])
      expect.soft(tryPrinting(grader(), submission).forged, id).toEqual([]);
  });
}

/** A level before a finale has no steps. */
function isLesson({ level }: Lab) {
  return level === undefined || level.finale === true;
}

function failedTrials(trials: readonly (() => Trial)[]) {
  const failed = trials.map((trial) => trial()).filter(({ isRight }) => !isRight);
  return failed.map(({ kind, name, complaint }) => `${kind} ${name}: ${complaint}`);
}

function expectMessages({ id, findings }: Report) {
  for (const finding of findings.filter(({ passed }) => !passed)) {
    const { expected, observed, message } = sentenceOf(id, finding);
    expect(finding.reason).not.toBe("");
    expect(`${expected}|${observed}|${message}`).not.toMatch(/\{\w+\}|\|\||^\||\|$/);
  }
}

function expectCluster({ lab, wholeStart }: TrialGrader) {
  const world = wholeStart();
  // The reference's trial of determinism has already booted the graded cluster twice. The site's build has booted this one, unless something has changed since.
  if (!isGradedInWholeCluster(lab))
    expect(
      (readResult(simulationOfLab(lab)) as FirstFrame | undefined)?.digest ?? digest(stageStarter(lab).world),
    ).toBe(digest(world));
  // In one lab, kubectl does not trust the API server's certificate yet.
  const listNodes = "kubectl --insecure-skip-tls-verify get nodes";
  // A cluster of only etcd's machines may begin without a quorum.
  const line = lab.cluster.nodes.length === 0 && lab.cluster.etcd?.machines ? "ssh etcd-1 hostname" : listNodes;
  // One level begins with etcd stopped, and the learner restores it.
  const isWiped = lab.id === "etcd/restore-the-state";
  // In another, the learner creates the cluster, so only its machines exist.
  const isBare = lab.cluster.nodes[0]?.joins === "later" && lab.setUp.length === 0;
  expect(trace(world).length > 0).toBe(!isBare);
  expect(exec(world, isBare || isWiped ? "ssh control-plane kubeadm version" : line).exitCode).toBe(0);
  const pods = lab.standing === undefined ? "" : exec(world, "kubectl get pods -A").stdout;
  expect(pods).not.toMatch(/Pending|ContainerCreating|Terminating/);
}

/** The task alone is not enough for a stage, which continues from the learner's files. */
function needsBlindAnswers({ stage }: Lab) {
  return stage === undefined;
}

function expectBlindAnswers({ lab, grade }: TrialGrader, { blind }: Cases) {
  const right = blind.filter(({ isRight }) => isRight);
  const wrong = blind.filter(({ isRight }) => !isRight);
  if (needsBlindAnswers(lab)) {
    expect(right.length).toBeGreaterThanOrEqual(2);
    expect(wrong.length).toBeGreaterThanOrEqual(lab.level === undefined ? 3 : 2);
  }
  for (const { says, submission } of right) expect.soft(failuresIn(grade(submission)), says).toEqual([]);
  for (const { says, submission } of wrong) expect.soft(failuresIn(grade(submission)), says).not.toEqual([]);
}

function expectSameInWhole({ lab, inWholeCluster }: TrialGrader, cases: Cases) {
  // An answer that differs from the reference only in the form does to the cluster what the reference does.
  const isPractical = ({ submission: { files, commands } }: Variant) =>
    !isDeepStrictEqual([files, commands], [lab.solution.files, lab.solution.commands]);
  // A reference that is applied from files has a trial of its own.
  const reference = lab.handIn.length === 0 ? [{ id: "the reference", submission: lab.solution }] : [];
  for (const { id, submission } of [...reference, ...cases.alternatives.filter(isPractical)])
    expect.soft(failuresIn(inWholeCluster(submission, 1)), id).toEqual([]);
  for (const { id, submission } of cases.mistakes.filter(isPractical))
    expect.soft(failuresIn(inWholeCluster(submission, TRIAL_SCHEDULES)), id).not.toEqual([]);
}
