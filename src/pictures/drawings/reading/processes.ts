import { trace, type World } from "@workbook/engine";

/** Whether a process such as `worker-1/containerd` has ended, and has not been started again. */
export function isStopped(world: World, process: string): boolean {
  // The trace is the simulation's log, which has lines such as ProcessStarted and ProcessStopped.
  const lastChange = trace(world).findLast(({ actor, reason }) => actor === process && reason.startsWith("Process"));
  return lastChange !== undefined && lastChange.reason !== "ProcessStarted";
}
