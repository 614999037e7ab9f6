import { familyOf, saysTheSame } from "@workbook/labs";
import { prettyPaper } from "./pretty-paper.ts";
import { projectText, reportText, summaryText } from "../text.ts";
import { classTable } from "./class-table.ts";
import { isQuiz } from "./standings.ts";
import { terminalSummary } from "./terminal-summary.ts";
import {
  awaitingPointsOf,
  type GradedCell,
  type GradedCheck,
  type GradedLab,
  type GradeDocument,
} from "../results/grade-document.ts";
import { gapLines, wrongCellLine } from "../results/remarks.ts";
import { printable, shellWord } from "../output/printable.ts";
import { inPlayingOrder, openLevelsIn } from "../results/playing-order.ts";
import { isUntouchedWork } from "../results/untouched-work.ts";
import { isTooSlow, knownPoints, lacksScore, stopText } from "../results/too-slow.ts";

/**
 * The report for a terminal. `program` is how suggested commands call the workbook. Unreadable submissions are reported
 * separately, on standard error.
 */
export function pretty(document: GradeDocument, program = "workbook", options = ""): string {
  if (document.learners !== undefined) return classTable(document, document.learners, program, options);
  const ordered = inPlayingOrder(document);
  const open = openLevelsIn(document.labs);
  // A quiz follows the levels.
  const quizzes = open.flat().length === 0 ? [] : document.labs.filter(({ id }) => id.endsWith("/quiz"));
  const later = [...open.flatMap((levels) => levels.slice(1)), ...quizzes].filter(isNotAttempted);
  const labs = ordered.map((lab) => (later.includes(lab) ? laterLevel(lab) : prettyLab(lab, program)));
  const isSingleLab = document.labs.length <= 1;
  const total = `${reportText.total({ points: knownPoints(document.points, document.labs), maxPoints: document.maxPoints, count: document.labs.length })}\n`;
  return [...labs, ...(isSingleLab ? [] : [terminalSummary(document, ordered) + total])]
    .join("\n")
    .replaceAll(/(?<=^○ .*\n)\n(?=○.*\n(?! ))/gm, "");
}

function isNotAttempted(lab: GradedLab): boolean {
  return isUntouchedWork(lab) && lab.limit === undefined;
}

/** As in the job summary, work that has not been begun is no failure. */
function headingOf(lab: GradedLab): string {
  const named = `${lab.id}  ${lab.title}  (${printable(lab.path)})`;
  if (isNotAttempted(lab)) return `○ ${named}  ${reportText.notAttempted()}`;
  if (!lab.passed) return `✗ ${named}`;
  return awaitingPointsOf(lab) > 0
    ? `? ${named}  ${lab.formOnly === true ? reportText.formOnly() : summaryText["state.awaiting"]()}`
    : `✓ ${named}`;
}

/** The advice for a level that the learner has not reached would bury that for the next one. */
function laterLevel({ id, title, points, maxPoints }: GradedLab): string {
  const value = reportText.points({ points, maxPoints });
  return `○ ${id}  ${title}  ${reportText.labeled({ label: reportText.notAttempted(), value })}\n`;
}

export function prettyLab(lab: GradedLab, program = "workbook"): string {
  return checkLines({ ...lab, ...lab.unweighted }, program) + weightLine(lab) + drawLine(lab);
}

function weightLine(lab: GradedLab): string {
  const { unweighted, points, maxPoints } = lab;
  return unweighted === undefined || lacksScore(lab) ? "" : `  ${reportText.weighted({ points, maxPoints })}\n`;
}

function drawLine({ draw }: GradedLab): string {
  return draw === undefined ? "" : `  ${reportText.drawnFor({ name: printable(draw.learner) })}\n`;
}

function checkLines(lab: GradedLab, program: string): string {
  if (lab.paper !== undefined) return prettyPaper(lab.paper);
  if (isTooSlow(lab))
    return `? ${lab.id}  ${lab.title}  (${printable(lab.path)})\n  ${reportText.tooSlow()}\n  ${reportText.tooSlowAdvice()}\n`;
  const points = reportText.points({ points: knownPoints(lab.points, [lab]), maxPoints: lab.maxPoints });
  if (lab.notGraded !== undefined)
    return `✗ ${lab.id}  ${lab.title}  ${reportText.labeled({ label: reportText[`notGraded.${lab.notGraded}`](), value: points })}\n`;
  // The shell opens only directories.
  const shell =
    /\.zip(?:$|\W)/i.test(lab.path) || lab.isHandIn === true ? undefined : `${program} shell ${shellWord(lab.path)}`;
  // A tick would say that an answer is right.
  const checks = lab.formOnly === true ? lab.checks.filter(({ passed }) => !passed) : lab.checks;
  const lines = [
    headingOf(lab),
    ...gapLines(lab).map((line, index) => `  ${index === 0 ? "!" : " "} ${line}`),
    ...(scorecardLines(lab, shell) ??
      checks.flatMap((check, index) => prettyCheck(withReply(check, lab), checks.slice(0, index), shell))),
    ...(lab.passed && lab.lesson !== undefined ? [`  ${lab.lesson.text.replaceAll("**", "")}`] : []),
    ...lab.warnings.map((warning) => `    ! ${warning}`),
    ...startOverLines(lab),
    ...storyLines(lab, program),
    `  ${points}${isQuiz(lab) ? "" : ` · ${whereLine(lab)} · ${reportText.millis({ millis: lab.durationMs })}`}`,
  ];
  return `${lines.join("\n")}\n`;
}

