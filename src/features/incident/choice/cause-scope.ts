// The chapters that causes are drawn from. A scope is `all`, `worked`, or the order of the last chapter. The tab keeps it.
import type { Progress } from "../../../runtime/storage/progress.ts";
import { readTabList, writeTabList } from "../../../runtime/storage/tab-list.ts";
import { chapters, withMergedChapters } from "../../../ui/contents/contents.ts";
import { course } from "../../../ui/contents/course.ts";

const KEY = "workbook.cause-scope";

export function readScope(): string {
  return readTabList<string>(KEY, (scope) => typeof scope === "string")[0] ?? "all";
}

export function storeScope(scope: string): void {
  writeTabList(KEY, [scope]);
}

/** Undefined for all chapters. */
export function chaptersIn(scope: string, progress: Progress): readonly string[] | undefined {
  if (scope === "all") return undefined;
  const upTo = chapters.filter(({ order }) => order <= Number(scope)).map(({ id }) => id);
  return withMergedChapters(scope === "worked" ? chaptersWorkedOn(progress) : upTo);
}

/** The chapters in which the learner has started a lab or answered a question. */
export function chaptersWorkedOn({ labs, items }: Progress): readonly string[] {
  const withLabs = course.labs.filter(({ id }) => labs[id] !== undefined).map(({ page }) => page);
  const hasAnswers = (chapter: string): boolean =>
    course.questions[chapter]?.some((id) => items[id] !== undefined) === true;
  return chapters.map(({ id }) => id).filter((id) => withLabs.includes(id) || hasAnswers(id));
}
