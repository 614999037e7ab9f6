import { linearOrder } from "../checks/answers/order.ts";
import { chapterOf, loadChapters } from "../chapters/index.ts";
import { beliefsOf, isProduced, variantsOf } from "../model/item.ts";
import { judgeItem } from "../model/judge-item.ts";
import type { Item, ItemAnswer, ItemWords, Quiz } from "../model/quiz.ts";
import { explanationIdsOf } from "../format/explanation-ids.ts";
import { english } from "../text/english.ts";
import type { Trial } from "../model/trial.ts";
import { runComplaints, type RunRules } from "./verify-run.ts";
import { trialText } from "./text/catalog.ts";

type Depth = RunRules["depth"];

const EXPLANATION_WORDS_MIN = 12;
const COMPLAINTS_MAX = 3;
const ENGINE_SHARE_MIN = 0.4;
const RECALL_SHARE_MAX = 0.2;
/** Wording that refers to an option's position, which shuffling would make wrong. */
const POSITION =
  /\b(?:of the above|(?:first|second|third|last|previous|next) (?:option|choice)|(?:option|answer)s? (?:above|below|[a-d]\)))/i;

/**
 * The trials of a quiz: the keys agree with the engine, all texts exist, and the wording does not reveal the answers.
 */
export function quizTrialsOf(quiz: Quiz, depth: Depth = "quick"): readonly (() => Trial)[] {
  const quizId = `quiz/${quiz.chapter}`;
  const words = english.quizzes[quiz.chapter] ?? {};
  return [
    ...quiz.items.flatMap((item) => itemTrialsOf(quiz, item, words, depth)),
    () =>
      verifyShare(
        quizId,
        trialText.engineKeys(),
        shareOfItems(quiz, (item) => item.key.from === "engine" || quiz.runs?.[item.id] !== undefined),
        (fraction) => fraction >= ENGINE_SHARE_MIN,
      ),
    () =>
      verifyShare(
        quizId,
        trialText.pureRecall(),
        shareOfItems(quiz, (item) => item.asks === "recall"),
        (fraction) => fraction <= RECALL_SHARE_MAX,
      ),
    ...cueBots.map((bot) => () => verifyNoCue(quizId, bot, quiz, words)),
  ];
}

export function itemTrialsOf(
  quiz: Quiz,
  item: Item,
  words: Readonly<Record<string, ItemWords>>,
  depth: Depth,
): readonly (() => Trial)[] {
  const quizId = `quiz/${quiz.chapter}`;
  const run = quiz.runs?.[item.id];
  const rules = { depth, isOnPage: true };
  const keys =
    run === undefined
      ? variantsOf(item).map((form) => () => verifyKey(quiz, form))
      : [() => trial(quizId, "key", item.id, runComplaints(quiz, item, rules).slice(0, COMPLAINTS_MAX).join("\n"))];
  return [...keys, () => verifyTexts(quizId, item, words[item.id], explanationIdsOf(item, run))];
}

/** The contents of a chapter's `quiz-keys.txt`. */
export function keyLinesOf({ items }: Quiz): string {
  const keysOf = (item: Item): string =>
    variantsOf(item)
      .map((form) => JSON.stringify(keyOf(form)))
      .join(" | ");
  return items
    .filter((item) => !isProduced(item))
    .map((item) => `${item.id} → ${keysOf(item)}\n`)
    .toSorted()
    .join("");
}

function trial(quizId: string, kind: Trial["kind"], name: string, complaint: string): Trial {
  return { of: quizId, kind, name, isRight: complaint === "", complaint };
}

function shareOfItems(quiz: Quiz, holds: (item: Item) => boolean): number {
  return quiz.items.filter(holds).length / quiz.items.length;
}

function verifyShare(quizId: string, name: string, fraction: number, isEnough: (fraction: number) => boolean): Trial {
  return trial(
    quizId,
    "count",
    name,
    isEnough(fraction) ? "" : trialText.share({ percent: Math.floor(fraction * 100) }),
  );
}

/** The engine's answer is judged right, and the key of the item is judged right too. */
function verifyKey({ chapter }: Quiz, item: Item): Trial {
  const quizId = `quiz/${chapter}`;
  const key = keyOf(item);
  if (!judgeItem(item, key).isRight) return trial(quizId, "key", item.id, trialText.keyJudgedWrong());
  if (item.key.from === "source")
    return trial(quizId, "key", item.id, item.key.url.startsWith("https://") ? "" : trialText.noSource());
  const name = item.key.experiment;
  const experiment =
    chapterOf(chapter)?.experiments[name] ?? loadChapters().flatMap(({ experiments }) => experiments[name] ?? [])[0];
  if (experiment === undefined)
    return trial(quizId, "key", item.id, trialText.noExperiment({ name: item.key.experiment }));
  const found = experiment(item.facts ?? {});
  const answer: ItemAnswer = typeof found === "number" ? String(found) : found;
  const isRight = judgeItem(item, answer).isRight;
  return trial(
    quizId,
    "key",
    item.id,
    isRight ? "" : trialText.keyDiffers({ found: String(found), key: JSON.stringify(key) }),
  );
}

