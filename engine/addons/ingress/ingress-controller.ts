// A generic controller and proxy for Ingress and part of the Gateway API. It follows their specifications rather than a
// product. One process simulates all Pods of its Deployment.
// Not modeled: a proxy for each Gateway (all share the controller's Pods and Service), logs, metrics.
import type { ControllerState } from "../../control-plane/controllers/library/controller-state.ts";
import { type Lister, listerOf } from "../../control-plane/controllers/library/cache.ts";
import { type Controller, listen, type Reaction, watch } from "../../control-plane/controllers/controller.ts";
import { processOf } from "../../control-plane/controllers/library/process-of.ts";
import { endpointSlices, namespaces, secrets, services } from "../../control-plane/controllers/library/watched.ts";
import type { TlsHandshake } from "../../foundations/formats/tls.ts";
import { uint32At } from "../../foundations/kernel/prng.ts";
import type { Address, Effect, Millis, Moment, Outcome, Process } from "../../foundations/kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import type { Answer, FromHost, ToHost } from "../../network/stack/exchange.ts";
import { startFlow, stopFlow, type IngressFlows, recordPodResponse, refreshFlows } from "./flows.ts";
import { gatewayClasses, gateways, httpRoutes, ingressClasses, ingresses, referenceGrants } from "./kinds.ts";
import { upstreamRequest, type HttpExchange, routeRequest, shakeHands, clientResponse } from "./proxy.ts";
import { writeStatus } from "./status.ts";

const SYNC_STATUS: Reaction<never> = { keys: ["status"] };

const controller: Controller<null> = {
  name: "ingress-controller",
  identity: "ingress-controller",
  workers: 1,
  memory: null,
  watches: [
    watch(ingresses, () => SYNC_STATUS),
    watch(ingressClasses, () => SYNC_STATUS),
    watch(services, () => SYNC_STATUS),
    watch(secrets, () => SYNC_STATUS),
    listen(endpointSlices),
    watch(gatewayClasses, () => SYNC_STATUS),
    watch(gateways, () => SYNC_STATUS),
    watch(httpRoutes, () => SYNC_STATUS),
    watch(referenceGrants, () => SYNC_STATUS),
    watch(namespaces, () => SYNC_STATUS),
  ],
  sync: (_, situation) => writeStatus(situation),
};

const controllerProcess = processOf(controller, controller.name);

export interface ProxyState {
  readonly controller: unknown;
  /** The seed for choosing among weighted backends. */
  readonly chance: number;
  /** The number of the next request. */
  readonly count: number;
  readonly calls: SortedMap<number, PendingCall>;
  /** The number of requests to each Service, for round robin over its Pods. */
  readonly turns: SortedMap<string, number>;
  /** Absent until the first flow starts. */
  readonly flows?: IngressFlows;
}

/** A client that is waiting for a Pod's response. */
interface PendingCall {
  readonly client: Address;
  readonly id: number;
  /** Set if the client shows the handshake. */
  readonly tls?: TlsHandshake;
}

type Connect = Extract<ToHost, { readonly kind: "connect" }>;

type Message =
  | ToHost
  | FromHost
  | { readonly kind: "wake"; readonly key: string }
  | { readonly kind: "refused"; readonly message: { readonly kind: string; readonly id: number } };

/** How long a Pod may take. Source: nginx.org, proxy_read_timeout. */
const READ_TIMEOUT_MILLIS: Millis = 60_000;

/** How long a connection to a Pod is tried, which a policy may drop. Source: Go net/http, DefaultTransport. */
const DIAL_TIMEOUT_MILLIS: Millis = 30_000;
const DIAL_TIMER_PREFIX = "dial ";

export const ingressController: Process<ProxyState, Message> = {
  name: controller.name,
  start: (birth) => {
    const { state, effects } = controllerProcess.start(birth);
    return { state: { controller: state, chance: birth.prng.key, count: 0, calls: null, turns: null }, effects };
  },
  step: (state, message, moment) => {
    if (message.kind === "connect") return handleRequest(state, message, moment);
    if (message.kind === "connected") return relayResponse(state, message.id, message.answer, moment);
    if (message.kind === "wake" && message.key.startsWith(DIAL_TIMER_PREFIX))
      return relayResponse(state, Number(message.key.slice(DIAL_TIMER_PREFIX.length)), { kind: "unreachable" }, moment);
    if (message.kind === "refused" && message.message.kind === "connect")
      return relayResponse(state, message.message.id, { kind: "silent" }, moment);
    return handleFlowMessage(state, message, moment) ?? stepController(state, message, moment);
  },
};

