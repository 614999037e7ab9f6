import { useEffect, useRef } from "react";
import { isPlayground } from "../../runtime/protocol/playground.ts";
import { savePlace } from "../../runtime/storage/place.ts";
import { withoutMoment } from "../use-open-lab.ts";

const SAVE_DELAY_MILLIS = 300;

/** Remembers the lab, level or quiz question that is open, or else the section that the reader has reached. A shared link leaves the place alone. */
export function useSaveReadingPosition(page: string, { search, hash }: Pick<Location, "search" | "hash">): void {
  const named = new URLSearchParams(search).get("lab");
  const lab = named === null || isPlayground(named) ? undefined : named;
  const question = /^#quiz-(?:from-)?(.+)$/.exec(hash)?.[1];
  const isGuest = withoutMoment(hash) !== hash;
  const hasOpened = useRef(false);
  useEffect(() => {
    if (isGuest) return undefined;
    if (lab === undefined && question === undefined) return followReader(page, { isBack: hasOpened.current });
    hasOpened.current = true;
    savePlace(lab === undefined ? { page, question } : { page, lab });
    return undefined;
  }, [page, lab, question, isGuest]);
}

/** Saves the section after each scroll, until the returned function is called. What was closed stays the place until the reader goes on. */
function followReader(page: string, { isBack }: { readonly isBack: boolean }): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Closing a lab or a quiz scrolls once, to its box.
  let skipsNext = isBack;
  const remember = (): void => {
    if (!skipsNext) saveSection(page);
    skipsNext = false;
    timer = undefined;
  };
  const onScroll = (): void => void (timer ??= setTimeout(remember, SAVE_DELAY_MILLIS));
  if (isBack) onScroll();
  else remember();
  addEventListener("scroll", onScroll, { passive: true });
  return () => {
    removeEventListener("scroll", onScroll);
    clearTimeout(timer);
  };
}

/** An unfinished quiz in the window comes first. A section begins near the top, so that a link to it does not lead on to the next. */
function saveSection(page: string): void {
  const quiz = Array.from(document.querySelectorAll<HTMLElement>("[data-open-question]")).find((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return bottom > 0 && top < innerHeight;
  });
  if (quiz !== undefined) return savePlace({ page, question: quiz.dataset["openQuestion"] });
  const headings = Array.from(document.querySelectorAll("article h2[id]"));
  savePlace({
    page,
    heading: headings.findLast((element) => element.getBoundingClientRect().top < innerHeight / 4)?.id,
  });
}
