// Lets days pass in a quiet cluster without simulating each heartbeat. Every timer that comes due in the gap goes off
// once, at its end, so Leases and tokens are renewed and periodic work is done. Whatever counts its repetitions, such as
// a crash loop or a CronJob, would count too few, so the caller must have none.
import { storageKey } from "../../control-plane/apiserver/served.ts";
import { advanceUntil, post, spawn } from "../../foundations/kernel/advance.ts";
import { add, type Agenda, type Envelope, envelopesOf } from "../../foundations/kernel/agenda.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { get, remove } from "../../foundations/kernel/sorted-map.ts";
import type { World as Simulation } from "../../foundations/kernel/world.ts";
import { LAPTOP, PROMETHEUS } from "../addresses.ts";
import { etcdServers } from "../boot/etcd-topology.ts";
import { programs } from "../commands/programs.ts";
import { expiredEvents } from "../housekeeping.ts";
import { withQuietOrders } from "../tea-shop/quiet-orders.ts";
import type { World } from "../world.ts";
import { customersSpec } from "./customers.ts";
import type { Fault } from "./fault.ts";
import { FILLED_MILLIS, withQuietLogs } from "./quiet-logs.ts";

/** The time that each stage of catching up gets: first the kubelets, then all other processes. */
const STAGE_MILLIS: Millis = 1000;

/** Work in progress, such as a request, has its next step within this time. */
const QUIET_MILLIS: Millis = 250;
const WAIT_MILLIS_MAX: Millis = 5000;

/** A shorter time is simulated step by step. */
const SKIP_MILLIS_MIN: Millis = 10_000;

/** Source: etcd --max-txn-ops. */
const OPERATIONS_MAX = 128;

/** The topology's customers send nothing in the gap, and their statistics begin again after it. Prometheus fills it in. */
export function skipTime(
  world: World,
  { millis, hasLogs, orders }: Extract<Fault, { readonly kind: "skip-time" }>,
): Simulation {
  const end = world.simulation.now + millis;
  if (millis < SKIP_MILLIS_MIN) return advanceUntil(world.simulation, end, programs);
  const { customers } = world.topology;
  const client = customers && customersSpec(customers, { isEarly: true });
  const now = end - 2 * STAGE_MILLIS;
  const settled = untilQuiet(world.simulation);
  const quiet = hasLogs === true ? withQuietLogs({ ...world, simulation: settled }, now) : settled;
  const agenda = envelopesOf(quiet.agenda)
    .filter(({ to }) => to !== client?.address)
    .reduce<Agenda>((later, envelope) => add(later, { ...envelope, at: timeAfterGap(envelope, quiet.now, now) }), null);
  // Only the clock moves, so that Prometheus records the gap.
  const idle = { ...quiet, agenda: null };
  const filled = [Math.max(quiet.now, now - FILLED_MILLIS), now] as const;
  const ordered = orders === undefined ? idle : withQuietOrders({ ...world, simulation: idle }, orders, filled);
  const waited = advanceUntil(ordered, now, programs);
  const residents = client === undefined ? waited.residents : remove(waited.residents, client.address);
  const jumped = { ...quiet, now, agenda, residents, momentBegan: quiet.steps };
  const message = { kind: "quiet-traffic", from: quiet.now, until: now, ratePerSecond: customers?.ratePerSecond };
  const isWatched = customers !== undefined && get(residents, PROMETHEUS) !== undefined;
  const told = isWatched ? post(jumped, { from: `${LAPTOP}/fault`, to: PROMETHEUS, message }) : jumped;
  const caughtUp = advanceUntil(withoutExpiredEvents({ ...world, simulation: told }), end, programs);
  return client === undefined ? caughtUp : spawn(caughtUp, client, programs);
}

function untilQuiet(start: Simulation): Simulation {
  const limit = start.now + WAIT_MILLIS_MAX;
  let simulation = start;
  for (;;) {
    const next = simulation.agenda?.envelope.at ?? Infinity;
    if (next > Math.min(limit, simulation.now + QUIET_MILLIS)) return simulation;
    simulation = advanceUntil(simulation, next, programs);
  }
}

function timeAfterGap({ at, to }: Envelope, from: Millis, until: Millis): Millis {
  // An installer stands for a `kubectl apply` that ran once, so the gap does not bring its next run closer.
  if (to.endsWith("-install")) return at + until - from;
  // The kubelets renew their Leases before the node lifecycle controller reads them.
  return Math.max(at, to.endsWith("/kubelet") ? until : until + STAGE_MILLIS);
}

/** A real Event has a lease in etcd, so it disappears without a request to the API server. */
function withoutExpiredEvents(world: World): Simulation {
  const deletions = expiredEvents(world).map(({ metadata: { namespace, name } }) => ({
    kind: "delete",
    key: storageKey("events", `${namespace}/${name}`),
  }));
  let { simulation } = world;
  const to = etcdServers(world.topology.etcd).find(
    (address) => get(simulation.residents, address)?.condition === "running",
  );
  if (to === undefined) return simulation;
  for (let first = 0; first < deletions.length; first += OPERATIONS_MAX) {
    const success = deletions.slice(first, first + OPERATIONS_MAX);
    const message = { kind: "txn", id: first, compare: [], success, failure: [] };
    simulation = post(simulation, { from: `${LAPTOP}/event-expiry`, to, message });
  }
  return simulation;
}
