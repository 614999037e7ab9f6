// Pagefind says where each term occurs. The pages in which the terms are closest together are then fetched, and ranked by their best passage.
import { withExplanations } from "./search-explanations.ts";
import { fromIndexed } from "./search-pairs.ts";
import {
  excerptOf,
  fitOf,
  type IndexedPage,
  introductionOf,
  type Match,
  matchOf,
  type Page,
  passagesOf,
  type Query,
  scoreOf,
  wordsOf,
} from "./search-passages.ts";
import {
  genericStemsOf,
  phraseOf,
  type SearchTerm,
  type Synonyms,
  synonymsIn,
  termsOf,
  termsOfQuery,
} from "./search-terms.ts";

/** A passage of the book that matches a query. */
export interface SearchHit {
  readonly url: string;
  readonly title: string;
  /** The heading above the passage. */
  readonly section: string | undefined;
  /** Every second string is a match. */
  readonly excerpt: readonly string[];
  /** The words of the heading and of the passage that match. */
  readonly words: readonly string[];
}

/** What `src/tools/site/search-index.ts` wrote. */
export interface SearchIndex {
  readonly pagefind: Pagefind;
  readonly synonyms: Synonyms;
  /** The glossary's entries, each with its term as the section. */
  readonly entries: readonly Entry[];
}

interface Entry extends Omit<SearchHit, "words"> {
  /** The address of the chapter that explains the term, if one does. */
  readonly chapter?: string;
}

/** The subset of Pagefind's browser API in use. */
interface Pagefind {
  search(text: string): Promise<{ readonly results: readonly Result[] }>;
}

interface Result {
  readonly id: string;
  /** The positions of the matches in the page. */
  readonly words: readonly number[];
  readonly data: () => Promise<IndexedPage>;
}

/** A term with the pages that have it. */
interface Occurrences {
  readonly stem: string;
  readonly weight: number;
  readonly results: readonly Result[];
}

const RESULTS_MAX = 6;
const TERMS_MAX = 60;
const PAGES_FETCHED = 16;
/** Terms are close together within this many words. */
const SPAN_WORDS = 30;
/** A term that occurs this often says almost nothing. */
const COMMON_OCCURRENCES = 8000;
/** More than any passage earns by its words. */
const INTRODUCTION_SCORE = 1000;
const SYNONYM_WEIGHT = 0.9;
/** Pairs overlap, so a Chinese word would otherwise count several times. */
const PAIR_WEIGHT = 0.6;
const GENERIC_WEIGHT = 0.6;
/** For a passage that matches nothing which two better ones lack, so that another part of the query gets a place. */
const REPEAT_WEIGHT = 0.8;
/** A shorter query has only one part. */
const REPEAT_TERMS_MIN = 5;
/** This page has almost any query's words somewhere, so each of its rows is ranked like a page. */
const ERRORS_PAGE = /\/errors\/$/;
const ERROR_ROWS_MAX = 2;
/** A query this short probably names a subject, which its chapter explains better than an error does. */
const SUBJECT_TERMS_MAX = 2;
const SECONDARY_WEIGHT = 0.7;
/** These pages list or repeat the book, so they rank below its chapters. */
const SECONDARY_PAGE = /\/(?:(?:claims|explore)\/(?:[\w-]+\/)?|(?<!in-and-out\/)glossary\/|(?:labs|map|exam|start)\/)$/;
/** The manual names many Kubernetes features without explaining them, so it ranks lower unless its headings have most of the query. */
const MANUAL_PAGE = /\/guide\//;
const MANUAL_WEIGHT = 0.55;
/** A query this short may ask for a how-to page of the manual. Its lists match almost any query. */
const HOW_TO_TERMS_MAX = 3;
const MANUAL_LIST = /\/(?:not-simulated|lab-reference)\/$/;

/** Browsers remember a module that failed to load, so each retry needs another address. */
export async function openIndex(directory: string, retry: number): Promise<SearchIndex> {
  const address = `${directory}pagefind.js${retry === 0 ? "" : `?retry=${retry}`}`;
  const [{ createInstance }, terms] = await Promise.all([
    import(/* webpackIgnore: true */ address) as Promise<{ readonly createInstance: () => Pagefind }>,
    fetch(`${directory}terms.json`).then((response) => response.json() as Promise<Omit<SearchIndex, "pagefind">>),
  ]);
  // Pagefind takes its language only from the page, and would split the pairs of a Chinese query again.
  const { lang } = document.documentElement;
  document.documentElement.lang = "en";
  const pagefind = createInstance();
  document.documentElement.lang = lang;
  const entries = terms.entries.map((entry) => ({ ...entry, url: directory.replace(/pagefind\/$/, entry.url) }));
  return { ...terms, pagefind, entries };
}

