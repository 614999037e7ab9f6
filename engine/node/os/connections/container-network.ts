// The network as the processes of one namespace see it.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { LoggedRequest } from "../processes/task.ts";
import type { ContainerNetwork } from "../processes/container-network.ts";
import type { RuntimeState } from "../../state.ts";
import { respondToRequest } from "./response-at.ts";
import { LOOP_START } from "./connection.ts";
import { query } from "./name-query.ts";
import { fetchFrom } from "./fetch.ts";
import { LOOPBACK } from "./resolver.ts";
import { timeBefore } from "./sockets.ts";
import type { NetworkAccess } from "./network-state.ts";

export interface NetworkStepContext {
  readonly now: Millis;
  readonly networks: NetworkAccess;
  readonly visits: LoggedRequest[];
  /** The state that a request finds, if its process has changed something before it. */
  readonly current?: () => RuntimeState;
}

type NamespaceAddressing = Omit<ContainerNetwork, "fetch" | "query" | "enter" | "clock">;

/** The network of the node's own processes. */
export function hostNetworkOf(state: RuntimeState, context: NetworkStepContext): ContainerNetwork {
  const { ip, name: space } = state.settings.node;
  return containerNetworkAt(state, { ip, gateway: "", prefixLength: 24, isHostNetwork: true, space }, context);
}

export function containerNetworkAt(
  state: RuntimeState,
  addressing: NamespaceAddressing,
  context: NetworkStepContext,
): ContainerNetwork {
  const { now, networks, visits, current = () => state } = context;
  const { space } = addressing;
  return {
    ...addressing,
    enter: (other) => containerNetworkAt(state, { ...addressing, space: other, isHostNetwork: false }, context),
    clock: () => timeBefore(state, networks.count),
    fetch: (ip, exchange, timeLimitMillis) => {
      const request = { exchange, now, timeLimitMillis, number: networks.count++ };
      // A Pod's loopback device is up and has no rules until a command changes that. Exec probes mostly use it.
      const isKnownOpen =
        !networks.isTraced &&
        networks.networks === undefined &&
        state.isEdited !== true &&
        state.captures === undefined;
      if (isKnownOpen && !addressing.isHostNetwork && [LOOPBACK, addressing.ip].includes(ip))
        return respondToRequest(current(), { ...request, ip: addressing.ip, client: ip }, visits);
      return fetchFrom(current(), {
        ...request,
        space,
        ip,
        visits,
        nodeNetwork: networks,
        isTraced: networks.isTraced && request.number < LOOP_START,
      });
    },
    ...(state.settings.network === undefined
      ? {}
      : { query: (server, question) => query(state, { nodeNetwork: networks, space, server }, question) }),
  };
}
