import { useEffect } from "react";

/** The key in `localStorage` of the place where the reader stopped, as `CHAPTER` or `CHAPTER#HEADING`. */
const KEY = "kube-workbook-place";

export function loadReadingPosition(): readonly [chapter?: string, heading?: string] {
  try {
    const [chapter, heading] = localStorage.getItem(KEY)?.split("#") ?? [];
    if (chapter === undefined) return [];
    return heading === undefined ? [chapter] : [chapter, heading];
  } catch {
    return [];
  }
}

/** Remembers the section that the reader has reached. A link to a lab or level keeps the old place, until they read on there. */
export function useSaveReadingPosition(chapter: string): void {
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isVisiting = isLabOpen();
    const remember = (): void => {
      timer = undefined;
      if (isVisiting) {
        // Closing the lab scrolls once, to its box.
        isVisiting = isLabOpen();
        return;
      }
      const headings = Array.from(document.querySelectorAll("article h2[id]"));
      const heading = headings.findLast((element) => element.getBoundingClientRect().top < innerHeight / 2);
      try {
        localStorage.setItem(KEY, heading === undefined ? chapter : `${chapter}#${heading.id}`);
      } catch {
        // Without storage, the home page offers the first chapter.
      }
    };
    const onScroll = (): void => void (timer ??= setTimeout(remember, 300));
    remember();
    addEventListener("scroll", onScroll, { passive: true });
    return () => {
      removeEventListener("scroll", onScroll);
      clearTimeout(timer);
    };
  }, [chapter]);
}

function isLabOpen(): boolean {
  return new URLSearchParams(location.search).has("lab");
}
