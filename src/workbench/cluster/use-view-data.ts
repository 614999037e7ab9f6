import { useEffect, useState } from "react";
import type { ViewResult, Session, SessionFrame } from "../../runtime/protocol/session.ts";

const PAUSE_MILLIS = 100;

/** A view can fail because a download failed, which each request retries. */
const RETRY_MILLIS = 2000;

/**
 * Fetches a view's data after each frame, one request at a time. A slow view waits longer between requests, so that it
 * does not monopolize the worker.
 */
export function useViewData(
  session: Session,
  request: () => Promise<ViewResult>,
  initialData?: unknown,
  pauseMillis: number = PAUSE_MILLIS,
): ViewResult | undefined {
  const [result, setResult] = useState((): ViewResult | undefined => {
    const { latest, ended } = session.state().frame ?? {};
    const isUntouched = latest === 0 && ended === 0;
    return initialData !== undefined && isUntouched
      ? { kind: "data", json: JSON.stringify(initialData), millis: 0 }
      : undefined;
  });
  useEffect(() => {
    const status = { isOver: false, isBusy: false, isStale: false };
    const refresh = async (): Promise<void> => {
      status.isStale = true;
      if (status.isBusy) return;
      status.isBusy = true;
      while (status.isStale && !status.isOver) {
        status.isStale = false;
        const { frame } = session.state();
        const next = await request();
        if (!status.isOver)
          setResult((last) => (last?.kind === "data" && next.kind === "data" && last.json === next.json ? last : next));
        await pause(session, frame, next.kind === "data" ? pauseMillis + 4 * next.millis : RETRY_MILLIS);
      }
      status.isBusy = false;
    };
    const unsubscribe = session.subscribe(() => void refresh());
    void refresh();
    return () => {
      status.isOver = true;
      unsubscribe();
    };
  }, [session, request, pauseMillis]);
  return result;
}

/** It is cut short once a command has ended or was taken back, because the learner is waiting for the effect. */
function pause(session: Session, before: SessionFrame | undefined, millis: number): Promise<void> {
  const isAwaited = (): boolean => {
    const { frame } = session.state();
    return frame?.ended !== before?.ended || (frame?.commands.length ?? 0) < (before?.commands.length ?? 0);
  };
  return new Promise((resolve) => {
    const finish = (): void => {
      clearTimeout(timer);
      unsubscribe();
      resolve();
    };
    const timer = setTimeout(finish, isAwaited() ? 0 : millis);
    const unsubscribe = session.subscribe(() => (isAwaited() ? finish() : undefined));
  });
}
