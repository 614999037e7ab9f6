// Where each order is at one moment of the run.
import { during, progress } from "../../kit/layout/motion.ts";
import type { Loads, OrderMark } from "./model.ts";

export interface ShownOrder {
  /** Its place among all orders. */
  readonly index: number;
  /** In a stream, its `workBefore` is that of this moment, and has a fraction while it sinks. */
  readonly order: OrderMark;
  /** How far it has come, from 0 to 1. */
  readonly way: number;
  /** In a stream, it shrinks from 1 to 0 once it has its response. */
  readonly size: number;
}

/** The share of the run for which an order travels. */
const TRAVEL = 0.35;
/** How long it travels in a stream, so the Pods are shown that much later than the client. */
export const TRAVEL_MILLIS = 900;
const LEAVE_MILLIS = 160;

/** The orders that have been sent, and have not left the picture. */
export function ordersAt(loads: Loads, share: number): readonly ShownOrder[] {
  const { orders, stream } = loads;
  if (stream !== undefined) return streamAt(loads, share * stream.length);
  return orders
    .map((order, index) => {
      const start = ((1 - TRAVEL) * index) / orders.length;
      return { index, order, way: progress(share, start, start + TRAVEL), size: 1 };
    })
    .filter(({ way }) => way > 0);
}

function streamAt({ orders, limit = Infinity }: Loads, now: number): readonly ShownOrder[] {
  const shown = orders
    .map((order, index) => {
      const { at = 0, millis = 0 } = order.span ?? {};
      const end = at + TRAVEL_MILLIS + millis;
      return {
        index,
        order,
        way: progress(now, at, at + TRAVEL_MILLIS),
        size: 1 - during(now, end, end + LEAVE_MILLIS),
      };
    })
    .filter(({ way, size }) => way > 0 && size > 0);
  return shown.map((one, position) => {
    const { order } = one;
    if (order.pod === "") return one;
    const below = shown.slice(0, position).filter((other) => other.order.pod === order.pod);
    const workBefore = below.reduce((sum, { size }) => sum + size, 0);
    const isBad = below.filter(({ size }) => size === 1).length >= limit;
    return { ...one, order: { ...order, workBefore, isBad } };
  });
}

/** Those that lie in a cup, or where they have failed. */
export function arrivedOf(shown: readonly ShownOrder[]): readonly OrderMark[] {
  return shown.filter(({ way, size }) => way === 1 && size === 1).map(({ order }) => order);
}
