// A tab keeps its last failed check, so that the advice is still there after a reload. A check can be repeated, so this
// is no part of an export.
import type { Report, Submission } from "@workbook/labs";

const KEY = "workbook.last-report";

export interface LastFailure {
  /** Identifies the lab's version and the attempt. */
  readonly key: string;
  readonly submission: Submission;
  readonly report: Report;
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
    return stored?.key === key ? stored : undefined;
  } catch {
    return undefined;
  }
}
