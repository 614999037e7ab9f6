// Follows kubernetes-sigs/metrics-server v0.8 pkg/scraper, pkg/storage, pkg/api; not modeled: rates between two scrapes (the kubelet's Summary API tells the
// rate of the moment, as metrics-server read it up to v0.5), TLS.
import type { Node, Pod } from "../../api/generated/stored.ts";
import type { ApiRequest, ApiResponse, FromServer, ToServer } from "../../api/wire.ts";
import { type Informer, isFor, openInformer, receive } from "../../api-client/informer.ts";
import { asCaller, type Caller } from "../../api-client/requests.ts";
import type { Address, Birth, Effect, Millis, Moment, Outcome, Process } from "../../foundations/kernel/process.ts";
import { get, keys, remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { API_SERVER, callerOf } from "../../control-plane/controllers/library/connection.ts";
import { serveMetrics, type Scrape, type KubeletStatsSummary } from "./metrics.ts";

/** Source: metrics-server --metric-resolution, which components.yaml sets to 15s. */
export const RESOLUTION_MILLIS: Millis = 15_000;
/** Source: pkg/scraper: a kubelet must answer within 90 % of the resolution. */
const SCRAPE_MILLIS_MAX: Millis = 13_500;

export interface MetricsState {
  readonly epochMillis: number;
  readonly nodes: Informer<Node>;
  readonly pods: Informer<Pod>;
  readonly scrape: Scrape;
  /** The nodes whose kubelets have not responded yet, by request ID. */
  readonly asked: SortedMap<number, string>;
  /** The client requests that wait for the scrape in progress. */
  readonly waiting: readonly ClientRequest[];
  readonly nextId: number;
}

interface ClientRequest {
  readonly client: Address;
  readonly id: number;
  readonly request: ApiRequest;
}

const CALLER: Caller = callerOf("metrics-server");
const FIRST_ID = 1000;

/**
 * Serves the resource metrics API. The real server scrapes all kubelets every 15 seconds. This one scrapes only on
 * demand, and reuses the result until the next scrape would be due.
 */
export const metricsServer: Process<MetricsState, unknown> = {
  name: "metrics-server",
  start,
  step: (state, message, moment) => {
    const step: ServerStep = { state, effects: [], moment };
    handleMessage(step, message);
    return { state: step.state, effects: step.effects };
  },
};

/** Accumulates the new state and the effects of one step. */
interface ServerStep {
  state: MetricsState;
  readonly effects: Effect[];
  readonly moment: Moment;
}

function start(birth: Birth): Outcome<MetricsState> {
  const source = (plural: string, id: number): Parameters<typeof openInformer>[0] => ({
    resource: { group: "", version: "v1", plural },
    server: API_SERVER,
    caller: CALLER,
    id,
  });
  const nodes = openInformer<Node>(source("nodes", 1));
  const pods = openInformer<Pod>(source("pods", 2));
  const state: MetricsState = {
    epochMillis: birth.epochMillis,
    nodes: nodes.informer,
    pods: pods.informer,
    scrape: { at: -1, byNode: null },
    asked: null,
    waiting: [],
    nextId: FIRST_ID,
  };
  return { state, effects: [...nodes.effects, ...pods.effects] };
}

type Message = ToServer | FromServer | { readonly kind: "wake"; readonly key: string } | Refused;

interface Refused {
  readonly kind: "refused";
  readonly message: { readonly id?: number };
}

function handleMessage(step: ServerStep, message: unknown): void {
  const { nodes, pods } = step.state;
  const { now } = step.moment;
  const received = message as Message;
  if (received.kind === "request")
    return handleRequest(step, { client: step.moment.from, id: received.id, request: received.request });
  if (isFor(nodes, message)) {
    const update = receive(nodes, message, now);
    step.effects.push(...update.effects);
    step.state = { ...step.state, nodes: update.informer };
    return;
  }
  if (isFor(pods, message)) {
    const update = receive(pods, message, now);
    step.effects.push(...update.effects);
    step.state = { ...step.state, pods: update.informer };
    return;
  }
  if (received.kind === "wake") return timeOutScrape(step);
  if (received.kind === "response") return handleKubeletResponse(step, received.id, received.response);
  if (received.kind === "refused") handleKubeletResponse(step, received.message.id ?? 0, undefined);
}

function lastTick(now: Millis): Millis {
  return now - (now % RESOLUTION_MILLIS);
}

function handleRequest(step: ServerStep, clientRequest: ClientRequest): void {
  const { state, moment } = step;
  const isFresh = state.scrape.at >= lastTick(moment.now);
  if (isFresh && state.asked === null) return respond(step, clientRequest);
  step.state = { ...state, waiting: [...state.waiting, clientRequest] };
  if (state.asked === null) scrape(step);
}

function scrape(step: ServerStep): void {
  const { state, moment } = step;
  let { asked: pending, nextId } = state;
  for (const node of keys(state.nodes.items)) {
    const request = asCaller({ method: "GET", path: "/stats/summary" }, CALLER);
    const message = { kind: "request", id: nextId, request, identity: CALLER.identity };
    step.effects.push({ kind: "send", to: `${node}/kubelet`, message });
    pending = set(pending, nextId, node);
    nextId += 1;
  }
  step.effects.push({ kind: "wake", key: "scrape", at: moment.now + SCRAPE_MILLIS_MAX });
  step.state = { ...state, asked: pending, nextId, scrape: { at: moment.now, byNode: null } };
  finishIfComplete(step);
}

function handleKubeletResponse(step: ServerStep, id: number, response: ApiResponse | undefined): void {
  const node = get(step.state.asked, id);
  if (node === undefined) return;
  const { scrape: previous } = step.state;
  const pending = remove(step.state.asked, id);
  const byNode =
    response?.code === 200 ? set(previous.byNode, node, response.body as KubeletStatsSummary) : previous.byNode;
  step.state = { ...step.state, asked: pending, scrape: { ...previous, byNode } };
  finishIfComplete(step);
}

/** Kubelets that do not answer are left out. */
function timeOutScrape(step: ServerStep): void {
  step.state = { ...step.state, asked: null };
  finishIfComplete(step);
}

function finishIfComplete(step: ServerStep): void {
  if (step.state.asked !== null) return;
  const { waiting } = step.state;
  step.effects.push({ kind: "cancel", key: "scrape" });
  step.state = { ...step.state, waiting: [] };
  for (const clientRequest of waiting) respond(step, clientRequest);
}

function respond(step: ServerStep, { client, id, request }: ClientRequest): void {
  const { nodes, pods, scrape: latestScrape, epochMillis } = step.state;
  const context = { nodes: nodes.items, pods: pods.items, scrape: latestScrape, epochMillis, now: step.moment.now };
  step.effects.push({
    kind: "send",
    to: client,
    message: { kind: "response", id, response: serveMetrics(request, context) },
  });
}
