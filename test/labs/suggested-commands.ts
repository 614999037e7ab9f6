// Runs the commands that each reply suggests, in the cluster of a learner who has just got that reply.
import { exec, notSimulatedSince, type World } from "@workbook/engine";
import { sentenceOf, starterOf, words } from "@workbook/labs";
import type { Cases } from "../../labs/format/mistake.ts";
import { isPrediction } from "../../labs/grading/grading-state.ts";
import type { TrialGrader } from "../../labs/verify/trial-grader.ts";
import { withHomeFiles } from "../../src/runtime/console/files.ts";
import { MISDIRECTED, playAttempt } from "./offers.ts";

/** A complete command that only looks. */
const LOOK = /`((?:kubectl (?:-n \S+ )?(?:get|describe|logs|exec)|ssh \S+|etcdctl) [^`]+)`/g;
/** The reader replaces a word such as `NAME`. */
const PLACEHOLDER = /\b(?:NAME|POD|PATH|FILE|OPTIONS)\b/;
/** The sentence asks for another action first, whose result the command shows. */
const AFTER_AN_ACTION = /\b(?:then|After) /;
/** A heading of the output, as in "the READY column" or "Read `Mounts`". */
const HEADING = /`([A-Z][A-Za-z()]+)`|\b([A-Z][A-Z()-]{3,})(?= (?:column|and|in)\b)/g;

/** Tries each reply once, after the first wrong case that gets it. */
export function suggestionProblems({ lab, grade, wholeStart }: TrialGrader, { mistakes }: Cases) {
  const { messages } = words.labs[lab.id]!;
  // A reply to a prediction is about the question's own experiment.
  const practical = mistakes.filter(({ refusedBy }) => !isPrediction(lab.checks.find(({ id }) => id === refusedBy)));
  return practical
    .filter((mistake) => practical.find(({ reason }) => reason === mistake.reason) === mistake)
    .filter(({ reason }) => sentencesOf(messages[reason]?.next ?? "").length > 0)
    .flatMap(({ submission, refusedBy }) => {
      const finding = grade(submission).findings.find(({ id }) => id === refusedBy)!;
      const world = playAttempt(lab, withHomeFiles(wholeStart(), starterOf(lab).files), submission);
      return sentencesOf(sentenceOf(lab.id, finding).message).flatMap((sentence) =>
        brokenPromises(world, sentence).map((problem) => `${sentence} ${problem}`),
      );
    });
}

/** The sentences that suggest a command. */
function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=[.?]) (?=[A-Z`])/).filter((sentence) => looksIn(sentence).length > 0);
}

function looksIn(sentence: string): readonly string[] {
  if (AFTER_AN_ACTION.test(sentence)) return [];
  return [...sentence.matchAll(LOOK)].map(([, command]) => command!).filter((command) => !PLACEHOLDER.test(command));
}

function brokenPromises(before: World, sentence: string): readonly string[] {
  const commands = looksIn(sentence);
  const results = commands.map((command) => exec(before, command));
  const output = results.map(({ terminal }) => terminal).join("");
  const failed = results.filter(({ exitCode }) => exitCode !== 0);
  if (failed.some(({ world, stderr }) => notSimulatedSince(before, world).length > 0 || MISDIRECTED.test(stderr)))
    return [`It does not run: ${output}`];
  // An empty directory is a finding in itself.
  if (output.trim() === "" && !/\b(?:ls|empty)\b/.test(sentence)) return ["It prints nothing."];
  const describes = commands.some((command) => command.startsWith("kubectl describe"));
  // kubectl leaves out the events when it describes several objects.
  const events = describes && /\b(?:events?|error)\b/.test(sentence) ? ["Events:"] : [];
  const headings = [...sentence.matchAll(HEADING)].map(([, field, column]) => field ?? column!);
  return [...events, ...headings].filter((text) => !output.includes(text)).map((text) => `It does not print ${text}`);
}
