// A tab keeps its last failed check, so that the advice is still there after a reload. A check can be repeated, so this
// is no part of an export.
import type { Submission } from "@workbook/labs";
import type { CheckOutcome, RunResults } from "../protocol/session.ts";

const KEY = "workbook.last-failure";

export interface LastFailure {
  /** Identifies the lab's version and the attempt. */
  readonly key: string;
  readonly submission: Submission;
  readonly checked: CheckOutcome;
  readonly runs: RunResults;
}

export function storeLastFailure(failure: LastFailure | undefined): void {
  try {
    sessionStorage.removeItem(KEY);
    if (failure !== undefined) sessionStorage.setItem(KEY, JSON.stringify(failure));
  } catch {
    // Without storage, the failure lasts as long as the page.
  }
}

export function readLastFailure(key: string): LastFailure | undefined {
  try {
    const stored = JSON.parse(sessionStorage.getItem(KEY) ?? "null") as LastFailure | null;
    // JSON has turned the runs that were not judged into null.
    return stored?.key === key ? { ...stored, runs: stored.runs.map((run) => run ?? undefined) } : undefined;
  } catch {
    return undefined;
  }
}
