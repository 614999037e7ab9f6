// The API of workbook.example/order-store, which only incidents use, so labs/project/app does not have it. It writes
// each order to the Redis leader at REDIS_HOST, and reads from the replicas at REDIS_READ_HOST.
import { parseOrder } from "./api.ts";
import { redis, redisAt } from "./database.ts";
import { tellLedger } from "./events.ts";
import type { Failure } from "./network.ts";
import { count, log, type ShopProcess } from "./process.ts";
import { json, type Routes, type ShopResponse, text } from "./response.ts";
import { settingOf } from "./settings.ts";

export const STORE_ROUTES: Routes = {
  "/orders": takeOrder,
  "/status": showStatus,
  "/internal/orders": showOrders,
};

const ORDER_PREFIX = "order:";
const LIST_ORDERS = ["KEYS", `${ORDER_PREFIX}*`];

/** The leader's acknowledgment is enough for the customer. The order is then read back, as for its confirmation. */
function takeOrder(process: ShopProcess, form: string): ShopResponse | Failure {
  const order = parseOrder(process, form);
  if ("status" in order) return order;
  const { reference, tea, quantity } = order;
  const replies = redis(process, ["SET", ORDER_PREFIX + reference, `${tea},${quantity}`], LIST_ORDERS);
  if ("error" in replies) return replies;
  tellLedger(process.context, { kind: "stored", reference, all: referencesIn(replies[1]) });
  count(process, "shop_orders_total");
  log(process, "INFO", `stored order ${reference} as ${tea},${quantity}`);
  const listed = listOrders(process);
  const all = "error" in listed ? [] : listed;
  tellLedger(process.context, { kind: "read", reference, all });
  if (all.includes(reference)) count(process, "shop_orders_read_back_total");
  else log(process, "WARN", `cannot read order ${reference} back: ${"error" in listed ? listed.error : "no such key"}`);
  return text(201, `Thank you. Your order is ${reference}.`);
}

function listOrders(process: ShopProcess): readonly string[] | Failure {
  const replies = redisAt(process, settingOf(process.context, "REDIS_READ_HOST") ?? "", [LIST_ORDERS]);
  return "error" in replies ? replies : referencesIn(replies[0]);
}

function referencesIn(keys: unknown): readonly string[] {
  return (keys as readonly string[]).map((key) => key.slice(ORDER_PREFIX.length));
}

function showOrders(process: ShopProcess): ShopResponse | Failure {
  const listed = listOrders(process);
  return "error" in listed ? listed : json({ count: listed.length, orders: listed });
}

function showStatus(process: ShopProcess): ShopResponse {
  const listed = listOrders(process);
  if ("error" in listed) log(process, "ERROR", listed.error);
  return json({
    version: process.shop.version,
    database: "error" in listed ? "down" : "ok",
    orders: "error" in listed ? null : listed.length,
    queue: "none",
  });
}
