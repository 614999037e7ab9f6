// Healthy means that every order of the tea shop is accepted, and that its receipt is sent once, within the shape's limit.
// A backlog outlives its cause, and grows for as long as the learner looks. So the grade stops the customers, lets the
// workers empty the queue however long that takes, and only then places orders of its own at the usual rate.
import { advance, leakingPods, type Millis, redisServersOf, type ShopOrder, type World } from "@workbook/engine";
import { valuesAt } from "../../../checks/goals.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import type { Application } from "../application.ts";
import { podsOf, replacePods, waitForWorkloads, withWorkloads, workloadIn } from "../workloads.ts";
import { type Gauge, type GaugeReading, sampleGauge } from "../gauge.ts";
import type { Examination, Measure, Subject } from "./measure.ts";
import { excusedIn, findLoss } from "./receipt-harm.ts";
import {
  type Batch,
  customersOrders,
  findFailedOrder,
  limitOf,
  ordersNamed,
  placeOrders,
  RELOAD_MILLIS,
  withoutCustomers,
} from "./shop-orders.ts";

export const receipts: Measure = { examine, gaugeOf, excusedIn };

/** Enough for the receipts to become late if a single worker has to send them all. */
const TRIAL: Batch = { name: "check", orders: 10 };
const TRIAL_AFTER_RESTART: Batch = { name: "restarted", orders: 2 };
/** These orders keep every worker busy during the restart, and leave some receipts in the queue. */
const RUSH = { name: "rush", everySeconds: 0.25, queued: 2, ordersMax: 40 };

/** Longer than an idle worker takes to notice a receipt. */
const WAIT_MILLIS_MAX = 2500;

/** Longer than a receipt takes. */
const DRAIN_STEP_MILLIS = 20_000;
const DRAIN_MILLIS_MAX = 4 * 3_600_000;

function examine(subject: Subject, repaired: World): Examination {
  const { application } = subject;
  const drained = drain(waitForWorkloads(withoutCustomers(repaired, application), application), application);
  const [everySeconds] = subject.causes.flatMap(({ orderEverySeconds }) => orderEverySeconds ?? []);
  const trial = everySeconds === undefined ? TRIAL : { ...TRIAL, everySeconds };
  const first = tryOrders(drained, application, trial);
  const { world, problem } =
    first.problem === undefined ? first : tryOrders(advance(drained, { for: RELOAD_MILLIS }), application, trial);
  // An autoscaler may just have added a worker.
  const settled = problem === undefined ? waitForWorkloads(world, application) : world;
  return {
    world,
    problem: withWorkloads(problem ?? findLeak(settled, application), settled, application),
    findProblemAfterRestart: (commands) => findProblemAfterRestart(world, application, commands),
    findLoss: () => findLoss({ askedAt: repaired.simulation.now, ...subject }, world, problem === undefined),
  };
}

function isWaiting({ result, sentAt, loss }: ShopOrder): boolean {
  return result === "accepted" && sentAt.length === 0 && loss === undefined;
}

function sendsOf(orders: readonly ShopOrder[]): number {
  return orders.reduce((sum, { sentAt }) => sum + sentAt.length, 0);
}

/** Goes on until the workers have nothing to do, or have sent nothing for a while although receipts are waiting. */
function drain(start: World, application: Application): World {
  const ordersIn = (world: World): readonly ShopOrder[] => [
    ...customersOrders(world, application),
    ...ordersNamed(world, application, RUSH.name),
  ];
  // The queue may also have receipts for orders that no customer has placed.
  const progressIn = (world: World): string =>
    [
      sendsOf(ordersIn(world)),
      ...redisServersOf(world, application.namespaces[0] ?? "").map(({ data }) => data.get("receipts")),
    ].join();
  let world = start;
  let idleMillis = 0;
  while (world.simulation.now < start.simulation.now + DRAIN_MILLIS_MAX) {
    const before = progressIn(world);
    world = advance(world, { for: DRAIN_STEP_MILLIS });
    idleMillis = progressIn(world) === before ? idleMillis + DRAIN_STEP_MILLIS : 0;
    if (idleMillis >= (ordersIn(world).some(isWaiting) ? RELOAD_MILLIS : DRAIN_STEP_MILLIS)) break;
  }
  return world;
}

