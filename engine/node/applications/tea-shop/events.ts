// What the shop's programs tell the ledger (engine/cluster/tea-shop/ledger.ts). They cannot see it, and it needs no network.
import type { Address, Millis } from "../../../foundations/kernel/process.ts";
import type { Exchange } from "../../../network/stack/exchange.ts";
import type { TaskContext } from "../../os/processes/task.ts";

export const LEDGER: Address = "tea-shop/ledger";

export type ShopEvent =
  /** The orders that the database had, just after the API tried to store this one. */
  | { readonly kind: "stored"; readonly reference: string; readonly all: readonly string[] }
  /** The receipts in the queue, just after the API added this order's. */
  | { readonly kind: "queued"; readonly reference: string; readonly all: readonly string[] }
  /** The orders that the order store could read from a replica, just after it stored this one. */
  | {
      readonly kind: "read";
      readonly reference: string;
      readonly all: readonly string[];
    }
  | { readonly kind: "not-queued" }
  | { readonly kind: "pushed"; readonly jobs: number }
  | { readonly kind: "taken"; readonly reference: string; readonly takesMillis: Millis }
  | { readonly kind: "sent"; readonly reference: string }
  /** A worker has found the queue empty, and sleeps until the wake with this key. */
  | { readonly kind: "idle"; readonly key: string; readonly since: Millis }
  | { readonly kind: "reported"; readonly namespace: string; readonly pod: string; readonly url: string };

export function tellLedger({ client }: TaskContext, event: ShopEvent): void {
  client?.orders.push(
    { kind: "spawn", address: LEDGER, program: "shop-ledger", settings: null, ifAbsent: true },
    { kind: "send", to: LEDGER, message: event },
  );
}

/** Whether a request is a `Session` of database.ts. */
export function isShopSession(exchange: Exchange): boolean {
  return exchange.kind === "tcp" && exchange.body?.startsWith('{"session"') === true;
}