/** The right answer, as a learner would give it. */
export function keyOf(item: Item): ItemAnswer {
  switch (item.kind) {
    case "single":
    case "predict-output":
    case "predict-run":
      return item.options.find((option) => option.isRight)?.id ?? "";
    case "multiple":
      return item.options.filter((option) => option.isRight).map((option) => option.id);
    case "number":
      return String(item.right);
    case "text":
      return item.accepted[0] ?? "";
    case "order":
      return linearOrder(item.steps, item.before);
    case "match":
      return item.pairs;
    case "command":
    case "fix":
      throw new TypeError(`the right answers to ${item.id} are in its run`);
  }
}

function verifyTexts(quizId: string, item: Item, words: ItemWords | undefined, explained: readonly string[]): Trial {
  if (words === undefined) return trial(quizId, "message", item.id, trialText.noWords());
  const steps = item.kind === "order" ? item.steps : [];
  const shown = "options" in item ? item.options.map((option) => option.id) : steps;
  const missing = shown.find((id) => words.options[id] === undefined);
  if (missing !== undefined) return trial(quizId, "message", item.id, trialText.noOptionText({ option: missing }));
  const texts = [words.stem, ...Object.values(words.options), ...Object.values(words.explanations)];
  const position = texts.map((text) => POSITION.exec(text)?.[0]).find((found) => found !== undefined);
  if (position !== undefined) return trial(quizId, "message", item.id, trialText.refersToPosition({ position }));
  const unexplained = explained.find(
    (id) => (words.explanations[id]?.split(/\s+/).length ?? 0) < EXPLANATION_WORDS_MIN,
  );
  if (unexplained !== undefined)
    return trial(
      quizId,
      "message",
      item.id,
      trialText.explanationTooShort({ option: unexplained, least: EXPLANATION_WORDS_MIN }),
    );
  const unknown = beliefsOf(item).find((id) => english.misconceptions[id] === undefined);
  return trial(quizId, "message", item.id, unknown === undefined ? "" : trialText.noMisconception({ id: unknown }));
}

interface VisibleText {
  readonly stem: string;
  readonly texts: readonly string[];
}

/**
 * A guessing strategy that uses only superficial cues, such as an option's length. It must not beat random guessing.
 */
interface CueBot {
  readonly name: string;
  /** The position that it chooses, from the texts alone. */
  readonly choose: (visible: VisibleText) => number;
}

const cueBots: readonly CueBot[] = [
  { name: trialText.longestOption(), choose: ({ texts }) => indexOfBest(texts, (text) => text.length) },
  { name: trialText.shortestOption(), choose: ({ texts }) => indexOfBest(texts, (text) => -text.length) },
  {
    name: trialText.mostQualifiedOption(),
    choose: ({ texts }) => indexOfBest(texts, (text) => text.split(/[,;:(]|\b(?:as|until|while|up to|when)\b/).length),
  },
  {
    name: trialText.optionLikeStem(),
    choose: ({ stem, texts }) => indexOfBest(texts, (text) => sharedWords(stem, text)),
  },
  { name: trialText.middleOption(), choose: ({ texts }) => Math.floor((texts.length - 1) / 2) },
  { name: trialText.lastOption(), choose: ({ texts }) => texts.length - 1 },
];

function indexOfBest(texts: readonly string[], score: (text: string) => number): number {
  const scores = texts.map(score);
  return scores.indexOf(Math.max(...scores));
}

function sharedWords(stem: string, text: string): number {
  const known = new Set(stem.toLowerCase().match(/[a-z]{4,}/g));
  return (text.toLowerCase().match(/[a-z]{4,}/g) ?? []).filter((word) => known.has(word)).length;
}

/**
 * How far above random guessing a bot may score in one chapter: two standard errors, or 17 points for 30 items of 3
 * options.
 */
function allowance(chance: number, items: number): number {
  let root = 1;
  const variance = (chance * (1 - chance)) / items;
  // Newton's method for the square root.
  for (let iteration = 0; iteration < 30; iteration++) root = (root + variance / root) / 2;
  return 2 * root;
}

function verifyNoCue(quizId: string, bot: CueBot, quiz: Quiz, words: Readonly<Record<string, ItemWords>>): Trial {
  const singles = quiz.items.flatMap((item) => ("options" in item && item.kind !== "multiple" ? [item] : []));
  const hits = singles.filter((item) => {
    const itemWords = words[item.id];
    const texts = item.options.map((option) => itemWords?.options[option.id] ?? "");
    return item.options[bot.choose({ stem: itemWords?.stem ?? "", texts })]?.isRight === true;
  }).length;
  const chance = singles.reduce((sum, item) => sum + 1 / item.options.length, 0) / singles.length;
  const score = hits / singles.length;
  const scoreMax = chance + allowance(chance, singles.length);
  return trial(
    quizId,
    "cue",
    bot.name,
    score <= scoreMax
      ? ""
      : trialText.cueScore({ percent: Math.floor(score * 100), limit: Math.floor(scoreMax * 100) }),
  );
}
