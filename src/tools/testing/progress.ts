import { readJournal } from "./results.ts";

export interface WatchedStage {
  readonly name: string;
  readonly journal: string;
  readonly files: readonly string[];
}

const INTERVAL_MILLIS = 10_000;

/** Prints how far the stages are whenever that has changed, until the result is disposed of. */
export function showProgress(stages: readonly WatchedStage[]): Disposable {
  let shown = "";
  return setInterval(() => {
    const line = describeProgress(stages);
    if (line !== shown) console.log((shown = line));
  }, INTERVAL_MILLIS);
}

export function describeProgress(stages: readonly WatchedStage[]): string {
  const parts = stages.map(({ name, journal, files }) => {
    const results = readJournal(journal);
    const failures = results.filter(({ failed }) => failed.length > 0).length;
    return `${name} ${results.length} of ${files.length}${failures === 0 ? "" : ` (${failures} failed)`}`;
  });
  return `Test files: ${parts.join(", ")}`;
}
