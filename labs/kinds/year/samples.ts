// What is measured while a project's year is played.

/** `bad` is negative where something that was missing has come back. */
export type Tally = readonly [good: number, bad: number];

export const SAMPLES_PER_DAY = 12;

export interface YearSample {
  /** What has happened since the sample before, in the order of the plan's measures. */
  readonly tallies: readonly Tally[];
  /** Set if an alert with `severity: page` has begun to fire. */
  readonly isPaged?: true;
  /** Left out if it is that of the sample before. */
  readonly scene?: readonly SceneNode[];
}

export const NODE_STATES = ["ready", "cordoned", "down"] as const;
export const POD_STATES = ["ready", "unready", "leaving"] as const;

export interface SceneNode {
  readonly name: string;
  readonly state: (typeof NODE_STATES)[number];
  readonly pods: readonly (readonly [application: string, state: (typeof POD_STATES)[number]])[];
}

/** The sum of one measure, by its position in the plan. */
export function totalOf(samples: readonly YearSample[], measure: number): Tally {
  const sum = (side: 0 | 1): number => samples.reduce((all, { tallies }) => all + (tallies[measure]?.[side] ?? 0), 0);
  return [sum(0), sum(1)];
}

/** The share that was good, in percent. It is rounded down, so that 100 means all. */
export function percentOf([good, bad]: Tally): number {
  return good <= 0 ? 0 : Math.floor((1000 * good) / (good + Math.max(0, bad))) / 10;
}

export function samplesOfDay(samples: readonly YearSample[], day: number): readonly YearSample[] {
  return samples.slice(day * SAMPLES_PER_DAY, (day + 1) * SAMPLES_PER_DAY);
}
