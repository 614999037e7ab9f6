// Finds the passage of a page that answers a query best. It need not have all terms, because no page has all of a pasted error.
import { withSourceNotes } from "../chapter/source-notes.ts";
import {
  CELL_BREAK,
  fromIndexed,
  NOTE_MARK,
  PASSAGE_BREAK,
  TERM_END,
  TERM_START,
  WORDING_END,
} from "./search-pairs.ts";
import { hasPhrase, phraseOf, type SearchTerm, type Synonym, termsOf } from "./search-terms.ts";

/** A page as Pagefind stores it. */
export interface IndexedPage {
  readonly url: string;
  readonly content: string;
  readonly meta: Readonly<Record<string, string>>;
  readonly anchors: readonly Anchor[];
}

interface Anchor {
  readonly element: string;
  readonly id: string;
  readonly text: string;
  /** The number of words before it. */
  readonly location: number;
}

export interface Query {
  readonly terms: readonly SearchTerm[];
  /** By stem. A rarer term weighs more. */
  readonly weights: ReadonlyMap<string, number>;
  /** Each two stems that follow each other, with a space between them. */
  readonly neighbors: ReadonlySet<string>;
  /** The last term, if it is only the beginning of a word. */
  readonly unfinished: string | undefined;
  readonly synonyms: readonly Synonym[];
}

/** A paragraph, a list item, a table's row or a code block. */
export interface Passage {
  readonly url: string;
  readonly section: string | undefined;
  readonly text: string;
  readonly terms: readonly SearchTerm[];
  /** The terms of its section's heading. */
  readonly heading: readonly SearchTerm[];
  /** What a reader who needs it would ask: each symptom or message of a row, or an answer's question. */
  readonly asked: readonly (readonly SearchTerm[])[];
  /** The glossary terms that it defines. */
  readonly defined: readonly (readonly SearchTerm[])[];
  /** From docs/search-wordings.yaml. */
  readonly wordings: readonly (readonly SearchTerm[])[];
}

export interface Page {
  readonly url: string;
  readonly title: string;
  readonly passages: readonly Passage[];
}

/** A passage as a result, with the title of its page. */
export interface Match {
  readonly title: string;
  readonly passage: Passage;
  readonly score: number;
}

export function passagesOf({ url, content, anchors }: IndexedPage): readonly Passage[] {
  const words = content.split(/\s+/);
  const headings = anchors.filter(({ element }) => /^h[2-6]$/.test(element));
  const starts = anchors.filter((anchor) => headings.includes(anchor) || isErrorRow(anchor) || isSourceNote(anchor));
  return [undefined, ...starts].flatMap((start, at) => {
    const above = starts.slice(0, at).findLast((anchor) => headings.includes(anchor));
    if (above?.id === "further-reading") return [];
    const section = above === undefined ? undefined : fromIndexed(above.text);
    const heading = termsOf(section ?? "");
    const [, ...parts] = words.slice(start?.location, starts[at]?.location).join(" ").split(PASSAGE_BREAK);
    const question = url.endsWith("/questions/") ? (section ?? "").split("·").map(termsOf) : [];
    const passages = parts.map((part): Passage => {
      const { text, wordings } = splitWordings(part.replace(MARKS, ""));
      const isHidden = part.includes(NOTE_MARK);
      // The section goes on after a source note.
      const anchor = isSourceNote(start) && !isHidden ? above : start;
      const address = anchor === undefined ? url : `${url}#${anchor.id}`;
      return {
        url: isHidden ? withSourceNotes(address) : address,
        section,
        text,
        terms: termsOf(text),
        heading,
        wordings,
        defined: Array.from(part.matchAll(DEFINED), ([, term = ""]) => termsOf(fromIndexed(term))),
        asked: anchor?.id === "troubleshooting" ? symptomsOf(text) : isErrorRow(anchor) ? messagesOf(text) : question,
      };
    });
    return joinFragments(passages.filter(({ text }) => text !== ""));
  });
}

const MARKS = new RegExp(`${NOTE_MARK} ?|[${TERM_START}${TERM_END}]`, "g");
const DEFINED = new RegExp(`${TERM_START}(.*?)${TERM_END}`, "g");

/** A passage with fewer words, such as a label or a number that a command prints, says nothing by itself. */
const WORDS_MIN = 4;

/** Joins each such fragment to the passage before it, or at the top of a section to the one after it. */
function joinFragments(passages: readonly Passage[]): readonly Passage[] {
  const isFragment = ({ terms, asked }: Passage): boolean =>
    asked.length === 0 && terms.filter(({ text }) => /\D/.test(text)).length < WORDS_MIN;
  const joined: Passage[] = [];
  for (const passage of passages) {
    const last = joined.at(-1);
    if (last?.url !== passage.url || !(isFragment(last) || isFragment(passage))) {
      joined.push(passage);
      continue;
    }
    const text = `${last.text} ${passage.text}`;
    joined[joined.length - 1] = {
      ...last,
      text,
      terms: termsOf(text),
      asked: [...last.asked, ...passage.asked],
      defined: [...last.defined, ...passage.defined],
      wordings: [...last.wordings, ...passage.wordings],
    };
  }
  return joined;
}

/** See `src/tools/site/link-claims.ts`. */
function isSourceNote(anchor: Anchor | undefined): boolean {
  return anchor?.element === "div" && anchor.id.startsWith("source-note-");
}

/** See `src/tools/site/error-rows.ts`. */
function isErrorRow(anchor: Anchor | undefined): boolean {
  return anchor?.element === "tr" && anchor.id.startsWith("error-");
}

