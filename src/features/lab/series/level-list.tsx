import "./series.lazy.css";
import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { seriesText } from "../../../text/series.ts";
import { hasSolved } from "../../../ui/contents/series.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { levelFrameText } from "../text/level-frame.ts";
import { DoneMark } from "../../../ui/done-mark.tsx";
import { LevelLink } from "./level-link.tsx";

/** The row of numbered links in a level's bar, one for each level of its series. Other labs have none. */
export function LevelList({ card }: { readonly card: BenchCard }): ReactNode {
  const { progress } = useProgress();
  if (card.level === undefined) return null;
  return (
    <nav className="level-list" aria-label={levelFrameText.levels()}>
      {card.level.levels.map(({ id, title }, index) => {
        const isSolved = hasSolved(progress, id);
        const label = seriesText[isSolved ? "solvedLevel" : "level"]({ number: index + 1, title });
        return (
          <LevelLink
            key={id}
            level={id}
            title={label}
            aria-label={label}
            aria-current={id === card.id ? "step" : undefined}
          >
            <DoneMark isDone={isSolved}>{index + 1}</DoneMark>
          </LevelLink>
        );
      })}
    </nav>
  );
}
