// Where each order is at one moment of the run.
import { progress } from "../../kit/layout/motion.ts";
import type { Loads, OrderMark } from "./model.ts";

export interface ShownOrder {
  /** Its place among all orders. */
  readonly index: number;
  /** In a stream, its `workBefore` is that of this moment. */
  readonly order: OrderMark;
  /** How far it has come, from 0 to 1. */
  readonly way: number;
}

/** The share of its way after which an order has left its last leg, and drops into its cup. */
export const DROP = 0.8;
/** The share of the run for which an order travels. */
const TRAVEL = 0.35;
/** How long it travels to its cup in a stream, so the Pods are shown that much later than the client. */
export const TRAVEL_MILLIS = 720;

/** The orders that have been sent, and have not left the picture. */
export function ordersAt(loads: Loads, share: number): readonly ShownOrder[] {
  const { orders, stream } = loads;
  if (stream !== undefined) return streamAt(loads, share * stream.length);
  return orders
    .map((order, index) => {
      const start = ((1 - TRAVEL) * index) / orders.length;
      return { index, order, way: progress(share, start, start + TRAVEL) };
    })
    .filter(({ way }) => way > 0);
}

function streamAt({ orders, limit = Infinity }: Loads, now: number): readonly ShownOrder[] {
  const shown = orders.flatMap((order, index) => {
    const { at = 0, millis = 0 } = order.span ?? {};
    const isOpen = at < now && now < at + TRAVEL_MILLIS + millis;
    return isOpen ? [{ index, order, way: progress(now, at, at + TRAVEL_MILLIS / DROP) }] : [];
  });
  return shown.map((one, position) => {
    const { order } = one;
    if (order.pod === "") return one;
    const workBefore = shown.slice(0, position).filter((other) => other.order.pod === order.pod).length;
    return { ...one, order: { ...order, workBefore, isBad: workBefore >= limit } };
  });
}

/** Those that have reached a cup, or the place where they fail. */
export function arrivedOf(shown: readonly ShownOrder[]): readonly OrderMark[] {
  return shown.filter(({ way }) => way >= DROP).map(({ order }) => order);
}
