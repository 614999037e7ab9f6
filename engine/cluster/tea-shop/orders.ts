// What has become of each of the customers' orders, and each report, for callers that need more than the sums of health.ts.
import type { Millis } from "../../foundations/kernel/process.ts";
import { forEach, get } from "../../foundations/kernel/sorted-map.ts";
import { LEDGER } from "../../node/applications/tea-shop/events.ts";
import type { World } from "../world.ts";
import { teaOf } from "./customers.ts";
import { deadlineAfter } from "./health.ts";
import type { Ledger, Order, ReceiptChange } from "./ledger.ts";

export interface ShopOrder {
  readonly reference: string;
  readonly tea: string;
  readonly placedAt: Millis;
  readonly answeredAt: Millis;
  /** `accepted`, `timeout`, `refused` or an HTTP status. */
  readonly result: string;
  /** It was accepted, but the database does not have it. */
  readonly isMissing: boolean;
  /** The times at which it was first seen to be missing from the database, to be back, and so on. */
  readonly missingAt: readonly Millis[];
  /** The same for reading it back from a replica. */
  readonly unreadAt: readonly Millis[];
  /** Each time at which its receipt was sent. */
  readonly sentAt: readonly Millis[];
  /** Undefined if the receipt was sent or is still waiting, and for an order that was not accepted. */
  readonly loss: ReceiptLoss | undefined;
  /** Every time that its receipt was lost, also if it has been queued again since. */
  readonly losses: readonly ReceiptLoss[];
}

interface ReceiptLoss {
  /** The API could not queue it, it left the queue without a worker, or its worker did not finish it. */
  readonly kind: "unqueued" | "dropped" | "interrupted";
  /** When that became certain. */
  readonly at: Millis;
  /** When it was queued again, or else infinity. */
  readonly until: Millis;
}

/** The orders that have got a response or timed out, oldest first. */
export function shopOrdersOf({ simulation }: World, namespace: string): readonly ShopOrder[] {
  const ledger = get(simulation.residents, LEDGER)?.state as Ledger | undefined;
  const orders: ShopOrder[] = [];
  forEach(ledger?.orders ?? null, (order, reference) => {
    const { placedAt, answer, missing, unread = [], receipt } = order;
    if (order.namespace !== namespace || answer === undefined) return;
    const sentAt = receipt.filter(({ kind }) => kind === "sent").map(({ at }) => at);
    const losses = answer.result === "accepted" ? lossesOf(order).filter(({ at }) => at <= simulation.now) : [];
    orders.push({
      reference,
      tea: teaOf(Number(reference.split("-").at(-1))),
      placedAt,
      answeredAt: answer.at,
      result: answer.result,
      isMissing: missing.length % 2 === 1,
      missingAt: missing,
      unreadAt: unread,
      sentAt,
      loss: losses.find(({ until }) => until === Infinity),
      losses,
    });
  });
  return orders.toSorted((one, other) => one.placedAt - other.placedAt);
}

function lossesOf(order: Order): readonly ReceiptLoss[] {
  const { receipt } = order;
  const sent = receipt.findIndex(({ kind }) => kind === "sent");
  return [undefined, ...receipt.slice(0, sent === -1 ? undefined : sent)]
    .map((last, index) => ({
      kind: kindOfLossAfter(last),
      at: deadlineAfter(order, last),
      until: receipt[index]?.at ?? Infinity,
    }))
    .filter(({ at, until }, index) => at < until && receipt[index]?.kind !== "sent");
}

function kindOfLossAfter(last: ReceiptChange | undefined): ReceiptLoss["kind"] {
  if (last === undefined) return "unqueued";
  return last.dueAt === undefined ? "dropped" : "interrupted";
}

/** The reports that were completed, oldest first. `url` is empty for one that was only logged. */
export function shopReportsOf({ simulation }: World, namespace: string): Ledger["reports"] {
  const ledger = get(simulation.residents, LEDGER)?.state as Ledger | undefined;
  return ledger?.reports.filter((report) => report.namespace === namespace) ?? [];
}