const NO_FLOWS: IngressFlows = { byClient: null, count: 0 };

/** Returns undefined if the message is not about a flow. */
function handleFlowMessage(state: ProxyState, message: Message, { from }: Moment): Outcome<ProxyState> | undefined {
  const { flows = NO_FLOWS } = state;
  const lister = listerIn(state);
  const toOutcome = ({ flows: next, effects }: ReturnType<typeof stopFlow>): Outcome<ProxyState> => ({
    state: { ...state, flows: next },
    effects,
  });
  if (message.kind === "observe")
    return toOutcome(
      startFlow(
        flows,
        { client: from, id: message.id, ip: message.ip, exchange: message.exchange as HttpExchange },
        lister,
      ),
    );
  if (message.kind === "unobserve") return toOutcome(stopFlow(flows, from, message.id));
  if (message.kind === "observed") return toOutcome(recordPodResponse(flows, message, lister));
  if (message.kind === "refused" && message.message.kind === "observe")
    return toOutcome(recordPodResponse(flows, { id: message.message.id, answer: { kind: "unreachable" } }, lister));
  return undefined;
}

function stepController(state: ProxyState, message: Message, moment: Moment): Outcome<ProxyState> {
  const { state: controller, effects } = controllerProcess.step(state.controller, message, moment);
  const next = { ...state, controller };
  if (state.flows === undefined || controller === state.controller) return { state: next, effects };
  const { flows, effects: flowEffects } = refreshFlows(state.flows, listerIn(next));
  return { state: { ...next, flows }, effects: [...effects, ...flowEffects] };
}

function listerIn({ controller: controllerState }: ProxyState): Lister {
  return listerOf((controllerState as ControllerState<null>).informers);
}

function handleRequest(state: ProxyState, message: Connect, moment: Moment): Outcome<ProxyState> {
  const { id, ip, exchange, client = "", isTraced } = message;
  const { now, epochMillis, from } = moment;
  const lister = listerIn(state);
  const random = uint32At(state.chance, state.count);
  const request = exchange as HttpExchange;
  const action = routeRequest(request, lister, { date: epochMillis + now, chance: random });
  const tls = request.tls === undefined ? undefined : shakeHands(request, lister, epochMillis + now)?.tls;
  const call = { client: from, id, ...(tls === undefined ? {} : { tls }) };
  if (action.kind === "answer") return { state, effects: [reply(call, action.answer)] };
  const turn = get(state.turns, action.service) ?? 0;
  const server = action.servers[turn % action.servers.length];
  if (server === undefined) return { state, effects: [] };
  const connect = {
    kind: "connect",
    id: state.count,
    ip: server.ip,
    exchange: upstreamRequest(request, server, { client, isTls: action.isTls }),
    client: ip,
    isFromHere: true,
    ...(isTraced === undefined ? {} : { isTraced }),
  };
  return {
    state: {
      ...state,
      count: state.count + 1,
      calls: set(state.calls, state.count, call),
      turns: set(state.turns, action.service, turn + 1),
    },
    effects: [
      // The connection begins in the proxy's Pod, on the node that handed the request over.
      { kind: "send", to: from, message: connect },
      { kind: "wake", key: `${DIAL_TIMER_PREFIX}${state.count}`, at: now + DIAL_TIMEOUT_MILLIS },
    ],
  };
}

function reply({ client, id, tls }: PendingCall, response: object, delayMillis = 0): Effect {
  const answer = tls === undefined ? response : { ...response, tls };
  return { kind: "send", to: client, message: { kind: "connected", id, answer }, delayMillis };
}

function relayResponse(
  state: ProxyState,
  callId: number,
  podResponse: Answer,
  { now, epochMillis }: Moment,
): Outcome<ProxyState> {
  const call = get(state.calls, callId);
  if (call === undefined) return { state, effects: [] };
  const delayMillis = podResponse.kind === "silent" ? READ_TIMEOUT_MILLIS : 0;
  const response = clientResponse(podResponse, { date: epochMillis + now + delayMillis, chance: 0 });
  const effects: readonly Effect[] = [
    { kind: "cancel", key: `${DIAL_TIMER_PREFIX}${callId}` },
    reply(call, response, delayMillis),
  ];
  return { state: { ...state, calls: remove(state.calls, callId) }, effects };
}
