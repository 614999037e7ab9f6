import type { ReactNode } from "react";
import { nameOfDay, seasonOf, type ToldDay, type ToldYear } from "../story/year-story.ts";
import { yearStoryText } from "../text/year-story.ts";
import { yearText } from "../text/year.ts";

interface Props {
  readonly year: ToldYear;
  /** The days that can be opened. */
  readonly told: readonly ToldDay[];
  readonly today: number | undefined;
  /** How many days are over, and so show their outcome. */
  readonly past: number;
  readonly onOpen: (day: number) => void;
}

/** A button for each day of the year, by season. */
export function Calendar({ year, told, today, past, onOpen }: Props): ReactNode {
  const seasons = Map.groupBy(year.plan.days.entries(), ([index]) => seasonOf(year, index));
  return (
    <div className="year-calendar" role="group" aria-label={yearText.days()}>
      {[...seasons].map(([season, days]) => (
        <div key={String(season)}>
          {season && <small>{yearStoryText[`season.${season}`]()}</small>}
          {days.map(([index, day]) => (
            <button
              key={day.id}
              type="button"
              title={nameOfDay(year, day)}
              aria-label={season && yearText.dayName({ number: index + 1, name: nameOfDay(year, day) })}
              aria-current={index === today ? "step" : undefined}
              data-outcome={index < past ? told[index]?.tone : undefined}
              disabled={index >= told.length}
              onClick={() => onOpen(index)}
            >
              {index + 1}
            </button>
          ))}
        </div>
      ))}
    </div>
  );
}
