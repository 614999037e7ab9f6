// Chinese has no spaces, and Pagefind splits a page and a query into words with different dictionaries, so it misses words that a page has.
// The index therefore holds overlapping pairs of characters, as Lucene's does: 调度器 is 调度 度器 器丶, and is found wherever it occurs.

const RUN = /\p{sc=Han}+/gu;
const PUNCTUATION = "，。：；？！、（）“”《》";

/** Completes the pair of a run's last character. */
const FILLER = "丶";

/** Pagefind stores a page as one line, so these mark where a passage and a table's cell begin. */
export const PASSAGE_BREAK = "¶";
export const CELL_BREAK = "·";
/** Follows each of the wordings before a passage, which are matched but not shown. */
export const WORDING_END = "¦";
/** Marks a passage that shows some of its text only with the source notes. */
export const NOTE_MARK = "§";
/** Are around a glossary term where a chapter defines it. */
export const TERM_START = "⟦";
export const TERM_END = "⟧";

export function pairsOf(run: string): readonly string[] {
  return Array.from(run).flatMap((character, index, all) => (index === 0 ? [] : [all[index - 1] + character]));
}

/** A page's text as the index holds it. */
export function toIndexed(text: string): string {
  return text
    .replace(RUN, (run) => ` ${pairsOf(run + FILLER).join(" ")} `)
    .replace(new RegExp(`[${PUNCTUATION}]`, "g"), " $& ");
}

/** A title or a passage as the page has it. */
export function fromIndexed(text: string): string {
  return text
    .replaceAll("\u200B", "")
    // Pagefind adds a period to each heading and list item.
    .replace(new RegExp(`(?<=[${FILLER}${PUNCTUATION}]) ?\\.(?= |$)`, "g"), "")
    .replace(new RegExp(`(\\p{sc=Han})(?:${FILLER}|\\p{sc=Han} ?)`, "gu"), "$1")
    .replace(new RegExp(` *([${PUNCTUATION}]) *`, "g"), "$1")
    .replace(/^[，。：；？！、）”》]+/, "")
    .trim();
}
