// api stores each order in PostgreSQL, and queues its receipt in Redis. Without REDIS_HOST, there are no receipts.
import { randomBytes } from "node:crypto";
import { log } from "./log.js";
import { queryOrders } from "./orders.js";
import { redis } from "./redis.js";
import { release, version } from "./releases.js";
import { count, json, metrics, serve, text } from "./server.js";
import { setting } from "./settings.js";
import { compute, pause } from "./time.js";

const ROUTES = new Map([
  ["/orders", { method: "POST", respond: takeOrder }],
  ["/status", { respond: showStatus }],
  ["/internal/queue", { respond: showQueue }],
  ["/internal/resend", { method: "POST", respond: resendReceipts }],
]);

export async function api(stop) {
  metrics.set("shop_orders_total", 0);
  // This stands for loading a large catalog.
  await pause(1000 * (setting("START_SECONDS") ?? release.startSeconds), stop);
  await serve(ROUTES, stop);
}

/** A client that chooses the reference itself can safely send its order again. */
async function takeOrder(body) {
  if (release.defect === "no-orders") throw new Error("cannot read the order form");
  const form = new URLSearchParams(body);
  const reference = form.get("reference") ?? randomBytes(4).toString("hex");
  const [tea, quantity] = [form.get("tea"), form.get("quantity") ?? "1"];
  if (!release.teas.includes(tea)) return text(400, `tea must be one of ${release.teas.join(", ")}.`);
  if (!/^([1-9]|10)$/.test(quantity)) return text(400, "quantity must be from 1 to 10.");
  if (!/^[\w-]{1,80}$/.test(reference)) return text(400, "reference must be up to 80 letters, digits and dashes.");
  await compute(100);
  const gift = form.has("gift") ? "yes" : "no";
  const row = { reference, tea, quantity, ...(release.hasGifts && { gift }) };
  const places = Object.keys(row).map((_, at) => `$${at + 1}`);
  const sql = `INSERT INTO orders (${Object.keys(row).join(", ")}) VALUES (${places.join(", ")}) ON CONFLICT DO NOTHING`;
  if ((await queryOrders(sql, Object.values(row))).count === 0) return text(200, `We already have order ${reference}.`);
  count("shop_orders_total");
  log("INFO", `stored order ${reference}`);
  if (setting("REDIS_HOST") !== undefined)
    await queueReceipts([[reference, quantity]]).catch((error) =>
      log("ERROR", `order ${reference} gets no receipt: ${error.message}`),
    );
  return text(201, `Thank you. Your order is ${reference}.`);
}

async function queueReceipts(orders) {
  const queuedAt = Date.now();
  const jobs = orders.map(([reference, quantity]) => JSON.stringify({ reference, quantity: +quantity, queuedAt }));
  metrics.set("shop_receipts_waiting", await redis("RPUSH", "receipts", ...jobs));
}

let pendingStatus;

/** Simultaneous visits share one query. With a login for each, a slow API would fall further and further behind. */
function showStatus() {
  pendingStatus ??= readStatus().finally(() => (pendingStatus = undefined));
  return pendingStatus;
}

async function readStatus() {
  const orElse = (value) => (error) => {
    log("ERROR", error.message);
    return value;
  };
  const orders = await queryOrders("SELECT count(*) FROM orders").then(({ rows }) => Number(rows[0][0]), orElse(null));
  const queue = setting("REDIS_HOST") === undefined ? "none" : await redis("PING").then(() => "ok", orElse("down"));
  return json({ version, database: orders === null ? "down" : "ok", orders, queue });
}

async function showQueue() {
  if (setting("REDIS_HOST") === undefined) throw new Error("REDIS_HOST is not set");
  const jobs = await redis("LRANGE", "receipts", "0", "-1");
  const queuedAt = /"queuedAt":(\d+)/.exec(jobs[0] ?? "")?.[1] ?? Date.now();
  return json({ waiting: jobs.length, oldestSeconds: Math.floor((Date.now() - queuedAt) / 1000) });
}

/** Queues the receipt of one order again, or without a reference those of all orders. */
async function resendReceipts(body) {
  if (setting("REDIS_HOST") === undefined) throw new Error("REDIS_HOST is not set");
  const wanted = new URLSearchParams(body).get("reference");
  const { rows } = await queryOrders("SELECT reference, quantity FROM orders");
  const orders = rows.filter(([reference]) => wanted === null || reference === wanted);
  if (orders.length > 0) await queueReceipts(orders);
  log("INFO", `receipts queued again: ${orders.length}`);
  return json({ queued: orders.length });
}
