// The seconds that the slow units take. They balance the shards and limit CI's selection, so they need to be only roughly right.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./repository.ts";
import { SLOW_SECONDS, type Unit } from "./tiers.ts";

/** By file. The figure for a file with several units is their mean. */
export type Durations = Readonly<Record<string, number>>;

const FILE = join(ROOT, "test/durations.json");

const UNLISTED_SECONDS: Readonly<Record<Unit["kind"], number>> = { module: 1, basics: 2, answers: 4, browser: 10 };

export function readDurations(): Durations {
  return JSON.parse(readFileSync(FILE, "utf8")) as Durations;
}

export function estimateSeconds({ file, kind }: Pick<Unit, "file" | "kind">, durations: Durations): number {
  return durations[file] ?? UNLISTED_SECONDS[kind];
}

/** A file keeps its figure unless all its units were measured. */
export function recordDurations(units: readonly Unit[], measured: (unit: Unit) => number | undefined): void {
  const before = readDurations();
  const after: Record<string, number> = {};
  for (const file of [...new Set(units.map((unit) => unit.file))].toSorted()) {
    const times = units.filter((unit) => unit.file === file).map(measured);
    const seconds = times.every((time) => time !== undefined)
      ? times.reduce((sum, time) => sum + time) / times.length
      : before[file];
    if (seconds !== undefined && seconds >= SLOW_SECONDS) after[file] = Math.round(seconds);
  }
  writeFileSync(FILE, `${JSON.stringify(after, undefined, 2)}\n`);
}
