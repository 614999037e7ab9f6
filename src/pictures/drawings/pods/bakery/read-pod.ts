// Reads what belongs to the bakery's Pod as a whole: its sandbox, and whether its CPU requests fit on a node.
// The Pod has the containers `shop` and `baker`. The picture hides some facts until the learner has found them with a
// command, and `sight.coverOf` returns undefined from then on.
import { milliValue } from "@workbook/engine";
import type { PictureRun } from "../../contract.ts";
import { outputOf } from "../../reading/commands.ts";
import { listObjects } from "../../reading/lookup.ts";
import { findContainer, type FoundContainer } from "./containers.ts";
import { type BakeryContainer, type BakeryPlacement, CONTAINER_NAMES, type Pair, type Sandbox } from "./model.ts";

/** Matches a row of `crictl pods` whose ATTEMPT, the column after the namespace `default`, is not 0. */
const LATER_ATTEMPT = / default +[1-9]/;

export function readSandbox({ start, world, sight }: PictureRun, shop: FoundContainer | undefined): Sandbox {
  const pod = shop?.pod;
  const address = pod?.status.podIP;
  const addressAtStart = findContainer(start, shop?.name ?? "shop")?.pod.status.podIP;
  const sandboxes =
    pod && outputOf(world, `ssh ${pod.spec.nodeName} crictl pods --state ready --name ${pod.metadata.name}`);
  return {
    address,
    lostAddress: addressAtStart === address ? undefined : addressAtStart,
    isRecreated: LATER_ATTEMPT.test(sandboxes ?? ""),
    isPauseSeen: sight.coverOf("pause") === undefined,
  };
}

/** `needs` has the millicores that each container must request, according to the level. */
export function readPlacement(
  { world, sight }: PictureRun,
  containers: Pair<BakeryContainer>,
  needs: BakeryPlacement["needs"],
): BakeryPlacement {
  const areRequestsSeen = sight.coverOf("requests") === undefined;
  const scheduled = CONTAINER_NAMES.filter((name) => containers[name].node !== undefined);
  return {
    nodes: listObjects(world, "nodes").map(({ metadata, status }) => ({
      name: metadata.name,
      cpuMillis: milliValue(status.allocatable?.["cpu"] ?? 0),
    })),
    // The learner finds the requests through the event "Insufficient cpu", which also reveals that the Pod is pending.
    isStatusSeen: areRequestsSeen || sight.coverOf("status") === undefined,
    areRequestsSeen,
    needs,
    shortOfCpu: scheduled.find((name) => containers[name].cpuMillis < (needs[name] ?? 0)),
  };
}
