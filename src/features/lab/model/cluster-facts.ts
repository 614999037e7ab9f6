// What the Cluster view shows, for the labs that have no picture of their own.
import type { ClusterView } from "@workbook/engine";

type Pod = ClusterView["workloads"][number]["pods"][number];

/** Whether something is down, not ready or without an endpoint. */
export function showsTrouble(view: ClusterView): boolean {
  const { services, nodes, components } = view;
  return (
    podsIn(view).some(({ health }) => health === "failing" || health === "pending") ||
    services.some(({ endpoints }) => endpoints.length > 0 && !endpoints.some(({ isReady }) => isReady)) ||
    nodes.some(({ isUp, isReady }) => !isUp || !isReady) ||
    components.some(({ isUp }) => !isUp)
  );
}

export function failedRequestsIn({ clients }: ClusterView): number {
  return clients.reduce((sum, { failed }) => sum + failed, 0);
}

function podsIn({ workloads }: Pick<ClusterView, "workloads">): readonly Pod[] {
  return workloads.flatMap((workload) => [workload, ...workload.children]).flatMap(({ pods }) => pods);
}
