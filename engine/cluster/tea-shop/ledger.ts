// The ledger is the grader's own record of the tea shop: what became of each customer's order, and when reports were
// made. It lives outside the cluster, so it survives whatever happens there. health.ts derives the measures from it.
// It also wakes idle workers, which spares them from polling.
import type { Address, Effect, Millis, Moment, Outcome, Process } from "../../foundations/kernel/process.ts";
import { forEach, get, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import type { ShopEvent } from "../../node/applications/tea-shop/events.ts";

export type CustomerEvent =
  | { readonly kind: "placed"; readonly reference: string; readonly namespace: string }
  | { readonly kind: "answered"; readonly reference: string; readonly result: string };

export interface Order {
  readonly namespace: string;
  readonly placedAt: Millis;
  /** The result is `accepted`, `timeout`, `refused` or an HTTP status. */
  readonly answer?: {
    readonly at: Millis;
    readonly result: string;
  };
  /** The times at which it was first seen to be missing from the database, to be back, to be missing again, and so on. */
  readonly missing: readonly Millis[];
  /** The same for the replicas, from which only the order store reads. */
  readonly unread?: readonly Millis[];
  /** Each change of its receipt. `gone`: it has left the queue, and no worker is known to have taken it. */
  readonly receipt: readonly ReceiptChange[];
}

export interface ReceiptChange {
  readonly kind: "queued" | "gone" | "taken" | "sent";
  readonly at: Millis;
  /** When the worker that has taken it should be done. */
  readonly dueAt?: Millis;
}

export interface Ledger {
  /** By reference. An order that no customer has placed, such as one from curl, is not recorded. */
  readonly orders: SortedMap<string, Order>;
  readonly reports: readonly (Extract<ShopEvent, { readonly kind: "reported" }> & { readonly at: Millis })[];
  readonly idle: readonly {
    readonly runtime: Address;
    readonly key: string;
  }[];
  readonly pushedAt: Millis;
  /** The pushes since all workers were last woken, less the jobs that were taken. */
  readonly untaken: number;
}

type Message = CustomerEvent | ShopEvent | { readonly kind: "wake" | "refused" };

/** The time between two polls of a real worker. */
const POLL_MILLIS: Millis = 500;

export const shopLedger: Process<Ledger, Message> = {
  name: "shop-ledger",
  start: () => ({ state: { orders: null, reports: [], idle: [], pushedAt: -1, untaken: 0 }, effects: [] }),
  step: (state, message, moment) => dispatch(record(state, message, moment.now), message, moment),
};

function record(ledger: Ledger, message: Message, at: Millis): Ledger {
  if (message.kind === "reported") return { ...ledger, reports: [...ledger.reports, { ...message, at }] };
  if (!("reference" in message)) return ledger;
  const withOrder = (order: Order): Ledger => ({ ...ledger, orders: set(ledger.orders, message.reference, order) });
  if (message.kind === "placed")
    return withOrder({ namespace: message.namespace, placedAt: at, missing: [], receipt: [] });
  const order = get(ledger.orders, message.reference);
  if (order === undefined) return ledger;
  switch (message.kind) {
    case "answered":
      return withOrder({ ...order, answer: { at, result: message.result } });
    case "taken":
      return withOrder(withReceipt(order, { kind: "taken", at, dueAt: at + message.takesMillis }));
    case "sent":
      return withOrder(withReceipt(order, { kind: "sent", at }));
    case "stored":
    case "read":
    case "queued": {
      const present = new Set(message.all);
      const compare = COMPARISONS[message.kind];
      let { orders } = ledger;
      forEach(ledger.orders, (other, reference) => {
        const sighting = { isThere: present.has(reference), since: order.placedAt, at };
        const changed = other.namespace === order.namespace ? compare(other, sighting) : other;
        if (changed !== other) orders = set(orders, reference, changed);
      });
      return { ...ledger, orders };
    }
  }
}

/** Whether an order was in a list that was made between two times. What changed since the first is left alone. */
interface Sighting {
  readonly isThere: boolean;
  readonly since: Millis;
  readonly at: Millis;
}

const COMPARISONS = { stored: compareWithDatabase, read: compareWithReplica, queued: compareWithQueue };

/** Unlike the others, it includes the order that has just been stored. */
function compareWithReplica(order: Order, { isThere, since, at }: Sighting): Order {
  const { unread = [], answer, placedAt } = order;
  const isStored = placedAt === since || (answer?.result === "accepted" && answer.at < since);
  return !isStored || isThere === (unread.length % 2 === 0) ? order : { ...order, unread: [...unread, at] };
}

function compareWithDatabase(order: Order, { isThere, since, at }: Sighting): Order {
  const wasThere = order.missing.length % 2 === 0;
  if (order.answer?.result !== "accepted" || order.answer.at >= since || isThere === wasThere) return order;
  return { ...order, missing: [...order.missing, at] };
}

function compareWithQueue(order: Order, { isThere, since, at }: Sighting): Order {
  const last = order.receipt.at(-1);
  if ((last?.at ?? -1) >= since || isThere === (last?.kind === "queued")) return order;
  return withReceipt(order, { kind: isThere ? "queued" : "gone", at });
}

function withReceipt(order: Order, change: ReceiptChange): Order {
  return { ...order, receipt: [...order.receipt, change] };
}

/** A new job wakes one worker. The others follow only if that one has not taken it, as when it belongs to another shop. */
function dispatch(ledger: Ledger, message: Message, { now, from }: Moment): Outcome<Ledger> {
  const { idle, untaken, pushedAt } = ledger;
  switch (message.kind) {
    case "idle": {
      const worker = { runtime: from, key: message.key };
      if (message.since <= pushedAt) return { state: ledger, effects: [wake(worker)] };
      return { state: { ...ledger, idle: [...idle, worker] }, effects: [] };
    }
    case "pushed": {
      const others: Effect[] = untaken === 0 ? [{ kind: "wake", key: "others", at: now + POLL_MILLIS }] : [];
      const state = { ...ledger, idle: idle.slice(1), pushedAt: now, untaken: untaken + message.jobs };
      return { state, effects: [...idle.slice(0, 1).map(wake), ...others] };
    }
    case "taken":
      return { state: { ...ledger, untaken: Math.max(0, untaken - 1) }, effects: [] };
    case "wake":
    case "not-queued":
      if (message.kind === "wake" && untaken === 0) return { state: ledger, effects: [] };
      return { state: { ...ledger, idle: [], untaken: 0 }, effects: idle.map(wake) };
    default:
      return { state: ledger, effects: [] };
  }
}

function wake({ runtime, key }: Ledger["idle"][number]): Effect {
  return { kind: "send", to: runtime, message: { kind: "wake", key } };
}
