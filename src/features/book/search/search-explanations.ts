// A table's row is the best match for a symptom, because it has little else. But it only names a cause, so the sections that explain the symptom go before it.
import { type Match, matchOf, NOT_PROSE, type Page, type Query } from "./search-passages.ts";
import { hasPhrase, type SearchTerm, termsOf } from "./search-terms.ts";

const ROW = /#(?:troubleshooting$|error-)/;
const EXPLANATIONS_MAX = 2;
/** A passage is about the symptom if it has this share of the query. So a pasted message that no section quotes keeps its row first. */
const QUERY_SHARE_MIN = 0.75;
const HEADING_WEIGHT = 1.5;
/** With less, a section mentions the symptom in passing: once, under another heading, in a chapter that matches poorly. */
const SCORE_MIN = 1.6;
/** Another section is shown only if it scores almost as well as the best. */
const RUNNER_UP_SHARE = 0.85;
/** A reader says that a state lasts, whereas a section just names the state. */
const LASTING = new Set(termsOf("stuck stays keeps remains forever 一直 卡住 卡在 始终 总是").map(({ stem }) => stem));

/** Puts the sections of `chapters` that explain a symptom before the first result, if that is a row. */
export function withExplanations(ranked: readonly Match[], chapters: readonly Page[], query: Query): readonly Match[] {
  const [first] = ranked;
  if (first === undefined || !ROW.test(first.passage.url)) return ranked;
  const sections = chapters.flatMap((chapter) => {
    // The chapter whose own table has the symptom is the likeliest to explain it.
    const standing = (ranked.find(({ title }) => title === chapter.title)?.score ?? 0) / first.score;
    return sectionsOf(chapter, query).map((section) => ({ ...section, score: section.score + standing }));
  });
  const least = Math.max(SCORE_MIN, ...sections.map(({ score }) => RUNNER_UP_SHARE * score));
  const best = sections
    .filter(({ score }) => score >= least)
    .toSorted((a, b) => b.score - a.score)
    .slice(0, EXPLANATIONS_MAX);
  return [...best, ...ranked.filter(({ passage }) => !best.some((section) => section.passage.url === passage.url))];
}

/** A section scores for the symptom in its heading, in its best passage, and for how often its text comes back to it. */
function sectionsOf({ title, passages }: Page, query: Query): readonly Match[] {
  const whole = matchAsAsked(query.terms, query);
  const shareIn = (terms: readonly SearchTerm[]): number => Math.min(1, matchAsAsked(terms, query) / whole);
  const mentions = passages
    .filter(({ url, section, asked }) => section !== undefined && asked.length === 0 && !NOT_PROSE.test(url))
    .filter(({ heading, terms }) => shareIn([...heading, ...terms]) >= QUERY_SHARE_MIN);
  return Array.from(Map.groupBy(mentions, ({ url }) => url).values(), (section) => {
    const passage = section.reduce((best, other) => (shareIn(other.terms) > shareIn(best.terms) ? other : best));
    const count = section.filter(({ terms }) => shareIn(terms) >= QUERY_SHARE_MIN).length;
    const { heading, terms } = passage;
    const score = HEADING_WEIGHT * shareIn(heading) ** 2 + shareIn([...heading, ...terms]) / 2 + count / (count + 2);
    return { title, passage, score };
  });
}

/** A text that has the book's word for some words of the query also counts as having those. */
function matchAsAsked(terms: readonly SearchTerm[], query: Query): number {
  const asked = query.synonyms.flatMap((synonym) => (hasPhrase(terms, synonym.used) ? synonym.asked : []));
  return matchOf(
    [...terms, ...asked].filter(({ stem }) => !LASTING.has(stem)),
    query,
  );
}
