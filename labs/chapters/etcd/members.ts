// Builds and disrupts clusters with several etcd members, for this chapter's labs and its quiz's experiments.
import { boot, trace, type TraceLine, type World } from "@workbook/engine";
import { SECOND } from "../../authoring/small-world.ts";
import { stop } from "../../authoring/steps.ts";
import { advance, exec } from "../../checks/unrecorded.ts";
import type { Step } from "../../scenario/step.ts";

/** `etcd-1`, `etcd-2` … */
export function memberNames(count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `etcd-${index + 1}`);
}

/** A cluster whose etcd has that many members and a leader. */
export function withMembers(count: number, seed = 3): World {
  const etcd = { members: memberNames(count) };
  // Background writes are turned off, because each one is replicated to every member.
  const quiet = { controllers: [], heartbeats: "once", events: "traced", bootstrap: "minimal" } as const;
  return advance(boot({ nodes: [{ name: "worker-1" }], etcd, ...quiet }, { seed }), { for: 5 * SECOND });
}

/** Returns the latest leader in the trace. */
export function leaderOf(world: World): string {
  return electionsIn(trace(world)).at(-1)?.member ?? "";
}

interface Election {
  readonly member: string;
  readonly at: number;
}

function electionsIn(lines: readonly TraceLine[]): readonly Election[] {
  return lines
    .filter((line) => line.reason === "EtcdLeads")
    .map((line) => ({ member: String(line.facts?.["member"]), at: line.at }));
}

interface WriteResult {
  readonly world: World;
  readonly isWritten: boolean;
}

/** Tests whether etcd accepts a write, by creating a ConfigMap. */
export function writeConfigMap(world: World, name: string): WriteResult {
  const { world: after, exitCode } = exec(world, `kubectl create configmap ${name}`);
  return { world: after, isWritten: exitCode === 0 };
}

/** A step of a test run that stops the members. */
export function crash(...members: readonly string[]): Step {
  return stop(...members.map((member) => `${member}/etcd`));
}
