// Runs the commands that each step and each "?" offer, in the cluster of a learner who has just reached that step.
import { accessesOf, advance, exec, notSimulatedSince, type World } from "@workbook/engine";
import { handInFor, type Lab, labs, pointsOf, type Report, starterOf, type Submission, words } from "@workbook/labs";
import type { Cases } from "../../labs/format/mistake.ts";
import { type TrialGrader, trialReport } from "../../labs/verify/trial-grader.ts";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { holdsIn, isQuestion, listSteps } from "../../src/features/lab/model/steps/steps.ts";
import { partsOfTask } from "../../src/features/lab/model/steps/task-parts.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { withHomeFiles } from "../../src/runtime/console/files.ts";
import { followCovers, looksIn } from "./covers.ts";

/** About as long as the page lets pass, and the learner needs to read the step. */
const PAUSE = { for: 30_000 };

export function offerProblems({ lab, prepared, begin, wholeStart }: TrialGrader, cases: Cases): readonly string[] {
  // A stage has requirements instead of steps.
  if (lab.stage !== undefined) return [];
  const card = benchCard(lab, words, pointsOf(lab), labs);
  const steps = listSteps(card);
  const goals = steps.filter((step) => !isQuestion(step));
  const attempts = listAttempts(lab, cases);
  const reports = new Map<Submission, Report>();
  const grade = (attempt: Submission): Report => {
    const report = reports.get(attempt) ?? trialReport(lab, attempt, { prepared, shared: begin, isEnough: () => true });
    reports.set(attempt, report);
    return report;
  };
  const start = withHomeFiles(wholeStart(), starterOf(lab).files);
  const play = (attempt: Submission): World => playAttempt(lab, start, attempt);
  const hasCovers =
    typeof lab.picture === "object" && looksIn(liveDrawing(lab, [start, play(starterOf(lab))])).length > 0;
  return steps.flatMap((step, index) => {
    const offered = partsOfTask(step.text ?? "").flatMap(({ commands }) => commands ?? []);
    const isDrawn = hasCovers && goals.includes(step);
    if (offered.length === 0 && !isDrawn) return [];
    const done = goals.filter((goal) => steps.indexOf(goal) < index).flatMap(({ checks }) => checks);
    const isAtStep = (attempt: Submission): boolean =>
      holdsIn(grade(attempt), done) && (!goals.includes(step) || !holdsIn(grade(attempt), step.checks));
    // No known answer stops at a step that the reference completes together with the one before it.
    const reached = done.length === 0 ? [starterOf(lab)] : takeFirst(attempts, isAtStep, lab.takesCommands ? 1 : 2);
    const problems = (reached.length === 0 ? [lab.solution] : reached)
      .map(play)
      .flatMap((world) => [
        ...offered.flatMap((command) => commandProblems(world, command)),
        ...(isDrawn ? followCovers(lab, start, world) : []),
      ]);
    return [...new Set(problems)].map((problem) => `step ${index + 1}: ${problem}`);
  });
}

/** The learner's cluster after an attempt, with the prompt back on the laptop. */
export function playAttempt(lab: Lab, start: World, { files, commands }: Submission): World {
  const lines = lab.takesCommands ? commands : handInFor(benchCard(lab, words, pointsOf(lab), labs), files);
  let world = withHomeFiles(start, files);
  for (const line of lines) world = exec(world, line).world;
  while (world.shell?.inside !== undefined) world = exec(world, "exit").world;
  return advance(world, PAUSE);
}

/** Stops early, because each test is a grade. */
function takeFirst(attempts: readonly Submission[], isWanted: (attempt: Submission) => boolean, count: number) {
  const found: Submission[] = [];
  for (const attempt of attempts) if (found.length < count && isWanted(attempt)) found.push(attempt);
  return found;
}

/** The beginnings of the reference's commands, and the known mistakes. */
function listAttempts({ solution }: Lab, { mistakes }: Cases): readonly Submission[] {
  const beginnings = solution.commands.map((_, length) => ({
    ...solution,
    commands: solution.commands.slice(0, length),
  }));
  return [...beginnings.slice(1), ...mistakes.map(({ submission }) => submission)];
}

/** A step's command often fails, to show the symptom. These errors say that the command itself is wrong, or comes too early. */
export const MISDIRECTED =
  /command not found|executable file not found|unknown (?:shorthand )?(?:flag|command)|syntax error|\(NotFound\)|have a resource type|container not found|^usage:/im;

function commandProblems(before: World, command: string): readonly string[] {
  const { world, terminal } = exec(before, command);
  const { writes } = accessesOf(world, world.visitors);
  if (notSimulatedSince(before, world).length > 0 || MISDIRECTED.test(terminal))
    return [`"${command}" does not run: ${terminal}`];
  if (terminal.trim() === "" && writes.length === 0) return [`"${command}" prints nothing`];
  // kubectl leaves them out when it describes several objects.
  return /^kubectl describe [^|]*$/.test(command) && !terminal.includes("Events:")
    ? [`"${command}" prints no events`]
    : [];
}
