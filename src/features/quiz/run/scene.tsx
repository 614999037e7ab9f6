import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import type { RecordedRun, Shown } from "../../../runtime/protocol/quiz-run.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { whenNear } from "../../../ui/loading/when-near.ts";
import { TranscriptView } from "./transcript-view.tsx";

const RunDrawing = lazy(async () => ({ default: (await import("./run-drawing.tsx")).RunDrawing }));

interface Props {
  readonly shown: Shown;
  /** How much of the run has played, from 0 to 1. */
  readonly share?: number;
}

/** A run's drawing and terminal at one time. */
export function Scene({ shown: { drawing, transcript }, share = 1 }: Props): ReactNode {
  return (
    <>
      {drawing === undefined ? null : <DrawingWhenNear drawing={drawing} share={share} />}
      {transcript.length === 0 ? null : <TranscriptView transcript={transcript} share={share} />}
    </>
  );
}

/** A quiz renders its hidden questions too, and their drawings must not load with the chapter. */
function DrawingWhenNear(props: { readonly drawing: LabDrawing; readonly share: number }): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => whenNear(element.current, () => setNear(true)), []);
  const placeholder = <div ref={element} className="quiz-drawing" aria-busy="true" />;
  return (
    <LoadBoundary>
      <Suspense fallback={placeholder}>{isNear ? <RunDrawing {...props} /> : placeholder}</Suspense>
    </LoadBoundary>
  );
}

interface SituationProps {
  readonly recorded: RecordedRun;
  readonly isOver: boolean;
}

/** After the answer, its drawing gives way to that of the evidence. */
export function Situation({ recorded: { situation, evidence }, isOver }: SituationProps): ReactNode {
  return <Scene shown={isOver && evidence.drawing !== undefined ? { transcript: situation.transcript } : situation} />;
}
