// Runs the learner's command line, and judges what it printed.
import {
  advance,
  advanceWhen,
  collected,
  interrupt,
  type Manuals,
  type NotSimulated,
  notSimulatedSince,
  omissionsSince,
  open,
  outcomeOf,
  requestsSince,
  type World,
} from "@workbook/engine";
import { withoutOwnOutput } from "../../grading/own-output.ts";
import { HOME } from "../../scenario/environment.ts";
import type { CommandResult } from "../../scenario/step.ts";
import { linePatternOf } from "./marks.ts";
import { type QuestionRun, referenceAnswerOf } from "../../format/question-run.ts";
import { describeRequests } from "./sent-requests.ts";
import { setUpQuestion, transcribe } from "./transcribe.ts";
import type { WrongAnswer } from "./verdict.ts";

export interface TypedCommand extends CommandResult {
  readonly line: string;
  readonly before: World;
  readonly world: World;
}

const WAIT_MILLIS_MAX = 120_000;

/** Enough for one object as JSON. */
const LINES_MAX = 250;

/** A longer line counts as several, so that a dump cannot pass as one line of JSON. */
const LINE_LENGTH = 500;

/** A command that asks the API server for more paths than this, as `kubectl get all` does, may print only a table's worth. */
const BROAD_QUERY = { pathsMax: 8, linesMax: 30 };

/** A command that goes on, as with `--watch`, gets Ctrl-C, and counts with what it has printed. */
export function typeCommand(before: World, line: string, manuals?: Manuals): TypedCommand {
  const { world: started, command } = open(before, line, manuals && { manuals });
  const waited = advanceWhen(started, (now) => outcomeOf(now, command).exitCode !== undefined, WAIT_MILLIS_MAX);
  const { stdout, stderr, terminal, exitCode = 0 } = outcomeOf(waited.world, command);
  const ended = waited.isReached ? waited.world : advance(interrupt(waited.world, command), { for: 0 });
  return { line, before, world: collected(ended, command), stdout, stderr, terminal, exitCode };
}

/**
 * The steps that follow an answer must not call its functions and aliases. They keep its variables, such as KUBECONFIG,
 * but its directory only if the reference changes that too.
 */
export function withoutOwnDefinitions(run: QuestionRun, { before, world }: TypedCommand): World {
  const functions = before.shell?.functions ?? [];
  const { workingDirectory = HOME.slice(0, -1) } = (/\bcd\b/.test(referenceAnswerOf(run)) ? world : before).shell ?? {};
  return world.shell === undefined ? world : { ...world, shell: { ...world.shell, functions, workingDirectory } };
}

export function findOutputProblem(run: QuestionRun, typed: TypedCommand): WrongAnswer["reason"] | undefined {
  const { sends, again } = run.task ?? {};
  const problem = findTextProblem(run, typed);
  if (problem !== undefined) return problem;
  if (sends !== undefined && !matchesAll(describeRequests(typed.before, typed.world), sends)) return "wrong-path";
  if (again === undefined) return undefined;
  const output = textOf(typeAgain(run, typed));
  return matchesAll(output, again.prints) && !matchesAny(output, again.omits ?? []) ? undefined : "by-chance";
}

function typeAgain({ task }: QuestionRun, { before, line }: TypedCommand): TypedCommand {
  return typeCommand(transcribe(before, task?.again?.after).execution.world, line);
}

/** The gaps that may have caused a problem with the output, although the command did not record them when it first ran. */
export function gapsBehind(
  problem: WrongAnswer["reason"] | undefined,
  run: QuestionRun,
  typed: TypedCommand,
): readonly NotSimulated[] {
  if (problem === "not-shown") return omissionsSince(typed.before, typed.world).map(({ gap }) => gap);
  if (problem !== "by-chance") return [];
  const { before, world } = typeAgain(run, typed);
  return notSimulatedSince(before, world);
}

