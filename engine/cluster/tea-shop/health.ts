// The tea shop's four measures of health, for any time up to the present. They are about the orders of the fault
// `shop-customers`. The database and the queue are looked at with each order, so a loss shows with the next one.
import type { Millis } from "../../foundations/kernel/process.ts";
import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { LEDGER } from "../../node/applications/tea-shop/events.ts";
import type { World } from "../world.ts";
import type { Ledger, Order, ReceiptChange } from "./ledger.ts";

export interface ShopHealth {
  readonly at: Millis;
  /** The orders that got a response or timed out. `lastFailure` is `timeout`, `refused` or an HTTP status. */
  readonly requests: {
    readonly total: number;
    readonly failed: number;
    readonly lastFailure: string | undefined;
  };
  /** `lost` counts the accepted orders that are not in the database at that time. */
  readonly orders: {
    readonly accepted: number;
    readonly lost: number;
  };
  readonly receipts: {
    readonly sent: number;
    /** In the queue or with a worker. */
    readonly waiting: number;
    /** Neither sent nor waiting. */
    readonly lost: number;
    /** Sent more than once. */
    readonly repeated: number;
    /** The age of the oldest one that is waiting. */
    readonly oldestMillis: Millis;
    /** The longest time from an order to its receipt, including those that are waiting. */
    readonly longestMillis: Millis;
  };
  /** The last one that was completed, and the Pod that made it. */
  readonly report:
    | {
        readonly ageMillis: Millis;
        readonly pod: string;
      }
    | undefined;
}

export interface ShopQuestion {
  /** The default is `default`. */
  readonly namespace?: string | undefined;
  /** Counts only the orders whose response came after this time. */
  readonly since?: Millis | undefined;
  /** The default is the present. */
  readonly at?: Millis | undefined;
  /** Counts only the reports that were sent to this URL. */
  readonly reportUrl?: string | undefined;
}

export function shopHealthOf({ simulation }: World, question: ShopQuestion = {}): ShopHealth {
  const { namespace = "default", since = -1, at = simulation.now, reportUrl } = question;
  const ledger = get(simulation.residents, LEDGER)?.state as Ledger | undefined;
  const answered = values(ledger?.orders ?? null).filter(
    (order) => order.namespace === namespace && answeredAt(order) > since && answeredAt(order) <= at,
  );
  const accepted = answered.filter(({ answer }) => answer?.result === "accepted");
  const failed = answered.filter(({ answer }) => answer?.result !== "accepted");
  const report = ledger?.reports.findLast(
    (one) => one.namespace === namespace && one.at <= at && isSameUrl(one.url, reportUrl ?? one.url),
  );
  return {
    at,
    requests: {
      total: answered.length,
      failed: failed.length,
      lastFailure: failed.toSorted((one, other) => answeredAt(one) - answeredAt(other)).at(-1)?.answer?.result,
    },
    orders: {
      accepted: accepted.length,
      lost: accepted.filter(({ missing }) => missing.filter((time) => time <= at).length % 2 === 1).length,
    },
    receipts: receiptsOf(accepted, at),
    report: report && { ageMillis: at - report.at, pod: report.pod },
  };
}

/** At most this many samples are returned. A longer period gets longer steps. */
const SAMPLES_MAX = 1000;

/** Samples the measures from `since` on, for a graph. `requests` is about each step alone, and the rest about all orders so far. */
export function shopHistoryOf(
  world: World,
  question: ShopQuestion & { readonly stepMillis: Millis },
): readonly ShopHealth[] {
  const { since = 0, at: end = world.simulation.now } = question;
  const step = Math.max(1, question.stepMillis, Math.ceil((end - since) / SAMPLES_MAX));
  return Array.from({ length: Math.max(0, Math.ceil((end - since) / step)) }, (_, index) => {
    const from = since + index * step;
    const at = Math.min(end, from + step);
    const { requests } = shopHealthOf(world, { ...question, since: from, at });
    return { ...shopHealthOf(world, { ...question, at }), requests };
  });
}

function answeredAt({ answer }: Order): Millis {
  return answer?.at ?? Infinity;
}

function receiptsOf(orders: readonly Order[], at: Millis): ShopHealth["receipts"] {
  const counts = { sent: 0, waiting: 0, lost: 0, repeated: 0, oldestMillis: 0, longestMillis: 0 };
  for (const order of orders) {
    const [first, second] = order.receipt.filter((change) => change.kind === "sent" && change.at <= at);
    if (first === undefined && !isWaiting(order, at)) {
      counts.lost++;
      continue;
    }
    const millis = (first?.at ?? at) - order.placedAt;
    counts[first === undefined ? "waiting" : "sent"]++;
    counts.longestMillis = Math.max(counts.longestMillis, millis);
    if (first === undefined) counts.oldestMillis = Math.max(counts.oldestMillis, millis);
    if (second !== undefined) counts.repeated++;
  }
  return counts;
}

/** News from different nodes reaches the ledger within this time, in any order. */
const NEWS_MILLIS: Millis = 1000;

function isWaiting(order: Order, at: Millis): boolean {
  const last = order.receipt.findLast((change) => change.at <= at);
  return at < deadlineAfter(order, last);
}

/** When a receipt counts as lost, unless another change follows this one. */
export function deadlineAfter(order: Order, last: ReceiptChange | undefined): Millis {
  return last?.kind === "queued" ? Infinity : (last?.dueAt ?? last?.at ?? answeredAt(order)) + NEWS_MILLIS;
}

/** Port 80 may be spelled out. */
function isSameUrl(one: string | undefined, other: string | undefined): boolean {
  const plain = (url: string | undefined): string | undefined => url?.replace(/^(http:\/\/[^/]+):80(?=\/|$)/, "$1");
  return plain(one) === plain(other);
}
