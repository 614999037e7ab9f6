// Follows api.js.
import { uint32At } from "../../../foundations/kernel/prng.ts";
import type { Value } from "../databases/sql-parse.ts";
import { queryOrders, redis, rowsOf } from "./database.ts";
import { tellLedger } from "./events.ts";
import { clockOf, type Failure } from "./network.ts";
import { count, log, setMetric, type ShopProcess } from "./process.ts";
import { json, type Routes, type ShopResponse, text } from "./response.ts";
import { releaseOf, settingOf } from "./settings.ts";
import { receiptIn } from "./worker.ts";

export const API_ROUTES: Routes = {
  "/orders": takeOrder,
  "/status": showStatus,
  "/internal/queue": showQueue,
  "/internal/resend": resendReceipts,
};

export const ORDER_WORK_MILLIS = 100;
const LIST_QUEUE = ["LRANGE", "receipts", "0", "-1"];
const NO_QUEUE: Failure = { error: "REDIS_HOST is not set" };

function hasQueue({ context }: ShopProcess): boolean {
  return settingOf(context, "REDIS_HOST") !== undefined;
}

/** A field of a URL-encoded form. Every valid value is ASCII. */
function fieldOf(form: string, name: string): string | undefined {
  const pair = form.split("&").find((one) => one === name || one.startsWith(`${name}=`));
  const decode = (_: string, code: string): string => String.fromCharCode(Number.parseInt(code, 16));
  return pair?.slice(name.length + 1).replaceAll(/%([\da-f]{2})/gi, decode);
}

/** Returns the order, or the response that refuses it. */
export function parseOrder(
  process: ShopProcess,
  form: string,
): Readonly<Record<"reference" | "tea" | "quantity", string>> | ShopResponse {
  const { teas } = releaseOf(process.shop);
  const reference = fieldOf(form, "reference") ?? randomReference(process);
  const tea = fieldOf(form, "tea") ?? "";
  const quantity = fieldOf(form, "quantity") ?? "1";
  if (!teas.includes(tea)) return text(400, `tea must be one of ${teas.join(", ")}.`);
  if (!/^([1-9]|10)$/.test(quantity)) return text(400, "quantity must be from 1 to 10.");
  if (!/^[\w-]{1,80}$/.test(reference)) return text(400, "reference must be up to 80 letters, digits and dashes.");
  process.workMillis += ORDER_WORK_MILLIS;
  return { reference, tea, quantity };
}

function takeOrder(process: ShopProcess, form: string): ShopResponse | Failure {
  const { defect, hasGifts } = releaseOf(process.shop);
  if (defect === "no-orders") return { error: "cannot read the order form" };
  const order = parseOrder(process, form);
  if ("status" in order) return order;
  const { reference, tea, quantity } = order;
  const gift = fieldOf(form, "gift") === undefined ? "'no'" : "'yes'";
  const row = { reference: `'${reference}'`, tea: `'${tea}'`, quantity, ...(hasGifts && { gift }) };
  const insert = `INSERT INTO orders (${Object.keys(row).join()}) VALUES (${Object.values(row).join()}) ON CONFLICT DO NOTHING`;
  const replies = queryOrders(process, insert, "SELECT reference FROM orders");
  if ("error" in replies) return replies;
  const [inserted, all] = replies;
  tellLedger(process.context, { kind: "stored", reference, all: rowsOf(all).map(([one]) => String(one)) });
  if (inserted !== undefined && "count" in inserted && inserted.count === 0)
    return text(200, `We already have order ${reference}.`);
  count(process, "shop_orders_total");
  log(process, "INFO", `stored order ${reference}`);
  const failure = hasQueue(process) ? queueReceipts(process, [[reference, quantity]]) : undefined;
  if (failure !== undefined) log(process, "ERROR", `order ${reference} gets no receipt: ${failure.error}`);
  return text(201, `Thank you. Your order is ${reference}.`);
}

function randomReference(process: ShopProcess): string {
  const number = uint32At(process.context.chance, clockOf(process) - process.context.epochMillis);
  return number.toString(16).padStart(8, "0");
}

function queueReceipts(process: ShopProcess, orders: readonly (readonly Value[])[]): Failure | undefined {
  const queuedAt = clockOf(process);
  const jobs = orders.map(([reference, quantity]) =>
    JSON.stringify({ reference, quantity: Number(quantity), queuedAt }),
  );
  const replies = redis(process, ["RPUSH", "receipts", ...jobs], LIST_QUEUE);
  if ("error" in replies) {
    tellLedger(process.context, { kind: "not-queued" });
    return replies;
  }
  const [length, waiting] = replies as readonly [number, readonly string[]];
  setMetric(process, "shop_receipts_waiting", length);
  const all = waiting.flatMap((job) => receiptIn(job)?.reference ?? []);
  tellLedger(process.context, { kind: "queued", reference: String(orders.at(-1)?.[0]), all });
  return undefined;
}

function showStatus(process: ShopProcess): ShopResponse {
  const stateOf = (replies: Failure | readonly unknown[]): string => {
    if ("error" in replies) log(process, "ERROR", replies.error);
    return "error" in replies ? "down" : "ok";
  };
  const replies = queryOrders(process, "SELECT count(*) FROM orders");
  return json({
    version: process.shop.version,
    database: stateOf(replies),
    orders: "error" in replies ? null : rowsOf(replies[0])[0]?.[0],
    queue: hasQueue(process) ? stateOf(redis(process, ["PING"])) : "none",
  });
}

function showQueue(process: ShopProcess): ShopResponse | Failure {
  const replies = hasQueue(process) ? redis(process, LIST_QUEUE) : NO_QUEUE;
  if ("error" in replies) return replies;
  const jobs = replies[0] as readonly string[];
  const now = process.context.epochMillis + process.context.now;
  const queuedAt = Number(/"queuedAt":(\d+)/.exec(jobs[0] ?? "")?.[1] ?? now);
  return json({ waiting: jobs.length, oldestSeconds: Math.floor((now - queuedAt) / 1000) });
}

function resendReceipts(process: ShopProcess, form: string): ShopResponse | Failure {
  const replies = hasQueue(process) ? queryOrders(process, "SELECT reference, quantity FROM orders") : NO_QUEUE;
  if ("error" in replies) return replies;
  const wanted = fieldOf(form, "reference");
  const orders = rowsOf(replies[0]).filter(([reference]) => wanted === undefined || reference === wanted);
  const failure = orders.length === 0 ? undefined : queueReceipts(process, orders);
  if (failure !== undefined) return failure;
  log(process, "INFO", `receipts queued again: ${orders.length}`);
  return json({ queued: orders.length });
}
