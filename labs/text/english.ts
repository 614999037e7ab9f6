import { chapterIds, chapterText, textIds } from "@workbook/labs/files";
import { lazyRecord } from "../model/lazy-record.ts";
import shared from "./en.json" with { type: "json" };
import { catalogIn, type ChapterText, type Translation } from "./translation.ts";
import { type CommonText, fill, type LabWords, type MisconceptionWords, type Words } from "./words.ts";

/** The texts of every chapter and lab, from their `text/en.yaml`. */
export const english: Words = wordsOf({ language: "en", catalogs: {} });

const cache = new WeakMap<Translation, Words>();

/** Returns the texts of a translation, or the English ones without one. */
export function wordsFrom(translation: Translation | undefined): Words {
  if (translation === undefined) return english;
  const words = cache.get(translation) ?? wordsOf(translation);
  cache.set(translation, words);
  return words;
}

function wordsOf(translation: Translation): Words {
  const common = catalogIn(translation, "labs/text/en.json", shared);
  const chapters = chapterIds().map((id) => {
    let text: ChapterText | undefined;
    return {
      id,
      ...textIds(id),
      load: () => (text ??= translation.chapters?.[id] ?? (chapterText(id) as ChapterText)),
    };
  });
  const complete = (words: LabWords): LabWords => withCommon(localizePunctuation(words, common), common);
  return {
    language: translation.language,
    chapters: lazyRecord(chapters.map(({ id, load }) => [id, () => load().title])),
    questions: lazyRecord(chapters.map(({ id, load }) => [id, () => load().question])),
    answers: lazyRecord(chapters.map(({ id, load }) => [id, () => load().answer])),
    labs: lazyRecord(
      chapters.flatMap(({ labs, load }) =>
        labs.map((id) => [id, () => complete(load().labs[id] as LabWords)] as const),
      ),
    ),
    quizzes: lazyRecord(chapters.map(({ id, load }) => [id, () => load().quiz])),
    misconceptions: lazyRecord(
      chapters.flatMap(({ misconceptions, load }) =>
        misconceptions.map((id) => [id, () => load().misconceptions[id] as MisconceptionWords] as const),
      ),
    ),
    phrases: {
      ...common.report,
      undecided: common.messages.undecided,
      handInFailed: common.messages["hand-in-failed"],
      limitReached: common.messages["limit-reached"],
    },
    common,
    catalogs: translation.catalogs,
  };
}

/** A message such as `{row}: {expected}` has no words to translate, so it gets only the language's punctuation. */
function localizePunctuation(words: LabWords, common: typeof shared): LabWords {
  if (common === shared) return words;
  const colon = fill(common.report.labeled, { label: "", value: "" });
  const comma = fill(common.phrases.listed, { one: "", other: "" });
  const fullStop = fill(common.phrases.sentence, { text: "" });
  const localize = (text: string): string =>
    /^(?:\{\w+\}[:,] )+\{\w+\}$/.test(text) ? text.replaceAll(": ", colon).replaceAll(", ", comma) : text;
  const messages = Object.entries(words.messages).map(([reason, { expected, observed, happened, next }]) => {
    const sentence = happened === undefined ? {} : { happened: happened.replace(/(?<=^\{\w+\})\.$/, fullStop) };
    return [reason, { expected: localize(expected), observed: localize(observed), ...sentence, next }] as const;
  });
  return { ...words, messages: Object.fromEntries(messages) };
}

/** Adds the common texts to a lab's. Also translates its scope check, which the lab compiler filled in in English. */
export function withCommon(words: LabWords, common: CommonText = shared): LabWords {
  const { title, proves } = shared.scopeCheck;
  const scopes = Object.entries(words.checks).filter(([, check]) => check.title === title && check.proves === proves);
  return {
    ...words,
    checks: { ...words.checks, ...Object.fromEntries(scopes.map(([id]) => [id, common.scopeCheck])) },
    messages: { ...common.messages, ...words.messages },
    story: { ...common.story, ...words.story },
    phrases: { ...common.phrases, ...words.phrases },
  };
}
