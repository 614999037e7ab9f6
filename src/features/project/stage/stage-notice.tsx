import { type ReactNode, useState } from "react";
import { exportProgress } from "../../../ui/export-progress.ts";
import { useStored } from "../../../workbench/practice/use-attempts.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { furtherVersionOf, isEdited, versionsIn } from "../../../kinds/project/project-history.ts";
import { isOnlyHistoryUnsaved, projectStore } from "../../../kinds/project/project-store.ts";
import { noticesText } from "../../../text/notices.ts";
import { projectText } from "../text/project.ts";
import { gap } from "../../../text/join.ts";
import { DownloadWork } from "../../../workbench/files/download-work.tsx";
import { Notice } from "../../../workbench/notices.tsx";
import type { CheckedWork } from "../../../workbench/findings/checked-work.ts";
import { usePreference } from "../../../ui/use-preference.ts";
import { FilesDialog } from "./manage-files.tsx";
import { type FilesOffer, offerOf, startOffer } from "./offer.tsx";
import type { StageWork } from "./stage-work.ts";
import { useIsEvictable } from "./use-is-evictable.ts";

export interface StageNoticeProps {
  readonly work: StageWork;
  readonly attempt: CheckedWork;
}

interface Advice {
  readonly text: string;
  /** The files to compare with. Without any, the advice is to download. */
  readonly offer?: FilesOffer;
}

/** The one thing that the learner most needs to know about the project's files. */
export function StageNotice({ work, attempt }: StageNoticeProps): ReactNode {
  const { project: id } = work.card.stage;
  useStored(projectStore, id);
  const { storageError } = useProgress();
  const isEvictable = useIsEvictable(isEdited(work.project()));
  const [eviction, setEviction] = usePreference("eviction");
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const [compared, setCompared] = useState<FilesOffer>();
  // The lab's own notices report an error of the progress store.
  if (projectStore.isUnsaved(id) && storageError !== "full" && storageError !== "denied")
    return <UnsavedNotice id={id} />;
  const risk = isEvictable ? projectText.evictable() : projectText.onlyHere();
  const thinning = adviceOnThinning(work);
  const advice = [
    ...thinning,
    ...(attempt.report !== undefined && attempt.isSolved ? [{ text: projectText.backUp() + gap() + risk }] : []),
    ...adviceOnFiles(work),
    ...(isEvictable && eviction === undefined ? [{ text: risk }] : []),
  ].find(({ text }) => !dismissed.includes(text));
  const dismiss = ({ text }: Advice): void => {
    setDismissed([...dismissed, text]);
    if (thinning.length > 0) work.store({ ...work.project(), thinned: undefined });
    if (text.endsWith(projectText.evictable())) setEviction("read");
  };
  const actionOf = ({ offer }: Advice): ReactNode =>
    offer === undefined ? (
      <DownloadWork className="button-text" card={work.card} work={attempt.work} />
    ) : (
      <button type="button" className="button-text" onClick={() => setCompared(offer)}>
        {projectText.compare()}
      </button>
    );
  return (
    <>
      {advice === undefined ? null : (
        <Notice text={advice.text} action={noticesText.dismiss()} onAct={() => dismiss(advice)}>
          {actionOf(advice)}
        </Notice>
      )}
      {compared === undefined ? null : (
        <FilesDialog work={work} attempt={attempt} first={compared} onClose={() => setCompared(undefined)} />
      )}
    </>
  );
}

function UnsavedNotice({ id }: { readonly id: string }): ReactNode {
  const text = isOnlyHistoryUnsaved(id) ? projectText.historyUnsaved() : noticesText.full();
  return <Notice text={text} action={noticesText.download()} onAct={exportProgress} isWarning />;
}

function adviceOnThinning({ project }: StageWork): readonly Advice[] {
  const { thinned } = project();
  if (thinned === undefined) return [];
  return [{ text: thinned === "milestones" ? projectText.milestonesLost() : projectText.thinned() }];
}

function adviceOnFiles({ card, project }: StageWork): readonly Advice[] {
  const { number } = card.stage;
  const { stage, reached, completed } = project().current;
  const versions = versionsIn(project());
  const last = versions.at(-1);
  if (last?.reason === "damaged") return [{ text: projectText.damaged(), offer: offerOf(last) }];
  const further = furtherVersionOf(project());
  if (further !== undefined && (reached < number || completed < number - 1))
    return [{ text: projectText.behind({ number: further.reached }), offer: offerOf(further) }];
  const start = startOffer(card);
  if (completed < number - 1)
    return start === undefined ? [] : [{ text: projectText.skipped({ number: completed + 1 }), offer: start }];
  if (stage <= number) return [];
  const own = versions.findLast((version) => version.stage === number);
  const offer = own === undefined ? start : offerOf(own);
  return offer === undefined ? [] : [{ text: projectText.ahead({ number: stage }), offer }];
}
