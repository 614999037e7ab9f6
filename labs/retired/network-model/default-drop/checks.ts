import type { World } from "@workbook/engine";
import { farPod } from "../../../checks/network/network-pods.ts";
import { firstOf, checkSourcePreserved, trialsAfter } from "../../../checks/network/connections.ts";
import { type Condition, goal } from "../../../checks/goals.ts";
import {
  isDelivered,
  isDropped,
  isUntranslated,
  findTrafficProblem,
  podRangesIn,
  podTraffic,
} from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const NODES = ["worker-1", "worker-2"];

const trial = trialsAfter(farPod("worker-1", "10.244.0"), farPod("worker-2", "10.244.1"));

/** All unicast addresses outside the Pod network. */
const NON_POD_RANGES = ["1.0.0.0-10.243.255.255", "10.245.0.0-223.255.255.255"];

/** Each node drops this traffic, which may depend on the range of its own Pods. */
function drops(reason: string, traffic: (pods: string) => readonly { from: string; to: string }[]): Condition {
  const inWorld = (world: World): Fact | undefined =>
    firstOf(podRangesIn(world), ({ node, pods }) =>
      firstOf(traffic(pods), (flow) => findTrafficProblem(world, node, flow, isDropped)),
    );
  return { reason, inWorld };
}

export const code: LabCode = {
  checks: {
    pods: goal(
      trial("pods", ({ opens }) => opens("default/client", "default/web", 80)),
      trial(
        "pods/all",
        ({ opens, succeeds }) =>
          opens("worker-2:far", "10.244.0.254", 80) ??
          opens("worker-1:far", "10.244.1.254", 80) ??
          opens("default/client", "10.244.0.254", 80) ??
          opens("worker-2:far", "default/web", 80) ??
          (succeeds("worker-1:far", "ping -c 1 -W 1 10.244.1.254") ? undefined : phrase("no-reply")),
      ),
      podTraffic("pods/all", NODES, isDelivered),
      trial("pods/source", (network) => checkSourcePreserved(network, "default/client", "default/web")),
      podTraffic("pods/source", NODES, () => isUntranslated),
    ),
    closed: goal(
      drops("closed/out", (pods) => NON_POD_RANGES.map((to) => ({ from: pods, to }))),
      drops("closed/in", () => NON_POD_RANGES.map((from) => ({ from, to: "1.0.0.0-223.255.255.255" }))),
    ),
  },
};
