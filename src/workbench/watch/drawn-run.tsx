import type { ReactNode } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { Inline } from "../../ui/prose.tsx";
import type { ReplayDrawing } from "../../runtime/protocol/session.ts";
import { watchText } from "../text/watch.ts";
import { formatClock } from "../cluster/clock.ts";
import { storyLine } from "../findings/findings.ts";
import { Drawing } from "./drawing.tsx";
import { Player } from "../../ui/player/player.tsx";
import { usePlayback } from "../../ui/player/use-playback.ts";
import { isPassingRun, type ReplayRequest } from "./replay-request.ts";
import { Moment } from "./transcript.tsx";

interface Props {
  readonly card: BenchCard;
  readonly request: ReplayRequest;
  readonly drawing: ReplayDrawing;
}

/** A run in the chapter's own drawing. The picture, the faults and the result all follow one share of the run. */
export function DrawnRun({ card, request, drawing }: Props): ReactNode {
  const { faults, marks } = drawing;
  const playback = usePlayback();
  const { share } = playback;
  const hasHappened = ({ atMillis }: { readonly atMillis: number }): boolean => atMillis <= timeAt(drawing, share);
  return (
    <>
      <Drawing drawing={drawing} share={share} />
      <Player playback={playback} />
      <div className="wb-drawn-log" role="log" aria-label={watchText.transcript()}>
        {drawing.isSample ? <small>{watchText.sample()}</small> : null}
        {faults.filter(hasHappened).map((event, index) => (
          <p key={index}>
            <span className="wb-story-at">{formatClock(event.atMillis)}</span> <Inline text={storyLine(card, event)} />
          </p>
        ))}
        {marks.filter(hasHappened).map((mark, index) => (
          <Moment key={index} card={card} request={request} {...mark} onSeek={undefined} />
        ))}
        {share === 1 && isPassingRun(request) ? (
          <div data-mark="passed">
            <strong>{watchText.passedHere()}</strong>
          </div>
        ) : null}
      </div>
    </>
  );
}

/** Beside a picture without a time axis, all events wait for its end. */
function timeAt({ window, snapshot }: ReplayDrawing, share: number): number {
  if (share === 1) return snapshot.length;
  return window === undefined ? -1 : window.from + share * (window.to - window.from);
}
