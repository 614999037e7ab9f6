import { type Durations, estimateSeconds } from "./durations.ts";
import type { Unit } from "./tiers.ts";

/** `--shard 2/6` has the number 2 and the count 6. */
export interface Shard {
  readonly number: number;
  readonly count: number;
}

/** Gives each file, longest first, to the shard that has the least work. A file stays whole, because its units share their set-up. */
export function takeShard(units: readonly Unit[], { number, count }: Shard, durations: Durations): readonly Unit[] {
  const secondsByFile = new Map<string, number>();
  for (const unit of units)
    secondsByFile.set(unit.file, (secondsByFile.get(unit.file) ?? 0) + estimateSeconds(unit, durations));
  const shards = Array.from({ length: count }, () => ({ seconds: 0, files: new Set<string>() }));
  for (const [file, seconds] of [...secondsByFile].toSorted(([, a], [, b]) => b - a)) {
    const lightest = shards.reduce((a, b) => (b.seconds < a.seconds ? b : a));
    lightest.seconds += seconds;
    lightest.files.add(file);
  }
  return units.filter(({ file }) => shards[number - 1]?.files.has(file));
}
