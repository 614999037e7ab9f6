// Follows worker.js. The real worker asks an empty queue twice a second. This one sleeps until the ledger wakes it, so
// that an idle shop takes no steps. It therefore notices that Redis is gone only with the next order.
import { redis } from "./database.ts";
import { tellLedger } from "./events.ts";
import { complain, count, exit, log, nextTurnIn, type ShopProcess, turnKey } from "./process.ts";
import { millisOf, releaseOf } from "./settings.ts";
import type { ShopState } from "./state.ts";

const RETRY_MILLIS = 5000;
/** The share of a CPU core that it uses while it sends. */
const CPU_SHARE = 0.1;

export function receiptIn(job: string): ShopState["receipt"] {
  const [, reference, quantity] = /^\{"reference":"([\w-]+)","quantity":([1-9]|10)[,}]/.exec(job) ?? [];
  return reference === undefined ? undefined : { reference, packets: Number(quantity) };
}

export function work(process: ShopProcess): void {
  const { receipt, isResting, isStopping } = process.shop;
  if (releaseOf(process.shop).defect === "never-ready") return;
  if (receipt !== undefined) return finishPacket(process, receipt);
  if (isResting === false) return takeJob(process);
  // The request to Redis gets a turn of its own, because a signal that comes while it waits must find the worker busy.
  if (isStopping === undefined) getReady(process);
}

function getReady(process: ShopProcess): void {
  if (process.shop.isStopping === true) return exit(process);
  process.shop = { ...process.shop, receipt: undefined, isResting: false, askedAt: process.context.now };
  nextTurnIn(process, 1);
}

function takeJob(process: ShopProcess): void {
  const replies = redis(process, ["LPOP", "receipts"]);
  const problem = "error" in replies ? replies.error : undefined;
  if (problem !== undefined && problem !== process.shop.problem) {
    log(process, "ERROR", problem);
    complain(process, "after");
  }
  process.shop = { ...process.shop, problem };
  const [job] = "error" in replies ? [] : replies;
  if (typeof job !== "string") return rest(process);
  const receipt = receiptIn(job);
  if (receipt === undefined) {
    log(process, "ERROR", `dropped a job that is not a receipt: ${job}`);
    return getReady(process);
  }
  const { reference, packets } = receipt;
  complain(process, "before");
  log(process, "INFO", `sending the receipt for ${reference}`);
  tellLedger(process.context, { kind: "taken", reference, takesMillis: packets * packetMillis(process) });
  process.shop = { ...process.shop, receipt };
  nextTurnIn(process, packetMillis(process));
}

function rest(process: ShopProcess): void {
  const { isStopping, problem, askedAt = 0 } = process.shop;
  process.shop = { ...process.shop, isResting: true };
  if (isStopping === true) exit(process);
  else if (problem !== undefined) nextTurnIn(process, RETRY_MILLIS);
  else tellLedger(process.context, { kind: "idle", key: turnKey(process), since: askedAt });
}

export function packetCpuMillis({ context }: ShopProcess): number {
  return Math.ceil(millisOf(context, "RECEIPT_SECONDS", 4) * CPU_SHARE);
}

/** A CPU limit matters only if it is below what the worker uses. */
function packetMillis(process: ShopProcess): number {
  const throttledMillis = Math.floor(packetCpuMillis(process) * process.task.workSlowdown);
  return Math.max(millisOf(process.context, "RECEIPT_SECONDS", 4), throttledMillis);
}

function finishPacket(process: ShopProcess, { reference, packets }: NonNullable<ShopState["receipt"]>): void {
  process.workMillis += packetCpuMillis(process);
  if (packets > 1) {
    process.shop = { ...process.shop, receipt: { reference, packets: packets - 1 } };
    return nextTurnIn(process, packetMillis(process));
  }
  count(process, "shop_receipts_sent_total");
  log(process, "INFO", `sent the receipt for ${reference}`);
  complain(process, "after");
  tellLedger(process.context, { kind: "sent", reference });
  getReady(process);
}
