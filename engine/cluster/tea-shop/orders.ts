// What has become of each of the customers' orders, and each report, for callers that need more than the sums of health.ts.
import type { Millis } from "../../foundations/kernel/process.ts";
import { forEach, get } from "../../foundations/kernel/sorted-map.ts";
import { LEDGER } from "../../node/applications/tea-shop/events.ts";
import type { World } from "../world.ts";
import { isWaiting } from "./health.ts";
import type { Ledger, Order } from "./ledger.ts";

export interface ShopOrder {
  readonly reference: string;
  readonly placedAt: Millis;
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
}

interface ReceiptLoss {
  /** The API could not queue it, it left the queue without a worker, or its worker did not finish it. */
  readonly kind: "unqueued" | "dropped" | "interrupted";
  readonly at: Millis;
}

/** The orders that have got a response or timed out, oldest first. */
export function shopOrdersOf({ simulation }: World, namespace: string): readonly ShopOrder[] {
  const ledger = get(simulation.residents, LEDGER)?.state as Ledger | undefined;
  const orders: ShopOrder[] = [];
  forEach(ledger?.orders ?? null, (order, reference) => {
    const { placedAt, answer, missing, unread = [], receipt } = order;
    if (order.namespace !== namespace || answer === undefined) return;
    const sentAt = receipt.filter(({ kind }) => kind === "sent").map(({ at }) => at);
    const isLost = answer.result === "accepted" && sentAt.length === 0 && !isWaiting(order, simulation.now);
    const loss = isLost ? lossOf(order) : undefined;
    orders.push({
      reference,
      placedAt,
      result: answer.result,
      isMissing: missing.length % 2 === 1,
      missingAt: missing,
      unreadAt: unread,
      sentAt,
      loss,
    });
  });
  return orders.toSorted((one, other) => one.placedAt - other.placedAt);
}

function lossOf({ placedAt, receipt }: Order): ReceiptLoss {
  const last = receipt.at(-1);
  if (last === undefined) return { kind: "unqueued", at: placedAt };
  return last.dueAt === undefined ? { kind: "dropped", at: last.at } : { kind: "interrupted", at: last.dueAt };
}

/** The reports that were completed, oldest first. `url` is empty for one that was only logged. */
export function shopReportsOf({ simulation }: World, namespace: string): Ledger["reports"] {
  const ledger = get(simulation.residents, LEDGER)?.state as Ledger | undefined;
  return ledger?.reports.filter((report) => report.namespace === namespace) ?? [];
}
