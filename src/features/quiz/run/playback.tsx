import { lazy, type ReactNode, Suspense, useRef, useState } from "react";
import type { RecordedQuestion, Shown } from "../../../runtime/protocol/quiz-run.ts";
import { labText } from "../../../text/lab.ts";
import { Player } from "../../../ui/player/player.tsx";
import { usePlayback } from "../../../ui/player/use-playback.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { Scene } from "./scene.tsx";
import { useHasBeenSeen } from "../use-has-been-seen.ts";
import "../../../pictures/views/views.css";
import "../../../pictures/explorable/explorable.css";

const QuizCluster = lazy(async () => ({
  default: (await import("./quiz-cluster.tsx")).QuizCluster,
}));

const ENTRY_MILLIS = 1100;
const RUN_MILLIS_MAX = 5000;

interface Props {
  readonly shown: Shown;
  readonly cluster?: RecordedQuestion["cluster"] | undefined;
  readonly startsAtEnd?: boolean;
}

/** Plays a run once it is in view, and stops on the evidence. With reduced motion, it starts there. */
export function Playback({ shown, cluster, startsAtEnd = false }: Props): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const [isClusterOpen, setClusterOpen] = useState(false);
  const millis =
    shown.drawing === undefined ? Math.min(RUN_MILLIS_MAX, shown.transcript.length * ENTRY_MILLIS) : RUN_MILLIS_MAX;
  const playback = usePlayback(millis, useHasBeenSeen(element) ? 1 : 0, { startsAtEnd });
  const { share } = playback;
  return (
    <div
      ref={element}
      className="view quiz-run"
      data-still={startsAtEnd ? "" : undefined}
      data-ended={share === 1 ? "" : undefined}
    >
      <Scene shown={shown} share={share} />
      <Player playback={playback}>
        {cluster === undefined ? null : (
          <button type="button" onClick={() => setClusterOpen(true)}>
            {labText.openTerminal()}
          </button>
        )}
      </Player>
      {isClusterOpen && cluster !== undefined ? (
        <LoadBoundary isRequested>
          <Suspense fallback={<p role="status">{labText.starting()}</p>}>
            <QuizCluster cluster={cluster} onClose={() => setClusterOpen(false)} />
          </Suspense>
        </LoadBoundary>
      ) : null}
    </div>
  );
}
