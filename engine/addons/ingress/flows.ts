// Tracks flows of requests through the ingress proxy. A flow's requests are not sent one by one. Its client is sent the
// responses that they would get now, and an update whenever those change.
// Not modeled: route weights finer than one percent, the time spent waiting for unresponsive Pods.
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import type { Address, Effect } from "../../foundations/kernel/process.ts";
import { forEach, get, remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import type { Answer, Answers } from "../../network/stack/exchange.ts";
import type { BackendServer } from "./backend.ts";
import { httpRoutes } from "./kinds.ts";
import { upstreamRequest, type HttpExchange, type ProxyAction, routeRequest, clientResponse } from "./proxy.ts";

export interface IngressFlows {
  readonly byClient: SortedMap<string, Flow>;
  /** The ID of the next Pod observation. */
  readonly count: number;
}

interface Flow {
  readonly client: Address;
  readonly id: number;
  /** The address of the proxy's Pod. */
  readonly ip: string;
  readonly exchange: HttpExchange;
  /** By address and port. */
  readonly pods: SortedMap<string, ObservedPod>;
  /** The responses last reported to the client, as JSON. */
  readonly lastReported: string;
}

interface ObservedPod {
  readonly id: number;
  readonly node: string;
  readonly answer?: Answer;
}

interface FlowUpdate {
  readonly flows: IngressFlows;
  readonly effects: readonly Effect[];
}

export function startFlow(
  flows: IngressFlows,
  { client, id, ip, exchange }: Pick<Flow, "client" | "id" | "ip" | "exchange">,
  lister: Lister,
): FlowUpdate {
  return refreshFlow(flows, { client, id, ip, exchange, pods: null, lastReported: "" }, lister);
}

export function stopFlow(flows: IngressFlows, client: Address, id: number): FlowUpdate {
  const flow = get(flows.byClient, `${client} ${id}`);
  const effects: Effect[] = [];
  forEach(flow?.pods ?? null, (pod) => effects.push(stopObserving(pod)));
  return { flows: { ...flows, byClient: remove(flows.byClient, `${client} ${id}`) }, effects };
}

/** Routes every flow again, because rules or endpoints may have changed. */
export function refreshFlows(start: IngressFlows, lister: Lister): FlowUpdate {
  let flows = start;
  const effects: Effect[] = [];
  forEach(start.byClient, (flow) => {
    const step = refreshFlow(flows, flow, lister);
    ({ flows } = step);
    effects.push(...step.effects);
  });
  return { flows, effects };
}

/** Records that an observed Pod's response has changed. */
export function recordPodResponse(
  flows: IngressFlows,
  { id, answer }: { readonly id: number; readonly answer: Answer },
  lister: Lister,
): FlowUpdate {
  let found: Flow | undefined;
  forEach(flows.byClient, (flow) => {
    forEach(flow.pods, (pod, key) => {
      if (pod.id === id) found = { ...flow, pods: set(flow.pods, key, { ...pod, answer }) };
    });
  });
  return found === undefined ? { flows, effects: [] } : refreshFlow(flows, found, lister);
}

/** Observes the Pods that a flow now reaches. Once all have responded, reports any change to the client. */
function refreshFlow({ byClient, count }: IngressFlows, flow: Flow, lister: Lister): FlowUpdate {
  const actions = sampleActions(flow.exchange, lister);
  const effects: Effect[] = [];
  let pods: Flow["pods"] = null;
  let nextId = count;
  for (const action of actions)
    for (const server of action.kind === "forward" ? action.servers : []) {
      const known: ObservedPod | undefined = get(flow.pods, keyOf(server)) ?? get(pods, keyOf(server));
      pods = set(pods, keyOf(server), known ?? { id: nextId, node: server.node });
      if (known !== undefined) continue;
      const exchange = upstreamRequest(flow.exchange, server, {
        client: "",
        isTls: action.kind === "forward" && action.isTls,
      });
      effects.push(
        sendToRuntime(server.node, { kind: "observe", id: nextId, ip: server.ip, exchange, client: flow.ip }),
      );
      nextId += 1;
    }
  forEach(flow.pods, (pod, key) => {
    if (get(pods, key) === undefined) effects.push(stopObserving(pod));
  });
  const answers = actions.map((action) => responsesFor(action, pods));
  const isIncomplete = answers.includes(undefined);
  const reported = isIncomplete ? flow.lastReported : JSON.stringify(answers);
  if (reported !== flow.lastReported)
    effects.push({ kind: "send", to: flow.client, message: { kind: "shared", id: flow.id, answers } });
  const key = `${flow.client} ${flow.id}`;
  return { flows: { byClient: set(byClient, key, { ...flow, pods, lastReported: reported }), count: nextId }, effects };
}

/** The number of sample requests, so that weighted routes get their shares. */
const SAMPLE_COUNT = 100;

function sampleActions(exchange: HttpExchange, lister: Lister): readonly ProxyAction[] {
  const count = lister.list(httpRoutes).length === 0 ? 1 : SAMPLE_COUNT;
  return Array.from({ length: count }, (_, random) => routeRequest(exchange, lister, { date: 0, chance: random }));
}

/** Undefined while a Pod has not answered yet. */
function responsesFor(action: ProxyAction, pods: Flow["pods"]): Answers | undefined {
  if (action.kind === "answer") return action.answer.kind === "untrusted" ? { kind: "refused" } : action.answer;
  const answers = action.servers.map((server) => get(pods, keyOf(server))?.answer);
  const known = answers.filter((answer) => answer !== undefined);
  return known.length < answers.length
    ? undefined
    : known.map((answer) => clientResponse(answer, { date: 0, chance: 0 }));
}

function keyOf({ ip, port }: BackendServer): string {
  return `${ip}:${port}`;
}

function stopObserving({ node, id }: ObservedPod): Effect {
  return sendToRuntime(node, { kind: "unobserve", id });
}

function sendToRuntime(node: string, message: object): Effect {
  return { kind: "send", to: `${node}/containerd`, message };
}
