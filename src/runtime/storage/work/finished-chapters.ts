// A chapter without labs or a quiz is finished when the reader says so. That is stored like the answer to a question,
// so it travels with an export. The review passes over it, because no question has its id.
import type { Progress } from "../progress.ts";

const ID_PREFIX = "finished-chapter/";

export function isFinished({ items }: Progress, chapter: string): boolean {
  return items[ID_PREFIX + chapter] !== undefined;
}

export function withFinished(progress: Progress, chapter: string, now: number): Progress {
  const mark = {
    isRight: true,
    wasRightFirst: true,
    attempts: 1,
    savedAt: now,
  };
  return { ...progress, items: { ...progress.items, [ID_PREFIX + chapter]: mark } };
}
