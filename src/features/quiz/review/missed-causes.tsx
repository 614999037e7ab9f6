import type { ReactNode } from "react";
import { reviewText } from "../text/review.ts";
import { DrawStatus } from "../../../workbench/practice/draw-status.tsx";
import { randomSeed, useDraw } from "../../../workbench/practice/use-draw.ts";

/** Offers a new incident with one of the causes, and does not say which. */
export function MissedCauses({ causes }: { readonly causes: readonly number[] }): ReactNode {
  const { draw, state } = useDraw();
  const start = (): void => {
    const seed = randomSeed();
    draw({ kind: "incident", ask: { kind: "draw", seed, level: 1, cause: causes[seed % causes.length] } });
  };
  return (
    <div className="lab-frame review">
      <h2>{reviewText.incidentsDue({ count: causes.length })}</h2>
      <p>{reviewText.incidentWhy()}</p>
      <DrawStatus state={state} />
      <button type="button" className="button-main" onClick={start}>
        {reviewText.startIncident()}
      </button>
    </div>
  );
}
