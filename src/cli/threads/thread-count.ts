import { availableParallelism, totalmem } from "node:os";

/** One thread for each core, as far as the memory allows. A container's limit can be far below the machine's memory. */
export function countThreads(bytesPerThread: number): number {
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.max(1, Math.min(availableParallelism(), Math.floor(memory / bytesPerThread)));
}
