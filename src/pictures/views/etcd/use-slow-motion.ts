import type { RaftMoment, RaftView } from "@workbook/engine";
import { useEffect, useState } from "react";
import { useMayMove } from "../../../ui/use-motion.ts";
import { durationOf, enqueueMoments } from "./slow-motion.ts";

/** The cluster counts as paused if no newer snapshot arrives within this time. */
const PAUSED_MILLIS = 500;

export interface SlowMotion {
  /** The earlier moment that is shown, if the view has not caught up. */
  readonly moment: RaftMoment | undefined;
  readonly isRunning: boolean;
}

export function useSlowMotion(data: RaftView): SlowMotion {
  const mayMove = useMayMove();
  const [state, setState] = useState({ data, queue: [] as readonly RaftMoment[], isRunning: false });
  if (state.data !== data)
    setState({
      data,
      queue: mayMove ? enqueueMoments(state.queue, state.data, data) : [],
      isRunning: data.now > state.data.now,
    });
  const [moment] = state.queue;
  useEffect(() => {
    if (moment === undefined) return undefined;
    const timer = setTimeout(() => setState((last) => ({ ...last, queue: last.queue.slice(1) })), durationOf(moment));
    return () => clearTimeout(timer);
  }, [moment]);
  useEffect(() => {
    const pause = (): void => setState((last) => (last.data === data ? { ...last, isRunning: false } : last));
    const timer = setTimeout(pause, PAUSED_MILLIS);
    return () => clearTimeout(timer);
  }, [data]);
  return { moment, isRunning: mayMove && state.isRunning };
}
