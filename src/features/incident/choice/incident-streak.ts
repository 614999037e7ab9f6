export interface Streak {
  /** Days in a row with a solved incident. Today does not end a streak until it is over. */
  readonly length: number;
  /** The last seven days, ending with today. */
  readonly week: readonly { readonly date: Date; readonly isSolved: boolean }[];
}

/** Days are those of the learner's time zone. */
export function streakOf(solvedTimes: readonly number[], now: Date): Streak {
  const days = new Set(solvedTimes.map((time) => new Date(time).toDateString()));
  // Calendar arithmetic, because a day has 23 or 25 hours when the clocks change.
  const dateOf = (daysAgo: number): Date => new Date(now.getFullYear(), now.getMonth(), now.getDate() - daysAgo, 12);
  const isSolved = (daysAgo: number): boolean => days.has(dateOf(daysAgo).toDateString());
  const latest = isSolved(0) ? 0 : 1;
  let length = 0;
  while (isSolved(latest + length)) length += 1;
  return { length, week: [6, 5, 4, 3, 2, 1, 0].map((ago) => ({ date: dateOf(ago), isSolved: isSolved(ago) })) };
}
