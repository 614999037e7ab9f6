import type { Finding } from "@workbook/labs";
import { useEffect, useEffectEvent, useState } from "react";
import { startRemote } from "../../../runtime/client/remote.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { RunRequest } from "../../../runtime/protocol/lab-picture.ts";
import { useSession } from "../../../workbench/session/use-session.ts";
import { isSame } from "../loop/submission.ts";
import type { RunningLab } from "../loop/use-loop.ts";
import { type DrawnRun, failureClip, isWorthRecording, toDrawnRun } from "./clips.ts";
import { drawingOf, type Drawn, findOpening, present, type Presentation, type Sources } from "./presentation.ts";

interface Options extends Pick<Sources, "live" | "instead"> {
  readonly hints: readonly string[];
}

/** Has the worker draw the run that `present` asks for, and again when a command or a hint may have uncovered a part of it. */
export function usePresentation(
  lab: RunningLab,
  { hints, live, instead }: Options,
): Presentation & Pick<Sources, "drawn"> {
  const { card, session, state, position } = lab;
  const [drawn, setDrawn] = useState<Drawn>();
  const [opening, setOpening] = useState<Finding>();
  const untouched = findOpening(lab);
  if (untouched !== undefined && !isSame(untouched, opening)) setOpening(untouched);
  const drawing = drawingOf(drawn?.run, live);
  const presentation = present({
    card,
    state,
    position,
    live,
    drawn,
    opening,
    instead,
    isSolved: lab.checked.isSolved,
  });
  const { request, isDrawing } = presentation;
  if (request === undefined && drawn !== undefined) setDrawn(undefined);
  const looks = useSession(session, ({ frame }) => `${frame?.typed.length} ${frame?.lastCommand}`);
  const draw = useEffectEvent(async (signal: AbortSignal): Promise<void> => {
    if (request === undefined || (!isDrawing && drawing?.isCovered !== true)) return;
    const seen = [...(await session.seen()), ...hints.map((output) => ({ command: "", output }))];
    if (signal.aborted) return;
    const checked = await session.drawCheck(request, seen);
    const run = toDrawnRun(checked) ?? (await record(card, request, signal));
    if (!signal.aborted)
      setDrawn({ key: request.key, run, ...(checked?.kind === "error" && { error: checked.message }) });
  });
  // A look must not hold up the first drawing of a run.
  const uncovered = isDrawing ? "" : `${looks} ${hints.length}`;
  useEffect(() => {
    const work = new AbortController();
    // oxlint-disable-next-line react/set-state-in-effect -- a result starts work in another thread, which this shows
    void draw(work.signal);
    return () => work.abort();
  }, [request?.key, uncovered]);
  return { ...presentation, drawn };
}

/** A lab without a picture of its own plays its faults in the Cluster view, which takes another cluster. */
async function record(
  card: BenchCard,
  { submission, failure }: RunRequest,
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
