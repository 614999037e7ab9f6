// Holds the journey of `pod-to-service/there-and-back` at the points that its table asks about.
import { mix } from "../../../pictures/drawings/kit/layout/motion.ts";
import type { Journey } from "../../../pictures/drawings/network/journey/journey.ts";
import { timeTrips } from "../../../pictures/drawings/network/journey/timing.ts";

type Stop = readonly [packet: "request" | "reply", event: "leaves" | "reaches", place: string];

/** One for each row. */
const STOPS: readonly Stop[] = [
  ["request", "leaves", "client"],
  ["request", "leaves", "worker-1"],
  ["request", "reaches", "shop"],
  ["reply", "leaves", "shop"],
  ["reply", "reaches", "worker-1"],
  ["reply", "reaches", "client"],
];

/** Shares of a move. A packet waits on the wire, so the place ahead has not yet rewritten it or replied to it. */
const ON_WIRE = { leaves: 0.42, reaches: 0.58 };

/** Its numbers are shares of the journey's playback. */
interface Leg {
  readonly journey: Journey;
  readonly from: number;
  readonly to: number;
  readonly stops: readonly number[];
}

/** What plays once this many rows are right. The last row also delivers the reply. */
export function legAfter(journey: Journey, crossed: number): Leg {
  const stops = STOPS.map((stop) => shareAt(journey, stop));
  return {
    journey: crossed === 0 ? withoutAddresses(journey) : journey,
    from: stops[crossed - 2] ?? 0,
    to: crossed === stops.length ? 1 : (stops[crossed - 1] ?? 0),
    stops,
  };
}

function shareAt({ places, trips }: Journey, [packet, event, place]: Stop): number {
  const id = places.find(({ name }) => name === place)?.id;
  const move = timeTrips(trips)
    .find(({ kind }) => kind === packet)
    ?.beats.find((beat) => beat.kind === "move" && (event === "leaves" ? beat.from : beat.at) === id);
  if (move === undefined) throw new Error(`no ${packet} ${event} "${place}"`);
  return mix(move.begins, move.ends, ON_WIRE[event]);
}

function withoutAddresses(journey: Journey): Journey {
  return { ...journey, trips: journey.trips.map((trip) => ({ ...trip, source: "?", destination: "?" })) };
}
