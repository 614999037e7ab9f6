import { type ReactNode, Suspense } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { ReplayDrawing } from "../../runtime/protocol/session.ts";
import { watchText } from "../text/watch.ts";
import { Drawing } from "./drawing.tsx";
import { Player } from "../../ui/player/player.tsx";
import { usePlayback } from "../../ui/player/use-playback.ts";
import type { ReplayRequest } from "./replay-request.ts";
import { Moment } from "./transcript.tsx";

interface Props {
  readonly card: BenchCard;
  readonly request: ReplayRequest;
  readonly drawing: ReplayDrawing;
}

/** A run in the chapter's own drawing. The picture and the results follow one share of the run. */
export function DrawnRun({ card, request, drawing }: Props): ReactNode {
  const playback = usePlayback();
  const { share } = playback;
  const hasHappened = ({ atMillis }: { readonly atMillis: number }): boolean => atMillis <= timeAt(drawing, share);
  return (
    <Suspense>
      <Drawing drawing={drawing} share={share} />
      <div className="wb-drawn-log" role="log" aria-live="off" aria-label={watchText.transcript()}>
        {drawing.isSample ? <small>{watchText.sample()}</small> : null}
        {drawing.marks.filter(hasHappened).map((mark, index) => (
          <Moment key={index} card={card} request={request} {...mark} />
        ))}
      </div>
      <Player playback={playback} />
    </Suspense>
  );
}

/** Beside a picture without a time axis, all events wait for its end. */
function timeAt({ window, snapshot }: ReplayDrawing, share: number): number {
  if (share === 1) return snapshot.length;
  return window === undefined ? -1 : window.from + share * (window.to - window.from);
}
