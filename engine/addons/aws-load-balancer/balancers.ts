// Simulates AWS Network and Application Load Balancers (NLBs and ALBs). A load balancer chooses a target, and the
// target's node sends the packets: see `engine/node/os/network-tools/inbound.ts`.
// Not modeled: the load balancers' own health checks (readiness decides instead), zones, security groups and HTTPS.
import type { Ingress, Service } from "../../api/generated/stored.ts";
import { type Lister, listerOf } from "../../control-plane/controllers/library/cache.ts";
import type { ControllerState } from "../../control-plane/controllers/library/controller-state.ts";
import { processOf } from "../../control-plane/controllers/library/process-of.ts";
import { isLoadBalancerTarget } from "../../control-plane/controllers/service-load-balancer/reconcile.ts";
import { nodes } from "../../control-plane/controllers/library/watched.ts";
import { uint32At } from "../../foundations/kernel/prng.ts";
import type { Address, Effect, Outcome, Process } from "../../foundations/kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { INTERNET_CLIENT } from "../../network/stack/load-balancer-crossing.ts";
import type { Exchange } from "../../network/stack/exchange.ts";
import { isWithin } from "../../network/stack/routing.ts";
import { controller } from "./controller.ts";
import {
  addressOf,
  albIngresses,
  albProblem,
  albTargetsPods,
  nlbProblem,
  nlbServices,
  nlbTargetsPods,
  preservesClient,
  serviceOf,
  targetsOf,
} from "./model.ts";
import { albRules, matchesAlbRule } from "./rules.ts";

const controllerProcess = processOf(controller, controller.name);

interface State {
  readonly controller: unknown;
  /** The seed for choosing targets at random. */
  readonly chance: number;
  /** The number of requests forwarded so far, which is also the next one's ID. */
  readonly count: number;
  readonly calls: SortedMap<number, PendingCall>;
  /** How many requests each of an ALB's target groups has had. */
  readonly turns: SortedMap<string, number>;
}

interface PendingCall {
  readonly client: Address;
  readonly id: number;
  /** For an ALB, the status to return if the target sends no response. */
  readonly status?: number | undefined;
}

interface Request {
  readonly kind: "outside-request";
  readonly id: number;
  readonly ip?: string;
  readonly exchange: Exchange;
}

interface Reply {
  readonly kind: "outside-answer";
  readonly id: number;
  readonly answer: { readonly kind: string };
}

/** The node that sends the packets, and the fields to add to the request message for it. */
interface ForwardingPlan extends Pick<PendingCall, "status"> {
  readonly node: string | undefined;
  readonly messageFields: object;
  readonly turns?: State["turns"];
}

export const awsBalancers: Process<State, Request | Reply> = {
  name: controller.name,
  start: (birth) => {
    const { state, effects } = controllerProcess.start(birth);
    return { state: { controller: state, chance: birth.prng.key, count: 0, calls: null, turns: null }, effects };
  },
  step: (state, message, moment) => {
    if (message.kind === "outside-request") return forward(state, message, moment.from);
    if (message.kind === "outside-answer") return respond(state, message);
    const { state: next, effects } = controllerProcess.step(state.controller, message, moment);
    return { state: { ...state, controller: next }, effects };
  },
};

function forward(state: State, request: Request, client: Address): Outcome<State> {
  const { id, ip, exchange } = request;
  const { count } = state;
  const lister = listerOf((state.controller as ControllerState<null>).informers);
  const service = nlbServices(lister).find(
    (candidate) => addressOf(candidate) === ip && nlbProblem(candidate) === undefined,
  );
  const ingress = albIngresses(lister).find(
    (candidate) => addressOf(candidate) === ip && albProblem(candidate, lister) === undefined,
  );
  const plan =
    service === undefined
      ? ingress && planAlbRequest(ingress, exchange, lister, state.turns)
      : planNlbRequest(service, exchange, lister, uint32At(state.chance, count));
  if (plan?.node === undefined) return { state, effects: [reply({ client, id }, { kind: "dropped" })] };
  const { node, messageFields, status, turns = state.turns } = plan;
  return {
    state: {
      ...state,
      turns,
      count: count + 1,
      calls: set(state.calls, count, { client, id, ...(status === undefined ? {} : { status }) }),
    },
    effects: [{ kind: "send", to: `${node}/containerd`, message: { ...request, ...messageFields, id: count } }],
  };
}

