import { useEffect } from "react";
import { useSession } from "../../../workbench/session/use-session.ts";
import type { RunningLab } from "./use-loop.ts";

const IDLE_MILLIS = 30_000;

/** A level's cluster runs from the start, and pauses when it is left alone, because each grade repeats all of its time. */
export function useClock({ card, session }: RunningLab, isShown: boolean): void {
  const ended = useSession(session, ({ frame }) => frame?.ended);
  const isBusy = useSession(session, ({ frame }) => frame?.isBusy === true);
  const isLive = isShown && card.takesCommands;
  useEffect(() => {
    if (!isLive) return undefined;
    if (session.state().frame?.pace !== 1) session.setPace(1);
    const timer = isBusy ? undefined : setTimeout(() => session.setPace(0), IDLE_MILLIS);
    return () => clearTimeout(timer);
  }, [session, isLive, isBusy, ended]);
}
