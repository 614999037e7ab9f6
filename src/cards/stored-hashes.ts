import { hashOf, type Quiz } from "@workbook/labs";
import upgraded from "./upgrade-hashes.json" with { type: "json" };

/**
 * By `chapter/item`: a question's hash, and the one under which earlier releases stored its answers. The earlier one stays
 * in use until the question changes, so no browser has to convert its answers or to load this table. Add no entries.
 */
const EARLIER: Readonly<Record<string, readonly string[]>> = upgraded;

/** By question, the hash under which a browser stores its answers. */
export function storedHashesOf({ chapter, items }: Quiz): Readonly<Record<string, string>> {
  return Object.fromEntries(
    items.map((item) => {
      const hash = hashOf(item);
      const [unchanged, earlier = hash] = EARLIER[`${chapter}/${item.id}`] ?? [];
      return [item.id, hash === unchanged ? earlier : hash];
    }),
  );
}

/** The same for several quizzes, by `chapter/item`. */
export function storedHashesById(quizzes: readonly Quiz[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    quizzes.flatMap((quiz) =>
      Object.entries(storedHashesOf(quiz)).map(([id, hash]) => [`${quiz.chapter}/${id}`, hash]),
    ),
  );
}
