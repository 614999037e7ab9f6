// The cloud's layer 4 load balancer for Services of type LoadBalancer. It forwards each connection unchanged to a node.
// Follows kubernetes v1.36 staging/src/k8s.io/cloud-provider (the choice of nodes) and kubernetes.io, Preserving the
// client source IP. Not modeled: the delay of health checks.
import type { Node, Service } from "../../api/generated/stored.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { listerOf } from "../../control-plane/controllers/library/cache.ts";
import { type Controller, listen } from "../../control-plane/controllers/controller.ts";
import type { ControllerState } from "../../control-plane/controllers/library/controller-state.ts";
import { processOf } from "../../control-plane/controllers/library/process-of.ts";
import { FINALIZER, isLoadBalancerTarget } from "../../control-plane/controllers/service-load-balancer/reconcile.ts";
import { DONE } from "../../control-plane/controllers/library/sync.ts";
import { endpointSlices, nodes, services } from "../../control-plane/controllers/library/watched.ts";
import { uint32At } from "../../foundations/kernel/prng.ts";
import type { Address, Effect, Moment, Outcome, Process } from "../../foundations/kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { BALANCER_RANGE } from "../../network/stack/load-balancer-crossing.ts";
import { isWithin } from "../../network/stack/routing.ts";

/** Only keeps the caches filled. The Service controller assigns the addresses. */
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

const AWS_CONTROLLER: Address = "control-plane/aws-load-balancer-controller";

const watcherProcess = processOf(watcher, watcher.name);

interface BalancerState {
  readonly controller: unknown;
  /** The addresses that the cloud has. */
  readonly pool: readonly string[];
  /** The cluster has the AWS Load Balancer Controller, whose addresses are not in the pool. */
  readonly hasAws?: true;
  /** The seed for choosing targets at random. */
  readonly chance: number;
  /** The number of requests forwarded so far, which is also the next one's ID. */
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
    const { state, effects } = watcherProcess.start(birth);
    const { pool, hasAws } = birth.settings as Pick<BalancerState, "pool" | "hasAws">;
    const cloud = hasAws === undefined ? { pool } : { pool, hasAws };
    return { state: { controller: state, ...cloud, chance: birth.prng.key, count: 0, clients: null }, effects };
  },
  step: (state, message, moment) => {
    if (message.kind === "outside-request") return forwardRequest(state, message, moment);
    if (message.kind === "outside-answer") return forwardResponse(state, message);
    const { state: controller, effects } = watcherProcess.step(state.controller, message, moment);
    return { state: { ...state, controller }, effects };
  },
};

function forwardRequest(state: BalancerState, request: Request, { from: client }: Moment): Outcome<BalancerState> {
  const { id, ip = "" } = request;
  const lister = listerOf((state.controller as ControllerState<null>).informers);
  const nodeNames = state.pool.includes(ip) ? targetsFor(ip, lister) : neighborsOf(ip, lister);
  const isAwsAddress = state.hasAws === true && isWithin(BALANCER_RANGE, ip);
  const targets = isAwsAddress ? [AWS_CONTROLLER] : nodeNames.map((name) => `${name}/containerd`);
  const target = targets[uint32At(state.chance, state.count) % Math.max(1, targets.length)];
  if (target === undefined) return { state, effects: [reply({ client, id }, { id, answer: { kind: "dropped" } })] };
  const { count } = state;
  const clients = set(state.clients, count, { client, id });
  const effects: readonly Effect[] = [{ kind: "send", to: target, message: { ...request, id: count } }];
  return { state: { ...state, clients, count: count + 1 }, effects };
}

function forwardResponse(state: BalancerState, response: { readonly id: number }): Outcome<BalancerState> {
  const caller = get(state.clients, response.id);
  if (caller === undefined) return { state, effects: [] };
  const clients = remove(state.clients, response.id);
  return { state: { ...state, clients }, effects: [reply(caller, { ...response, id: caller.id })] };
}

function reply({ client }: { readonly client: Address; readonly id: number }, message: object): Effect {
  return { kind: "send", to: client, message: { kind: "outside-answer", ...message } };
}

/** An address in a node's subnet needs no load balancer. Any healthy node there can work out the path to it. */
function neighborsOf(ip: string, lister: Lister): readonly string[] {
  const isInSubnet = ({ address }: { readonly address: string }): boolean =>
    address.replace(/\d+$/, "") === ip.replace(/\d+$/, "");
  return lister
    .list(nodes)
    .filter(
      ({ status }) =>
        status?.addresses?.some(isInSubnet) &&
        status.conditions?.some(({ type, status }) => type === "Ready" && status === "True"),
    )
    .map(({ metadata }) => metadata.name);
}

/** Returns the nodes that may receive a connection to `ip`. There are none if no Service has it. */
function targetsFor(ip: string, lister: Lister): readonly string[] {
  const service = lister.list(services).find(({ metadata, status }) => {
    const ingress = status?.loadBalancer?.ingress ?? [];
    return metadata.finalizers?.includes(FINALIZER) === true && ingress.some((entry) => entry.ip === ip);
  });
  if (service === undefined) return [];
  const healthyNodes = lister
    .list(nodes)
    .filter((node) => isLoadBalancerTarget(node) && passesHealthCheck(node, service, lister));
  return healthyNodes.map(({ metadata }) => metadata.name);
}

/** Under the policy `Local` the health check fails on nodes that have no Pod of the Service. */
export function passesHealthCheck({ metadata }: Node, service: Service, lister: Lister): boolean {
  if (service.spec.externalTrafficPolicy !== "Local") return true;
  const key = `${service.metadata.namespace}/${service.metadata.name}`;
  const endpoints = lister.by(endpointSlices, "service", key).flatMap((slice) => slice.endpoints ?? []);
  return endpoints.some(({ nodeName, conditions }) => nodeName === metadata.name && conditions?.ready !== false);
}
