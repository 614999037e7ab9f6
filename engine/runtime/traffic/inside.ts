// The network as the processes of one namespace see it.
import type { Millis } from "../../kernel/process.ts";
import type { Inside, Visit } from "../processes/task.ts";
import type { RuntimeState } from "../state.ts";
import { answerRequest } from "./answer-at.ts";
import { LOOP_START } from "./connection.ts";
import { query } from "./name-query.ts";
import { fetchFrom } from "./reach.ts";
import { LOOPBACK } from "./resolver.ts";
import { timeBefore } from "./sockets.ts";
import type { NetworkDoor } from "./wiring.ts";

export interface Surroundings {
  readonly now: Millis;
  readonly networks: NetworkDoor;
  readonly visits: Visit[];
  /** The state that a request finds, if its process has changed something before it. */
  readonly current?: () => RuntimeState;
}

type Place = Omit<Inside, "fetch" | "query" | "enter" | "clock">;

export function insideAt(state: RuntimeState, place: Place, surroundings: Surroundings): Inside {
  const { now, networks: door, visits, current = () => state } = surroundings;
  const { space } = place;
  return {
    ...place,
    enter: (other) => insideAt(state, { ...place, space: other, isHostNetwork: false }, surroundings),
    clock: () => timeBefore(state, door.count),
    fetch: (ip, exchange, patienceMillis) => {
      const request = { exchange, now, patienceMillis, number: door.count++ };
      // A Pod's loopback device is up and has no rules until a command changes that. Exec probes mostly use it.
      const isKnownOpen =
        !door.isTraced && door.networks === undefined && state.isEdited !== true && state.captures === undefined;
      if (isKnownOpen && !place.isHostNetwork && [LOOPBACK, place.ip].includes(ip))
        return answerRequest(current(), { ...request, ip: place.ip, client: ip }, visits);
      return fetchFrom(current(), {
        ...request,
        space,
        ip,
        visits,
        door,
        isTraced: door.isTraced && request.number < LOOP_START,
      });
    },
    ...(state.settings.network === undefined
      ? {}
      : { query: (server, question) => query(state, { door, space, server }, question) }),
  };
}
