// The tea shop's work in the last hour of a time that is skipped. Nothing fails in a quiet cluster, so each order is put
// straight into the database, the logs and the counters, without the network. The ledger does not learn of it.
import { advanceUntil } from "../../foundations/kernel/advance.ts";
import { uint32At } from "../../foundations/kernel/prng.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { get, set, values } from "../../foundations/kernel/sorted-map.ts";
import type { World as Simulation } from "../../foundations/kernel/world.ts";
import {
  acceptOrder,
  type PastOrder,
  passOrder,
  receiveReport,
  saveSnapshot,
  sendReceipt,
  type PastWorkStep,
  storeOrder,
  takeReceipt,
} from "../../node/applications/tea-shop/past-work.ts";
import { serversOf } from "../../node/os/connections/servers-in.ts";
import { type Container, type RuntimeState, sandboxOf } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import { allNodes } from "../boot/clusters.ts";
import { programs } from "../commands/programs.ts";
import type { World } from "../world.ts";
import { type QuietOrders, teaOf } from "./customers.ts";

interface Server {
  readonly runtime: string;
  readonly container: Container;
  readonly pod: string;
}

interface Work {
  readonly at: Millis;
  readonly server: Server | undefined;
  readonly step: PastWorkStep;
}

/** Source: the defaults of RECEIPT_SECONDS and JOB_SECONDS, and a Pod's start. */
const PACKET_MILLIS: Millis = 4000;
const REPORT_MILLIS: Millis = 7000;

const FULL_RATE_MILLIS: Millis = 300_000;

/** Moves the clock of a simulation without an agenda from one order to the next, so that Prometheus sees the counters grow. */
export function withQuietOrders(
  world: World,
  orders: QuietOrders,
  period: readonly [from: Millis, until: Millis],
): Simulation {
  const servers = serversIn(world);
  const { epochMillis } = world.simulation;
  const work = [...ordersIn(period, orders, servers), ...reportsIn(period, orders, servers, epochMillis)];
  return work.toSorted((a, b) => a.at - b.at).reduce(perform, world.simulation);
}

function perform(before: Simulation, { at, server, step }: Work): Simulation {
  const simulation = at > before.now ? advanceUntil(before, at, programs) : before;
  const resident = server && get(simulation.residents, server.runtime);
  const state = resident?.state as RuntimeState | undefined;
  const container = server && state && get(state.containers, server.container.view.id);
  if (server === undefined || resident === undefined || state === undefined || container === undefined)
    return simulation;
  const changed = { ...resident, state: step(state, container, simulation.now) };
  return { ...simulation, residents: set(simulation.residents, server.runtime, changed) };
}

function ordersIn(
  [from, until]: readonly [Millis, Millis],
  { everySeconds, earlierEverySeconds = everySeconds, quantity = 1, database, redis = [] }: QuietOrders,
  servers: readonly Server[],
): readonly Work[] {
  const running = (...names: readonly string[]): readonly Server[] =>
    servers.filter(({ container }) => serversOf(container).some(({ shop }) => names.includes(shop?.program ?? "")));
  const [webs, apis, workers] = [running("web"), running("api", "order-store"), running("worker")] as const;
  const snapshots = redis.flatMap((name) => podsOf(name, servers));
  const period = 1000 * everySeconds;
  return slotsIn(from, until, period).flatMap((slot): readonly Work[] => {
    const at = slot * period + (uint32At(slot, 0) % Math.floor(period / 2));
    if (at < from || at + PACKET_MILLIS >= until) return [];
    if (at < until - FULL_RATE_MILLIS && (slot * everySeconds) % earlierEverySeconds !== 0) return [];
    const oneOf = (replicas: readonly Server[], key: number): Server | undefined =>
      replicas[uint32At(slot, key) % replicas.length];
    // A receipt is sent before its worker's next order, and before the period ends.
    const spareMillis = Math.min((workers.length - 0.5) * period, until - at - 1);
    const packets = Math.max(1, Math.min(quantity, Math.floor(spareMillis / PACKET_MILLIS)));
    const order: PastOrder = { reference: `web-${1000 + slot}`, tea: teaOf(uint32At(slot, 1)), packets };
    const worker = workers[slot % workers.length];
    return [
      { at, server: oneOf(webs, 2), step: passOrder },
      { at, server: oneOf(apis, 3), step: acceptOrder(order) },
      { at, server: podsOf(database, servers)[0], step: storeOrder(order) },
      ...snapshots.map((server) => ({ at, server, step: saveSnapshot })),
      { at, server: worker, step: takeReceipt(order) },
      { at: at + packets * PACKET_MILLIS, server: worker, step: sendReceipt(order) },
    ].filter(({ server }) => server !== undefined);
  });
}

/** A report that was due a moment before the period arrives at its start. */
function reportsIn(
  [from, until]: readonly [Millis, Millis],
  { reports }: QuietOrders,
  servers: readonly Server[],
  epochMillis: number,
): readonly Work[] {
  if (reports === undefined) return [];
  const period = 1000 * reports.everySeconds;
  const [server] = podsOf(reports.recipient, servers);
  return slotsIn(epochMillis + from, epochMillis + until, period)
    .map((slot) => ({
      at: slot * period - epochMillis + REPORT_MILLIS,
      server,
      step: receiveReport(reports.path, slot),
    }))
    .filter(({ at }) => at < until);
}

/** The numbers of the periods that overlap a time. */
function slotsIn(from: Millis, until: Millis, period: Millis): readonly number[] {
  const first = Math.floor(from / period);
  return Array.from({ length: Math.ceil(until / period) - first }, (_, index) => first + index);
}

function podsOf(workload: string, servers: readonly Server[]): readonly Server[] {
  return servers.filter(({ pod }) => pod.replace(/-(?:\d+|[a-z\d]{6,10}-[a-z\d]{5})$/, "") === workload);
}

function serversIn({ simulation, topology }: World): readonly Server[] {
  return allNodes(topology).flatMap(({ name }) => {
    const runtime = runtimeOf(name);
    const state = get(simulation.residents, runtime)?.state as RuntimeState | undefined;
    if (state === undefined) return [];
    return values(state.containers)
      .filter((container) => serversOf(container).length > 0)
      .map((container) => ({ runtime, container, pod: sandboxOf(state, container)?.view.name ?? "" }));
  });
}
