// Tables with the option `inTurn` are steps that a place takes one after another, such as a node's chains. A request
// waits there, and gets a beat for each of them.
import type { Beat, TableOptions, Trip } from "./journey.ts";
import type { Table } from "./read-tables.ts";
import type { Packet } from "./scene.ts";

/** `current` is the table that the place has consulted last, for as long as the request is there. */
export type Turn = "ahead" | "current" | "over";

export function withTurns(
  trips: readonly Trip[],
  tables: readonly Table[] = [],
  options: readonly TableOptions[] = [],
): readonly Trip[] {
  const reads = tables.flatMap(({ place, isBypassed }, table): readonly Beat[] =>
    options[table]?.inTurn === true && !isBypassed ? [{ kind: "read", at: place, table }] : [],
  );
  const byPlace = [...Map.groupBy(reads, ({ at }) => at)];
  return trips.map((trip) => (trip.isReturn || trip.kind === "arp" ? trip : byPlace.reduce(withReads, trip)));
}

/** DNAT belongs to the first table, because it precedes routing. Every other change follows the last. */
function withReads(trip: Trip, [place, reads]: readonly [string, readonly Beat[]]): Trip {
  const { start, beats } = trip;
  const arrival = start === place ? 0 : beats.findIndex(({ at }) => at === place) + 1;
  if (arrival === 0 && start !== place) return trip;
  const next = beats[arrival];
  const dnat = next?.kind === "rewrite" && next.side === "destination" ? [next] : [];
  return { ...trip, beats: beats.toSpliced(arrival, dnat.length, ...reads.toSpliced(1, 0, ...dnat)) };
}

/** How far the latest request has got with a table. One that it skips is over once the request has left the place. */
export function turnOf(table: number, place: string, packets: readonly Packet[]): Turn {
  const beats = packets.findLast(({ isReturn }) => !isReturn)?.beats ?? [];
  if (beats.some((beat) => beat.kind === "move" && beat.from === place)) return "over";
  const read = beats.filter((beat) => beat.kind === "read").map((beat) => beat.table);
  if (!read.includes(table)) return "ahead";
  return read.at(-1) === table ? "current" : "over";
}