function messagesOf(row: string): readonly (readonly SearchTerm[])[] {
  const [messages] = row.split(CELL_BREAK);
  return messages.split(/[;；]/).map(termsOf);
}

function splitWordings(indexed: string): Pick<Passage, "text" | "wordings"> {
  const pieces = indexed.split(WORDING_END).map(fromIndexed);
  return { text: (pieces.at(-1) ?? "").replace(/^[·. ]+/, ""), wordings: pieces.slice(0, -1).map(termsOf) };
}

function symptomsOf(row: string): readonly (readonly SearchTerm[])[] {
  const [symptoms, cause] = row.split(CELL_BREAK);
  return cause === undefined ? [] : [symptoms, ...symptoms.split(/[,:] | or |[，：、或]/)].map(termsOf);
}

/** A passage with this many terms scores half, because it has more of any query by chance. */
const HALVING_TERMS = 150;
/** A lab's task describes a symptom, but withholds its cause. */
const LAB_WEIGHT = 0.7;
/** A whole wording counts like a row's symptom, which scores both as text and as a symptom. A part counts much less. */
const WORDING_WEIGHT = 2.2;

export function scoreOf({ url, terms, heading, asked, wordings }: Passage, query: Query): number {
  const inText = matchOf([...heading, ...terms], query) / (1 + terms.length / HALVING_TERMS);
  const fit = Math.max(fitOf(heading, query) / 2, ...asked.map((symptom) => fitOf(symptom, query)));
  const worded = wordings.map((wording) => WORDING_WEIGHT * fitOf(wording, query) * shareOf(wording, query) ** 2);
  return (
    Math.max(inText + fit, ...worded.map((score) => score + inText / 3)) * (url.includes("#lab-") ? LAB_WEIGHT : 1)
  );
}

/**
 * The passage of a chapter that introduces a term: the one that defines it, or else the first that names it, preferably
 * under a heading that does so too. A status that is only a symptom, such as CrashLoopBackOff, is left to its row.
 */
export function introductionOf(name: readonly SearchTerm[], passages: readonly Passage[]): Passage | undefined {
  const isName = (terms: readonly SearchTerm[]): boolean => phraseOf(terms) === phraseOf(name);
  const hasName = (terms: readonly SearchTerm[]): boolean => hasPhrase(terms, name);
  const prose = passages.filter(({ url, terms }) => hasName(terms) && !NOT_PROSE.test(url));
  return (
    prose.find(({ defined }) => defined.some(isName)) ??
    prose.find(({ heading }) => hasName(heading)) ??
    prose.find(({ defined }) => defined.some(hasName)) ??
    (passages.some(({ asked }) => asked.some(isName)) ? undefined : prose[0])
  );
}

/** A source note, a lab or the end of a chapter. */
export const NOT_PROSE: RegExp = /\?|#(?:lab-|troubleshooting$|summary$)/;

/** Scores a short text, such as a title, which fits less the more of it the query lacks. */
export function fitOf(terms: readonly SearchTerm[], query: Query): number {
  return matchOf(terms, query) * shareOf(terms, query);
}

function shareOf(terms: readonly SearchTerm[], query: Query): number {
  const shared = terms.filter((term) => query.weights.has(stemIn(query, term))).length;
  return shared === 0 ? 0 : shared / terms.length;
}

/** Each term of the query counts once, and more if it has the same neighbor as in the query. */
export function matchOf(terms: readonly SearchTerm[], query: Query): number {
  const found = new Map<string, number>();
  let previous = "";
  for (const stem of terms.map((term) => stemIn(query, term))) {
    const weight = query.weights.get(stem);
    if (weight !== undefined) {
      found.set(stem, weight);
      const pair = `${previous} ${stem}`;
      if (query.neighbors.has(pair)) found.set(pair, (weight + (query.weights.get(previous) ?? 0)) / 3);
    }
    previous = stem;
  }
  return [...found.values()].reduce((sum, weight) => sum + weight, 0);
}

function stemIn({ unfinished }: Query, { stem }: SearchTerm): string {
  return unfinished !== undefined && stem.startsWith(unfinished) ? unfinished : stem;
}

/** The matches as the passage and its heading spell them. */
export function wordsOf({ heading, terms }: Passage, query: Query): readonly string[] {
  const matches = [...heading, ...terms].filter((term) => query.weights.has(stemIn(query, term)));
  return [...new Set(matches.map(({ text }) => text))];
}

const EXCERPT_TERMS = 36;

/** The best part of a passage, split so that every second string is a match. */
export function excerptOf({ text, terms }: Passage, query: Query): readonly string[] {
  const starts = terms.flatMap(({ index }, at) =>
    at === 0 || /[.,:。，：] ?$/.test(text.slice(Math.max(0, index - 2), index)) ? [at] : [],
  );
  const scores = starts.map((at) => matchOf(terms.slice(at, at + EXCERPT_TERMS), query));
  const first = starts[scores.indexOf(Math.max(...scores))] ?? 0;
  const start = first === 0 ? 0 : (terms[first]?.index ?? 0);
  const end = terms[first + EXCERPT_TERMS]?.index ?? text.length;
  const cuts: number[] = [];
  for (const term of terms.slice(first, first + EXCERPT_TERMS)) {
    if (!query.weights.has(stemIn(query, term))) continue;
    if (term.index <= (cuts.at(-1) ?? -Infinity) + 1) cuts.pop();
    else cuts.push(term.index);
    cuts.push(term.index + term.text.length);
  }
  const parts = [start, ...cuts].map((cut, at) => text.slice(cut, cuts[at] ?? end));
  return parts.map(
    (part, at) => (at === 0 && start > 0 ? "… " : "") + part + (at === cuts.length && end < text.length ? "…" : ""),
  );
}
