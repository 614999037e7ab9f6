import { digest } from "@workbook/engine";
import { beginWithoutDigest, startOf } from "../grading/grade.ts";
import { starterOf } from "../grading/stage.ts";
import type { Submission } from "../model/lab.ts";
import type { Report } from "../model/report.ts";
import { normalizedAnswers } from "../model/typed-answer.ts";
import { predictionWordsOf, sentenceOf } from "../words/tell.ts";
import { fill } from "../words/words.ts";
import type { Cases } from "./mistake.ts";
import { type Begin, sharedBegin } from "./shared-work.ts";
import type { Trial } from "./trial.ts";
import { type TrialGrader, trialReport } from "./trial-grader.ts";
import { typingVariants } from "./typing-variants.ts";
import sentences from "./text/en.json" with { type: "json" };

const MISTAKES_MIN = 6;
const ALTERNATIVES_MIN = 3;
const HARMLESS_MIN = 8;

const MESSAGE_WORDS_MAX = 60;

/** What must hold of a lab's reference and starter. */
export function referenceTrials(on: TrialGrader): readonly (() => Trial)[] {
  const { lab } = on;
  return [
    () => accepted(on, lab.solution, { kind: "reference", name: sentences.referencePasses }),
    () => starterFails(on),
    () => isSame(on),
    ...(lab.handIn.length === 0 ? [] : [() => passesInWholeCluster(on)]),
  ];
}

/** What must hold of every other answer whose worth is known. `tried` has the harmless changes, perhaps several in one answer. */
export function caseTrials(
  on: TrialGrader,
  cases: Cases | undefined,
  tried: Cases["harmless"] = cases?.harmless ?? [],
): readonly (() => Trial)[] {
  const { lab } = on;
  const { mistakes = [], alternatives = [], harmless = [] } = cases ?? {};
  const of = lab.id;
  return [
    ...(lab.mayChange === undefined ? [] : [() => refusesClusterAdmin(on)]),
    ...(lab.takesCommands === true ? [() => refusesEchoes(on)] : []),
    ...mistakes.map((mistake) => () => refused(on, mistake)),
    ...alternatives.map(
      ({ id, submission }) =>
        () =>
          accepted(on, submission, { kind: "alternative", name: id }),
    ),
    ...tried.map(
      ({ id, submission }) =>
        () =>
          accepted(on, submission, { kind: "harmless", name: id }),
    ),
    ...typingVariants(lab).map(
      ([name, answers]) =>
        () =>
          isReadAlike(on, name, answers),
    ),
    () => enough(of, sentences.mistakes, mistakes.length, MISTAKES_MIN),
    () => enough(of, sentences.alternatives, alternatives.length, ALTERNATIVES_MIN),
    () => enough(of, sentences.harmlessChanges, harmless.length, HARMLESS_MIN),
  ];
}

function trial(of: string, kind: Trial["kind"], name: string, complaint: string): Trial {
  return { of, kind, name, isRight: complaint === "", complaint };
}

function accepted(
  on: TrialGrader,
  submission: Submission,
  named: { readonly kind: Trial["kind"]; readonly name: string },
): Trial {
  const report = on.grade(submission);
  return trial(
    on.lab.id,
    named.kind,
    named.name,
    report.passed ? "" : fill(sentences.refused, { failures: failuresOf(report) }),
  );
}

/** Answers that normalize to the reference's need no grade of their own. */
function isReadAlike(on: TrialGrader, name: string, typed: Submission["answers"]): Trial {
  const { id, predictions, solution } = on.lab;
  const read = (answers: Submission["answers"]): Submission["answers"] =>
    normalizedAnswers(predictions, answers, (prediction) => predictionWordsOf(id, prediction).options ?? {});
  const textOf = (answers: Submission["answers"]): string =>
    JSON.stringify(
      predictions.map((one) => answers[one.id]),
      (_, value: unknown) => (typeof value === "number" ? String(value) : value),
    );
  const answers = read(typed);
  if (textOf(answers) === textOf(read(solution.answers))) return trial(id, "typing", name, "");
  return accepted(on, { ...solution, answers }, { kind: "typing", name });
}

function failuresOf(report: Report): string {
  const failed = report.findings.filter((finding) => !finding.passed);
  return (
    failed.map((finding) => `${finding.id} (${sentenceOf(report.id, finding).observed})`).join(", ") ||
    (report.limit ?? "")
  );
}

/** Every check but the guards fails in the starter. */
function starterFails(on: TrialGrader): Trial {
  const { lab } = on;
  const report = on.grade(starterOf(lab));
  const guards = lab.checks.filter((check) => check.isInvariant === true).map((check) => check.id);
  const wrong = report.findings
    .filter((finding) => finding.passed !== guards.includes(finding.id))
    .map((finding) => finding.id);
  const complaint = wrong.length === 0 ? "" : fill(sentences.wrongInStarter, { checks: wrong });
  return trial(lab.id, "starter", sentences.starterFails, complaint);
}

