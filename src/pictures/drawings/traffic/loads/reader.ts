// Reads the loads drawing, which shows how a load balancer distributes requests among Pods. It sends the lab's
// requests, called orders, in a copy of the cluster, and records which Pod got each one. A Pod's "work" is its number
// of orders, or their seconds if the task limits those.
import { isMisrouted, type PictureOptions, runOrders, type SentOrder, workOf } from "@workbook/labs";
import type { Measure } from "../../../../runtime/protocol/lab-picture.ts";
import type { Reader, Run } from "../../contract.ts";
import { worldAfter } from "../../reading/commands.ts";
import { countWhere } from "../../reading/measures.ts";
import { untilChanged } from "../../reading/sampling.ts";
import type { Sight } from "../../reading/sight.ts";
import { withExperiment } from "../../reading/told.ts";
import { factsOf } from "../spread/spread.ts";
import { capacityFor } from "./capacity.ts";
import type { Loads, OrderMark } from "./model.ts";
import { readEntrances, readEntries } from "./read-entrances.ts";
import { podsOfApp, readPods } from "./read-pods.ts";
import { readRoute } from "./read-route.ts";
import { mostOpenOf, readStream } from "./read-stream.ts";

type Options = PictureOptions["loads"];

export const loadsReader: Reader<"loads", Loads> = {
  read: (run, options) => {
    // Sending the orders is slow, so its result is reused until the cluster changes.
    const loads = untilChanged(run, options, () => readLoads(run, options));
    const data = { ...loads, isSolved: run.isSolved };
    if (run.figure === undefined) return { data };
    const requests = loads.orders.map(({ connection, pod }) => ({ connection, server: pod }));
    return {
      data,
      facts: { ...factsOf(requests), mostOpen: mostOpenOf(loads.orders) },
      reveal: run.figure.spec.repeatsFrom ?? 1,
    };
  },
  showsTrouble,
  measures: (loads) => [measureOf(loads)],
};

function readLoads(run: Run, options: Options): Loads {
  // A check may experiment on the cluster before it judges, as with a rollout. The picture shows what it has judged.
  const judged = withExperiment(run).world;
  // The check's orders are kept with its world. Only a shell inside a container cannot send them.
  const world = judged.shell?.inside === undefined ? judged : worldAfter(judged);
  const { orders: sent, entrances, stream } = readTraffic({ ...run, world }, options);
  const pods = readPods({ start: run.start, world }, options, sent);
  const unit = unitOf(options);
  const limit = options.limit ?? options.limitSeconds;
  const capacity = capacityOf({ pods, unit, limit }, sent.length);
  return {
    ...readRoute(world, options),
    entrances,
    stream,
    isFigure: run.figure !== undefined,
    client: options.client,
    service: options.service ?? "",
    orders: stackOrders(sent, capacity, options),
    pods,
    unit,
    limit,
    wantsOverload: options.goal === "overload",
    // Only a picture that shows how the Service finds its Pods has parts to hide.
    hides: options.show === "endpoints" ? hiddenPartsOf(run.sight) : undefined,
  };
}

type Traffic = Pick<Loads, "entrances" | "stream"> & {
  readonly orders: readonly (SentOrder & Pick<OrderMark, "span" | "entry">)[];
};

function readTraffic(run: Run, options: Options): Traffic {
  if (options.show === "open") return { ...readStream(run), entrances: undefined };
  const { world } = run;
  const client = podsOfApp(world, options.client, options.appNamespace)[0]?.metadata.name ?? options.client;
  const { orders, later } = runOrders(world, { ...options, client });
  if (options.service !== undefined) return { orders, entrances: undefined, stream: undefined };
  const entrances = readEntrances(world, options);
  const entries = readEntries({ world, later, orders }, entrances, options);
  return { orders: orders.map((order, index) => ({ ...order, entry: entries[index] })), entrances, stream: undefined };
}

/** What the task judges: the URL paths that each Pod gets, its number of orders, or their seconds. */
function unitOf({ paths, limitSeconds }: Options): Loads["unit"] {
  if (paths !== undefined) return "paths";
  return limitSeconds === undefined ? "orders" : "seconds";
}

/** The work beyond which a Pod is drawn as overloaded. */
function capacityOf(loads: Pick<Loads, "pods" | "unit" | "limit">, orderCount: number): number {
  if (loads.limit !== undefined) return loads.limit;
  // Without a limit, a Pod counts as overloaded only while another one is idle. A default capacity then applies.
  return hasUnwantedIdlePod(loads) ? capacityFor(orderCount) : Infinity;
}

function hasUnwantedIdlePod({ pods, unit, limit }: Pick<Loads, "pods" | "unit" | "limit">): boolean {
  // A task with neither a limit nor paths asks only that every Pod gets orders.
  const wantsAllPodsBusy = limit === undefined && unit === "orders";
  return wantsAllPodsBusy && pods.some(({ work }) => work === 0);
}

/** Stacks each order on the earlier ones of its Pod. It is bad if it exceeds `capacity`, or is at the wrong Pod. */
function stackOrders(sent: readonly SentOrder[], capacity: number, options: Options): readonly OrderMark[] {
  return sent.map((order, index) => {
    const workBefore = workOf(sent.slice(0, index), order.pod);
    return { ...order, workBefore, isBad: workBefore + order.work > capacity || isMisrouted(order, options) };
  });
}

/** A lab can cover each of these parts with a "?" until the learner has looked it up. */
function hiddenPartsOf({ coverOf }: Sight): Loads["hides"] {
  return {
    endpoints: coverOf("endpoints") !== undefined,
    selector: coverOf("selector") !== undefined,
    labels: coverOf("labels") !== undefined,
  };
}

function showsTrouble(loads: Loads): boolean {
  const { orders, wantsOverload } = loads;
  if (orders.length === 0 || !orders.every(isServed)) return true;
  const isBadlyDistributed = hasUnwantedIdlePod(loads) || orders.some(({ isBad }) => isBad);
  // If the task is to cause an overload, an even distribution is the failure.
  return wantsOverload ? !isBadlyDistributed : isBadlyDistributed;
}

/**
 * The count that the page compares before and after the learner's fix: the Pods that get orders, or the orders that are
 * served well. "busy", "requests" and "fitting" choose the sentence around the count.
 */
function measureOf({ pods, orders, unit, limit, wantsOverload }: Loads): Measure {
  const isServedWell = (order: OrderMark): boolean => isServed(order) && !order.isBad;
  const busyPods = countWhere("busy", pods, ({ work }) => work > 0);
  if (wantsOverload) return busyPods;
  if (unit === "paths") return countWhere("requests", orders, isServedWell);
  return limit === undefined ? busyPods : countWhere("fitting", orders, isServedWell);
}

function isServed({ pod }: SentOrder): boolean {
  return pod !== "";
}
