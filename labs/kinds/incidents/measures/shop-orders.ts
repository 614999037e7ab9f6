// The orders with which a grade tries the tea shop. They are placed in a fork, like those of the shape's customers.
import {
  advance,
  inject,
  type Millis,
  type ShopCustomers,
  type ShopOrder,
  shopOrdersOf,
  type World,
} from "@workbook/engine";
import { type Fact, phrase } from "../../../model/phrase.ts";
import type { Application } from "../application.ts";

const POLL_MILLIS = 2000;
const REFERENCES_SHOWN = 12;

export function limitOf({ shape }: Application): Millis {
  return 1000 * (shape.limitSeconds ?? 0);
}

export function ordersNamed(
  world: World,
  { namespaces: [namespace = ""] }: Application,
  name: string,
): readonly ShopOrder[] {
  return shopOrdersOf(world, namespace).filter(({ reference }) => reference.startsWith(`${name}-`));
}

export function customersOrders(world: World, application: Application): readonly ShopOrder[] {
  return ordersNamed(world, application, application.shape.orders?.name ?? "");
}

/** Consecutive orders become a range. A learner may redo all that it lists, so a range has no gaps. */
export function listReferences(references: readonly string[]): string {
  const numberOf = (reference: string): number => Number(/\d*$/.exec(reference)?.[0]);
  const runs = Map.groupBy(
    references.toSorted((one, other) => numberOf(one) - numberOf(other)),
    (reference, index) => `${reference.replace(/\d*$/, "")} ${numberOf(reference) - index}`,
  );
  const parts = [...runs.values()].flatMap((run) => (run.length > 2 ? [`${run[0]} … ${run.at(-1)}`] : run));
  return [...parts.slice(0, REFERENCES_SHOWN), ...(parts.length > REFERENCES_SHOWN ? ["…"] : [])].join(", ");
}

/** Customers who place a fixed number of orders. */
export interface Batch extends Pick<ShopCustomers, "name" | "everySeconds"> {
  readonly orders: number;
}

/** Starts the customers, and goes on until `isDone`. By default, that is once every order has its response. */
export function placeOrders(
  start: World,
  application: Application,
  batch: Batch,
  isDone: (orders: readonly ShopOrder[], world: World) => boolean = ({ length }) => length === batch.orders,
): World {
  let world = inject(start, { kind: "shop-customers", customers: { ...application.shape.orders, ...batch } });
  while (!isDone(ordersNamed(world, application, batch.name), world)) world = advance(world, { for: POLL_MILLIS });
  return world;
}

/** Source of the address: engine/cluster/tea-shop/start-customers.ts. */
export function withoutCustomers(world: World, { shape }: Application): World {
  return inject(world, { kind: "kill", process: `internet/shop-customers-${shape.orders?.name}` });
}

export function findFailedOrder(orders: readonly ShopOrder[]): Fact | undefined {
  const { result } = orders.find((order) => order.result !== "accepted") ?? {};
  if (result === undefined) return undefined;
  return /^\d/.test(result) ? phrase("request-status", { status: result }) : phrase(`request-${result}`);
}

/** Enough for a ConfigMap to reach its volumes and be reloaded. */
export const RELOAD_MILLIS: Millis = 120_000;
