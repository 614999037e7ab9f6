// Whose loss a lost or repeated receipt is. The learner must queue again those that can be found: each one that the API
// has logged as not queued, and each one that the repair has lost. The rest is the fault's, as the postmortem says.
import { exec, type ShopOrder, type World } from "@workbook/engine";
import { type Fact, phrase } from "../../../model/phrase.ts";
import { substitute } from "../../../scenario/placeholders.ts";
import type { ExcusedHarm, Subject } from "./measure.ts";
import { customersOrders, listReferences } from "./shop-orders.ts";

interface Harmed {
  readonly order: ShopOrder;
  /** `unqueued` and `lost` must be queued again, and `sentAgain` cannot be taken back. */
  readonly kind: ExcusedHarm["kind"] | "unqueued" | "lost" | "sentAgain";
}

function harmedIn({ application, causes, start, askedAt = Infinity }: Subject, world: World): readonly Harmed[] {
  const excused = new Set<string>(causes.flatMap(({ excuses = [] }) => excuses));
  const ticketAt = start.simulation.now;
  const logged = new Set(exec(start, substitute("<<listLost>>", application.variables)).stdout.split("\n"));
  const kindOf = ({ reference, loss, losses, sentAt, answeredAt }: ShopOrder): Harmed["kind"] | undefined => {
    if (sentAt.length > 1)
      return excused.has("repeated") || (sentAt.at(-1) ?? 0) <= ticketAt ? "repeated" : "sentAgain";
    if (loss === undefined) return undefined;
    if (loss.kind === "unqueued" && logged.has(reference)) return "unqueued";
    if (loss.at <= ticketAt) return "lostBefore";
    if (loss.kind === "unqueued") return answeredAt > askedAt ? "lostAfter" : "unqueued";
    // A cause drops only what was in the queue then, although that shows only once the queue works again.
    const isOwn = loss.kind === "dropped" && (answeredAt > ticketAt || losses.length > 1);
    return excused.has(loss.kind) && !isOwn ? "lostAfter" : "lost";
  };
  return customersOrders(world, application).flatMap((order) => {
    const kind = kindOf(order);
    return kind === undefined ? [] : [{ order, kind }];
  });
}

function ordersOf(harmed: readonly Harmed[], kinds: readonly Harmed["kind"][]): readonly ShopOrder[] {
  return harmed.filter(({ kind }) => kinds.includes(kind)).map(({ order }) => order);
}

function referencesOf(orders: readonly ShopOrder[]): string {
  return listReferences(orders.map(({ reference }) => reference));
}

/** Until the queue works again, the learner cannot make up for a receipt that never reached it. */
export function findLoss(subject: Subject, world: World, isRestored: boolean): Fact | undefined {
  const harmed = harmedIn(subject, world);
  const harms = {
    "orders-missing": customersOrders(world, subject.application).filter(({ isMissing }) => isMissing),
    "receipts-repeated": ordersOf(harmed, ["sentAgain"]),
    "receipts-lost": ordersOf(harmed, isRestored ? ["lost", "unqueued"] : ["lost"]),
  };
  const found = Object.entries(harms).find(([, orders]) => orders.length > 0);
  return found && phrase(found[0], { count: found[1].length, references: referencesOf(found[1]) });
}

export function excusedIn(subject: Subject, world: World): readonly ExcusedHarm[] {
  const harmed = harmedIn(subject, world);
  return (["lostBefore", "lostAfter", "repeated"] as const)
    .map((kind) => ({ kind, references: referencesOf(ordersOf(harmed, [kind])) }))
    .filter(({ references }) => references !== "");
}
