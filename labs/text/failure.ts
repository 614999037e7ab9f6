import { phrase } from "../model/phrase.ts";
import type { Finding } from "../model/report.ts";
import { literalFinding } from "./literal.ts";
import { factsOf, filledMessage } from "./sentence.ts";
import { formatFact, type LabWords, type Message, type Phrases } from "./words.ts";

/** What happened in a failed check, as one sentence of Markdown. `words` must include the common texts. */
export function describeFailure(words: LabWords, failure: Finding, phrases: Phrases): string {
  const finding = literalFinding(failure);
  const message = filledMessage(words, finding, phrases);
  const text = message.happened ?? describeWrongAnswer(words, finding, phrases) ?? contrast(message, words, finding);
  return asSentence(text, words);
}

/** Leaves out `expected`, which would reveal the right answer. */
function describeWrongAnswer(words: LabWords, finding: Finding, phrases: Phrases): string | undefined {
  if (finding.facts["question"] === undefined) return undefined;
  const facts = factsOf(words, finding, phrases);
  const detail = ["first", "column", "row", "answered"].find((name) => facts[name] !== undefined && facts[name] !== "");
  return formatFact(phrase(`wrong-${detail ?? "question"}`, facts), words.phrases);
}

/** The goal comes first, because `observed` often refers to it, as in "it responds" or "there are none". */
function contrast({ expected, observed }: Message, { checks, phrases }: LabWords, { id }: Finding): string {
  if (expected === "") return formatFact(phrase("check-failed", { title: checks[id]?.title ?? id }), phrases);
  const goal = phrase(isClause(expected) ? "requires-that" : "requires", { expected: asFragment(expected) });
  const found = observed.trim() === "" ? phrase("nothing") : observed;
  return formatFact(phrase(isClause(observed) ? "goal-but" : "goal-but-found", { goal, found }), phrases);
}

const SUBORDINATE = /(?:[,;:(]| (?:that|which|whose|who|where|when|while|after|before|until|because|if|as) )[^]*/;
const VERBS = `is are was were has have had does did can cannot could may exists responds reaches succeeds fails gets got goes
  keeps kept stays uses contains runs returns receives selects connects includes survives counts ends went fell`;
const FINITE_VERB = new RegExp(`(?<!\\b(?:to|an?|the|no)) (?:${VERBS.split(/\s+/).join("|")})(?: |$)`);
const PAST_TENSE = /\w (?!named|labeled)[a-z]{3,}ed (?:an?|the|to|one|no|nothing|port|code|\d+)\b/;
const CLAUSE_OPENING = /^(?:(?:it|they|you|there) |(?:with|after|on|in|for|from) [^,]+, )/;

/** Recognizes the commonest English clauses. One that it misses, in any language, still fits the other wording. */
function isClause(text: string): boolean {
  const prose = text.replaceAll(/`[^`]*`/g, "code");
  const main = prose.replace(SUBORDINATE, "");
  return CLAUSE_OPENING.test(prose) || FINITE_VERB.test(main) || PAST_TENSE.test(main);
}

/** Any other first word may be a name, such as `web`, whose case matters. */
const ORDINARY_OPENING =
  /^(?:an?|the|no|none|nothing|one|two|every|each|all|complete|it|there|in|on|after|only|traffic|everyone) /i;

/** An expectation may be written as a sentence of its own. */
function asFragment(text: string): string {
  return text.replace(ORDINARY_OPENING, (word) => word.charAt(0).toLowerCase() + word.slice(1)).replace(/[.。]$/, "");
}

function asSentence(text: string, { phrases }: LabWords): string {
  const capitalized = text.trim().replace(ORDINARY_OPENING, (word) => word.charAt(0).toUpperCase() + word.slice(1));
  if (/[.?!。？！]["”]?$/.test(capitalized)) return capitalized;
  return formatFact(phrase("sentence", { text: capitalized }), phrases);
}
