// Reads a typed command or a repaired file, for the page and for the command line.
//
// Input methods and word processors replace ASCII punctuation with characters that look like it, but Chinese text has the
// same characters on purpose. So an answer is judged as it was typed first, and with ASCII only if that is not right.
import { halfWidth } from "../../model/plain-text.ts";
import { findLookalike } from "../../text/lookalikes.ts";
import { type Phrase, phrase } from "../../model/phrase.ts";
import { judgeAnswer, type JudgedRun } from "./judge-answer.ts";
import { faultyFileOf, type QuestionRun, referenceAnswerOf } from "../../format/question-run.ts";

interface ReadAnswer extends JudgedRun {
  /** A sentence that names a look-alike character. The verdict is then that of the answer with ASCII in its place. */
  readonly lookalike?: Phrase | undefined;
}

export function judgeTypedAnswer(run: QuestionRun, typed: string): ReadAnswer {
  const asTyped = judgeAnswer(run, typed);
  if (asTyped.verdict.kind === "right") return asTyped;
  const suspects = replaceNonAscii(run, typed, (text, isMeant) => (isMeant ? "x" : text));
  const lookalike = describeLookalike(run, suspects);
  const plain = withoutLookalikes(run, typed);
  const asPlain = plain === typed ? asTyped : judgeAnswer(run, plain);
  if (asPlain.verdict.kind === "right") return { ...asPlain, lookalike };
  // This reading changes Chinese text too, and takes every dash for one hyphen. Released graders accept it.
  const narrow = mapOwnLines(run, typed, halfWidth);
  const asNarrow = narrow === typed || narrow === plain ? asPlain : judgeAnswer(run, narrow);
  if (asNarrow.verdict.kind !== "right") return { ...asPlain, lookalike };
  return { ...asNarrow, lookalike: lookalike ?? describeLookalike(run, typed) };
}

/** Chinese text with the punctuation around it. Quotes are left out, because they may be meant for the shell. */
const PROSE = /[（《]?\p{Script=Han}+[，。、：；！？（）《》—…]*/gu;
const NON_ASCII = new RegExp(`(${PROSE.source})|\\P{ASCII}`, "gu");

/** A character is meant if it belongs to Chinese text, or if the question's own solution has it outside of such text. */
function replaceNonAscii(run: QuestionRun, typed: string, replace: (text: string, isMeant: boolean) => string): string {
  const solution = referenceAnswerOf(run).replaceAll(PROSE, "");
  return mapOwnLines(run, typed, (line) =>
    line.replaceAll(NON_ASCII, (text, prose?: string) => replace(text, prose !== undefined || solution.includes(text))),
  );
}

/** Changes only the lines that the learner wrote. */
function mapOwnLines(run: QuestionRun, typed: string, change: (line: string) => string): string {
  const given = new Set(faultyFileOf(run)?.text.split("\n"));
  return typed
    .split("\n")
    .map((line) => (given.has(line) ? line : change(line)))
    .join("\n");
}

function describeLookalike(run: QuestionRun, text: string): Phrase | undefined {
  const file = faultyFileOf(run);
  const found = findLookalike(text, file?.text);
  if (found === undefined) return undefined;
  const plain = /[！-～【】]/.test(found.character) ? halfWidth(found.character) : found.plain;
  return phrase(file === undefined ? "lookalike-in-command" : "lookalike-in-line", { ...found, plain });
}

/** A dash stands for two hyphens where it is alone, or before the name of a long option. */
const DOUBLE_HYPHEN = /(?<=\s)[–—](?=\s|[a-z]{3})/g;

/** A full-width colon looks as if it had the space that YAML needs after a key. */
const KEY_AND_COLON = /^([\s-]*\w[\w./-]*)：(?=\S)/;
const IN_BACKTICKS = /^`([^`]+)`$/;

function withoutLookalikes(run: QuestionRun, typed: string): string {
  const spelledOut =
    faultyFileOf(run) === undefined
      ? typed.replace(IN_BACKTICKS, "$1").replaceAll(DOUBLE_HYPHEN, "--")
      : mapOwnLines(run, typed, (line) => line.replace(KEY_AND_COLON, "$1: "));
  return replaceNonAscii(run, spelledOut, (text, isMeant) => (isMeant ? text : asciiFor(text)));
}

function asciiFor(character: string): string {
  if ("“”„".includes(character)) return '"';
  return "‘’‚".includes(character) ? "'" : halfWidth(character);
}
