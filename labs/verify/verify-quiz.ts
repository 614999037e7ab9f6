import { linearOrder } from "../checks/order.ts";
import { loadChapters } from "../chapters/index.ts";
import { beliefsOf, variantsOf } from "../model/item.ts";
import { judgeItem } from "../model/judge-item.ts";
import type { Item, ItemAnswer, ItemWords, Quiz } from "../model/quiz.ts";
import { english } from "../text/english.ts";
import type { Trial } from "./trial.ts";
import { trialText } from "./text/catalog.ts";

const EXPLANATION_WORDS_MIN = 12;
const ENGINE_SHARE_MIN = 0.4;
const RECALL_SHARE_MAX = 0.2;
const CONFIDENCE_SHARE_MIN = 1 / 3;
/** Wording that refers to an option's position, which shuffling would make wrong. */
const POSITION =
  /\b(?:of the above|(?:first|second|third|last|previous|next) (?:option|choice)|(?:option|answer)s? (?:above|below|[a-d]\)))/i;

/**
 * The trials of a quiz: the keys agree with the engine, all texts exist, and the wording does not reveal the answers.
 */
export function quizTrialsOf(quiz: Quiz): readonly (() => Trial)[] {
  const quizId = `quiz/${quiz.chapter}`;
  const words = english.quizzes[quiz.chapter] ?? {};
  return [
    ...quiz.items.flatMap((item) => [
      ...variantsOf(item).map((form) => () => verifyKey(quizId, form)),
      () => verifyTexts(quizId, item, words[item.id]),
    ]),
    () =>
      verifyShare(
        quizId,
        trialText.engineKeys(),
        shareOfItems(quiz, (item) => item.key.from === "engine"),
        (fraction) => fraction >= ENGINE_SHARE_MIN,
      ),
    () =>
      verifyShare(
        quizId,
        trialText.pureRecall(),
        shareOfItems(quiz, (item) => item.asks === "recall"),
        (fraction) => fraction <= RECALL_SHARE_MAX,
      ),
    () =>
      verifyShare(
        quizId,
        trialText.confidenceItems(),
        shareOfItems(quiz, (item) => item.asksConfidence),
        (fraction) => fraction >= CONFIDENCE_SHARE_MIN,
      ),
    ...cueBots.map((bot) => () => verifyNoCue(quizId, bot, quiz, words)),
  ];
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
function verifyKey(quizId: string, item: Item): Trial {
  const key = keyOf(item);
  if (!judgeItem(item, key).isRight) return trial(quizId, "key", item.id, trialText.keyJudgedWrong());
  if (item.key.from === "source")
    return trial(quizId, "key", item.id, item.key.url.startsWith("https://") ? "" : trialText.noSource());
  const name = item.key.experiment;
  const [experiment] = loadChapters().flatMap(({ experiments }) => experiments[name] ?? []);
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
  }
}

function verifyTexts(quizId: string, item: Item, words: ItemWords | undefined): Trial {
  if (words === undefined) return trial(quizId, "message", item.id, trialText.noWords());
  const steps = item.kind === "order" ? item.steps : [];
  const shown = "options" in item ? item.options.map((option) => option.id) : steps;
  const missing = shown.find((id) => words.options[id] === undefined);
  if (missing !== undefined) return trial(quizId, "message", item.id, trialText.noOptionText({ option: missing }));
  const texts = [words.stem, ...Object.values(words.options), ...Object.values(words.explanations)];
  const position = texts.map((text) => POSITION.exec(text)?.[0]).find((found) => found !== undefined);
  if (position !== undefined) return trial(quizId, "message", item.id, trialText.refersToPosition({ position }));
  const unexplained = explanationIdsOf(item).find(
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

function explanationIdsOf(item: Item): readonly string[] {
  if ("options" in item) return item.options.map((option) => option.id);
  return ["right", "wrong", ...("beliefs" in item ? item.beliefs.map((belief) => belief.misconception) : [])];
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
