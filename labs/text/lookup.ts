// Looks up and formats the texts of labs and their reports.
import type { Lab } from "../model/lab.ts";
import { lazyRecord } from "../model/lazy-record.ts";
import { simulatedOnlyReason } from "../model/simulated-only.ts";
import type { Finding, Report } from "../model/report.ts";
import { type Sentence, sentenceIn } from "./sentence.ts";
import { fill, type LabWords, type PredictionWords, type Words } from "./words.ts";
import { english, withCommon } from "./english.ts";

/** Adds the texts of custom or generated labs to `base`. */
export function wordsWith(
  extraLabs: readonly { readonly lab: Lab; readonly words: LabWords }[],
  base: Words = english,
): Words {
  const known = Object.keys(base.labs).map((id) => [id, () => base.labs[id] as LabWords] as const);
  const added = extraLabs.map(({ lab, words }) => [lab.id, () => withCommon(words, base.common)] as const);
  return { ...base, labs: lazyRecord([...known, ...added]) };
}

export function sentenceOf(labId: string, finding: Finding, words: Words = english): Sentence {
  return sentenceIn(labWordsOf(labId, words), finding, words.phrases);
}

/** The lines of the smallest failing story, each with its time: `0:42  the app listens`. */
export function storyOf(report: Report, words: Words = english): readonly string[] {
  const { story = {}, phrases } = labWordsOf(report.id, words) ?? {};
  const { story: events = [], failedAtMillis = 0 } = report.failingSchedule ?? {};
  const lines = events.map(({ atMillis, told, facts }) => {
    const sentence = Object.hasOwn(story, told) ? story[told] : undefined;
    return `${formatClock(atMillis)}  ${fill(sentence ?? told, facts, phrases)}`;
  });
  return lines.length === 0 ? [] : [...lines, `${formatClock(failedAtMillis)}  ${words.phrases.checkFails}`];
}

function formatClock(millis: number): string {
  const seconds = Math.floor(millis / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/** The title of a lab or a chapter. */
export function titleOf(id: string, words: Words = english): string {
  return labWordsOf(id, words)?.title ?? words.chapters[id] ?? id;
}

export function taskOf(labId: string, words: Words = english): string {
  return labWordsOf(labId, words)?.task ?? "";
}

export function predictionWordsOf(labId: string, prediction: string, words: Words = english): PredictionWords {
  return labWordsOf(labId, words)?.predictions[prediction] ?? { ask: prediction };
}

export function phraseOf(phrase: "notSure" | "answersHead" | "commandsHead" | "bound", words: Words = english): string {
  return words.phrases[phrase];
}

/** Why a lab cannot be graded on a real cluster; undefined where it can. */
export function simulatedOnlyIn(lab: Lab, words: Words = english): string | undefined {
  const reason = simulatedOnlyReason(lab);
  return reason === undefined ? undefined : words.phrases.simulatedOnly[reason];
}

function labWordsOf(id: string, words: Words): LabWords | undefined {
  return Object.hasOwn(words.labs, id) ? words.labs[id] : undefined;
}
