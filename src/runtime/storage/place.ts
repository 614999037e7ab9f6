// Where the reader stopped. It changes with every scroll, so it has a key of its own beside the record.
import { isRecord, isTime } from "../protocol/record.ts";
import { ignoreErrors } from "./ignore-errors.ts";
import { dateAfter } from "./progress.ts";
import { readOldPlace } from "./upgrade/old-progress.ts";

/** A page's beginning, or one of its sections, labs or quiz questions. */
export interface ReadingPosition {
  readonly page: string;
  readonly heading?: string | undefined;
  readonly lab?: string | undefined;
  readonly question?: string | undefined;
}

export interface Place extends ReadingPosition {
  readonly at: number;
}

export const PLACE_KEY = "workbook.place";

export function loadPlace(): Place | undefined {
  const stored = ignoreErrors(
    (): unknown => JSON.parse(localStorage.getItem(PLACE_KEY) ?? "null") ?? readOldPlace(localStorage),
  );
  return isPlace(stored) ? stored : undefined;
}

export function savePlace(position: ReadingPosition): void {
  mergePlace({ ...position, at: dateAfter(loadPlace()?.at, Date.now()) });
}

/** The later place stays. Without storage, the first chapter is offered. */
export function mergePlace(place: Place): void {
  if (place.at > (loadPlace()?.at ?? -1)) ignoreErrors(() => localStorage.setItem(PLACE_KEY, JSON.stringify(place)));
}

export function isPlace(value: unknown): value is Place {
  const { page, heading = "", lab = "", question = "", at } = isRecord(value) ? value : {};
  return isTime(at) && [page, heading, lab, question].every((text) => typeof text === "string");
}
