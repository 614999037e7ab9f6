// The trace links some lines to no change (see causal-chain.ts). With two causes, this decides whose each one is.
import { exec, trace, type TraceLine, type World } from "@workbook/engine";
import { isUnlinked } from "../causal-chain.ts";
import type { Cause } from "../change.ts";

/** Long enough for a repair to take effect, and then for a share of the requests to fail again. */
const SETTLE_SECONDS = 60;
const WATCH_SECONDS = 120;

/** Returns the number of a line's cause, or undefined if the trace itself says so or there is only one. */
export function ownerFinder(causes: readonly Cause[], start: World): (line: TraceLine) => number | undefined {
  const [first, second] = causes;
  if (first === undefined || second === undefined) return () => undefined;
  // A policy also drops what a wrong port or selector sends astray, so only a repair shows whose a dropped packet is.
  const remaining = trace(start).some(isDrop) ? dropsAfter(second.solution, start) : [];
  const ofNodes = causes.find(({ area }) => area === "nodes") ?? second;
  return (line) => {
    if (isDrop(line)) return (remaining.includes(flowOf(line)) ? first : second).number;
    return isUnlinked(line) ? ofNodes.number : undefined;
  };
}

function dropsAfter(repair: readonly string[], start: World): readonly string[] {
  const repaired = [...repair, `sleep ${SETTLE_SECONDS}`].reduce((world, line) => exec(world, line).world, start);
  const later = exec(repaired, `sleep ${WATCH_SECONDS}`).world;
  return trace(later, repaired.simulation.trace?.line.id).filter(isDrop).map(flowOf);
}

function isDrop({ reason }: TraceLine): boolean {
  return reason === "PacketDropped";
}

/** Without the Pods and their addresses, which a repair may replace. */
function flowOf({ object, facts }: TraceLine): string {
  return JSON.stringify([object?.namespace, facts?.["direction"], facts?.["protocol"], facts?.["port"]]);
}
