import type { World } from "@workbook/engine";
import { casesFromIds, observe, rows } from "../../../authoring/steps.ts";
import { firstUnmet } from "../../../checks/goals.ts";
import { routedBetween } from "../../../checks/network/repairs.ts";
import { exec, fork } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { isDelivered, isUntranslated, podTraffic } from "../../../checks/network/node-tables.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { packetHopsIn } from "../../../checks/network/packets.ts";
import { podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";

const RUNS: readonly Run[] = rows("lost", casesFromIds(["b", "c"]), (pod) => [
  ({ world }) => [pingCommand(world, pod)],
  observe("where", ({ lines }) =>
    packetHopsIn(lines).some(({ at, step, kind }) => at === pod && step === "process" && kind === "echo-request")
      ? "answer"
      : "request",
  ),
]);

export const code: LabCode = {
  checks: {
    "to-b": atTheEnd(({ world }) =>
      pingSucceeds(world, "b") ? checkAllPodsReachable(world, "worker-2") : failed("to-b"),
    ),
    "to-c": atTheEnd(({ world }) =>
      pingSucceeds(world, "c") ? checkAllPodsReachable(world, "worker-3") : failed("to-c"),
    ),
    real: atTheEnd(checkNoNat),
  },
  runs: RUNS,
};

function failed(reason: string, facts: Failure["facts"] = {}): Failure {
  return { kind: "failed", reason, facts };
}

/** Masquerading is left to the check `real`. */
function checkAllPodsReachable(world: World, node: string): Failure | undefined {
  if (checkNoNat({ world }) !== undefined) return undefined;
  const everyPod = podTraffic("other-pods", ["worker-1", node], isDelivered, () => isUntranslated);
  return firstUnmet(world, routedBetween("other-pods", "worker-1", node), everyPod);
}

function ipOf(world: World, pod: string): string {
  return podAt(world, pod).status?.podIP ?? "";
}

function pingCommand(world: World, to: string): string {
  return `kubectl exec a -- ping -c 1 ${ipOf(world, to)}`;
}

function pingSucceeds(world: World, to: string): boolean {
  return exec(world, pingCommand(world, to)).exitCode === 0;
}

/** Returns the ping's source address as the Pod sees it, or undefined if the ping does not arrive. */
function sourceSeenBy(world: World, pod: string): string | undefined {
  const steps = packetHopsIn(fork(world, [pingCommand(world, pod)]).lines);
  return steps.find(({ at, step, kind }) => at === pod && step === "process" && kind === "echo-request")?.["source"];
}

/** Checks that packets between Pods arrive with their original source address. */
function checkNoNat({ world }: Pick<Evidence, "world">): Failure | undefined {
  const podIp = ipOf(world, "a");
  const affectedPod = ["b", "c"].find((pod) => ![undefined, podIp].includes(sourceSeenBy(world, pod)));
  return affectedPod === undefined
    ? undefined
    : failed("real", { pod: affectedPod, seen: sourceSeenBy(world, affectedPod) ?? "" });
}
