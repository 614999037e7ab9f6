// Marks a search result's words in its page. They are highlights and not elements, because React owns the text.
import { findMarked } from "./marked-words.ts";
import { type SearchTerm, termsOf } from "./search-terms.ts";

/** `pages.css` styles it. */
const HIGHLIGHT = "search-words";
const HEADING = ":is(h2, h3, h4, h5, h6, dt)[id]";
/** The index counts a lab's task, and the text after it, as part of the section around the lab. */
const NEXT_SECTION = `${HEADING}:not([id^="lab-"])`;
const NOT_TEXT = "script, style, svg, nav, button, [popover], [data-pagefind-ignore]";

interface PlacedTerm extends SearchTerm {
  readonly node: Text;
}

/**
 * Marks the passage that the query `search` names, below the element that `anchor` returns, until `signal` aborts.
 * The returned function brings it into view, and says whether it exists.
 */
export function markPassage(search: string, anchor: () => Element | null, signal: AbortSignal): () => boolean {
  // Firefox has them since version 140.
  const highlights = "highlights" in CSS ? CSS.highlights : undefined;
  let ranges: readonly Range[] = [];
  const isLost = (): boolean => ranges.some(({ collapsed }) => collapsed);
  const mark = (): void => {
    ranges = findMarked(search, sectionAt(anchor() ?? document.querySelector("main h1"))).map(rangeOf);
    highlights?.set(HIGHLIGHT, new Highlight(...ranges));
  };
  if (signal.aborted) return () => false;
  mark();
  // An island replaces its served text when it comes near the window.
  const observer = new MutationObserver(() => (isLost() ? mark() : undefined));
  observer.observe(document.body, { childList: true, subtree: true });
  signal.addEventListener("abort", () => {
    observer.disconnect();
    highlights?.delete(HIGHLIGHT);
  });
  return () => {
    if (ranges.length === 0) mark();
    const [first] = ranges;
    if (first !== undefined) show(first, anchor());
    return first !== undefined;
  };
}

function sectionAt(start: Element | null): Readonly<Record<"heading" | "text", readonly PlacedTerm[]>> {
  const heading: PlacedTerm[] = [];
  const text: PlacedTerm[] = [];
  const main = start?.closest("main");
  if (!start || !main) return { heading, text };
  // The anchor of a table's row or of a source note contains the passage itself.
  const isHeading = start.matches(`h1, ${HEADING}`);
  const walker = document.createTreeWalker(main, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT, (node) =>
    node instanceof Element && node.matches(NOT_TEXT) ? NodeFilter.FILTER_REJECT : NodeFilter.FILTER_ACCEPT,
  );
  walker.currentNode = start;
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    if (node instanceof Element && node.matches(NEXT_SECTION) && !start.contains(node)) break;
    if (!(node instanceof Text)) continue;
    const terms = isHeading && start.contains(node) ? heading : text;
    for (const term of termsOf(node.data)) terms.push({ ...term, node });
  }
  return { heading, text };
}

function rangeOf({ node, index, text }: PlacedTerm): Range {
  const range = new Range();
  range.setStart(node, index);
  range.setEnd(node, index + text.length);
  return range;
}

/** The window begins at the heading if the words are then in its upper part, and otherwise has them in the middle. */
function show(range: Range, heading: Element | null): void {
  const element = range.startContainer.parentElement;
  unfold(element);
  // A table or a code block can also scroll sideways.
  element?.scrollIntoView({ block: "nearest", inline: "nearest" });
  if (heading === null) scrollTo(0, 0);
  else heading.scrollIntoView();
  const { top, bottom } = range.getBoundingClientRect();
  if (bottom > 0.7 * innerHeight) scrollBy(0, top - innerHeight / 2);
}

function unfold(element: Element | null): void {
  for (let fold = element?.closest("details"); fold; fold = fold.parentElement?.closest("details")) fold.open = true;
  if (!element?.closest(".folded-wait")) return;
  const block = element.closest(".theme-code-block");
  const commands = block?.closest(".commands") ?? block?.previousElementSibling;
  commands?.querySelector<HTMLElement>('.commands-waits[aria-expanded="false"]')?.click();
}
