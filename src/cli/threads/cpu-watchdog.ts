// Stops an answer at its limit of processor time. A grade can look at its clock only between two test runs, and a
// runaway command never gets that far, so the main thread of the process watches the worker's clock from outside.
import type { Worker } from "node:worker_threads";
import type { CpuAllowance } from "./task.ts";

/** A grade that can still stop by itself gets this long to do so, because it then reports the runs so far. */
const GRACE_SECONDS = 1;

export interface CpuWatchdog {
  readonly start: (allowance: CpuAllowance) => void;
  readonly stop: () => void;
  /** Resolves to the allowance if it is used up. */
  readonly check: () => Promise<CpuAllowance | undefined>;
}

export function watchCpu(worker: Worker): CpuWatchdog {
  let watched: { readonly allowance: CpuAllowance; readonly from: Promise<number | undefined> } | undefined;
  return {
    start: (allowance) => void (watched = { allowance, from: read(worker) }),
    stop: () => void (watched = undefined),
    check: async () => {
      const checked = watched;
      if (checked === undefined) return undefined;
      const [from, now] = await Promise.all([checked.from, read(worker)]);
      if (from === undefined || now === undefined) return undefined;
      const { cpuSeconds, usedSeconds } = checked.allowance;
      return watched === checked && usedSeconds + now - from > cpuSeconds + GRACE_SECONDS
        ? checked.allowance
        : undefined;
    },
  };
}

/** The worker's CPU seconds, or undefined once it has ended. Source: Node.js, worker.cpuUsage, which interrupts a busy worker. */
async function read(worker: Worker): Promise<number | undefined> {
  const usage = await worker.cpuUsage().catch(() => undefined);
  return usage && (usage.user + usage.system) / 1_000_000;
}
