// Tells a mistyped word from a wrong one. A word that the question or its cluster has was meant.
import { trace } from "@workbook/engine";
import { answerOfSample, type QuestionRun } from "../../format/question-run.ts";
import { judgeAnswer } from "./judge-answer.ts";
import { stageQuestion } from "./transcribe.ts";
import { transcriptText } from "./transcript.ts";

/** A word begins with a letter, because another number or unit is another idea. */
const WORD = /\b[a-z][\w-]+/gi;

/** Each correction plays the question once more. */
const CORRECTIONS_MAX = 3;

export function wordsIn(text: string): readonly string[] {
  return [...new Set(text.match(WORD))];
}

export function unknownWordsIn(run: QuestionRun, answer: string): readonly string[] {
  const { execution, transcript } = stageQuestion(run);
  const names = trace(execution.world).flatMap(({ object }) => object?.name ?? []);
  const definition = JSON.stringify(run).replaceAll(String.raw`\n`, " ");
  const known = new Set([...wordsIn(definition), ...wordsIn(transcriptText(transcript)), ...names]);
  return wordsIn(answer).filter((word) => !known.has(word));
}

/** Whether correcting one keystroke makes the answer right. This finds typos that cause no error, as in a label. */
export function isRightButForTypo(run: QuestionRun, answer: string): boolean {
  const rightWords = wordsIn((run.task?.right ?? []).map((sample) => answerOfSample(run, sample)).join(" "));
  const corrections = unknownWordsIn(run, answer).flatMap((typed) =>
    rightWords
      .filter((meant) => isOneKeystrokeApart(typed.toLowerCase(), meant.toLowerCase()))
      .map((meant) => answer.replaceAll(WORD, (word) => (word === typed ? meant : word))),
  );
  return corrections.slice(0, CORRECTIONS_MAX).some((text) => judgeAnswer(run, text).verdict.kind === "right");
}

/** A character is wrong, added or missing, or two are swapped. */
function isOneKeystrokeApart(typed: string, meant: string): boolean {
  let at = 0;
  while (at < typed.length && typed[at] === meant[at]) at++;
  const isSwapped = typed[at] === meant[at + 1] && typed[at + 1] === meant[at];
  return (
    typed.slice(at + 1) === meant.slice(at + 1) ||
    typed.slice(at + 1) === meant.slice(at) ||
    typed.slice(at) === meant.slice(at + 1) ||
    (isSwapped && typed.slice(at + 2) === meant.slice(at + 2))
  );
}
