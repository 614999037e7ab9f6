import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import type { RecordedQuestion, Shown } from "../../../runtime/protocol/quiz-run.ts";
import { labText } from "../../../text/lab.ts";
import { quizText } from "../text/quiz.ts";
import { Icon } from "../../../pictures/explorable/tools.tsx";
import { useMayMove } from "../../../ui/use-motion.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { Scene } from "./scene.tsx";
import { useHasBeenSeen } from "../use-has-been-seen.ts";
import "../../../pictures/views/views.css";
import "../../../pictures/explorable/controls.css";
import "../../../pictures/explorable/explorable.css";

const QuizCluster = lazy(async () => ({
  default: (await import("./quiz-cluster.tsx")).QuizCluster,
}));

const ENTRY_MILLIS = 1100;
const RUN_MILLIS_MAX = 5000;
/** A tab that was hidden does not make up for the time. */
const TICK_MILLIS_MAX = 250;
const SCRUBBER_STEPS = 100;

interface Props {
  readonly shown: Shown;
  readonly cluster?: RecordedQuestion["cluster"] | undefined;
  readonly startsAtEnd?: boolean;
}

/** Plays a run once it is in view, and stops on the evidence. With reduced motion, it starts there. */
export function Playback({ shown, cluster, startsAtEnd = false }: Props): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const mayMove = useMayMove();
  const [share, setShare] = useState(mayMove && !startsAtEnd ? 0 : 1);
  const [isPaused, setPaused] = useState(false);
  const [isClusterOpen, setClusterOpen] = useState(false);
  const isPlaying = useHasBeenSeen(element) && !isPaused && share < 1;
  const millis =
    shown.drawing === undefined ? Math.min(RUN_MILLIS_MAX, shown.transcript.length * ENTRY_MILLIS) : RUN_MILLIS_MAX;
  useEffect(() => {
    if (!isPlaying) return undefined;
    let last = performance.now();
    let frame = requestAnimationFrame(function tick() {
      const elapsed = Math.min(performance.now() - last, TICK_MILLIS_MAX);
      last = performance.now();
      setShare((played) => Math.min(1, played + elapsed / millis));
      frame = requestAnimationFrame(tick);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, millis]);
  const toggle = (): void => {
    setPaused(isPlaying);
    if (share === 1) setShare(0);
  };
  const idleTool = share === 1 ? "restart" : "play";
  const tool = isPlaying ? "pause" : idleTool;
  return (
    <div ref={element} className="view quiz-run" data-ended={share === 1 ? "" : undefined}>
      <Scene shown={shown} share={share} />
      <div className="explore-scrubber" data-still={startsAtEnd ? "" : undefined}>
        <button type="button" className="explore-tool" aria-label={quizText[`tool.${tool}`]()} onClick={toggle}>
          <Icon name={tool} />
        </button>
        <input
          type="range"
          max={SCRUBBER_STEPS}
          aria-label={quizText.time()}
          value={Math.round(share * SCRUBBER_STEPS)}
          style={{ "--share": share } as object}
          onChange={({ target }) => {
            setPaused(true);
            setShare(target.valueAsNumber / SCRUBBER_STEPS);
          }}
        />
        {cluster === undefined ? null : (
          <button type="button" onClick={() => setClusterOpen(true)}>
            {labText.openTerminal()}
          </button>
        )}
      </div>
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
