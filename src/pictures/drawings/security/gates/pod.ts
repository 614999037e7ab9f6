import { viewFacts } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";
import { podsIn } from "../../reading/cluster-facts.ts";
import { findObject } from "../../reading/lookup.ts";
import type { Attempt } from "./trip.ts";

/** How far the cluster's first Pod has got. Each check reads the column of `kubectl get pods` that shows it. */
export function podAttempts({ execution: { world } }: RecordedRun): readonly Attempt[] {
  const [pod] = podsIn(viewFacts.cluster(world));
  if (pod === undefined) return [];
  const { name, namespace } = pod;
  const object = findObject(world, "pods", name, namespace);
  const checks = [
    { id: "exists", holds: true },
    { id: "starts", holds: object?.status?.phase !== "Pending", reads: `STATUS ${pod.status}` },
    { id: "stays", holds: pod.restarts === 0, reads: `RESTARTS ${pod.restarts}` },
    { id: "responds", holds: pod.isReady, reads: `READY ${pod.ready}` },
  ];
  return [{ subject: name, checks, refusedBy: checks.find(({ holds }) => !holds)?.id }];
}
