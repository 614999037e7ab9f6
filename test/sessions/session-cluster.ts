import type { ClusterView, PodSummary } from "@workbook/engine";
import type { Session } from "../../src/runtime/protocol/session.ts";

/** The Cluster view's data at the moment shown. */
export async function clusterIn(session: Session): Promise<ClusterView> {
  const looked = await session.look({ name: "cluster", options: {} });
  if (looked.kind === "failed") throw new Error(looked.message);
  return JSON.parse(looked.json) as ClusterView;
}

/** The Pods of the Deployments in a cluster. */
export function replicasIn({ workloads }: ClusterView): readonly PodSummary[] {
  return workloads.flatMap(({ children }) => children).flatMap(({ pods }) => pods);
}
