// After a link to a place in another page, that page's labs and figures are still loading. The place may not exist yet, and what loads
// above it pushes it down. So the window follows the place until the reader takes over.
import { WAS_SERVED_EMPTY } from "./empty-page.ts";

const TAKE_OVER = ["wheel", "touchstart", "pointerdown", "keydown"];

/** Dragging the scroll bar causes none of those events in some browsers. */
const FOLLOW_MILLIS_MAX = 10_000;

interface Navigation {
  readonly location: Pick<Location, "pathname" | "hash">;
  readonly previousLocation: Pick<Location, "pathname"> | null;
}

export function onRouteDidUpdate({ location, previousLocation }: Navigation): void {
  // The first page is normally served complete.
  const isNewPage = previousLocation === null ? WAS_SERVED_EMPTY : previousLocation.pathname !== location.pathname;
  if (!isNewPage || location.hash === "") return;
  const isHere = (): boolean => window.location.pathname === location.pathname;
  const observer = new ResizeObserver(() => (isHere() ? targetOf(location.hash)?.scrollIntoView() : undefined));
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
