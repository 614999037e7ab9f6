import { useEffect, useState } from "react";
import { startRemote } from "../../runtime/client/remote.ts";
import type { Session } from "../../runtime/protocol/session.ts";

type Failure = Parameters<typeof startRemote>[0]["failure"];

interface ScratchSession {
  readonly session: Session | undefined;
  readonly restart: () => void;
}

/** A cluster that lasts as long as its component. Nothing in it is stored, or becomes part of the answer. */
export function useScratchSession(lab: string, failure?: Failure): ScratchSession {
  const [session, setSession] = useState<Session>();
  const [starts, setStarts] = useState(0);
  useEffect(() => {
    const started = startRemote({ lab, files: {}, isGraded: false, ...(failure === undefined ? {} : { failure }) });
    // oxlint-disable-next-line react/set-state-in-effect -- the session is an external system that this effect starts
    setSession(started);
    return () => started.close();
  }, [lab, failure, starts]);
  return { session, restart: () => setStarts(starts + 1) };
}
