import type { NotSimulated } from "@workbook/engine";
import type { Cell } from "../model/lab.ts";
import { type Facts, phrase } from "../model/phrase.ts";
import { EITHER } from "../model/prediction.ts";
import type { Finding } from "../model/report.ts";
import { describeLimit } from "./limit.ts";
import { withoutEscapes } from "./literal.ts";
import { fill, formatFact, type LabWords, type Message, type Phrases, type PredictionWords } from "./words.ts";

/** A finding, formatted for display. */
export interface Sentence {
  readonly title: string;
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** Whether `expected` reveals the right answer to a question. */
  readonly givesAnswer: boolean;
  /** The cells of a table, the items of a list; empty where there are none. */
  readonly cells: readonly CellSentence[];
}

export interface CellSentence {
  readonly id: string;
  /** The row and the column, or the item, in words. */
  readonly title: string;
  readonly isRight: boolean;
  readonly answered: string;
  readonly expected: string;
  /** The message of a wrong cell, where it has one of its own. */
  readonly message: string;
}

/** Formats a finding with its lab's messages. */
export function sentenceIn(lab: LabWords | undefined, finding: Finding, phrases: Phrases): Sentence {
  const title = titleOf(finding, lab);
  const words = { lab, question: optionLabelsOf(finding.facts, lab), phrases };
  const cells = (finding.cells ?? []).map((cell) => cellSentence(cell, words));
  if (finding.passed) {
    const message = finding.despite === undefined ? (lab?.checks[finding.id]?.proves ?? "") : "";
    return { title, message, expected: "", observed: "", givesAnswer: false, cells };
  }
  const { expected, observed, next } = filledMessage(lab, finding, phrases);
  return { title, message: next, expected, observed, givesAnswer: isAboutAnswer(finding), cells };
}

/** The message of a failed check, with its facts filled in. */
export function filledMessage(lab: LabWords | undefined, finding: Finding, phrases: Phrases): Message {
  const { expected, observed, happened, next } = messageOf(reasonOf(finding, lab), lab);
  const facts = factsOf(lab, finding, phrases);
  const filled = (text: string): string => fill(text, facts, lab?.phrases);
  return {
    expected: filled(expected),
    observed: withoutOwnError(filled(observed), finding, lab),
    ...(happened === undefined ? {} : { happened: withoutOwnError(filled(happened), finding, lab) }),
    next: filled(next),
  };
}

/** The facts that a finding's message can quote, with ids replaced by their labels. */
export function factsOf(lab: LabWords | undefined, finding: Finding, phrases: Phrases): Facts {
  const { blockedBy } = finding;
  if (blockedBy !== undefined) return { check: lab?.checks[blockedBy]?.title ?? blockedBy };
  return withLabels(withPlainLimit(finding), { lab, question: optionLabelsOf(finding.facts, lab), phrases });
}

function titleOf({ id, includesScope }: Finding, lab: LabWords | undefined): string {
  const title = lab?.checks[id]?.title ?? id;
  return includesScope === true ? formatFact(phrase("and-in-scope", { title }), lab?.phrases) : title;
}

function withoutOwnError(observed: string, { stoppedPod }: Finding, lab: LabWords | undefined): string {
  const quotesError = stoppedPod !== undefined && withoutEscapes(observed).includes(stoppedPod.error);
  return quotesError ? formatFact(stoppedPod.state, lab?.phrases) : observed;
}

/** A gap in the simulation, with the command that met it and what to do instead. */
export function gapSentence(gap: NotSimulated, { notSimulated }: Pick<Phrases, "notSimulated">): string {
  return fill(gap.instead === undefined ? notSimulated.plain : notSimulated.advised, { ...gap });
}

/** A limit that stopped a grade, in plain words. */
export function limitText(limit: string, phrases: LabWords["phrases"]): string {
  return formatFact(describeLimit(limit), phrases);
}

function withPlainLimit({ reason, facts }: Finding): Facts {
  return reason === "limit-reached" ? { ...facts, limit: describeLimit(formatFact(facts["limit"] ?? "")) } : facts;
}

function isAboutAnswer({ reason, facts }: Finding): boolean {
  return reason === "not-sure" || facts["question"] !== undefined;
}

type MessageParts = Pick<Sentence, "expected" | "observed" | "message"> & { readonly cells?: readonly unknown[] };

/** Whether two findings show the same text. A rejected manifest, for example, fails every check with one message. */
export function saysTheSame(a: MessageParts, b: MessageParts): boolean {
  const isPlain = [a, b].every(({ cells = [] }) => cells.length === 0);
  return isPlain && a.expected === b.expected && a.observed === b.observed && a.message === b.message;
}

