import { type ReactNode, useEffect, useState } from "react";
import { LoadFailure } from "../ui/loading/load-boundary.tsx";
import { isLoadFailure } from "../runtime/protocol/load-failure.ts";
import type { Session, SessionState } from "../runtime/protocol/session.ts";
import { workbenchText } from "./text/workbench.ts";
import { useSession } from "./session/use-session.ts";

const starting: SessionState = { status: "starting", error: undefined, frame: undefined, log: [] };
const NO_SESSION = { subscribe: () => () => undefined, state: () => starting };

export function useStatus(session: Session | undefined): SessionState["status"] {
  return useSession(session ?? NO_SESSION, (state) => state.status);
}

interface Props {
  readonly session: Session | undefined;
  readonly isRestored: boolean;
  /** Set if the caller has been waiting for some time already. */
  readonly isSlow?: boolean;
  readonly onStartOver: () => void;
}

/** Shown in place of a cluster that is still starting, or has failed. */
export function Starting({ session, isRestored, isSlow = false, onStartOver }: Props): ReactNode {
  const canGiveUp = useIsSlow(isRestored) || isSlow;
  if (useStatus(session) === "failed")
    return <StartFailure why={session?.state().error ?? ""} onStartOver={onStartOver} />;
  return (
    <>
      <p role="status">{isRestored ? workbenchText.restoring() : workbenchText.starting()}</p>
      {canGiveUp ? (
        <button type="button" className="button-quiet" onClick={onStartOver}>
          {workbenchText.startAnew()}
        </button>
      ) : null}
    </>
  );
}

/** After this time a cluster that is being restored may be given up for a new one. */
const SLOW_RESTORE_MILLIS = 4_000;

export function useIsSlow(isRestoring: boolean): boolean {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    if (!isRestoring) return undefined;
    const timer = setTimeout(() => setSlow(true), SLOW_RESTORE_MILLIS);
    return () => {
      clearTimeout(timer);
      setSlow(false);
    };
  }, [isRestoring]);
  return isSlow;
}

function StartFailure({ why, onStartOver }: { readonly why: string; readonly onStartOver: () => void }): ReactNode {
  if (isLoadFailure(why)) return <LoadFailure isRequested />;
  return (
    <div role="alert" className="wb-warning">
      <p>{workbenchText.trouble({ why })}</p>
      <button type="button" className="button-main" onClick={onStartOver}>
        {workbenchText.reset()}
      </button>
    </div>
  );
}
