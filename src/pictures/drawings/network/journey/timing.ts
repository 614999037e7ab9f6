// Decides when each event of a packet's path is animated. Packets take almost no simulated time, so each event gets a
// share of the playback instead, between 0 and 1. A trip is one packet's path, and a beat is one event on it.
import type { Beat, Trip } from "./journey.ts";

/** `begins` and `ends` are shares of the playback. */
export type TimedBeat = Beat & { readonly begins: number; readonly ends: number };

export interface TimedTrip extends Trip {
  readonly begins: number;
  readonly beats: readonly TimedBeat[];
}

/** How long each kind of beat takes, if a move from one place to the next takes 1. */
const DURATIONS: Readonly<Record<Beat["kind"], number>> = {
  move: 1,
  read: 1.4, // A place consults a table.
  rewrite: 1.8, // NAT changes an address.
  wrap: 1.6, // The packet enters a tunnel.
  unwrap: 1.2,
  ask: 2.5, // An ARP request gets no reply.
  end: 0.6,
};

/** The time to read a packet before it leaves. */
const PAUSE = 0.8;
/** A reply takes a path that is already known, so it needs less time. */
const REPLY_PACE = 0.65;
const FINAL_PAUSE = PAUSE / 2;

/** Schedules the packets one after another, so that together they fill the playback. */
export function timeTrips(trips: readonly Trip[]): readonly TimedTrip[] {
  const totalDuration = trips.reduce((sum, trip) => sum + durationOf(trip), FINAL_PAUSE);
  let elapsedShare = 0;
  return trips.map((trip) => {
    const scale = paceOf(trip) / totalDuration;
    const tripBegins = elapsedShare;
    elapsedShare += PAUSE * scale;
    const beats = trip.beats.map((beat) => {
      const begins = elapsedShare;
      elapsedShare += DURATIONS[beat.kind] * scale;
      return { ...beat, begins, ends: elapsedShare };
    });
    return { ...trip, begins: tripBegins, beats };
  });
}

function durationOf(trip: Trip): number {
  return trip.beats.reduce((sum, { kind }) => sum + DURATIONS[kind], PAUSE) * paceOf(trip);
}

function paceOf({ isReturn }: Trip): number {
  return isReturn ? REPLY_PACE : 1;
}

const ERROR_SHARE = { atOnce: 0.2, afterGatewaySearch: 0.6 };

/**
 * The share at which the error appears if a command has failed without sending a packet. If the sender's subnet is
 * drawn, the error comes later, because the animation first shows the sender looking for its gateway there.
 */
export function unsentShare(hasSubnet: boolean): number {
  return hasSubnet ? ERROR_SHARE.afterGatewaySearch : ERROR_SHARE.atOnce;
}