export async function findPages(index: SearchIndex, text: string): Promise<readonly SearchHit[]> {
  const entries = findEntries(index, text);
  const pages = (await rankPages(index, text)).filter(({ title }) => title !== entries[0]?.title);
  return pages.toSpliced(1, 0, ...entries.map((entry) => ({ ...entry, words: [text] }))).slice(0, RESULTS_MAX);
}

/** The glossary is too long to rank well, so a term is looked up by its names. "network namespace (netns) · 网络命名空间" has four. */
export function findEntries(index: SearchIndex, text: string): readonly Entry[] {
  const wanted = new Set([text, ...synonymsOf(index, text)].map(normalize));
  return index.entries.filter(({ section = "" }) =>
    section.split("·").some((name) => [name, ...name.split(/[()（）]/)].some((part) => wanted.has(normalize(part)))),
  );
}

function synonymsOf({ synonyms }: SearchIndex, text: string): readonly string[] {
  return synonyms.filter(([other]) => normalize(other) === normalize(text)).map(([, used]) => used);
}

function normalize(text: string): string {
  return text.toLowerCase().replace(/\s/g, "");
}

/** The best passage of each of the best pages. For a term of the glossary, the first is the one that introduces it. */
export async function rankPages(index: SearchIndex, text: string): Promise<readonly SearchHit[]> {
  const { pagefind } = index;
  const terms = termsOfQuery(text);
  const last = terms.at(-1);
  if (last === undefined) return [];
  const synonyms = synonymsIn(terms, index.synonyms);
  const phrases = [terms, ...synonyms.map(({ used }) => used)];
  const distinct = phrases.flat().filter(({ stem }, at, all) => all.findIndex((first) => first.stem === stem) === at);
  const unfinished = (await pagefind.search(`"${last.text}"`)).results.length === 0 ? last.stem : undefined;
  const generic = genericStemsOf(text);
  const lookUp = async (term: SearchTerm): Promise<Occurrences> => {
    const results =
      term.stem === unfinished ? (await pagefind.search(term.text)).results : await pagesWith(pagefind, term.text);
    const rarity = Math.log(1 + COMMON_OCCURRENCES / (20 + sum(results.map(({ words }) => words.length))));
    const phrase = phrases.find((candidate) => candidate.includes(term)) ?? terms;
    const own = generic.has(term.stem) ? GENERIC_WEIGHT : 1;
    const share = phrase === terms ? own : SYNONYM_WEIGHT / Math.sqrt(phrase.length);
    return { stem: term.stem, results, weight: rarity * share * (/\p{sc=Han}/u.test(term.text) ? PAIR_WEIGHT : 1) };
  };
  const found = await Promise.all(distinct.slice(0, TERMS_MAX).map(lookUp));
  const query: Query = {
    terms,
    weights: new Map(found.map(({ stem, weight }) => [stem, weight])),
    neighbors: new Set(
      phrases.flatMap((phrase) => phrase.slice(1).map(({ stem }, at) => `${phrase[at]?.stem} ${stem}`)),
    ),
    unfinished,
    synonyms,
  };
  const rowWeight = terms.length <= SUBJECT_TERMS_MAX ? SECONDARY_WEIGHT : 1;
  const entries = findEntries(index, text);
  const pages = await Promise.all(
    candidatesOf(found).map(async ({ result, topic }) => ({ ...(await pageOf(result)), topic })),
  );
  const matches = pages.flatMap(({ topic, ...page }) => {
    const introduction = introductionIn(page, terms, entries);
    if (introduction !== undefined) return [{ ...introduction, score: introduction.score + topic }];
    if (!ERRORS_PAGE.test(page.url)) return bestPassageOf(page, query, topic);
    const isTitle = normalize(page.title).startsWith(normalize(text));
    const lead = { ...page, passages: page.passages.filter(({ section }) => section === undefined) };
    return isTitle ? bestPassageOf(lead, query, topic) : bestRowsOf(page, query, rowWeight);
  });
  const sorted = matches.toSorted(byScore);
  const ranked = terms.length < REPEAT_TERMS_MIN ? sorted : demoteRepeats(sorted, query);
  const chapters = pages.filter(
    ({ url }) => ![ERRORS_PAGE, SECONDARY_PAGE, MANUAL_PAGE].some((other) => other.test(url)),
  );
  return withExplanations(ranked, chapters, query).map(({ title, passage }) => ({
    url: passage.url,
    title,
    section: passage.section,
    excerpt: excerptOf(passage, query),
    words: wordsOf(passage, query),
  }));
}

/** Without quotes, Pagefind also finds pages with longer or shorter words. With them, it reports only a page's first match. */
async function pagesWith(pagefind: Pagefind, word: string): Promise<readonly Result[]> {
  const exact = new Set((await pagefind.search(`"${word}"`)).results.map(({ id }) => id));
  return exact.size === 0 ? [] : (await pagefind.search(word)).results.filter(({ id }) => exact.has(id));
}

interface Scored {
  readonly score: number;
}

