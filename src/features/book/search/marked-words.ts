// A result's address names its section, the beginning of its passage, and the words that match. This writes such an address, and finds them again.
import type { SearchHit } from "./find-pages.ts";
import { MARK_QUERY, PASSAGE_QUERY } from "./search-address.ts";
import { type SearchTerm, termsOf } from "./search-terms.ts";

/** So many terms tell a passage from the others of its section. */
const OPENING_TERMS = 8;
/** The page and the index split some words differently, and a link may be older than the page. */
const OPENING_SHARE_MIN = 0.6;
/** A little more than an excerpt has. */
const PASSAGE_TERMS = 45;

export function addressOf({ url, excerpt, words }: SearchHit): string {
  const text = excerpt.join("").replace(/^… /, "");
  const opening = text.slice(0, termsOf(text).at(OPENING_TERMS)?.index).trim();
  const query = new URLSearchParams({ [MARK_QUERY]: words.join(" "), [PASSAGE_QUERY]: opening });
  return url.replace(/#|$/, (hash) => `${url.includes("?") ? "&" : "?"}${query}${hash}`);
}

/**
 * The terms to mark in a section, beginning with the one to show. If nothing matches, as when a hidden wording did,
 * they are the passage's opening. There are none if the section lacks the passage.
 */
export function findMarked<Term extends SearchTerm>(
  search: string,
  { heading, text }: Readonly<Record<"heading" | "text", readonly Term[]>>,
): readonly Term[] {
  const query = new URLSearchParams(search);
  const stemsIn = (name: string): readonly string[] => termsOf(query.get(name) ?? "").map(({ stem }) => stem);
  const opening = stemsIn(PASSAGE_QUERY);
  const start = opening.length === 0 ? 0 : findOpening(opening, text);
  if (start === undefined) return [];
  const words = new Set(stemsIn(MARK_QUERY));
  const passage = opening.length === 0 ? text : text.slice(start, start + PASSAGE_TERMS);
  const marked = [...passage, ...heading].filter(({ stem }) => words.has(stem));
  return marked.length > 0 ? marked : passage.slice(0, opening.length);
}

/** Where most of the stems follow in their order. Other text, such as a button's, may come between them. */
function findOpening(stems: readonly string[], text: readonly SearchTerm[]): number | undefined {
  const all = text.map(({ stem }) => stem);
  const counts = all.map((first, start) => {
    if (!stems.includes(first)) return 0;
    const window = all.slice(start, start + 2 * stems.length);
    let next = 0;
    let count = 0;
    for (const stem of stems) {
      const at = window.indexOf(stem, next);
      if (at === -1) continue;
      // Of two places that have all stems, the one that has them without a gap wins.
      count += at === next ? 1 : 0.9;
      next = at + 1;
    }
    return count;
  });
  const best = Math.max(0, ...counts);
  return best >= OPENING_SHARE_MIN * stems.length ? counts.indexOf(best) : undefined;
}
