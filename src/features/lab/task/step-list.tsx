import type { ReactNode } from "react";
import type { Position } from "../loop/position.ts";
import { loopText } from "../text/loop.ts";

interface Props extends Pick<Position, "steps" | "current"> {
  readonly onChoose?: (step: string) => void;
}

/** One dot for each step. The goals after the first open one stay closed, because they could give its cause away. */
export function StepList({ steps, current, onChoose }: Props): ReactNode {
  const open = steps.findIndex(({ isDone, question }) => !isDone && question === undefined);
  return steps.length < 2 ? null : (
    <div className="lab-steps" role="group" aria-label={loopText.steps()}>
      {steps.map(({ id, isDone }, index) => {
        const number = index + 1;
        const isAhead = open >= 0 && index > open;
        return (
          <button
            key={id}
            type="button"
            data-step={id}
            data-done={isDone}
            aria-current={id === current?.id ? "step" : undefined}
            aria-label={isDone ? loopText.stepDone({ number }) : loopText.step({ number, all: steps.length })}
            disabled={onChoose === undefined || isAhead}
            onClick={() => onChoose?.(id)}
          >
            {isDone ? "✓" : number}
          </button>
        );
      })}
    </div>
  );
}
