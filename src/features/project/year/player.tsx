import "./cards.lazy.css";
import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import type { StageCard } from "../../../runtime/protocol/card.ts";
import { whenNear } from "../../../ui/loading/when-near.ts";
import { Player } from "../../../ui/player/player.tsx";
import { tellDays, type ToldYear } from "../story/year-story.ts";
import { yearText } from "../text/year.ts";
import { Calendar } from "./calendar.tsx";
import { Customer } from "./customer.tsx";
import { DayCard } from "./day-card.tsx";
import { LastCard } from "./last-card.tsx";
import type { CustomerKind } from "./shop-moments.ts";
import { Totals } from "./totals.tsx";
import { useCards } from "./use-cards.ts";

interface Props {
  readonly year: ToldYear;
  /** How many days it has once it is simulated. */
  readonly days: number;
  readonly stages: StageCard["scorecard"];
  /** The ways to share it. */
  readonly children: ReactNode;
}

/** Plays a card for each day that has been simulated, and then the result. It starts once its controls are nearly in view. */
export function YearPlayer({ year, days, stages, children }: Props): ReactNode {
  const told = useMemo(() => tellDays(year), [year]);
  const controls = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => whenNear(controls.current, () => setNear(true)), []);
  const isSimulated = told.length === days;
  const ready = isSimulated ? days + 1 : told.length;
  const { playback, index, share, open } = useCards({ count: days + 1, ready, isWaiting: !isNear });
  const day = index < days ? year.plan.days[index] : undefined;
  return (
    <>
      <div className="year-cards">
        <Calendar year={year} told={told} today={day && index} past={index + Math.floor(share)} onOpen={open} />
        <div aria-live={playback.isPlaying ? "off" : "polite"}>
          {day === undefined ? (
            <LastCard year={year} days={days} stages={stages} share={share} />
          ) : (
            <DayCard key={day.id} year={year} day={day} told={told[index]} share={share} />
          )}
        </div>
        <div ref={controls} className="year-controls">
          <Player playback={playback}>
            <button type="button" aria-disabled={index === 0} onClick={() => open(index - 1)}>
              {yearText.previous()}
            </button>
            <button type="button" aria-disabled={index + 1 >= ready} onClick={() => open(index + 1)}>
              {yearText.next()}
            </button>
            <button type="button" disabled={!isSimulated} onClick={() => open(days)}>
              {yearText.result()}
            </button>
          </Player>
        </div>
      </div>
      <Legend {...year} />
      {children}
      {isSimulated ? <Totals {...year} /> : null}
    </>
  );
}

function Legend({ plan }: ToldYear): ReactNode {
  const buyers: readonly CustomerKind[] = plan.measures.includes("orders") ? ["bought", "waiting"] : [];
  return (
    <p className="year-legend">
      {(["served", ...buyers, "refused"] as const).map((kind) => (
        <small key={kind}>
          <svg viewBox="0 0 28 44" aria-hidden>
            <Customer kind={kind} x={14} y={44} />
          </svg>
          {yearText[`customer.${kind}`]()}
        </small>
      ))}
      <small>{yearText.customerHelp()}</small>
    </p>
  );
}
