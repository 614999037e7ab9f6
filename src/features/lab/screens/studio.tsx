import "../../../workbench/studio.lazy.css";
import { type ReactNode, useEffect, useLayoutEffect } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import type { OpenLab } from "../../../ui/use-open-lab.ts";
import type { ScreenProps } from "../state/use-screen.ts";
import { OpenInAnotherTab } from "../../../workbench/notices.tsx";
import { Starting, useIsSlow, useStatus } from "../../../workbench/starting.tsx";
import { StudioFrame, Title } from "../../../workbench/studio-frame.tsx";
import { type ManagedSession, useManagedSession } from "../../../workbench/session/use-managed-session.ts";

interface Props {
  /** A lab, or a chapter's cluster. */
  readonly card: BenchCard;
  readonly open: OpenLab;
  /** That of a lab, of a level or of a chapter's cluster. */
  readonly Screen: (props: ScreenProps) => ReactNode;
  /** Tells the page when to remove the first frame, the static screen that a lab shows while it loads. */
  readonly onReady: (isReady: boolean) => void;
}

/** Starts the simulated cluster for a lab, a level or a chapter, and shows its screen once it is ready. */
export function Studio({ card, open, Screen, onReady }: Props): ReactNode {
  // The connection to the cluster, which is restored from the browser's storage or from a shared link.
  const managed = useManagedSession(card, open.link);
  const { session, isRestored, isElsewhere: isInAnotherTab } = managed;
  const status = useStatus(session);
  const isReady = status === "ready" && !isInAnotherTab;
  // Only a chapter's cluster has `steps`, which are its blocks of code.
  const isLab = card.steps === undefined;
  const isSlow = useIsSlow(isRestored && status === "starting");
  const hasMessage = isInAnotherTab || status === "failed" || isSlow;
  // Only a lab has a first frame, which has to give way to a message too.
  const replacesFirstFrame = isReady || (isLab && hasMessage);
  // The terminal takes over what was typed into the first frame, in an effect of its own. React runs a child's effects
  // first, so the first frame is still there for it.
  useEffect(() => onReady(replacesFirstFrame), [onReady, replacesFirstFrame]);
  usePauseWhileHidden(session, open.isShown);
  if (session !== undefined && isReady)
    return <Screen key={managed.sessionKey} card={managed.card} open={open} managed={managed} session={session} />;
  // A lab's first frame is still in view.
  if (isLab && !hasMessage) return null;
  return <NotReady card={card} open={open} managed={managed} isSlow={isSlow} />;
}

/** A clock's pace is the number of simulated seconds for each real one. */
const PAUSED = 0;

/** Stops the clock of a hidden cluster, and restores its speed when it is shown again. */
function usePauseWhileHidden(session: Session | undefined, isShown: boolean): void {
  useLayoutEffect(() => {
    const pace = session?.state().frame?.pace ?? PAUSED;
    if (isShown || pace === PAUSED) return undefined;
    session?.setPace(PAUSED);
    return () => session?.setPace(pace);
  }, [isShown, session]);
}

interface NotReadyProps extends Pick<Props, "card" | "open"> {
  readonly managed: ManagedSession;
  /** Whether restoring an earlier cluster takes long. */
  readonly isSlow: boolean;
}

/** Says why there is no screen yet: the cluster is starting or has failed, or the lab is open in another tab. */
function NotReady({ card, open, managed, isSlow }: NotReadyProps): ReactNode {
  const { session, isRestored, startOver } = managed;
  const fillsWindow = open.isDocked !== true;
  const message = managed.isElsewhere ? (
    <OpenInAnotherTab onContinue={managed.openSavedWork} isStage={card.stage !== undefined} />
  ) : (
    <Starting session={session} isRestored={isRestored} isSlow={isSlow} onStartOver={() => void startOver()} />
  );
  return (
    <StudioFrame id={card.id} open={open}>
      {fillsWindow ? (
        <header className="studio-bar">
          <Title card={card} onBack={open.hide} />
        </header>
      ) : null}
      <div className={fillsWindow ? "studio-wait" : "dock-status"}>{message}</div>
    </StudioFrame>
  );
}
