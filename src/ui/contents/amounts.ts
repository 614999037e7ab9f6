import { bookText } from "../../text/book.ts";
import type { BookChapter } from "./book.ts";

/** Returns labels for a chapter's duration and its numbers of labs and questions. */
export function amountsOf({ labs, questions, minutes }: BookChapter): readonly string[] {
  return [
    bookText.minutes({ count: minutes }),
    ...(labs === 0 ? [] : [bookText.labs({ count: labs })]),
    ...(questions === 0 ? [] : [bookText.questions({ count: questions })]),
  ];
}