/** An NLB chooses by a hash of the connection, which looks random. */
function planNlbRequest(
  service: Service,
  { port }: Exchange,
  lister: Lister,
  random: number,
): ForwardingPlan | undefined {
  const ranges = service.spec.loadBalancerSourceRanges ?? [];
  if (ranges.length > 0 && !ranges.some((range) => isWithin(range.trim(), INTERNET_CLIENT))) return undefined;
  const targets = targetsOf(service, { number: port }, nlbTargetsPods(service), lister);
  const target = targets[random % targets.length];
  return (
    target && {
      node: target.node,
      messageFields: { crossing: { kind: "translated", target, preservesClient: preservesClient(service) } },
    }
  );
}

function planAlbRequest(
  ingress: Ingress,
  exchange: Exchange,
  lister: Lister,
  turns: State["turns"],
): ForwardingPlan | undefined {
  if (exchange.port !== 80) return undefined;
  const crossing = { kind: "accepted" };
  const respondDirectly = (status: number): ForwardingPlan => ({
    node: lister.list(nodes).find(isLoadBalancerTarget)?.metadata.name,
    messageFields: { crossing },
    status,
  });
  if (exchange.kind !== "http" || exchange.isTls === true) return respondDirectly(400);
  const { headers = {}, host = "", path } = exchange;
  const request = {
    host: (headers["host"] ?? host).replace(/:\d+$/, "").toLowerCase(),
    path: path.split("?")[0],
  };
  const backend = albRules(ingress).find((rule) => matchesAlbRule(rule, request))?.backend;
  if (backend === undefined) return respondDirectly(404);
  const service = serviceOf(ingress, backend, lister);
  const targets =
    service === undefined ? [] : targetsOf(service, backend.service?.port ?? {}, albTargetsPods(ingress), lister);
  const group = `${addressOf(ingress)} ${backend.service?.name}`;
  const turn = get(turns, group) ?? 0;
  const target = targets[turn % targets.length];
  if (target === undefined) return respondDirectly(503);
  const proxyHeaders = {
    "x-forwarded-for": [headers["x-forwarded-for"], INTERNET_CLIENT].filter(Boolean).join(", "),
    "x-forwarded-proto": "http",
    "x-forwarded-port": "80",
  };
  const forwarded = {
    ip: target.ip,
    exchange: { ...exchange, port: target.port, headers: { ...headers, ...proxyHeaders } },
  };
  return { node: target.node, messageFields: { crossing, forwarded }, status: 502, turns: set(turns, group, turn + 1) };
}

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  400: "Bad Request",
  404: "Not Found",
  502: "Bad Gateway",
  503: "Service Temporarily Unavailable",
  504: "Gateway Time-out",
};

/** How long an ALB tries to connect to a target. Source: Troubleshoot your Application Load Balancers, HTTP 504. */
const CONNECT_TIMEOUT_MILLIS = 10_000;

function respond(state: State, { id, answer }: Reply): Outcome<State> {
  const call = get(state.calls, id);
  if (call === undefined) return { state, effects: [] };
  const isTimeout = ["dropped", "silent"].includes(answer.kind);
  const response =
    call.status === undefined || answer.kind === "http" ? answer : errorPage(isTimeout ? 504 : call.status);
  return { state: { ...state, calls: remove(state.calls, id) }, effects: [reply(call, response)] };
}

/** The rule for unmatched requests is a fixed response without a body. */
function errorPage(status: number): object {
  const title = `${status} ${STATUS_TEXTS[status] ?? ""}`;
  const lines = [
    "<html>",
    `<head><title>${title}</title></head>`,
    "<body>",
    `<center><h1>${title}</h1></center>`,
    "</body>",
    "</html>",
    "",
  ];
  const body = status === 404 ? "" : lines.join("\r\n");
  const head = [`HTTP/1.1 ${title}`, "Server: awselb/2.0", `Content-Length: ${body.length}`];
  return { kind: "http", status, body, head, latencyMillis: status === 504 ? CONNECT_TIMEOUT_MILLIS : 1 };
}

function reply({ client, id }: PendingCall, answer: object): Effect {
  return { kind: "send", to: client, message: { kind: "outside-answer", id, answer } };
}
