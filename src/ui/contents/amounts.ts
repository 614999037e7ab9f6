import { bookText } from "../../text/book.ts";
import type { BookChapter } from "./book.ts";

/** Returns labels for the time to read a chapter, and for its exercises. */
export function amountsOf({ minutes }: BookChapter): readonly string[] {
  const reading = bookText.minutesToRead({ minutes: minutes.reading });
  return minutes.exercises === 0 ? [reading] : [reading, bookText.minutesToPractice({ minutes: minutes.exercises })];
}
