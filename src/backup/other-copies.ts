// When two copies of some work differ, the later one opens. The other copy is kept here until the learner deletes it.
import { isLines, isRecord } from "../runtime/protocol/record.ts";
import { type AttemptStore, createAttemptStore } from "../runtime/storage/attempt-store.ts";
import { readLab } from "../runtime/storage/read-progress.ts";
import { examStore } from "../kinds/exam/exam-attempt.ts";
import type { OtherCopy, WorkCopy } from "./backup-file.ts";
import { dateOf, hasMore } from "./backup-merge.ts";
import { readCluster } from "./read-cluster.ts";

const SCHEMA = "workbook.copy/v1";

export const otherCopyStore: AttemptStore<OtherCopy> = createAttemptStore({
  prefix: "workbook.copy.",
  schema: SCHEMA,
  isValid: ({ copy }) => {
    const { id, lab, cluster, paper, queued = [] } = isRecord(copy) ? copy : {};
    const parts = [lab && readLab(lab), cluster && readCluster(cluster), paper && examStore.parse(paper)];
    const present = [lab, cluster, paper].filter((part) => part !== undefined);
    return typeof id === "string" && isLines(queued) && parts.filter(isRecord).length === present.length;
  },
});

/** Keeps a copy, unless the same work is kept already. Returns false if it lasts only as long as the page. */
export function keepOtherCopy(copy: WorkCopy): boolean {
  if (!hasMore(copy, { id: copy.id })) return true;
  const isSame = (other: WorkCopy): boolean => other.id === copy.id && !hasMore(copy, other) && !hasMore(other, copy);
  const kept = otherCopyStore.list().find((other) => isSame(other.copy));
  // Queued lines alone have no date.
  const savedAt = dateOf(copy) < 0 ? Date.now() : dateOf(copy);
  let id = `${copy.id}@${savedAt}`;
  while (otherCopyStore.find(id) !== undefined) id += "+";
  const entry = kept ?? { schema: SCHEMA, id, savedAt, copy };
  otherCopyStore.restore(entry);
  return !otherCopyStore.isUnsaved(entry.id);
}