/** A wrong prediction without a message of its own gets that of its check, or the common one. */
function reasonOf({ id, reason, facts, blockedBy }: Finding, lab: LabWords | undefined): string {
  if (reason.startsWith("forfeited")) return reason;
  if (blockedBy !== undefined) return reason === "hand-in-failed" ? "not-applied" : "blocked";
  if (reason === "hand-in-failed" && facts["slip"] !== undefined) return "yaml-slip";
  if (reason === "limit-reached" && /^(?:EngineFailed|RunsDiffer)/.test(formatFact(facts["limit"] ?? "")))
    return "simulation-failed";
  if (facts["question"] === undefined) return reason;
  const common = facts["first"] === undefined ? "wrong-answer" : "wrong-order";
  return [reason, id].find((key) => Object.hasOwn(lab?.messages ?? {}, key)) ?? common;
}

const NO_MESSAGE: Message = { expected: "", observed: "", next: "" };

function messageOf(reason: string, lab: LabWords | undefined): Message {
  const message = lab !== undefined && Object.hasOwn(lab.messages, reason) ? lab.messages[reason] : undefined;
  return message ?? { ...NO_MESSAGE, observed: reason };
}

/** Returns the labels of the finding's question, or those of all questions if it names none. */
function optionLabelsOf(facts: Facts, lab: LabWords | undefined): PredictionWords["options"] {
  const predictions = lab?.predictions ?? {};
  const id = formatFact(facts["question"] ?? "");
  if (Object.hasOwn(predictions, id)) return predictions[id]?.options;
  return Object.assign({}, ...Object.values(predictions).map((prediction) => prediction.options ?? {})) as Readonly<
    Record<string, string>
  >;
}

/** These facts may be option ids, and are shown as the labels that the learner saw. */
const LABELED_FACTS: readonly string[] = ["expected", "answered", "row", "column", "first", "second"];

function withLabels(facts: Facts, words: LabelContext): Facts {
  const labeled = LABELED_FACTS.filter((name) => typeof facts[name] === "string").map(
    (name) => [name, labelOf(formatFact(facts[name] ?? ""), words)] as const,
  );
  return { ...facts, ...Object.fromEntries(labeled) };
}

/** Replaces an id, or several joined by `EITHER` or commas, with their labels. */
function labelOf(text: string, { lab, question, phrases }: LabelContext): string {
  const labelsIn = (list: string): string =>
    formatFact(
      list.split(", ").map((id) => labelOfId(id, question, phrases)),
      lab?.phrases,
    );
  return text
    .split(EITHER)
    .map(labelsIn)
    .reduce((one, other) => fill(`{one} ${phrases.or} {other}`, { one, other }));
}

function labelOfId(id: string, question: PredictionWords["options"] = {}, phrases: Phrases): string {
  const option = withoutEscapes(id);
  if (Object.hasOwn(question, option)) return question[option] ?? id;
  if (id === "yes" || id === "no") return phrases[id];
  return id === "not-sure" ? phrases.notSure : quantityIn(id, phrases);
}

/** Translates the unit of a duration, which `shownQuantity` writes in English. */
export function quantityIn(shown: string, { times }: Phrases): string {
  const [, value = "", unit = ""] = /^([\d.]+) (m?s)$/.exec(shown) ?? [];
  return fill(times[unit] ?? "{shown}", { value, shown });
}

interface LabelContext {
  readonly lab: LabWords | undefined;
  readonly question: PredictionWords["options"];
  readonly phrases: Phrases;
}

/** Joins a label and a value, as in `the first rule: 1/3`. A label that ends in a question mark gets no colon. */
export function followed(label: string, value: string, phrases?: Pick<Phrases, "labeled">): string {
  if (label.endsWith("？")) return label + value;
  return label.endsWith("?") ? `${label} ${value}` : fill(phrases?.labeled ?? "{label}: {value}", { label, value });
}

function cellSentence(cell: Cell, words: LabelContext): CellSentence {
  const { lab, phrases } = words;
  const { id, isRight, reason } = cell;
  const label = (text: string): string => labelOf(text, words);
  const title = id
    .split("/")
    .map(label)
    .reduce((before, after) => followed(before, after, phrases));
  const answered = label(cell.answered);
  const expected = label(cell.expected);
  const [row = "", column = ""] = id.split("/").map(label);
  const message = reason === undefined ? "" : fill(messageOf(reason, lab).next, { row, column, answered, expected });
  return { id, title, isRight, answered, expected, message };
}
