// Fills the cache of simulations on other threads. This module is also their program.
import { once } from "node:events";
import { parentPort, Worker, workerData } from "node:worker_threads";
import { countThreads } from "../../cli/threads/thread-count.ts";
import { JobQueue, type Thread } from "./job-queue.ts";
import { isCached, type Simulation } from "./simulation-cache.ts";
import { resultOf } from "./simulations.ts";

/** A thread can need half of this, and the rest is left to the bundler and other programs. */
const BYTES_PER_THREAD = 2 * 1024 ** 3;

export const THREADS_MAX: number = countThreads(BYTES_PER_THREAD);

const ROLE = "simulation thread";

export function openSimulationQueue(): JobQueue<Simulation> {
  return new JobQueue(startThread);
}

/** Those that still have to run. */
export function uncached(simulations: readonly Simulation[]): readonly Simulation[] {
  return simulations.filter((simulation) => !isCached(simulation));
}

function startThread(): Thread<Simulation> {
  const worker = new Worker(import.meta.filename, { workerData: ROLE });
  return {
    run(simulation) {
      worker.postMessage(simulation);
      return once(worker, "message");
    },
    close: () => void worker.terminate(),
  };
}

function simulate(simulation: Simulation): void {
  try {
    resultOf(simulation);
  } catch {
    // The code that needs this result runs the simulation again, and reports the error with its file and line.
  }
  parentPort?.postMessage("done");
}

if (workerData === ROLE) parentPort?.on("message", simulate);
