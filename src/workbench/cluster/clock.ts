import { timeViewsText } from "../../pictures/text/time-views.ts";

/** Formats a simulated time in minutes and seconds, to a tenth of a second. */
export function formatClock(millis: number): string {
  const tenths = Math.floor(millis / 100);
  const minutes = Math.floor(tenths / 600);
  const seconds = ((tenths % 600) / 10).toFixed(1);
  return minutes === 0
    ? timeViewsText.seconds({ seconds })
    : timeViewsText.minutesAndSeconds({ minutes, seconds: seconds.padStart(4, "0") });
}
