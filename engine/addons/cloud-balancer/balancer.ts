// The balancer that a cloud puts in front of the nodes for a Service of type LoadBalancer: it hands connections on as they are (layer 4). After kubernetes v1.36
// staging/src/k8s.io/cloud-provider (which nodes it gets) and kubernetes.io, Preserving the client source IP. Not modelled: the seconds that a health check takes.
import type { Node, Service } from "../../api/generated/types.ts";
import type { Lister } from "../../controllers/cache.ts";
import { listerOf } from "../../controllers/cache.ts";
import { type Controller, listen } from "../../controllers/controller.ts";
import type { ControllerState } from "../../controllers/controller-state.ts";
import { processOf } from "../../controllers/process-of.ts";
import { FINALIZER, isTarget } from "../../controllers/service-load-balancer/reconcile.ts";
import { DONE } from "../../controllers/sync.ts";
import { endpointSlices, nodes, services } from "../../controllers/watched.ts";
import { uint32At } from "../../kernel/prng.ts";
import type { Address, Effect, Moment, Outcome, Process } from "../../kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../kernel/sorted-map.ts";
import { BALANCER_RANGE } from "../../network/crossing.ts";
import { isWithin } from "../../network/routing.ts";

/** It only listens: the controller of Services gives it its addresses. */
const watcher: Controller<null> = {
  name: "cloud-balancer",
  identity: "service-controller",
  workers: 1,
  memory: null,
  watches: [listen(services), listen(nodes), listen(endpointSlices)],
  *sync() {
    return DONE;
  },
};

const AWS: Address = "control-plane/aws-load-balancer-controller";

const base = processOf(watcher, watcher.name);

interface BalancerState {
  readonly controller: unknown;
  /** The addresses that the cloud has. */
  readonly pool: readonly string[];
  /** The cluster has the AWS Load Balancer Controller, whose addresses are not in the pool. */
  readonly hasAws?: true;
  readonly chance: number;
  readonly count: number;
  readonly clients: SortedMap<number, { readonly client: Address; readonly id: number }>;
}

interface Request {
  readonly kind: "outside-request";
  readonly id: number;
  readonly ip?: string;
}

type Message = Request | { readonly kind: "outside-answer"; readonly id: number };

export const balancer: Process<BalancerState, Message> = {
  name: watcher.name,
  start: (birth) => {
    const { state, effects } = base.start(birth);
    const { pool, hasAws } = birth.settings as Pick<BalancerState, "pool" | "hasAws">;
    const cloud = hasAws === undefined ? { pool } : { pool, hasAws };
    return { state: { controller: state, ...cloud, chance: birth.prng.key, count: 0, clients: null }, effects };
  },
  step: (state, message, moment) => {
    if (message.kind === "outside-request") return handOn(state, message, moment);
    if (message.kind === "outside-answer") return handBack(state, message);
    const { state: controller, effects } = base.step(state.controller, message, moment);
    return { state: { ...state, controller }, effects };
  },
};

function handOn(state: BalancerState, request: Request, { from: client }: Moment): Outcome<BalancerState> {
  const { id, ip = "" } = request;
  const nodeNames = targetsFor(ip, state.pool, listerOf((state.controller as ControllerState<null>).informers));
  const isOfAws = state.hasAws === true && isWithin(BALANCER_RANGE, ip);
  const targets = isOfAws ? [AWS] : nodeNames.map((name) => `${name}/containerd`);
  const target = targets[uint32At(state.chance, state.count) % Math.max(1, targets.length)];
  if (target === undefined) return { state, effects: [reply({ client, id }, { id, answer: { kind: "dropped" } })] };
  const { count } = state;
  const clients = set(state.clients, count, { client, id });
  const effects: readonly Effect[] = [{ kind: "send", to: target, message: { ...request, id: count } }];
  return { state: { ...state, clients, count: count + 1 }, effects };
}

function handBack(state: BalancerState, answer: { readonly id: number }): Outcome<BalancerState> {
  const found = get(state.clients, answer.id);
  if (found === undefined) return { state, effects: [] };
  const clients = remove(state.clients, answer.id);
  return { state: { ...state, clients }, effects: [reply(found, { ...answer, id: found.id })] };
}

function reply({ client }: { readonly client: Address; readonly id: number }, message: object): Effect {
  return { kind: "send", to: client, message: { kind: "outside-answer", ...message } };
}

/** The nodes that may get a connection to an address; none where the address is not the cloud's, or nobody has asked it for one. */
function targetsFor(ip: string, pool: readonly string[], lister: Lister): readonly string[] {
  const service = lister.list(services).find(({ metadata, status }) => {
    const ingress = status?.loadBalancer?.ingress ?? [];
    return metadata.finalizers?.includes(FINALIZER) === true && ingress.some((one) => one.ip === ip);
  });
  if (service === undefined || !pool.includes(ip)) return [];
  const able = lister.list(nodes).filter((node) => isTarget(node) && isWell(node, service, lister));
  return able.map(({ metadata }) => metadata.name ?? "");
}

/** Under the policy `Local` the health check fails on nodes that have no Pod of the Service. */
export function isWell({ metadata }: Node, service: Service, lister: Lister): boolean {
  if (service.spec.externalTrafficPolicy !== "Local") return true;
  const key = `${service.metadata.namespace ?? ""}/${service.metadata.name ?? ""}`;
  const endpoints = lister.by(endpointSlices, "service", key).flatMap((slice) => slice.endpoints ?? []);
  return endpoints.some(({ nodeName, conditions }) => nodeName === metadata.name && conditions?.ready !== false);
}
