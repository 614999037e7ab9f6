import type { ReactNode } from "react";
import { ifReadable } from "../../runtime/storage/attempt-store.ts";
import type { OtherCopy, WorkCopy } from "../../backup/backup-file.ts";
import { otherCopyStore } from "../../backup/other-copies.ts";
import { ETCD_CLUSTER, FREE_CLUSTER } from "../../runtime/protocol/free-cluster.ts";
import { incidentStore } from "../../kinds/incident/incident-attempt.ts";
import { playgroundOf } from "../../runtime/protocol/playground.ts";
import { progressText } from "./text/progress.ts";
import { confirmThen } from "../../ui/confirm.ts";
import { useAttempts } from "../../workbench/practice/use-attempts.ts";
import { book, pages } from "../../ui/contents/contents.ts";
import { course } from "../../ui/contents/course.ts";

interface Props {
  readonly onOpen: (other: OtherCopy) => void;
}

/** The copies of work that have given way to later ones, each of which can be swapped back in. */
export function OtherCopies({ onOpen }: Props): ReactNode {
  const copies = useAttempts(otherCopyStore);
  if (copies.length === 0) return null;
  const remove = ({ id, copy }: OtherCopy): void =>
    confirmThen(progressText.deleteCopySure({ title: titleOf(copy) }), progressText.deleteCopy(), () =>
      otherCopyStore.remove(id),
    );
  return (
    <div className="warning other-copies">
      <p>{progressText.otherCopies()}</p>
      {copies.map((other) => (
        <fieldset key={other.id}>
          <legend>{titleOf(other.copy)}</legend>
          <span>{new Date(other.savedAt).toLocaleString(document.documentElement.lang, DATE_AND_TIME)}</span>
          <button type="button" className="button-quiet" onClick={() => onOpen(other)}>
            {progressText.openCopy()}
          </button>
          <button type="button" className="button-quiet" onClick={() => remove(other)}>
            {progressText.deleteCopy()}
          </button>
        </fieldset>
      ))}
    </div>
  );
}

/** With seconds, because only the time tells two copies of one lab apart. */
const DATE_AND_TIME: Intl.DateTimeFormatOptions = { dateStyle: "medium", timeStyle: "medium" };

function titleOf({ id, paper, cluster }: WorkCopy): string {
  if (id === FREE_CLUSTER) return progressText.playground();
  if (id === ETCD_CLUSTER) return progressText.etcdPlayground();
  const chapter = [...pages, ...book.merged].find((candidate) => playgroundOf(candidate.id) === id);
  if (chapter !== undefined) return progressText.chapterCluster({ chapter: chapter.title });
  const title = (paper ?? ifReadable(incidentStore.find(id)) ?? course.labs.find((lab) => lab.id === id))?.title ?? id;
  // The files of a stage belong to its project, which has no conflicts.
  const isStage = id.startsWith("project/") || cluster?.moment.project !== undefined;
  return isStage ? progressText.stageCluster({ title }) : title;
}
