// Follows jobs.js. A report whose recipient does not respond hangs for ever, even if that server recovers.
import { TCP_CONNECT_TIMEOUT_MILLIS } from "../../../foundations/posix/web/request.ts";
import { queryOrders, rowsOf } from "./database.ts";
import { tellLedger } from "./events.ts";
import { call } from "./network.ts";
import { complain, exit, log, nextTurnIn, type ShopProcess } from "./process.ts";
import { releaseOf, settingOf } from "./settings.ts";

/** Takes two turns, so that the sum is in the log while it is being sent. */
export function report(process: ShopProcess): void {
  const { summary } = process.shop;
  if (summary !== undefined) return deliver(process, summary);
  complain(process, "before");
  const replies = queryOrders(process, "SELECT quantity FROM orders");
  if ("error" in replies) return exit(process, replies.error);
  const rows = rowsOf(replies[0]);
  const sum = `orders: ${rows.length}, packets: ${rows.reduce((total, [quantity]) => total + Number(quantity), 0)}`;
  log(process, "INFO", sum);
  process.shop = { ...process.shop, summary: sum };
  nextTurnIn(process, 1);
}

function deliver(process: ShopProcess, body: string): void {
  const { context } = process;
  const url = settingOf(context, "REPORT_URL");
  if (url !== undefined) {
    const response = call(process, url, { body, timeoutMillis: TCP_CONNECT_TIMEOUT_MILLIS });
    if ("error" in response) return response.isSilent === true ? undefined : exit(process, response.error);
    if (response.status >= 300) return exit(process, `${url}: status ${response.status}`);
    log(process, "INFO", `sent the report to ${url}`);
  }
  tellLedger(context, { kind: "reported", namespace: context.namespace ?? "", pod: context.hostname, url: url ?? "" });
  exit(process);
}

export function migrate(process: ShopProcess): void {
  const { hasGifts = false } = releaseOf(process.shop);
  const replies = hasGifts ? queryOrders(process, "ALTER TABLE orders ADD COLUMN IF NOT EXISTS gift text") : [];
  if ("error" in replies) return exit(process, replies.error);
  log(process, "INFO", hasGifts ? "the table orders has the column gift" : "this version needs no migration");
  exit(process);
}
