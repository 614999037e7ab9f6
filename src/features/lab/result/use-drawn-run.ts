import type { Finding } from "@workbook/labs";
import { useEffect, useEffectEvent, useState } from "react";
import { startRemote } from "../../../runtime/client/remote.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { useSession } from "../../../workbench/session/use-session.ts";
import type { Result } from "../loop/state.ts";
import { type DrawnRun, drawRun, failureClip, isWorthRecording } from "./clips.ts";

interface Options {
  readonly card: BenchCard;
  readonly session: Session;
  readonly hints: readonly string[];
  /** Undefined if no run is wanted. */
  readonly result: Result | undefined;
  readonly failure: Finding | undefined;
}

export interface ShownRun extends DrawnRun {
  /** Changes when another run is to be played. */
  readonly key: string;
  /** Whether it only stays until the next one has been drawn. */
  readonly isOutdated: boolean;
}

/** The test run that the sentence is about. It is drawn again when a command or a hint may have uncovered a part of it. */
export function useDrawnRun({ card, session, hints, result, failure }: Options): {
  readonly run: ShownRun | undefined;
  readonly isDrawing: boolean;
} {
  const [drawn, setDrawn] = useState<{ readonly key: string; readonly run: DrawnRun | undefined }>();
  const key = result && `${result.action.number} ${failure?.id} ${failure?.reason}`;
  if (key === undefined && drawn !== undefined) setDrawn(undefined);
  const looks = useSession(session, ({ frame }) => `${frame?.typed.length} ${frame?.lastCommand}`);
  const draw = useEffectEvent(async (signal: AbortSignal): Promise<void> => {
    if (result === undefined || key === undefined) return;
    const isCovered = drawn?.run?.clip.kind === "picture" && drawn.run.clip.drawing.isCovered === true;
    if (drawn?.key === key && !isCovered) return;
    const seen = [...(await session.seen()), ...hints.map((output) => ({ command: "", output }))];
    if (signal.aborted) return;
    const run = (await drawRun(session, result, failure, seen)) ?? (await record(card, result, failure, signal));
    if (!signal.aborted) setDrawn({ run, key });
  });
  // A look must not hold up the first drawing of a run.
  const uncovered = drawn?.key === key ? `${looks} ${hints.length}` : "";
  useEffect(() => {
    const request = new AbortController();
    // oxlint-disable-next-line react/set-state-in-effect -- a result starts work in another thread, which this shows
    void draw(request.signal);
    return () => request.abort();
  }, [key, uncovered]);
  const isDrawing = drawn?.key !== key;
  return { isDrawing, run: drawn?.run && { ...drawn.run, key: drawn.key, isOutdated: isDrawing } };
}

/** A lab without a picture of its own plays its faults in the Cluster view, which takes another cluster. */
async function record(
  card: BenchCard,
  { submission }: Result,
  failure: Finding | undefined,
  signal: AbortSignal,
): Promise<DrawnRun | undefined> {
  if (failure?.drawn === undefined || !isWorthRecording(card) || signal.aborted) return undefined;
  const session = startRemote({ lab: card.id, files: {}, isGraded: false });
  signal.addEventListener("abort", session.close);
  // Without its picture, a result still has its sentence.
  const clip = await failureClip({ session, signal }, submission, failure).catch(() => undefined);
  session.close();
  return clip && { clip };
}