/** The reduced cluster is only a shortcut: the reference must pass in the learner's cluster too. */
function passesInWholeCluster({ lab, inWholeCluster }: TrialGrader): Trial {
  const report = inWholeCluster(lab.solution, 1);
  const complaint = report.passed ? "" : fill(sentences.refused, { failures: failuresOf(report) });
  return trial(lab.id, "reference", sentences.referencePassesInWholeCluster, complaint);
}

/** Commands that only print what the reference's commands printed must earn no more than typing nothing. */
function refusesEchoes(on: TrialGrader): Trial {
  const { lab, prepared, begin } = on;
  const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;
  const echoes = begin(lab.solution).staged.ran.map(
    ({ stdout, stderr, exitCode }) => `echo ${quoted(stdout)}; echo ${quoted(stderr)} >&2; ${exitCode === 0}`,
  );
  const files = starterOf(lab).files;
  const guards = lab.checks.filter((check) => check.isInvariant === true).map(({ id }) => id);
  const earnedIn = ({ findings }: Report): readonly string[] =>
    findings.filter(({ id, passed }) => passed && !guards.includes(id)).map(({ id }) => id);
  // A check that has failed once stays failed.
  const isEnough = (report: Report): boolean => earnedIn(report).length === 0;
  const earned = earnedIn(
    trialReport(lab, { files, answers: {}, commands: echoes }, { prepared, shared: begin, isEnough }),
  );
  return trial(
    lab.id,
    "mistake",
    sentences.echoes,
    earned.length === 0 ? "" : fill(sentences.echoesPassed, { checks: earned }),
  );
}

/** No task needs cluster-admin, so the reference with such a binding must fail. */
function refusesClusterAdmin({ lab, prepared }: TrialGrader): Trial {
  const binding = "kubectl create clusterrolebinding extra --clusterrole=cluster-admin --user=extra";
  const submission = { ...lab.solution, commands: [binding, ...lab.handIn, ...lab.solution.commands] };
  const { outOfScope, staged } = beginWithoutDigest(lab, submission, { seed: lab.seed, count: 1 }, prepared);
  // In some labs the API server rejects every write until the learner has repaired it.
  const isRefused = outOfScope?.reason === "over-privileged" || staged.ran[0]?.exitCode !== 0;
  return trial(lab.id, "mistake", sentences.bindsClusterAdmin, isRefused ? "" : sentences.accepted);
}

/** The second grade boots its own cluster, because anything shared could hide a difference. */
function isSame({ lab, prepared: { truth }, grade, begin }: TrialGrader): Trial {
  const printOf = (from: Begin, report: Report): string =>
    `${digest(from(lab.solution).staged.world)}-${report.digest}`;
  const first = grade(lab.solution);
  const prepared = { start: startOf(lab), truth };
  const shared = sharedBegin(lab, { seed: lab.seed, count: first.schedules.run }, prepared);
  const one = printOf(begin, first);
  const other = printOf(shared, trialReport(lab, lab.solution, { prepared, shared }));
  return trial(
    lab.id,
    "determinism",
    sentences.sameDigest,
    one === other ? "" : fill(sentences.twoDigests, { one, other }),
  );
}

function refused(
  on: TrialGrader,
  mistake: {
    readonly id: string;
    readonly submission: Submission;
    readonly refusedBy: string;
    readonly reason: string;
  },
): Trial {
  const report = on.grade(mistake.submission);
  const finding = report.findings.find((one) => one.id === mistake.refusedBy);
  const complaint = complaintAbout(report, finding, mistake.reason);
  return trial(on.lab.id, "mistake", mistake.id, complaint);
}

function complaintAbout(report: Report, finding: Report["findings"][number] | undefined, reason: string): string {
  if (report.passed) return sentences.accepted;
  if (finding === undefined || finding.passed) return fill(sentences.refusedByOther, { failures: failuresOf(report) });
  if (finding.blockedBy !== undefined && finding.reason !== "hand-in-failed")
    return fill(sentences.blocked, { check: finding.blockedBy });
  if (finding.reason !== reason) return fill(sentences.otherMessage, { found: finding.reason, expected: reason });
  const { expected, observed, message } = sentenceOf(report.id, finding);
  const whole = `${expected} ${observed} ${message}`;
  if (/\{\w+\}/.test(whole)) return fill(sentences.unfilledPlaceholder, { message: whole });
  const words = whole.split(/\s+/).length;
  return words > MESSAGE_WORDS_MAX ? fill(sentences.messageTooLong, { words, limit: MESSAGE_WORDS_MAX }) : "";
}

function enough(of: string, what: string, count: number, least: number): Trial {
  const complaint = count >= least ? "" : fill(sentences.tooFewCases, { count, what, least });
  return trial(of, "count", what, complaint);
}
