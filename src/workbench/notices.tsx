import { type ReactNode, useState } from "react";
import type { BenchCard } from "../runtime/protocol/card.ts";
import { exportProgress } from "../ui/export-progress.ts";
import { useProgress } from "../ui/use-progress.ts";
import { earlierWork, workOn } from "../runtime/storage/lab-versions.ts";
import { isPlayground } from "../runtime/protocol/playground.ts";
import type { Session } from "../runtime/protocol/session.ts";
import { noticesText } from "../text/notices.ts";
import { ReplacedHistory } from "./replaced-history.tsx";
import { isOutdated } from "./session/outdated-cluster.ts";
import type { ManagedSession } from "./session/use-managed-session.ts";
import { useSession } from "./session/use-session.ts";

interface Props {
  readonly card: BenchCard;
  readonly managed: ManagedSession;
  readonly session: Session;
}

/** What the learner must know about this cluster: where it came from, and whether the work in it is saved. */
export function Notices({ card, managed, session }: Props): ReactNode {
  const { progress, storageError } = useProgress();
  const isDifferent = useSession(session, (state) => state.frame?.isReplayDifferent === true);
  const { isFromLink, isLinkUnreadable, linkExcess, isClusterUnreadable } = managed.startState;
  if (isFromLink) {
    return (
      <>
        <Notice text={noticesText.guest()} action={noticesText.ownWork()} onAct={managed.openSavedWork} />
        {isDifferent ? <DismissibleNotice text={noticesText.linkDiffers()} /> : null}
        <ReplacedHistory session={session} />
      </>
    );
  }
  const isUnsaved = storageError === "full" || storageError === "denied";
  const isUpdated =
    !isPlayground(card.id) && earlierWork(progress, card).length > 0 && workOn(progress, card)?.points === 0;
  return (
    <>
      {isUnsaved ? (
        <Notice text={noticesText[storageError]()} action={noticesText.download()} onAct={exportProgress} isWarning />
      ) : null}
      {managed.isClusterUnsaved && !isUnsaved ? (
        <Notice text={noticesText.clusterNotSaved()} action={noticesText.download()} onAct={exportProgress} isWarning />
      ) : null}
      {isLinkUnreadable === true ? <DismissibleNotice text={noticesText.linkUnreadable()} isWarning /> : null}
      {linkExcess === undefined ? null : <DismissibleNotice text={noticesText.linkTooLarge(linkExcess)} isWarning />}
      {isClusterUnreadable === true ? <DismissibleNotice text={noticesText.clusterUnreadable()} isWarning /> : null}
      {isOutdated(card) ? (
        <Notice
          text={noticesText.chapterChanged()}
          action={noticesText.newCluster()}
          onAct={() => void managed.startOver()}
        />
      ) : null}
      {isUpdated ? <DismissibleNotice text={updateText(card)} /> : null}
      {isDifferent ? <DismissibleNotice text={noticesText.clusterDiffers()} /> : null}
      <ReplacedHistory session={session} />
    </>
  );
}

function updateText({ stage }: BenchCard): string {
  return stage === undefined ? noticesText.updated() : noticesText.stageUpdated();
}

interface NoticeProps {
  readonly text: string;
  readonly action: string;
  readonly onAct: () => void;
  readonly isWarning?: boolean;
  /** A further button. */
  readonly children?: ReactNode;
}

export function Notice({ text, action, onAct, isWarning = false, children }: NoticeProps): ReactNode {
  return (
    <p className="studio-notice" role={isWarning ? "alert" : "status"}>
      {text} {children}{" "}
      <button type="button" className="button-text" onClick={onAct}>
        {action}
      </button>
    </p>
  );
}

/** A notice that needs to be read only once. */
export function DismissibleNotice(props: Pick<NoticeProps, "text" | "isWarning">): ReactNode {
  const [isDismissed, setDismissed] = useState(false);
  return isDismissed ? null : <Notice {...props} action={noticesText.dismiss()} onAct={() => setDismissed(true)} />;
}

interface ElsewhereProps {
  readonly onContinue: () => void;
  readonly isStage?: boolean;
}

/** Shown in place of a lab that another tab has taken over. */
export function OpenInAnotherTab({ onContinue, isStage = false }: ElsewhereProps): ReactNode {
  return (
    <>
      <p role="status">{isStage ? noticesText.projectElsewhere() : noticesText.elsewhere()}</p>
      <button type="button" className="button-main" onClick={onContinue}>
        {noticesText.continueHere()}
      </button>
    </>
  );
}
