import type { ClusterView } from "@workbook/engine";

/** Whether the cluster's picture has Pods, and nothing in red. */
export function looksHealthy({ workloads, services, nodes, components }: ClusterView): boolean {
  const pods = workloads.flatMap((workload) => [workload, ...workload.children]).flatMap((workload) => workload.pods);
  return (
    pods.length > 0 &&
    pods.every(({ health }) => health !== "failing") &&
    services.every(({ endpoints }) => endpoints.some(({ isReady }) => isReady)) &&
    nodes.every(({ isUp, isReady }) => isUp && isReady) &&
    components.every(({ isUp }) => isUp)
  );
}
