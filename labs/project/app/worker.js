// worker takes receipts from the queue and sends them. Sending is only a line in the log.
// A receipt leaves the queue when the worker begins it, so it is lost if the worker is killed before the end.
import { log } from "./log.js";
import { redis } from "./redis.js";
import { release } from "./releases.js";
import { count, metrics, serve } from "./server.js";
import { setting } from "./settings.js";
import { compute, pause } from "./time.js";

const JOB = /^\{"reference":"([\w-]+)","quantity":([1-9]|10)[,}]/;

export async function worker(stop) {
  metrics.set("shop_receipts_sent_total", 0);
  // The health checks must pass until the last receipt is sent.
  const done = new AbortController();
  const work = release.defect === "never-ready" ? pause(2 ** 31 - 1, stop) : sendReceipts(stop);
  await Promise.all([serve(new Map(), done.signal), work.then(() => done.abort())]);
}

async function sendReceipts(stop) {
  let problem;
  while (!stop.aborted) {
    try {
      const job = await redis("LPOP", "receipts");
      problem = undefined;
      await (job === null ? pause(500, stop) : send(job));
    } catch (error) {
      if (error.message !== problem) log("ERROR", error.message);
      problem = error.message;
      await pause(5000, stop);
    }
  }
}

/** Takes RECEIPT_SECONDS for each packet of tea, and a tenth of a CPU core. */
async function send(job) {
  const [, reference, quantity] = JOB.exec(job) ?? [];
  if (reference === undefined) return log("ERROR", `dropped a job that is not a receipt: ${job}`);
  log("INFO", `sending the receipt for ${reference}`);
  const end = Date.now() + 1000 * quantity * (setting("RECEIPT_SECONDS") ?? 4);
  while (Date.now() < end) {
    await compute(10);
    await pause(90);
  }
  count("shop_receipts_sent_total");
  log("INFO", `sent the receipt for ${reference}`);
}