function findTextProblem(run: QuestionRun, typed: TypedCommand): WrongAnswer["reason"] | undefined {
  const { prints = [], omits = [], linesMax = LINES_MAX } = run.task ?? {};
  if (prints.length === 0) return undefined;
  const output = textOf(typed);
  if (!matchesAll(output, prints)) return "not-shown";
  const paths = new Set(requestsSince(typed.before, typed.world).map(({ path }) => path));
  const lines = output.split("\n").reduce((sum, line) => sum + 1 + Math.floor(line.length / LINE_LENGTH), 0);
  const isTooLong = lines > linesMax || (paths.size > BROAD_QUERY.pathsMax && lines > BROAD_QUERY.linesMax);
  if (isTooLong || matchesAny(output, omits)) return "too-much";
  const isOwn =
    isEchoed(typed, prints) ||
    isRewritten(typed, prints) ||
    repeatsItsWords(typed, prints) ||
    needsNoCluster(run, typed, prints);
  return isOwn ? "own-output" : undefined;
}

function textOf({ terminal }: CommandResult): string {
  return terminal.replaceAll("\r\n", "\n").trimEnd();
}

function matchesAll(output: string, patterns: readonly string[]): boolean {
  return patterns.every((pattern) => linePatternOf(pattern).test(output));
}

function matchesAny(output: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => linePatternOf(pattern).test(output));
}

/** The groups are the delimiter, the pattern and the replacement. */
const SUBSTITUTION = /(?<!\w)sed (?:-\w+ )*['"]?s([/|,#])(.*?)\1(.*?)\1/g;

/** Whether the output has the answer only because `sed` put a word into it. */
function isRewritten(typed: TypedCommand, prints: readonly string[]): boolean {
  const inserted = [...typed.line.matchAll(SUBSTITUTION)].flatMap(([, , pattern = "", replacement = ""]) =>
    (replacement.match(/(?<!\\)\w+/g) ?? []).filter((word) => !pattern.includes(word)),
  );
  const rest = textOf(typed).replaceAll(/\w+/g, (word) => (inserted.includes(word) ? "" : word));
  return !matchesAll(rest, prints);
}

function isEchoed(typed: TypedCommand, prints: readonly string[]): boolean {
  const ran = { line: typed.line, stdout: textOf(typed), stderr: "", exitCode: typed.exitCode, requests: [] };
  const [rest] = withoutOwnOutput([ran], { files: {}, answers: {}, commands: [] });
  return !matchesAll(rest?.stdout ?? "", prints);
}

/**
 * A line may contain the answer in order to search for it, as with `grep`, or to print it, as in a JSONPath template.
 * Only in the second case does the output follow when those words are misspelled.
 */
function repeatsItsWords(typed: TypedCommand, prints: readonly string[]): boolean {
  const words = prints.flatMap((pattern) => linePatternOf(pattern).exec(textOf(typed))?.[0].match(/\w+/g) ?? []);
  const typedWords = new Set(typed.line.match(/\w+/g));
  if (words.length === 0 || !words.every((word) => typedWords.has(word))) return false;
  const misspell = (word: string): string => (words.includes(word) ? `${word}909` : word);
  const again = typeCommand(typed.before, typed.line.replaceAll(/\w+/g, misspell));
  const output = typed.exitCode === 0 ? again.stdout : again.terminal;
  return words.every((word) => output.includes(misspell(word)));
}

/** Whether the line prints the answer in an unrelated cluster too, where the reference does not. */
function needsNoCluster(run: QuestionRun, { line }: TypedCommand, prints: readonly string[]): boolean {
  const reference = referenceAnswerOf(run);
  if (line === reference) return false;
  const unrelated = setUpQuestion({ cluster: { nodes: [] }, files: run.files ?? {} });
  return (
    matchesAll(textOf(typeCommand(unrelated, line)), prints) &&
    !matchesAll(textOf(typeCommand(unrelated, reference)), prints)
  );
}
