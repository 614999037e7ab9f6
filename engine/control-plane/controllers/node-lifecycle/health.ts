// After kubernetes v1.36 pkg/controller/nodelifecycle/node_lifecycle_controller.go, tryUpdateNodeHealth.
import type { Lease, Node, NodeCondition } from "../../../api/generated/stored.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { parseDate, printDate } from "../library/dates.ts";

/** The last heartbeat that the controller observed from a node. */
export interface NodeHeartbeat {
  readonly ready: NodeCondition | undefined;
  readonly renewTime: string | undefined;
  /** Virtual time, not the node's: clocks of nodes are not trusted. */
  readonly probedAt: Millis;
}

/** Source: kube-controller-manager --node-monitor-grace-period (50 s since 1.32) and --node-startup-grace-period. */
export const MONITOR_GRACE_MILLIS = 50_000;
export const STARTUP_GRACE_MILLIS = 60_000;

export function readyOf(node: Node): NodeCondition | undefined {
  return node.status?.conditions?.find(({ type }) => type === "Ready");
}

/** The result of a node health check. `observed` and `current` are the Ready status before and after it. */
export interface NodeHealthResult {
  readonly health: NodeHeartbeat;
  readonly observed: string;
  readonly current: string;
  /** The node with its conditions set to Unknown, if that update still has to be written. */
  readonly unresponsiveNode: Node | undefined;
}

export function checkNodeHealth(
  node: Node,
  lease: Lease | undefined,
  context: { readonly health: NodeHeartbeat | undefined; readonly now: Millis; readonly epochMillis: number },
): NodeHealthResult {
  const { now, epochMillis } = context;
  const ready = readyOf(node);
  const created = (parseDate(node.metadata.creationTimestamp) ?? epochMillis) - epochMillis;
  const health = observeHeartbeat(context.health, { ready, renewTime: lease?.spec?.renewTime, now, created });
  const graceMillis = ready === undefined ? STARTUP_GRACE_MILLIS : MONITOR_GRACE_MILLIS;
  const observed = ready?.status ?? "Unknown";
  if (now <= health.probedAt + graceMillis)
    return { health, observed, current: ready?.status ?? "", unresponsiveNode: undefined };
  const unresponsiveNode = withUnknownConditions(node, printDate(epochMillis + now));
  const needsUpdate = ready === undefined || ready.status !== "Unknown";
  return {
    health: { ...health, ready: readyOf(unresponsiveNode) },
    observed,
    current: "Unknown",
    unresponsiveNode: needsUpdate ? unresponsiveNode : undefined,
  };
}

function observeHeartbeat(
  previous: NodeHeartbeat | undefined,
  observation: {
    readonly ready: NodeCondition | undefined;
    readonly renewTime: string | undefined;
    readonly now: Millis;
    readonly created: Millis;
  },
): NodeHeartbeat {
  const { ready, renewTime, now, created } = observation;
  if (previous === undefined) {
    return { ready, renewTime, probedAt: ready === undefined && renewTime === undefined ? created : now };
  }
  const hasNewHeartbeat =
    (previous.ready === undefined) !== (ready === undefined) ||
    previous.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;
  const isRenewed = renewTime !== undefined && renewTime !== previous.renewTime;
  return {
    ready,
    renewTime: renewTime ?? previous.renewTime,
    probedAt: hasNewHeartbeat || isRenewed ? now : previous.probedAt,
  };
}

/** The conditions that the kubelet owns. */
const KUBELET_CONDITIONS = ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"];

function withUnknownConditions(node: Node, date: string): Node {
  const conditions = [...(node.status?.conditions ?? [])];
  for (const type of KUBELET_CONDITIONS) {
    const index = conditions.findIndex((condition) => condition.type === type);
    const previous = conditions[index];
    if (previous === undefined) {
      conditions.push({
        type,
        status: "Unknown",
        reason: "NodeStatusNeverUpdated",
        message: "Kubelet never posted node status.",
        lastHeartbeatTime: node.metadata.creationTimestamp ?? date,
        lastTransitionTime: date,
      });
    } else if (previous.status !== "Unknown") {
      const message = "Kubelet stopped posting node status.";
      conditions[index] = {
        ...previous,
        status: "Unknown",
        reason: "NodeStatusUnknown",
        message,
        lastTransitionTime: date,
      };
    }
  }
  return { ...node, status: { ...node.status, conditions } };
}
