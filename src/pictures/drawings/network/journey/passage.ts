// A request's way through the node of its sender, as the figure with a handle draws it.
import type { CallsPicture } from "./calls/model.ts";
import { finalAddress, type Place, requestAmong, type Trip } from "./journey.ts";

export interface Passage {
  readonly request: Trip;
  readonly sender: Place;
  /** The destination after PREROUTING, if a rule there has replaced it. */
  readonly newDestination: string | undefined;
  /** Where the node's route leads. */
  readonly nextHop: Place;
  readonly end: Place;
  readonly hasArrived: boolean;
}

/** One for each connection. It throws for a request that the scene would draw wrongly. */
export function passagesOf({ connections, trips, places }: CallsPicture): readonly Passage[] {
  return connections.map((connection) => {
    const request = requestAmong(trips.slice(...connection.trips));
    const [toNode, onward] = request?.beats.filter((beat) => beat.kind === "move") ?? [];
    const last = request?.beats.at(-1);
    const [sender, nextHop, end] = [request?.start, onward?.at, last?.at].map((id) =>
      places.find((place) => place.id === id),
    );
    if (request === undefined || sender === undefined || nextHop === undefined || end === undefined)
      throw new Error(`"${connection.call}" sends no request through a node`);
    const rewrites = request.beats.filter((beat) => beat.kind === "rewrite");
    if (rewrites.some(({ side, at }) => side === "source" || at !== toNode?.at))
      throw new Error(`"${connection.call}" has other NAT than DNAT on its own node`);
    return {
      request,
      sender,
      newDestination: rewrites.length === 0 ? undefined : finalAddress(request, "destination"),
      nextHop,
      end,
      hasArrived: last?.kind === "end" && last.outcome === "arrived",
    };
  });
}
