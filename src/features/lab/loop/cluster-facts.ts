// What the Cluster view shows, for the labs that have no picture of their own.
import type { ClusterView } from "@workbook/engine";
import type { Measure } from "../../../runtime/protocol/lab-picture.ts";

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

/** Whether nothing is wrong, and no Pod is still on its way out. */
export function hasSettled(view: ClusterView): boolean {
  return !showsTrouble(view) && podsIn(view).every(({ health }) => health !== "terminating");
}

export function failedRequestsIn({ clients }: ClusterView): number {
  return clients.reduce((sum, { failed }) => sum + failed, 0);
}

/** Whether two pictures differ in more than the generated names of their Pods. */
export function looksDifferent(one: ClusterView, other: ClusterView): boolean {
  return showsTrouble(one) !== showsTrouble(other) || outlineOf(one) !== outlineOf(other);
}

function outlineOf({ workloads, services }: ClusterView): string {
  const spreads = workloads.map((workload) => {
    const pods = podsIn({ workloads: [workload] });
    const names = workload.kind === "" ? pods.map(({ name }) => name) : [workload.name];
    return [names, pods.length, new Set(pods.map(({ node }) => node)).size];
  });
  return JSON.stringify([spreads, services.map(({ name, endpoints }) => [name, endpoints.length])]);
}

/** The first number that the repair has improved, before and after. */
export function improvedMeasure(before: ClusterView, after: ClusterView): readonly [Measure, Measure] | undefined {
  const shareOf = ({ count, total }: Measure): number => (total === 0 ? 0 : count / total);
  return [readyNodesIn, readyPodsIn]
    .map((measure) => [measure(before), measure(after)] as const)
    .find(([first, second]) => first.total > 0 && shareOf(second) > shareOf(first));
}

function readyNodesIn({ nodes }: ClusterView): Measure {
  return { kind: "nodes", count: nodes.filter(({ isUp, isReady }) => isUp && isReady).length, total: nodes.length };
}

function readyPodsIn(view: ClusterView): Measure {
  const pods = podsIn(view).filter(({ health }) => health !== "completed" && health !== "terminating");
  return { kind: "pods", count: pods.filter(({ health }) => health === "ready").length, total: pods.length };
}

function podsIn({ workloads }: Pick<ClusterView, "workloads">): readonly Pod[] {
  return workloads.flatMap((workload) => [workload, ...workload.children]).flatMap(({ pods }) => pods);
}
