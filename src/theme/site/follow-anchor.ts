// After a link to a place in another page, that page's labs and figures are still loading. The place may not exist yet, and what loads
// above it pushes it down. So the window follows the place until the reader takes over. A search result's place is its passage.
import { MARK_QUERY } from "../../features/book/search/search-address.ts";
import { WAS_SERVED_EMPTY } from "./empty-page.ts";

const TAKE_OVER = ["wheel", "touchstart", "pointerdown", "keydown"];

/** Dragging the scroll bar causes none of those events in some browsers. */
const FOLLOW_MILLIS_MAX = 10_000;

interface Navigation {
  readonly location: Pick<Location, "pathname" | "search" | "hash">;
  readonly previousLocation: Pick<Location, "pathname" | "search"> | null;
}

/** Removes the marks of the last search result. */
let visit = new AbortController();

export function onRouteDidUpdate({ location, previousLocation }: Navigation): void {
  visit.abort();
  visit = new AbortController();
  const { signal } = visit;
  // The first page is normally served complete.
  const isNewPage = previousLocation === null ? WAS_SERVED_EMPTY : previousLocation.pathname !== location.pathname;
  const showAnchor = (): void => (isNewPage ? targetOf(location.hash)?.scrollIntoView() : undefined);
  if (!new URLSearchParams(location.search).has(MARK_QUERY)) return isNewPage ? follow(showAnchor) : undefined;
  // A lab that closes returns the reader to their own place.
  const isReturn = !isNewPage && new URLSearchParams(previousLocation?.search).has("lab");
  import("../../features/book/search/mark-passage.ts").then(
    ({ markPassage }) => {
      const showPassage = markPassage(location.search, () => targetOf(location.hash), signal);
      if (!isReturn) follow(() => signal.aborted || showPassage() || showAnchor());
    },
    () => follow(showAnchor),
  );
}

function follow(show: () => unknown): void {
  const { pathname } = location;
  const observer = new ResizeObserver(() => location.pathname === pathname && show());
  observer.observe(document.querySelector("#__docusaurus") ?? document.body);
  const stop = (): void => observer.disconnect();
  for (const event of TAKE_OVER) addEventListener(event, stop, { once: true, capture: true, passive: true });
  setTimeout(stop, FOLLOW_MILLIS_MAX);
}

export function targetOf(hash: string): Element | null {
  // A hash may contain an invalid escape sequence.
  try {
    return document.getElementById(decodeURIComponent(hash.slice(1)));
  } catch {
    return null;
  }
}
