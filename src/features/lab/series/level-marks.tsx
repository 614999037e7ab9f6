import "./win.lazy.css";
import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { seriesText } from "../../../text/series.ts";
import { DoneMark } from "../../../ui/done-mark.tsx";
import { useOnward } from "../state/use-onward.ts";

/** Shows a mark for each level of the series. The one that was just won spins into its place. */
export function LevelMarks({ card }: { readonly card: BenchCard }): ReactNode {
  const { levels } = useOnward(card);
  const solved = levels.filter(({ isSolved }) => isSolved).length;
  return (
    <span className="level-marks" role="img" aria-label={seriesText.solvedOf({ solved, of: levels.length })}>
      {levels.map(({ id, isSolved }) => (
        <span key={id} data-new={id === card.id}>
          <DoneMark isDone={isSolved} />
        </span>
      ))}
    </span>
  );
}
