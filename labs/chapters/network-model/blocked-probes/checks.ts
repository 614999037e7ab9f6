import { farPod } from "../../../checks/network/network-pods.ts";
import { firstOf, trialsAfter } from "../../../checks/network/connections.ts";
import { goal, prints } from "../../../checks/goals.ts";
import { isDropped, isPassed, findTrafficProblem } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";

const BLOCKED = ["10.0.0.0-10.243.255.255", "10.245.0.0-10.255.255.255"];

const trial = trialsAfter(farPod("worker-1", "10.244.0"));

export const code: LabCode = {
  checks: {
    ready: goal(
      prints("ready", ["kubectl get pod web --no-headers"], / 1\/1 /),
      trial("ready/later", ({ opens }) => opens("worker-1", "10.244.0.254", 80)),
      {
        reason: "ready/later",
        inWorld: (world) => findTrafficProblem(world, "worker-1", { to: "10.244.0.2-10.244.0.254" }, isPassed),
      },
    ),
    private: goal({
      reason: "private",
      inWorld: (world) => firstOf(BLOCKED, (to) => findTrafficProblem(world, "worker-1", { to }, isDropped)),
    }),
  },
};