/** The checks of a project, under the stages that added them. Files that cannot be applied have met none. */
function scorecardLines({ project, checks }: GradedLab, shell: string | undefined): readonly string[] | undefined {
  if (project === undefined) return undefined;
  const refused = checks.find(({ notApplied, blockedBy }) => notApplied === true && blockedBy === undefined);
  if (refused !== undefined) return [`  ✗ ${projectText.notApplied()}`, ...prettyCheck(refused, []).slice(1)];
  return project.scorecard.flatMap(({ title, reached, checks: rows }, index) => {
    const heading = projectText.stageHeading({ number: index + 1, title });
    const lines = rows.flatMap((row) => {
      const at = reached ? checks.findIndex(({ id }) => id === row.id) : -1;
      const check = checks[at];
      return check === undefined ? [`  ○ ${row.title}`] : prettyCheck(check, checks.slice(0, at), shell);
    });
    const head = reached ? heading : reportText.withDetail({ text: heading, detail: projectText.notReached() });
    return [head, ...lines].map((line) => `  ${line}`);
  });
}

function withReply(check: GradedCheck, { lesson }: GradedLab): GradedCheck {
  const isTold = lesson?.check === check.id;
  return isTold ? { ...check, message: `${lesson.text}\n      ${check.message}` } : check;
}

/** The page has a button for this advice. */
function startOverLines({ checks }: GradedLab): readonly string[] {
  const advice = reportText.startOver().toLowerCase();
  const isAdvised = checks.some(({ passed, message }) => !passed && message.toLowerCase().includes(advice));
  return isAdvised ? [`    ! ${reportText.howToStartOver()}`] : [];
}

function prettyCheck(check: GradedCheck, before: readonly GradedCheck[], shell?: string): readonly string[] {
  const scored = `${check.title}  ${check.points}/${check.maxPoints}`;
  if (check.awaitsKey === true) return [`  ? ${check.title}  ${summaryText["state.awaiting"]()}`];
  if (check.passed) return [`  ✓ ${scored}`];
  const head = check.isBonus === true ? `  ○ ${scored}  ${reportText.bonus()}` : `  ✗ ${scored}`;
  // A blocked check has found nothing wrong.
  if (check.blockedBy !== undefined) return [`  ○ ${scored}`, `      ${check.observed}`];
  const above = before.findLast(({ passed }) => !passed);
  if (above !== undefined && saysTheSame(above, check)) return [head, `      ${reportText.asAbove()}`];
  const object = check.object;
  const time = check.at === "" ? "" : reportText.at({ seconds: check.at });
  const place = object === "" || time === "" ? object + time : reportText.objectAt({ object, time });
  return [
    head,
    `      ${reportText.expectedRow({ expected: check.expected })}`,
    `      ${reportText.observedRow({ observed: place === "" ? check.observed : reportText.withPlace({ text: check.observed, place }) })}`,
    `      ${check.message}`,
    ...(check.cells ?? []).filter((cell) => !cell.passed).flatMap(prettyCell),
    ...(shell === undefined || check.shellOptions === undefined
      ? []
      : [`      ${reportText.stepIn({ command: `${shell} ${check.shellOptions}` })}`]),
  ];
}

function prettyCell(cell: GradedCell): readonly string[] {
  const head = `        ✗ ${wrongCellLine(cell)}`;
  return cell.message === "" ? [head] : [head, `          ${cell.message}`];
}

function storyLines(lab: GradedLab, program: string): readonly string[] {
  const failing = lab.failingSchedule;
  if (failing === undefined) return lab.limit === undefined ? [] : [`  ${stopText(lab.limit)}`];
  const head = `  ${reportText.smallestScenario({ check: failing.check, schedule: failing.schedule })}`;
  const story = failing.story.length === 0 ? [] : [head, ...failing.story.map((line) => `    ${line}`)];
  return [...story, `  ${reportText.again({ command: failing.replay.replace(/^workbook/, program) })}`];
}

function whereLine(lab: GradedLab): string {
  if (lab.cluster !== undefined) return reportText.onRealCluster({ cluster: lab.cluster });
  const digest = reportText.digest({ digest: lab.digest });
  // The seed of an incident's one schedule would be taken for the seed that drew it.
  return familyOf(lab.id) === "incident" ? digest : `${schedulesLine(lab)} · ${digest}`;
}

function schedulesLine(lab: GradedLab): string {
  const { heldOut } = lab;
  const known = knownSchedules(lab);
  return heldOut === undefined
    ? known
    : `${known} · ${reportText.heldOut({ passed: heldOut.passed, count: heldOut.count })}`;
}

function knownSchedules({ seeds }: GradedLab): string {
  if (seeds.count <= 1) return reportText.seed({ seed: seeds.seed });
  return reportText.schedules({ passed: seeds.passed, count: seeds.count, seed: seeds.seed });
}
