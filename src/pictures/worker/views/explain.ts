import {
  causes,
  record,
  type SchedulingDecision,
  schedulingDecision,
  trace,
  type TraceLine,
  why,
  type World,
} from "@workbook/engine";
import type { ExplanationSubject, Causes, Outage } from "../../../runtime/protocol/session.ts";
import { logLine } from "./log-line.ts";

/** Returns the causal chain behind a log line or an object's state, newest first. */
export function explanationOf(world: World, subject: ExplanationSubject, origin: number): Causes {
  const chain = withMissedHeartbeats(
    world,
    subject.kind === "line" ? causes(world, subject.id) : skipLeadingUpdates(why(world, subject.object)),
  );
  const events = chain.map((line) => logLine(line, origin));
  return { events, decision: decisionFor(world, subject, chain), outage: outageBehind(world, chain, origin) };
}

/**
 * Extends a chain that ends at a node's missed heartbeats. The trace links lines by messages, but a timer detects
 * missed heartbeats, so this adds the links from the taint to the timeout, and from there to a stopped kubelet.
 */
function withMissedHeartbeats(world: World, chain: readonly TraceLine[]): readonly TraceLine[] {
  const last = chain.findLast(({ object }) => object?.kind === "Node");
  const node = last?.object?.name;
  if (last === undefined || last !== chain.at(-1)) return chain;
  const earlier = trace(world).filter(({ id }) => id < last.id);
  if (last.reason === "NodeSilent") {
    const kubelet = earlier.findLast(
      ({ actor, reason }) => actor === `${node}/kubelet` && reason.startsWith("Process"),
    );
    return kubelet?.reason === "ProcessKilled" ? [...chain, ...causes(world, kubelet.id)] : chain;
  }
  const isUnreachable = last.reason === "NodeTainted" && JSON.stringify(last.facts).includes("/unreachable");
  const timeout = earlier.findLast(({ reason, object }) => reason === "NodeSilent" && object?.name === node);
  return isUnreachable && timeout !== undefined ? withMissedHeartbeats(world, [...chain, timeout]) : chain;
}

/** The crash or partition that was in effect when the node's heartbeats were missed. */
function outageBehind(world: World, chain: readonly TraceLine[], origin: number): Outage | undefined {
  const timeout = chain.find(({ reason }) => reason === "NodeSilent");
  const node = timeout?.object?.name;
  if (timeout === undefined || node === undefined) return undefined;
  const activeOutages = new Map<string, Outage>();
  for (const input of record(world).inputs) {
    if (input.kind !== "fault" || input.at > timeout.at) continue;
    const { fault } = input;
    const at = input.at - origin;
    if (fault.kind === "crash-host" && fault.host === node) activeOutages.set(node, { at, node });
    if (fault.kind === "boot-host" || fault.kind === "heal")
      activeOutages.delete("host" in fault ? fault.host : fault.id);
    if (fault.kind === "partition" && fault.between.includes(node) && fault.between.includes("control-plane"))
      activeOutages.set(fault.id, { at, node, peer: "control-plane" });
  }
  return [...activeOutages.values()][0];
}

/** Drops leading lines that only record an update of the object, so that the chain starts with what happened. */
function skipLeadingUpdates(chain: readonly TraceLine[]): readonly TraceLine[] {
  const [first, next] = chain;
  const isOnlyWritten = first?.reason === "ObjectUpdated" && next?.object?.name === first.object?.name;
  return isOnlyWritten ? skipLeadingUpdates(chain.slice(1)) : chain;
}

/** The scheduler's reasons, where the question is about a Pod that it has looked at. */
function decisionFor(
  world: World,
  subject: ExplanationSubject,
  chain: readonly TraceLine[],
): SchedulingDecision | undefined {
  const object = subject.kind === "object" ? subject.object : chain[0]?.object;
  if (object?.kind !== "Pod") return undefined;
  return schedulingDecision(world, { namespace: object.namespace ?? "", name: object.name });
}
