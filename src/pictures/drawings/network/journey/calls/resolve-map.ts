// Matches the map in a lab's options with the cluster: each name in the options gets its full name and its id there.
// A place is a Pod, a node or a router on that map, and a wire is a line between two places.
import type { NetworkView } from "@workbook/engine";
import type { JourneyOptions, PlaceOptions, Wire } from "../journey.ts";
import { journeyOf, namespacesOf } from "../map.ts";
import type { CallsPicture } from "./model.ts";

/** A lab's map with the cluster's names and ids. It has every declared place and wire, whether or not it is used. */
export interface ResolvedMap extends Pick<
  CallsPicture,
  "places" | "wires" | "shortcuts" | "bridgeDetours" | "options"
> {
  /** For each node whose bridge is drawn as a place of its own, the name of that place, by the node's id. */
  readonly bridges: ReadonlyMap<string, string>;
  /** Turns a name in the lab's options into the id of its place. */
  readonly idOf: (name: string) => string;
}

export function resolveMap(view: NetworkView, labOptions: JourneyOptions): ResolvedMap {
  const namespaces = namespacesOf(view);
  // A lab calls a Deployment's Pod `shop`, although its name has a random end. Its network namespace has the full name.
  const fullNameOf = (name: string): string =>
    namespaces.find((namespace) => namespace.name.startsWith(`${name}-`))?.name ?? name;
  const options = withFullNames(labOptions, fullNameOf);
  const { map: entries = [] } = options;
  // `journeyOf` gets no request to follow, so it returns only the declared places and wires.
  const { places, wires } = journeyOf(view, undefined, { map: entries });
  const idOf = (name: string): string => {
    const fullName = fullNameOf(name);
    return places.find((place) => place.name === fullName)?.id ?? fullName;
  };
  // A shortcut draws a packet's path as one line, without the place in between. An entry lists them in `directFrom`.
  const shortcuts = entries.flatMap(({ name, directFrom = [] }) =>
    directFrom.map((other): Wire => [idOf(other), idOf(name)]),
  );
  return { places, wires, shortcuts, options, idOf, ...findBridges(entries, idOf) };
}

/** An entry with `bridgeOf` stands for the bridge of that node, and its `from` lists the Pods that are attached to it. */
function findBridges(
  entries: readonly PlaceOptions[],
  idOf: (name: string) => string,
): Pick<ResolvedMap, "bridges" | "bridgeDetours"> {
  const found = entries.flatMap(({ name, bridgeOf, from = [] }) =>
    bridgeOf === undefined ? [] : [{ bridge: name, node: idOf(bridgeOf), pods: from.map(idOf) }],
  );
  return {
    bridges: new Map(found.map(({ node, bridge }) => [node, bridge])),
    // A packet between one of those Pods and the node is drawn with a detour through the bridge.
    bridgeDetours: found.flatMap(({ bridge, node, pods }) =>
      pods.map((pod) => ({ ends: [pod, node] as const, bridge })),
    ),
  };
}

/** Renames a place wherever the options refer to one, such as in `from`. Its label keeps the lab's name. */
function withFullNames(
  { calls: _calls, map = [], tables = [], goals = [], walls = [], subnetOf, ...others }: JourneyOptions,
  fullNameOf: (name: string) => string,
): CallsPicture["options"] {
  return {
    ...others,
    ...(subnetOf !== undefined && { subnetOf: fullNameOf(subnetOf) }),
    map: map.map((place) => ({
      ...place,
      name: fullNameOf(place.name),
      label: place.label ?? place.name,
      from: place.from?.map(fullNameOf) ?? [],
    })),
    tables: tables.map((table) => ({ ...table, of: fullNameOf(table.of) })),
    walls: walls.map(({ between: [from, to], ...wall }) => ({ ...wall, between: [fullNameOf(from), fullNameOf(to)] })),
    goals: goals.map((goal) => ({ ...goal, at: fullNameOf(goal.at) })),
  };
}
