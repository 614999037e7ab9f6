// The round values that an axis labels.
const SECOND = 1000;
const SECOND_STEPS = [0.1, 0.25, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 10_800, 21_600, 43_200];
const TIME_STEPS = SECOND_STEPS.map((seconds) => seconds * SECOND);
/** The room that a label such as "120 s" needs. */
const LABEL_WIDTH = 56;

/** The smallest round step that is at least `least`. By default, both are in milliseconds. */
export function tickStep(least: number, steps: readonly number[] = TIME_STEPS): number {
  const largest = Math.max(...steps);
  return steps.find((step) => step >= least) ?? Math.ceil(least / largest) * largest;
}

/** The multiples of `step` between two values, both included. */
export function ticksBetween(from: number, to: number, step: number): readonly number[] {
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, index) => (first + index) * step);
}

/** The times of as many ticks on whole seconds as an axis of this width can label. */
export function secondTicks(from: number, to: number, width: number): readonly number[] {
  return ticksBetween(from, to, tickStep(Math.max(SECOND, ((to - from) * LABEL_WIDTH) / width)));
}
