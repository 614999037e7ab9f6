import type { Finding } from "@workbook/labs";
import { type ReactNode, use } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { watchText } from "../text/watch.ts";
import { ReplayContext, type ReplayRequest, replayRequestFor } from "./replay-request.ts";

interface Props {
  readonly card: BenchCard;
  /** Offers only the runs of this question, beginning with the one that the findings say was answered wrongly. */
  readonly about?: string;
  readonly findings?: readonly Finding[];
}

/** A button that plays the lab's experiment in a cluster of its own. */
export function Watch({ card, about, findings = [] }: Props): ReactNode {
  const label = about === undefined ? watchText.watch() : watchText.watchThis();
  return <WatchButton label={label} request={replayRequestFor(card, about, findings)} />;
}

/** It renders nothing where there is no run to show. */
export function WatchButton({
  label,
  request,
}: {
  readonly label: string;
  readonly request: ReplayRequest | undefined;
}): ReactNode {
  const { play } = use(ReplayContext);
  return request === undefined ? null : <PlayButton label={label} onPlay={(opener) => play({ ...request, opener })} />;
}

interface PlayProps {
  readonly label: string;
  readonly onPlay: (opener: HTMLElement) => void;
}

export function PlayButton({ label, onPlay }: PlayProps): ReactNode {
  return (
    <button type="button" className="wb-watch-button" onClick={(event) => onPlay(event.currentTarget)}>
      <span aria-hidden="true">▶ </span>
      {label}
    </button>
  );
}
