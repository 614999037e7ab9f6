// When two copies of some work differ, the later one opens. The other copy is kept here until the learner deletes it.
import { isLines, isRecord } from "../runtime/protocol/record.ts";
import { type AttemptStore, createAttemptStore } from "../runtime/storage/attempt-store.ts";
import { readLab } from "../runtime/storage/read-progress.ts";
import { examStore } from "../kinds/exam/exam-attempt.ts";
import type { OtherCopy } from "./backup-file.ts";
import { readCluster } from "./read-cluster.ts";

export const OTHER_COPY_SCHEMA = "workbook.copy/v1";

export const otherCopyStore: AttemptStore<OtherCopy> = createAttemptStore({
  prefix: "workbook.copy.",
  schema: OTHER_COPY_SCHEMA,
  isValid: ({ copy }) => {
    const { id, lab, cluster, paper, queued = [] } = isRecord(copy) ? copy : {};
    const parts = [lab && readLab(lab), cluster && readCluster(cluster), paper && examStore.parse(paper)];
    const present = [lab, cluster, paper].filter((part) => part !== undefined);
    return typeof id === "string" && isLines(queued) && parts.filter(isRecord).length === present.length;
  },
});
