// Healthy means that every order is accepted and can be read back, and that there is one leader, which every replica
// follows. A few orders could miss a faulty server behind a Service, so the grade also looks at each server.
import {
  advance,
  exec,
  type Millis,
  objectsIn,
  type RedisServer,
  redisServersOf,
  type ShopOrder,
  type World,
} from "@workbook/engine";
import { valuesAt } from "../../../checks/goals.ts";
import { type Gauge, type GaugeReading, sampleGauge } from "../gauge.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import type { Application } from "../application.ts";
import { podsOf, replacePods, waitForWorkloads, withWorkloads } from "../workloads.ts";
import type { Examination, Measure, Subject } from "./measure.ts";
import {
  type Batch,
  customersOrders,
  findFailedOrder,
  limitOf,
  listReferences,
  ordersNamed,
  placeOrders,
  RELOAD_MILLIS,
  withoutCustomers,
} from "./shop-orders.ts";

export const writes: Measure = { examine, gaugeOf };

const ORDER_PREFIX = "order:";

const TRIAL: Batch = { name: "check", orders: 8, everySeconds: 1 };
const TRIAL_AFTER_RESTART: Batch = { name: "restarted", orders: 3, everySeconds: 1 };

/** Longer than a replica waits before it connects again. Source: engine/node/applications/databases/replication.ts. */
const RECONNECT_MILLIS = 12_000;

/** Long enough for a Job's Pod to start and get to work. */
const JOB_MILLIS = 20_000;

function examine(subject: Subject, repaired: World): Examination {
  const { application } = subject;
  const settled = waitForWorkloads(withoutCustomers(repaired, application), application);
  const first = tryOrders(settled, application, TRIAL);
  const { world, problem } =
    first.problem === undefined ? first : tryOrders(advance(settled, { for: RELOAD_MILLIS }), application, TRIAL);
  return {
    world,
    problem: withWorkloads(problem ?? findLapse(world, application), world, application),
    findProblemAfterRestart: (commands) => findProblemAfterRestart(world, application, commands),
    // While there is no single leader, the orders may still be on another server or on a volume.
    findLoss: () => (problem === undefined ? findLoss(subject, world) : undefined),
  };
}

function tryOrders(start: World, application: Application, batch: Batch): Pick<Examination, "world" | "problem"> {
  const findProblem = (orders: readonly ShopOrder[]): Fact | undefined =>
    findFailedOrder(orders) ??
    (orders.some(({ unreadAt }) => unreadAt.length > 0) ? phrase("order-unreadable") : undefined);
  const world = placeOrders(
    advance(start, { for: RECONNECT_MILLIS }),
    application,
    batch,
    (orders) => orders.length === batch.orders || findProblem(orders) !== undefined,
  );
  const orders = ordersNamed(world, application, batch.name);
  const problem = findProblem(orders);
  if (problem !== undefined) return { world, problem };
  const replicated = advance(world, { for: RECONNECT_MILLIS });
  const servers = serversOf(replicated, application);
  const lacking = servers.find((server) => {
    const stored = ordersOn([server]);
    return orders.some(({ reference }) => !stored.has(reference));
  });
  const gap = lacking && phrase("order-not-replicated", { name: lacking.pod });
  return {
    world: replicated,
    problem: findWrongRole(servers) ?? findReplicaAmongWriters(servers, replicated, application) ?? gap,
  };
}

/** A fault that comes with a scheduled job may be over, so each CronJob that is not suspended runs once in a fork. */
function findLapse(start: World, application: Application): Fact | undefined {
  const [namespace = ""] = application.namespaces;
  const runs = objectsIn(start, { plural: "cronjobs", namespace })
    .filter((cronJob) => valuesAt(cronJob, "spec.suspend")[0] !== true)
    .map(({ metadata: { name } }, index) => `kubectl -n ${namespace} create job trial-${index} --from=cronjob/${name}`);
  if (runs.length === 0) return undefined;
  const world = advance(exec(start, runs.join("\n")).world, { for: JOB_MILLIS });
  return findWrongRole(serversOf(world, application)) && phrase("lapse");
}

function endpointsOf(
  world: World,
  { namespaces: [namespace = ""] }: Application,
  services: readonly unknown[],
): readonly unknown[] {
  const slices = objectsIn(world, { plural: "endpointslices", namespace }).filter(({ metadata }) =>
    services.includes(metadata.labels?.["kubernetes.io/service-name"]),
  );
  return valuesAt(slices, "*.endpoints.*.targetRef.name");
}

/** The Redis servers of the workloads, and any other that is an endpoint of their Services. */
function serversOf(world: World, application: Application): readonly RedisServer[] {
  const services = application.workloads.map(({ name }) => name);
  const names = new Set([
    ...podsOf(world, application).map(({ metadata }) => metadata.name),
    ...endpointsOf(world, application, services),
  ]);
  return redisServersOf(world, application.namespaces[0] ?? "").filter(({ pod }) => names.has(pod));
}

