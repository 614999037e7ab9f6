// Chooses which parts of a lab's map the journey drawing shows. A place is a Pod, a node or a router on that map, a wire
// is the line between two places, given by their ids, and a trip is the path of one packet.
import { distinctWires, wiresOf } from "../grid.ts";
import type { Journey, Place, Trip, Wire } from "../journey.ts";
import { hasFailed } from "../trips.ts";
import { asDrawn, isAmong } from "./drawn-path.ts";
import type { ResolvedMap } from "./resolve-map.ts";

/** Returns the places and wires that the lab declares, and the wires that packets take. */
export function visibleMap(map: ResolvedMap, trips: readonly Trip[]): Pick<Journey, "places" | "wires"> {
  const drawn = trips.map((trip) => asDrawn(trip, map));
  const hidden = findUnusedPlaces(map, drawn);
  const declaredWires = map.wires.filter((wire) => !wire.some((id) => hidden.has(id)));
  const traveledWires = drawn.flatMap(wiresOf);
  // A shortcut, which skips a place on a packet's way, is drawn only as that packet's path and gets no wire.
  const wires = [...declaredWires, ...traveledWires.filter((wire) => !isAmong(map.shortcuts, wire))];
  return {
    places: map.places.filter(({ id }) => !hidden.has(id)),
    wires: distinctWires([...wires, ...wiresForArp(trips, wires, map.places)]),
  };
}

/** The ids of the places that the lab shows only `ifUsed` or `after` another, and that nothing needs yet. */
function findUnusedPlaces({ options, idOf }: ResolvedMap, trips: readonly Trip[]): ReadonlySet<string> {
  const { map = [], tables = [], walls = [] } = options;
  const annotated = [...tables.map(({ of }) => of), ...walls.flatMap(({ between }) => between)];
  const used = new Set([...trips.flatMap(wiresOf).flat(), ...annotated.map(idOf)]);
  const reached = new Set(trips.filter((trip) => !hasFailed(trip)).map(({ beats }) => beats.at(-1)?.at));
  const optional = map.filter(({ ifUsed, after }) =>
    after === undefined ? ifUsed === true : !reached.has(idOf(after)),
  );
  return new Set(optional.map(({ name }) => idOf(name)).filter((id) => !used.has(id)));
}

/** Connects a place that has no wire to the neighbor that it asks for by ARP, so that the request can be drawn. */
function wiresForArp(trips: readonly Trip[], wires: readonly Wire[], places: readonly Place[]): readonly Wire[] {
  const arpRequests = trips.flatMap(({ beats: events }) => events.filter((event) => event.kind === "ask"));
  const placesWithWire = new Set(wires.flat());
  return arpRequests.flatMap(({ at: sender, neighbor }) => {
    if (placesWithWire.has(sender)) return [];
    return places.filter(({ name }) => name === neighbor).map(({ id }): Wire => [sender, id]);
  });
}
