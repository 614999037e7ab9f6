import { type ReactNode, useEffect } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { Player } from "../../ui/player/player.tsx";
import { usePlayback } from "../../ui/player/use-playback.ts";
import { RegionSuffix } from "../../ui/region-label.ts";
import { aside } from "../../text/join.ts";
import { Stage } from "../cluster/stage.tsx";
import { Time } from "../cluster/time-control.tsx";
import { useViewChoice } from "../cluster/view-choice.tsx";
import { watchText } from "../text/watch.ts";
import { type RecordedRun, stepAt } from "./recorded-run.ts";
import type { ReplayRequest } from "./replay-request.ts";
import { Transcript } from "./transcript.tsx";

const PLAY_MILLIS_MAX = 12_000;

interface Props {
  readonly card: BenchCard;
  readonly request: ReplayRequest;
  readonly session: Session;
  readonly recorded: RecordedRun;
}

/** A run that has no drawing: the lab's first view of the cluster, above the commands and their output. */
export function ClusterRun({ card, request, session, recorded }: Props): ReactNode {
  // The Object view would follow whichever object changed last, which is seldom the one that a question is about.
  const choice = useViewChoice(card, session, card.views?.[0] === "object" ? "cluster" : undefined);
  const playback = usePlayback(Math.min(recorded.last.endMillis, PLAY_MILLIS_MAX));
  const { now, lineCount } = stepAt(recorded, playback.share);
  useEffect(() => {
    // A fault that the learner injects in a view replaces the rest of the run.
    if (session.state().frame?.latest !== recorded.last.now) session.demonstrate("finish");
    session.seek(now);
  }, [session, recorded, now]);
  const transcript = recorded.shown.transcript.slice(0, lineCount);
  return (
    <RegionSuffix value={aside(watchText.experiment())}>
      <Stage card={card} session={session} choice={choice} head={null} hidesEvents />
      <Transcript card={card} request={request} transcript={transcript} isOver={playback.share === 1} />
      <Player playback={playback}>
        <Time session={session} />
      </Player>
    </RegionSuffix>
  );
}
