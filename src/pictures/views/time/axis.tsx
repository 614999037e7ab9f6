import type { ReactNode } from "react";
import { ticksBetween, tickStep } from "../../drawings/kit/layout/ticks.ts";
import { timeViewsText } from "../../text/time-views.ts";
import "./time.css";

/** `0.25 s`, `42 s`, `3 min 20 s`. */
export function formatDuration(millis: number): string {
  if (millis > 0 && millis < 100) return timeViewsText.millis({ millis });
  if (millis < 120_000)
    return timeViewsText.seconds({ seconds: Number((millis / 1000).toFixed(millis < 10_000 ? 2 : 1)) });
  const totalSeconds = Math.round(millis / 1000);
  const minutes = Math.floor(totalSeconds / 60);
  const seconds = totalSeconds % 60;
  return seconds === 0 ? timeViewsText.minutes({ minutes }) : timeViewsText.minutesAndSeconds({ minutes, seconds });
}

const STEPS_MAX = 5;

/** A time axis that ends on a tick at or after `end`. It changes rarely while the clock runs. */
export function ticksUntil(end: number): readonly number[] {
  const step = tickStep(end / STEPS_MAX);
  return ticksBetween(0, Math.max(1, Math.ceil(end / step)) * step, step);
}

export function percent(part: number, whole: number): string {
  return `${((100 * part) / whole).toFixed(2)}%`;
}

interface TimeAxisProps {
  readonly ticks: readonly number[];
  /** The time at the right edge, if that is not the last tick. Later ticks are left out. */
  readonly end?: number;
}

export function TimeAxis({ ticks, end = ticks.at(-1) ?? 1 }: TimeAxisProps): ReactNode {
  const isInMinutes = (ticks[1] ?? 0) >= 60_000;
  return (
    <div className="time-axis" aria-hidden="true">
      {ticks
        .filter((at) => at <= end)
        .map((at) => (
          <span key={at} style={{ left: percent(at, end) }}>
            {isInMinutes
              ? timeViewsText.minutes({ minutes: at / 60_000 })
              : timeViewsText.seconds({ seconds: at / 1000 })}
          </span>
        ))}
    </div>
  );
}
