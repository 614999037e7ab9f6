// The drawing `journey` as text: each packet, and below it the places that it reaches.
import { shortened } from "../../pictures/drawings/network/journey/calls/drawn-path.ts";
import type { CallsPicture } from "../../pictures/drawings/network/journey/calls/model.ts";
import type { Journey, Trip } from "../../pictures/drawings/network/journey/journey.ts";
import { arrowOf, type TripStop, stopsOf, titleOf } from "../../pictures/drawings/network/journey/stops.ts";
import { journeyText } from "./text.ts";
import { wrapped } from "./timeline.ts";

/** A place that a level's shortcuts skip may not be on its map. */
type Shortcuts = Partial<Pick<CallsPicture, "shortcuts">>;

const INDENT = "  ";

/** The DNS queries after the first take the same way, so they and their replies get only their first line. */
export function drawHops({ places, trips, shortcuts = [] }: Journey & Shortcuts, width: number): readonly string[] {
  const isRepeated = (index: number): boolean =>
    trips[index]?.kind === "query" && trips.findIndex(({ kind }) => kind === "query") < index;
  return trips.flatMap((trip, index) => {
    const stops = isRepeated(trip.isReturn ? index - 1 : index)
      ? []
      : stopsOf(shortened(trip, shortcuts), places, journeyText);
    const hops = stops.map((stop, at) => `${at === 0 ? "" : "› "}${describeStop(stop, trip)}`);
    const route = wrapped(hops, width - INDENT.length, " ").map((line) => INDENT + line);
    return [`${titleOf(trip, journeyText)}  ${arrowOf(trip)}`].concat(route);
  });
}

/** A tick always means success, so a refusal or an error message that arrives gets a cross. */
function describeStop({ name, notes }: TripStop, { kind }: Trip): string {
  const isBadNews = kind === "refusal" || kind === "error";
  const shown = notes.map((note) => {
    if (note === "✓") return isBadNews ? "✗" : note;
    return note.startsWith("✗") ? note : `(${note})`;
  });
  return [name, ...shown].join(" ");
}
