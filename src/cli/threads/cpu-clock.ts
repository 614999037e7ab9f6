/** Returns a function that gives the processor time since this call. */
export function startCpuClock(): () => number {
  const before = cpuSeconds();
  return () => cpuSeconds() - before;
}

/** This thread's CPU time, so that the garbage collector's threads do not count against the submission. */
function cpuSeconds(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000_000;
}