function findReplicaAmongWriters(
  servers: readonly RedisServer[],
  world: World,
  application: Application,
): Fact | undefined {
  const writers = endpointsOf(world, application, [application.variables["db"]]);
  const replica = servers.find(({ isLeader, pod }) => !isLeader && writers.includes(pod));
  return replica && phrase("replica-gets-writes", { name: replica.pod });
}

function findWrongRole(servers: readonly RedisServer[]): Fact | undefined {
  const leaders = servers.filter(({ isLeader }) => isLeader).map(({ pod }) => pod);
  if (leaders.length === 0) return phrase("no-leader");
  if (leaders.length > 1) return phrase("leaders", { count: leaders.length, names: leaders.toSorted().join(", ") });
  // A replica may follow another replica.
  const reachesLeader = (server: RedisServer | undefined, hops: number): boolean =>
    server !== undefined &&
    (server.isLeader ||
      (hops > 0 &&
        reachesLeader(
          servers.find(({ ip }) => ip === server.follows),
          hops - 1,
        )));
  const detached = servers.find((server) => !reachesLeader(server, servers.length));
  return detached && phrase("not-following", { name: detached.pod });
}

function leadersOf(world: World, application: Application): readonly RedisServer[] {
  return serversOf(world, application).filter(({ isLeader }) => isLeader);
}

/** The values of orders, by their references. */
type Orders = ReadonlyMap<string, string>;

/** Source of the format: engine/node/applications/tea-shop/order-store.ts. */
function ordersOn(servers: readonly RedisServer[]): Orders {
  const entries = servers.flatMap(({ data }) => [...data].filter(([key]) => key.startsWith(ORDER_PREFIX)));
  return new Map(entries.map(([key, value]) => [key.slice(ORDER_PREFIX.length), value]));
}

/** An order that was written again by hand must have its original value. */
function findMissing(orders: Orders, world: World, application: Application): Fact | undefined {
  const kept = ordersOn(leadersOf(world, application));
  const altered = [...orders].flatMap(([reference, value]) => (kept.get(reference) === value ? [] : [reference]));
  const missing = altered.filter((reference) => !kept.has(reference));
  const harmed = missing.length > 0 ? missing : altered;
  const facts = { count: harmed.length, references: listReferences(harmed) };
  return harmed.length === 0 ? undefined : phrase(missing.length > 0 ? "orders-lost" : "orders-altered", facts);
}

function findProblemAfterRestart(
  start: World,
  application: Application,
  commands: readonly string[],
): Fact | undefined {
  const replaced = replacePods(start, application, commands);
  if (replaced.problem !== undefined) return replaced.problem;
  const { world, problem } = tryOrders(replaced.world, application, TRIAL_AFTER_RESTART);
  const found = problem ?? findMissing(ordersOn(leadersOf(start, application)), world, application);
  return found && phrase("after-restart", { problem: found });
}

/** An order that no server had when the ticket arrived does not count. */
function findLoss({ application, start }: Subject, world: World): Fact | undefined {
  const { quantity = 1 } = application.shape.orders ?? {};
  const later = customersOrders(world, application)
    .filter(({ result, answeredAt }) => result === "accepted" && answeredAt >= start.simulation.now)
    .map(({ reference, tea }) => [reference, `${tea},${quantity}`] as const);
  return findMissing(new Map([...ordersOn(serversOf(start, application)), ...later]), world, application);
}

/** The value is the age of the oldest order that the API's latest read lacked, and that a server still has. */
function gaugeOf(application: Application, world: World, origin: Millis): Gauge {
  const existing = ordersOn(redisServersOf(world, application.namespaces[0] ?? ""));
  const orders = customersOrders(world, application);
  const isLost = ({ isMissing, reference, missingAt }: ShopOrder, at: Millis): boolean =>
    isMissing && !existing.has(reference) && (missingAt.at(-1) ?? at) <= at;
  const read = (at: Millis): Pick<GaugeReading, "value" | "counts"> => {
    const placed = orders.filter(({ answeredAt }) => answeredAt <= at);
    const accepted = placed.filter(({ result }) => result === "accepted");
    const kept = accepted.filter((order) => !isLost(order, at));
    const unreadable = kept.filter(({ unreadAt }) => unreadAt.findLastIndex((time) => time <= at) % 2 === 0);
    const counts = {
      unreadable: unreadable.length,
      failed: placed.length - accepted.length,
      lost: accepted.length - kept.length,
    };
    return { value: at - (unreadable[0]?.placedAt ?? at), counts };
  };
  const to = world.simulation.now;
  const from = orders[0]?.placedAt ?? to;
  return sampleGauge({ measure: "writes", limit: limitOf(application), from, to, origin, read });
}
