// Carries the reader's position to the same page in another language, where only the ids of the headings are the same.
import { targetOf } from "./follow-anchor.ts";

const KEY = "kube-workbook-position";

interface Position {
  readonly path: string;
  /** The id of the last heading above the window's top edge, or "" before the first one. */
  readonly heading: string;
  /** How much of that heading's section is above the edge, from 0 to 1. */
  readonly share: number;
}

interface Section {
  readonly heading: string;
  readonly top: number;
  readonly height: number;
}

/** Stores the position for the page at `path`, and returns the hash of the link to it. */
export function carryPosition(path: string): string {
  const { hash } = location;
  const target = targetOf(hash);
  const { top: targetTop = -1 } = target?.getBoundingClientRect() ?? {};
  // The reader is still at what the hash names.
  if (targetTop >= 0 && targetTop < innerHeight / 2) return hash;
  const { heading = "", top = 0, height = 1 } = findSections().findLast((section) => section.top <= scrollY) ?? {};
  try {
    sessionStorage.setItem(KEY, JSON.stringify({ path, heading, share: (scrollY - top) / height } satisfies Position));
  } catch {
    // Without storage, the other page opens at the heading.
  }
  // A hash without a target is state, such as a shared moment. One that names a question would open its answer.
  const isKept = hash !== "" && (target === null || target.id === heading);
  if (isKept) return hash;
  return document.getElementById(heading)?.matches(".anchor") === true ? heading : "";
}

export function restorePosition(): void {
  const position = takePosition();
  if (position?.path !== location.pathname) return;
  const section = findSections().find(({ heading }) => heading === position.heading);
  if (section !== undefined) scrollTo({ top: section.top + position.share * section.height, behavior: "instant" });
}

function takePosition(): Position | null {
  try {
    const stored = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    return JSON.parse(stored ?? "null") as Position | null;
  } catch {
    return null;
  }
}

function findSections(): readonly Section[] {
  const headings = Array.from(
    document.querySelectorAll("main :is(:is(h2, h3).anchor, .asked h3, dt, article.claim, .note-contents)[id]"),
  )
    .filter((heading) => heading.getClientRects().length > 0)
    .map((heading) => ({ heading: heading.id, top: heading.getBoundingClientRect().top + scrollY }));
  const starts = [{ heading: "", top: 0 }, ...headings];
  const end = document.documentElement.scrollHeight;
  return starts.map(({ heading, top }, index) => ({ heading, top, height: (starts[index + 1]?.top ?? end) - top }));
}
