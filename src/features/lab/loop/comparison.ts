// Before and after, for the ending of a lab.
import type { Report, Submission } from "@workbook/labs";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import type { LabDrawing, Measure } from "../../../runtime/protocol/lab-picture.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { firstFailureOf, listedFindingsOf, refusalIn } from "../../../workbench/findings/findings.ts";
import { type Clip, drawsChecks, framesBetween, isWorthRecording, playToEnd, type Recorder, runOn } from "./clips.ts";
import { improvedMeasure, looksDifferent, showsTrouble } from "./cluster-facts.ts";
import { onOneScale } from "./one-scale.ts";

/** What the grade itself counts, where no picture has a number. */
export interface Tally {
  readonly kind: "checks" | "runs" | "answers";
  readonly count: number;
  readonly total: number;
}

export interface Side {
  readonly measure: Measure | Tally;
  readonly clip?: Clip | undefined;
  readonly report: Report;
}

/** A lab that only asks questions has no before. */
export interface Comparison {
  readonly before?: Side;
  readonly after: Side;
}

interface Solved {
  readonly card: BenchCard;
  readonly session: Session;
  readonly submission: Submission;
  readonly report: Report;
}

/** The untouched lab beside the solved one. `recorder` is asked for only if the lab has no picture of its own. */
export async function compare(solved: Solved, recorder: () => Recorder): Promise<Comparison> {
  const { card, session, submission, report } = solved;
  const starter = mainActivityOf(card) === "answers" ? undefined : await gradeStarter(card, session);
  if (starter === undefined || (refusalIn(starter) ?? firstFailureOf(card, starter)) === undefined)
    return withoutBefore(card, report);
  const isByRun = card.schedules > 1 && starter.schedules.passed < starter.schedules.run && report.passed;
  const tallyOf = isByRun ? runsIn : (graded: Report): Tally => checksIn(card, graded, report);
  // A wrong prediction does not matter to the picture.
  const drawn = drawsChecks(card) ? await session.drawCheck(submission, { ...report, passed: true }) : undefined;
  const pair =
    drawn?.kind === "passed"
      ? drawnPair(drawn.before, drawn.after)
      : await recordedPair(solved, starter, recorder).catch((): Pair => ({}));
  const sideOf = (graded: Report, index: number): Side => ({
    report: graded,
    clip: pair.clips?.[index],
    measure: pair.measures?.[index] ?? tallyOf(graded),
  });
  return { before: sideOf(starter, 0), after: sideOf(report, 1) };
}

export function withoutBefore(card: BenchCard, report: Report): Comparison {
  const count = report.findings.filter(({ passed }) => passed).length;
  const answers: Tally = { kind: "answers", count, total: report.findings.length };
  const hasWork = listedFindingsOf(card, report).length > 0;
  return { after: { report, measure: hasWork ? checksIn(card, report, report) : answers } };
}

/** Both reports are counted over the checks that the solved lab lists. */
function checksIn(card: BenchCard, graded: Report, solved: Report): Tally {
  const listed = listedFindingsOf(card, solved).map(({ id }) => id);
  const count = graded.findings.filter(({ id, passed }) => passed && listed.includes(id)).length;
  return { kind: "checks", count, total: listed.length };
}

function runsIn({ schedules }: Report): Tally {
  return { kind: "runs", count: schedules.passed, total: schedules.run };
}

interface Pair {
  readonly clips?: readonly Clip[];
  readonly measures?: readonly Measure[] | undefined;
}

function drawnPair(before: LabDrawing, after: LabDrawing): Pair {
  return {
    clips: onOneScale([before, after]).map((drawing) => ({ kind: "picture", drawing })),
    measures: before.measure && after.measure && [before.measure, after.measure],
  };
}

/** Plays both answers. There are no pictures unless they differ, and the second shows nothing wrong. */
async function recordedPair(solved: Solved, starter: Report, getRecorder: () => Recorder): Promise<Pair> {
  const { card, submission } = solved;
  const failure = firstFailureOf(card, starter);
  if (!isWorthRecording(card) || failure === undefined) return {};
  const recorder = getRecorder();
  // Both get the same faults.
  const { schedule = 0 } = failure;
  const before = await playToEnd(recorder, { submission: starterOf(card), schedule });
  const after = await playToEnd(recorder, { submission, schedule });
  if (before.drawing !== undefined && before.drawing.options.view === after.drawing?.options.view)
    return drawnPair(before.drawing, after.drawing);
  const end = await runOn(recorder);
  if (showsTrouble(end) || !looksDifferent(before.end, end)) return {};
  const frames = await framesBetween(recorder, 0, recorder.session.state().frame?.latest ?? 0);
  return {
    clips: [
      { kind: "cluster", frames: [before.end] },
      { kind: "cluster", frames },
    ],
    measures: improvedMeasure(before.end, end),
  };
}

function starterOf({ files, stage }: BenchCard): Submission {
  const editable = files.filter(({ isEditable }) => isEditable).map(({ path, text }) => [path, text] as const);
  return { files: stage?.checkpoint ?? Object.fromEntries(editable), answers: {}, commands: [] };
}

/** The grade of each untouched lab, which never changes. */
const starterReports = new Map<string, Report>();

async function gradeStarter(card: BenchCard, session: Session): Promise<Report | undefined> {
  if (!starterReports.has(card.id)) {
    const checked = await session.check(starterOf(card));
    if (checked.kind === "report") starterReports.set(card.id, checked.report);
  }
  return starterReports.get(card.id);
}
