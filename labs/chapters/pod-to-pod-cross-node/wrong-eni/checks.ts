import type { World } from "@workbook/engine";
import { podAt } from "../../../authoring/small-world.ts";
import { firstOf } from "../../../checks/network/connections.ts";
import { type Condition, goal, prints } from "../../../checks/goals.ts";
import { allPings, getsReply, podPing, untranslated } from "../../../checks/network/pings.ts";
import { isPassed, isUntranslated, findTrafficProblem } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const OUTSIDE = "198.51.100.7";

const WEB_PODS = ["web-1", "web-2", "web-3", "web-4", "web-5", "web-6"];

/** worker-1 sends the packets of these Pods to every address of the VPC unchanged, and through an ENI that may send them. */
function reachesWholeVpc(reason: string, pods: readonly string[]): Condition {
  const inWorld = (world: World): Fact | undefined =>
    firstOf(pods, (name) => {
      const traffic = { from: podAt(world, name).status?.podIP ?? "", to: "192.168.0.0/16" };
      return findTrafficProblem(
        world,
        "worker-1",
        traffic,
        (outcome) => isPassed(outcome) && phrase("cannot-deliver"),
        isUntranslated,
      );
    });
  return { reason, inWorld };
}

const webPodsReachOutside: Condition = {
  reason: "rest",
  inWorld: (world) =>
    firstOf(WEB_PODS, (name) =>
      findTrafficProblem(world, "worker-1", { from: podAt(world, name).status?.podIP ?? "", to: OUTSIDE }, isPassed),
    ),
};

export const code: LabCode = {
  checks: {
    reach: goal(
      allPings("reach", (world) => [podPing(world, "reports", "db")], getsReply),
      allPings("reach/nat", (world) => [podPing(world, "reports", "db")], untranslated),
      reachesWholeVpc("reach/vpc", ["reports"]),
      allPings("reach/local", (world) => ["web-1", "web-4"].map((name) => podPing(world, "reports", name)), getsReply),
    ),
    rest: goal(
      allPings(
        "rest",
        (world) => ["web-1", "web-4"].map((name) => podPing(world, name, "db")),
        getsReply,
        untranslated,
      ),
      reachesWholeVpc("rest", WEB_PODS),
      webPodsReachOutside,
      prints("rest/outside", [`kubectl exec reports -- wget -qO- -T 2 ${OUTSIDE}`], /^192\.168\.64\.3$/),
    ),
  },
};
