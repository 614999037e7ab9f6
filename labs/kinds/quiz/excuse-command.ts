// On the page, only a wrong idea is a mistake. A command that is not right costs nothing if it is a look, which changes
// nothing and does not attempt the task, or a slip, which fails on its spelling or syntax.
import { type Manuals, requestsSince, accessesOf } from "@workbook/engine";
import { withNames } from "../../format/names.ts";
import { objectsWrittenByLearner } from "../../grading/scope.ts";
import { answerOfSample, type QuestionRun } from "../../format/question-run.ts";
import { commandLineOf, shorten } from "./judge-answer.ts";
import { describeRequests } from "./sent-requests.ts";
import { commandEntry, secondsBetween, stageQuestion } from "./transcribe.ts";
import type { Transcript } from "./transcript.ts";
import { typeCommand, type TypedCommand } from "./typed-command.ts";
import { isRightButForTypo, unknownWordsIn, wordsIn } from "./typos.ts";
import type { WrongAnswer } from "./verdict.ts";

interface Excuse {
  readonly kind: "look" | "slip";
  readonly transcript: Transcript;
}

interface RefusedCommand {
  readonly answer: string;
  readonly verdict: WrongAnswer;
  readonly manuals: Manuals | undefined;
}

export function excuseCommand(run: QuestionRun, refused: RefusedCommand): Excuse | undefined {
  const start = stageQuestion(run).execution.world;
  const typed = typeCommand(start, commandLineOf(refused.answer), refused.manuals);
  const kind = classify(run, typed, refused);
  return kind && { kind, transcript: [shorten(commandEntry(typed.line, typed, secondsBetween(start, typed.world)))] };
}

/** One command that asks for help, perhaps with filters. */
const HELP = /^(?:[^;&|\n]* )?(?:--help|-h|help(?: [a-z-]+)*)['"]?(?: 2>&1)? *(?:\|[^;&\n]*)?$/;

function classify(run: QuestionRun, typed: TypedCommand, refused: RefusedCommand): Excuse["kind"] | undefined {
  const { verdict } = refused;
  if (isRightButForTypo(run, typed.line)) return "slip";
  if (verdict.reason === "out-of-scope" || hasChangedObjects(typed)) return undefined;
  if (HELP.test(typed.line)) return "look";
  if (isMistyped(run, typed)) return isForeseen(run, typed) ? undefined : "slip";
  if (hasTriedToWrite(typed)) return undefined;
  return attemptsTask(run, typed, verdict) ? undefined : "look";
}

/** A change that is refused, or stays within a node or a container, writes no object. */
function hasTriedToWrite({ before, world }: TypedCommand): boolean {
  const commands = Array.from({ length: world.visitors - before.visitors }, (_, at) =>
    accessesOf(world, before.visitors + at + 1),
  );
  return commands.some(({ writes, hasOnlyTried }) => writes.length > 0 || hasOnlyTried);
}

function hasChangedObjects({ before, world }: TypedCommand): boolean {
  return objectsWrittenByLearner([before, world]).some((object) => object.before !== object.after);
}

const BAD_SYNTAX =
  /(?:unknown|invalid|unrecognized) (?:shorthand )?(?:flag|option|command|character)|is unknown|is a garbage|not a \w+ command|command not found|have a resource type|(?:syntax|parse) error|^usage:/im;
const BAD_NAME =
  /not found|no such|not exist|no context exists|not valid for|bad address|not resolve|unknown revision/i;

function isMistyped(run: QuestionRun, { line, stderr, before, world }: TypedCommand): boolean {
  if (BAD_SYNTAX.test(stderr)) return true;
  if (BAD_NAME.test(stderr)) return unknownWordsIn(run, line).some((word) => wordsIn(stderr).includes(word));
  // The client refused its arguments before it asked the cluster.
  return /^error:/i.test(stderr) && requestsSince(before, world).length === 0;
}

/** The output has what the question asks for, but the command got it in the wrong way. */
const NEAR_MISSES: ReadonlySet<WrongAnswer["reason"]> = new Set(["too-much", "by-chance", "wrong-path"]);

/** A command that changes nothing can be an attempt only at a question that asks for output. */
function attemptsTask(run: QuestionRun, typed: TypedCommand, { reason, explanation }: WrongAnswer): boolean {
  if ((run.task?.prints ?? run.task?.sends) === undefined) return false;
  const isDiagnosed = explanation !== undefined && run.task?.diagnoses?.[explanation] !== undefined;
  // Reading the API's objects is how any diagnosis begins, whatever the question expects.
  const hasReadObjects = requestsSince(typed.before, typed.world).at(-1)?.code === 200;
  if (isPlain(typed)) return isDiagnosed && !hasReadObjects;
  return isDiagnosed || NEAR_MISSES.has(reason) || isForeseen(run, typed);
}

const LAYOUT_OPTION =
  /\s(?:(?:-o|--output)[ =]?(?:wide|yaml|json|name)|(?:-n|--namespace|-L|--sort-by)[ =]\S+|-A|--all-namespaces|--show-labels|--no-headers|--oneline|-w|--watch)(?![^\s;])/g;
const ONLY_NAMES = /^(?:\s+[a-z][\w./,:-]*)*\s*$/;

/** Whether the command shows things by their names, with no selector, address, path or query of the learner's own. */
function isPlain({ line, stderr, before, world }: TypedCommand): boolean {
  if (BAD_NAME.test(stderr) || /^tcp /m.test(describeRequests(before, world))) return false;
  const pipelines = line
    .replaceAll(LAYOUT_OPTION, "")
    .replaceAll(/['"]/g, "")
    .split(/;|&&|\n/);
  return pipelines.every((pipeline) => ONLY_NAMES.test(` ${pipeline.replace(/\|.*/, "")}`));
}

/** Whether it prints the same as one of the wrong samples, apart from the plain ones. */
function isForeseen(run: QuestionRun, { line, terminal, before }: TypedCommand): boolean {
  return (run.task?.wrong ?? []).some((sample) => {
    const foreseen = typeCommand(before, answerOfSample(run, withNames(sample, before)));
    const isSame = foreseen.line === line || (terminal !== "" && foreseen.terminal === terminal);
    return isSame && !isPlain(foreseen);
  });
}
