import { parseTime, rfc3339 } from "../../../foundations/formats/time.ts";
import type { ControllerContext } from "./sync.ts";

/** Milliseconds since 1970 of an object's time, or undefined where it has none. */
export function parseDate(text: string | null | undefined): number | undefined {
  return text === undefined || text === null ? undefined : parseTime(text);
}

/** Formats a time as an API timestamp. */
export function printDate(epochMillis: number): string {
  return rfc3339(epochMillis);
}

/** Returns the current time in milliseconds since 1970. */
export function dateOf(situation: Pick<ControllerContext<unknown>, "now" | "epochMillis">): number {
  return situation.epochMillis + situation.now;
}
