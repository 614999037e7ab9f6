import type { ClusterView, PodSummary } from "@workbook/engine";
import type { Values } from "../../../runtime/protocol/explorable.ts";

const RECENT_MILLIS = 2000;

export function podsIn({ workloads }: ClusterView): readonly PodSummary[] {
  return workloads.flatMap((workload) => [workload, ...workload.children]).flatMap(({ pods }) => pods);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/** The facts that every explorable has. */
export function clusterFacts(view: ClusterView): Values {
  const { now, nodes, workloads, clients, requests } = view;
  const pods = podsIn(view).filter(({ health }) => health !== "terminating");
  const ready = pods.filter(({ isReady, health }) => isReady && health === "ready");
  const down = nodes.filter(({ isUp }) => !isUp);
  const served = new Set(requests.filter(({ outcome }) => outcome === "served").map(({ ip }) => ip));
  return {
    desired: sum(workloads.map(({ desired = 0 }) => desired)),
    surplus: sum(
      workloads.map(({ desired = 0, children }) =>
        Math.max(0, sum(children.map((child) => child.desired ?? 0)) - desired),
      ),
    ),
    pods: pods.length,
    scheduled: pods.filter(({ node }) => node !== undefined).length,
    ready: ready.length,
    serving: ready.filter(({ ip }) => served.has(ip)).length,
    stranded: pods.filter(({ node }) => down.some(({ name }) => name === node)).length,
    restarts: sum(pods.map(({ restarts }) => restarts)),
    oldestPod: pods.toSorted((a, b) => Date.parse(a.created) - Date.parse(b.created))[0]?.name ?? "",
    nodesUp: nodes.length - down.length,
    nodesDown: down.length,
    nodesUnnoticed: down.filter(({ isReady }) => isReady).length,
    requests: sum(clients.map((client) => client.requests)),
    lost: sum(clients.map(({ failed }) => failed)),
    failing: requests.filter(({ at, outcome }) => outcome !== "served" && now - at < RECENT_MILLIS).length,
  };
}