interface Candidate extends Scored {
  readonly result: Result;
  /** How much the page as a whole is about the query. */
  readonly topic: number;
}

function candidatesOf(found: readonly Occurrences[]): readonly Candidate[] {
  const pages = new Map(found.flatMap(({ results }) => results.map((result) => [result.id, result])));
  const candidates = Array.from(pages.values(), (result) => {
    const spans = new Map<number, number>();
    let topic = 0;
    for (const { weight, results } of found) {
      const words = results.find(({ id }) => id === result.id)?.words ?? [];
      topic += (weight * words.length) / (words.length + 5);
      // Spans overlap by half, so each word is in two.
      const halves = words.map((word) => Math.floor((2 * word) / SPAN_WORDS));
      for (const span of new Set(halves.flatMap((half) => [half, half + 1])))
        spans.set(span, (spans.get(span) ?? 0) + weight);
    }
    return { result, topic, score: Math.max(0, ...spans.values()) + topic / 3 };
  });
  return candidates.toSorted(byScore).slice(0, PAGES_FETCHED);
}

/** By a result's id, which is a hash of the page. Each letter that the reader types finds mostly the same pages. */
const pageCache = new Map<string, Page>();

async function pageOf({ id, data }: Result): Promise<Page> {
  const cached = pageCache.get(id);
  if (cached !== undefined) return cached;
  const indexed = await data();
  const page = {
    url: indexed.url,
    title: fromIndexed(indexed.meta["title"] ?? indexed.url),
    passages: passagesOf(indexed),
  };
  pageCache.set(id, page);
  return page;
}

function matchesIn({ title, passages }: Page, query: Query): readonly Match[] {
  const matches = passages.map((passage) => ({ title, passage, score: scoreOf(passage, query) }));
  return matches.filter(({ score }) => score > 0).toSorted(byScore);
}

/** A chapter that is named after a term comes before the one that first explains it. */
function introductionIn(page: Page, name: readonly SearchTerm[], entries: readonly Entry[]): Match | undefined {
  const { url, title, passages } = page;
  const [subject = ""] = title.split(/[:：]/);
  const isSubject = entries.length > 0 && !MANUAL_PAGE.test(url) && phraseOf(termsOf(subject)) === phraseOf(name);
  const explainsIt = isSubject || entries.some(({ chapter }) => chapter === url);
  const passage = explainsIt ? introductionOf(name, passages) : undefined;
  return passage && { title, passage, score: INTRODUCTION_SCORE * (isSubject ? 2 : 1) };
}

function bestPassageOf(page: Page, query: Query, topic: number): readonly Match[] {
  const [best] = matchesIn(page, query);
  if (best === undefined) return [];
  const title = termsOf(page.title);
  const inTitle = (matchOf(title, query) + fitOf(title, query)) / 2;
  const weight = weightOf(page.url, [...title, ...best.passage.heading], query);
  // If only the heading matches, any passage below it does, and the first is the one to show.
  const isByHeading = matchOf([...best.passage.terms, ...best.passage.wordings.flat()], query) === 0;
  const first = isByHeading ? page.passages.find(({ url }) => url === best.passage.url) : undefined;
  return [{ ...best, passage: first ?? best.passage, score: (best.score + inTitle + topic) * weight }];
}

function bestRowsOf(page: Page, query: Query, weight: number): readonly Match[] {
  const rows = matchesIn(page, query).filter(({ passage }) => passage.asked.length > 0);
  return rows.slice(0, ERROR_ROWS_MAX).map((row) => {
    const topic = matchOf([...row.passage.heading, ...row.passage.terms], query) / 2;
    return { ...row, score: (row.score + topic) * weight };
  });
}

function demoteRepeats(ranked: readonly Match[], query: Query): readonly Match[] {
  const stemsOf = ({ passage: { terms, heading, wordings } }: Match): readonly string[] =>
    [terms, heading, ...wordings].flat().flatMap(({ stem }) => (query.weights.has(stem) ? [stem] : []));
  const best = ranked.slice(0, 2);
  const covered = best.map(stemsOf);
  const rest = ranked.slice(2).map((match) => {
    const isRepeat = stemsOf(match).every((stem) => covered.every((stems) => stems.includes(stem)));
    return isRepeat ? { ...match, score: match.score * REPEAT_WEIGHT } : match;
  });
  return [...best, ...rest.toSorted(byScore)];
}

function weightOf(url: string, headings: readonly SearchTerm[], query: Query): number {
  if (!MANUAL_PAGE.test(url)) return SECONDARY_PAGE.test(url) ? SECONDARY_WEIGHT : 1;
  if (query.weights.size <= HOW_TO_TERMS_MAX && !MANUAL_LIST.test(url)) return 1;
  return matchOf(headings, query) > sum([...query.weights.values()]) / 2 ? 1 : MANUAL_WEIGHT;
}

function byScore(a: Scored, b: Scored): number {
  return b.score - a.score;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
