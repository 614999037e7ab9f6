import { useEffect, useState } from "react";
import type { Looked, Session } from "../session/session.ts";
import type { ViewName, ViewOptions } from "../session/view-request.ts";

const PAUSE_MILLIS = 100;

/** A failed view may be waiting for a download, which each question tries again. */
const RETRY_MILLIS = 2000;

/** Asks again after each frame, one question at a time. A slow view pauses longer, so that it leaves the worker most of its time. */
export function useLooked(session: Session, name: ViewName, options: ViewOptions, first?: unknown): Looked | undefined {
  const [looked, setLooked] = useState((): Looked | undefined => {
    const { latest, ended } = session.state().frame ?? {};
    const isUntouched = latest === 0 && ended === 0;
    return first !== undefined && isUntouched ? { kind: "data", json: JSON.stringify(first), millis: 0 } : undefined;
  });
  useEffect(() => {
    const status = { isOver: false, isBusy: false, isStale: false };
    const look = async (): Promise<void> => {
      status.isStale = true;
      if (status.isBusy) return;
      status.isBusy = true;
      while (status.isStale && !status.isOver) {
        status.isStale = false;
        const next = await session.look({ name, options });
        if (!status.isOver)
          setLooked((last) => (last?.kind === "data" && next.kind === "data" && last.json === next.json ? last : next));
        await new Promise((done) =>
          setTimeout(done, next.kind === "data" ? PAUSE_MILLIS + 4 * next.millis : RETRY_MILLIS),
        );
      }
      status.isBusy = false;
    };
    const unsubscribe = session.subscribe(() => void look());
    void look();
    return () => {
      status.isOver = true;
      unsubscribe();
    };
  }, [session, name, options]);
  return looked;
}
