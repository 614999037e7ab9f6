import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import type { Shown } from "../../../runtime/protocol/quiz-run.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { whenNear } from "../../../ui/loading/when-near.ts";
import { TranscriptView } from "./transcript-view.tsx";

const RunDrawing = lazy(async () => ({ default: (await import("./run-drawing.tsx")).RunDrawing }));

/** A drawing and a terminal that stand still. */
export function Scene({ shown: { drawing, transcript } }: { readonly shown: Shown }): ReactNode {
  return (
    <>
      {drawing === undefined ? null : <DrawingWhenNear drawing={drawing} />}
      {transcript.length === 0 ? null : <TranscriptView transcript={transcript} />}
    </>
  );
}

/** A quiz renders its hidden questions too, and their drawings must not load with the chapter. */
function DrawingWhenNear({ drawing }: { readonly drawing: LabDrawing }): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => whenNear(element.current, () => setNear(true)), []);
  const placeholder = <div ref={element} className="quiz-drawing" aria-busy="true" />;
  return (
    <LoadBoundary>
      <Suspense fallback={placeholder}>{isNear ? <RunDrawing drawing={drawing} share={1} /> : placeholder}</Suspense>
    </LoadBoundary>
  );
}
