// Fills the cache of simulations on every core. This module is also the program of the additional threads.
import { once } from "node:events";
import { availableParallelism, totalmem } from "node:os";
import { Worker, workerData } from "node:worker_threads";
import { deleteResultsOfOtherCode, isCached, type Simulation } from "./simulation-cache.ts";
import { resultOf } from "./simulations.ts";

/** A thread must first load the engine, which takes about as long as this many simulations. */
const SIMULATIONS_PER_THREAD_MIN = 40;

/** A thread can need half of this, and the rest is left to other programs. */
const BYTES_PER_THREAD = 2 * 1024 ** 3;

const SIMULATIONS_PER_REPORT = 100;

interface Queue {
  readonly simulations: readonly Simulation[];
  /** The index of the next simulation, in memory that all threads share. */
  readonly next: Int32Array;
}

export async function simulateAhead(all: readonly Simulation[]): Promise<void> {
  deleteResultsOfOtherCode();
  const simulations = all.filter((simulation) => !isCached(simulation));
  const queue: Queue = { simulations, next: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)) };
  const threads = Math.min(
    availableParallelism(),
    Math.floor(totalmem() / BYTES_PER_THREAD),
    Math.floor(simulations.length / SIMULATIONS_PER_THREAD_MIN),
  );
  const others = Array.from({ length: threads - 1 }, () => new Worker(import.meta.filename, { workerData: { queue } }));
  let nextReport = 0;
  workOn(queue, (index) => {
    if (index < nextReport) return;
    console.log(`Simulating labs, chapters and figures: ${nextReport} of ${simulations.length}`);
    nextReport += SIMULATIONS_PER_REPORT;
  });
  await Promise.all(others.map((thread) => once(thread, "exit")));
}

function workOn({ simulations, next }: Queue, onStart?: (index: number) => void): void {
  for (;;) {
    const index = Atomics.add(next, 0, 1);
    const simulation = simulations[index];
    if (simulation === undefined) return;
    onStart?.(index);
    try {
      resultOf(simulation);
    } catch {
      // The code that needs this result runs the simulation again, and reports the error with its file and line.
    }
  }
}

const sharedQueue = (workerData as { readonly queue?: Queue } | null)?.queue;
if (sharedQueue !== undefined) workOn(sharedQueue);