/** Ends at the first order that goes wrong, or once all have their receipts. */
function tryOrders(start: World, application: Application, batch: Batch): Pick<Examination, "world" | "problem"> {
  const findProblem = (orders: readonly ShopOrder[], { simulation: { now } }: World): Fact | undefined => {
    const limit = limitOf(application);
    const late = orders.find(({ placedAt, sentAt: [first = now] }) => first - placedAt > limit);
    const lateness = late && phrase(sendsOf(orders) === 0 ? "no-receipts" : "receipt-late", { seconds: limit / 1000 });
    return (
      findFailedOrder(orders) ??
      findHarm(orders) ??
      lateness ??
      (batch.everySeconds === undefined ? undefined : findGrowingWait(orders))
    );
  };
  const world = placeOrders(
    start,
    application,
    batch,
    (orders, now) =>
      findProblem(orders, now) !== undefined || (orders.length === batch.orders && !orders.some(isWaiting)),
  );
  return { world, problem: findProblem(ordersNamed(world, application, batch.name), world) };
}

/** At a higher rate, the trial ends before a receipt is late. Workers that keep up never make one wait. */
function findGrowingWait(orders: readonly ShopOrder[]): Fact | undefined {
  const [first = 0, ...later] = orders.flatMap(({ placedAt, sentAt }) => sentAt.slice(0, 1).map((at) => at - placedAt));
  return later.some((millis) => millis > first + WAIT_MILLIS_MAX) ? phrase("queue-grows") : undefined;
}

function findHarm(orders: readonly ShopOrder[]): Fact | undefined {
  const { loss } = orders.find((order) => order.loss !== undefined) ?? {};
  if (loss !== undefined) return phrase(`receipt-${loss.kind}`);
  return orders.some(({ sentAt }) => sentAt.length > 1) ? phrase("receipt-repeated") : undefined;
}

function findProblemAfterRestart(
  start: World,
  application: Application,
  commands: readonly string[],
): Fact | undefined {
  const workers = application.workloads
    .filter(({ name }) => name === application.variables["worker"])
    .map((workload) => Number(valuesAt(workloadIn(start, workload), "spec.replicas")[0]));
  const orders = Math.min(RUSH.ordersMax, Math.max(...workers) + RUSH.queued);
  const busy = placeOrders(start, application, { name: RUSH.name, everySeconds: RUSH.everySeconds, orders });
  const replaced = replacePods(busy, application, commands);
  if (replaced.problem !== undefined) return replaced.problem;
  const { world, problem } = tryOrders(drain(replaced.world, application), application, TRIAL_AFTER_RESTART);
  const hasRepeated = sendsOf(customersOrders(world, application)) > sendsOf(customersOrders(start, application));
  const harm = hasRepeated ? phrase("receipt-repeated") : findHarm(ordersNamed(world, application, RUSH.name));
  const found = harm ?? problem;
  return found && phrase("after-restart", { problem: found });
}

/** The next OOM kill may hit an idle worker, and a higher limit puts it beyond the end of any trial. */
function findLeak(world: World, application: Application): Fact | undefined {
  const leaking = leakingPods(world);
  const pod = podsOf(world, application).find(({ metadata }) => leaking.includes(metadata.uid ?? ""));
  return pod && phrase("memory-grows", { name: pod.metadata.labels?.["app"] ?? "" });
}

/** The value is the age of the oldest receipt that is still to be sent. */
function gaugeOf(application: Application, world: World, origin: Millis): Gauge {
  const orders = customersOrders(world, application);
  const read = (at: Millis): Pick<GaugeReading, "value" | "counts"> => {
    const placed = orders.filter(({ answeredAt }) => answeredAt <= at);
    const accepted = placed.filter(({ result }) => result === "accepted");
    const isLost = ({ losses }: ShopOrder): boolean => losses.some((loss) => loss.at <= at && at < loss.until);
    const waiting = accepted.filter((order) => (order.sentAt[0] ?? Infinity) > at && !isLost(order));
    const counts = {
      waiting: waiting.length,
      failed: placed.length - accepted.length,
      lost: accepted.filter(isLost).length,
      repeated: accepted.filter(({ sentAt }) => (sentAt[1] ?? Infinity) <= at).length,
    };
    return { value: at - (waiting[0]?.placedAt ?? at), counts };
  };
  const to = world.simulation.now;
  const from = orders[0]?.placedAt ?? to;
  return sampleGauge({ measure: "receipts", limit: limitOf(application), from, to, origin, read });
}
