// The metrics of API objects. Follows kube-state-metrics v2, docs/metrics, with `honor_labels`, as kube-prometheus scrapes it.
// Not modeled: init containers, and all other kinds and metrics.
import type {
  ContainerStatus,
  DaemonSet,
  Deployment,
  HorizontalPodAutoscaler,
  Node,
  Pod,
  StatefulSet,
} from "../../api/generated/stored.ts";
import type { StoredObject } from "../../api/object.ts";
import { milliValue, wholeValue } from "../../api/quantity.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";
import type { WatchedPlural } from "./history.ts";
import type { Metric, Row } from "./metric.ts";
import type { Labels } from "./promql/series.ts";

export const STATE_METRICS_TARGET: Labels = { job: "kube-state-metrics", instance: "kube-state-metrics:8080" };

/** A single value, or series with further labels. */
type Reading = number | undefined | readonly Row[];
type Reader<Kind> = (object: Kind) => Reading;

const pods: Readonly<Record<string, Reader<Pod>>> = {
  kube_pod_info: ({ metadata, spec, status }) => {
    const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
    const labels = {
      node: spec.nodeName ?? "",
      host_ip: status?.hostIP ?? "",
      pod_ip: status?.podIP ?? "",
      created_by_kind: owner?.kind ?? "",
      created_by_name: owner?.name ?? "",
      priority_class: spec.priorityClassName ?? "",
      host_network: String(spec.hostNetwork === true),
    };
    return [{ labels, value: 1 }];
  },
  kube_pod_status_phase: ({ status }) =>
    oneOf("phase", ["Pending", "Running", "Succeeded", "Failed", "Unknown"], status?.phase),
  kube_pod_status_ready: ({ status }) =>
    conditionRows("condition", status?.conditions?.find(({ type }) => type === "Ready")?.status),
  kube_pod_container_status_ready: perContainer(({ ready }) => Number(ready)),
  kube_pod_container_status_restarts_total: perContainer(({ restartCount }) => restartCount ?? 0),
  kube_pod_container_status_waiting_reason: perContainer(({ state }) => reasonRows(state?.waiting)),
  kube_pod_container_status_terminated_reason: perContainer(({ state }) => reasonRows(state?.terminated)),
  kube_pod_container_status_last_terminated_reason: perContainer(({ lastState }) => reasonRows(lastState?.terminated)),
  kube_pod_container_resource_requests: (pod) => containerResources(pod, "requests"),
  kube_pod_container_resource_limits: (pod) => containerResources(pod, "limits"),
};

const nodes: Readonly<Record<string, Reader<Node>>> = {
  kube_node_spec_unschedulable: ({ spec }) => Number(spec?.unschedulable === true),
  kube_node_status_allocatable: ({ status }) => resourceRows(status?.allocatable),
  kube_node_status_capacity: ({ status }) => resourceRows(status?.capacity),
  kube_node_status_condition: ({ status }) =>
    (status?.conditions ?? []).flatMap((condition) =>
      withLabels({ condition: condition.type ?? "" }, conditionRows("status", condition.status)),
    ),
};

const deployments: Readonly<Record<string, Reader<Deployment>>> = {
  kube_deployment_spec_replicas: ({ spec }) => spec?.replicas,
  kube_deployment_spec_paused: ({ spec }) => Number(spec?.paused === true),
  kube_deployment_metadata_generation: ({ metadata }) => metadata.generation,
  kube_deployment_status_observed_generation: ({ status }) => status?.observedGeneration ?? 0,
  kube_deployment_status_replicas: ({ status }) => status?.replicas ?? 0,
  kube_deployment_status_replicas_ready: ({ status }) => status?.readyReplicas ?? 0,
  kube_deployment_status_replicas_available: ({ status }) => status?.availableReplicas ?? 0,
  kube_deployment_status_replicas_unavailable: ({ status }) => status?.unavailableReplicas ?? 0,
  kube_deployment_status_replicas_updated: ({ status }) => status?.updatedReplicas ?? 0,
};

const statefulSets: Readonly<Record<string, Reader<StatefulSet>>> = {
  kube_statefulset_replicas: ({ spec }) => spec?.replicas,
  kube_statefulset_status_replicas_ready: ({ status }) => status?.readyReplicas ?? 0,
};

const daemonSets: Readonly<Record<string, Reader<DaemonSet>>> = {
  kube_daemonset_status_desired_number_scheduled: ({ status }) => status?.desiredNumberScheduled ?? 0,
  kube_daemonset_status_number_ready: ({ status }) => status?.numberReady ?? 0,
};

const autoscalers: Readonly<Record<string, Reader<HorizontalPodAutoscaler>>> = {
  kube_horizontalpodautoscaler_spec_max_replicas: ({ spec }) => spec?.maxReplicas,
  kube_horizontalpodautoscaler_status_current_replicas: ({ status }) => status?.currentReplicas ?? 0,
  kube_horizontalpodautoscaler_status_desired_replicas: ({ status }) => status?.desiredReplicas ?? 0,
};

export const objectMetrics: readonly Metric[] = [
  ...metricsOf("pods", pods),
  ...metricsOf("nodes", nodes),
  ...metricsOf("deployments", deployments),
  ...metricsOf("statefulsets", statefulSets),
  ...metricsOf("daemonsets", daemonSets),
  ...metricsOf("horizontalpodautoscalers", autoscalers),
];

function metricsOf<Kind>(plural: WatchedPlural, readers: Readonly<Record<string, Reader<Kind>>>): readonly Metric[] {
  return Object.entries(readers).map(([name, read]) => {
    // Most frames share most of their objects.
    const known = new WeakMap<StoredObject, readonly Row[]>();
    const rowsOf = (object: StoredObject): readonly Row[] => {
      const rows = known.get(object) ?? withLabels(identityOf(plural, object), read(object as Kind));
      known.set(object, rows);
      return rows;
    };
    return { name, rowsOf: ({ objects }) => values(objects[plural]).flatMap(rowsOf) };
  });
}

function identityOf(plural: WatchedPlural, { metadata }: StoredObject): Labels {
  const { name, namespace = "", uid } = metadata;
  return { ...STATE_METRICS_TARGET, namespace, [plural.slice(0, -1)]: name, uid: plural === "pods" ? uid : "" };
}

function withLabels(labels: Labels, found: Reading): readonly Row[] {
  if (typeof found === "number") return [{ labels, value: found }];
  return (found ?? []).map((row) => ({ ...row, labels: { ...labels, ...row.labels } }));
}

/** A series for each possible state, of which the current one is 1. */
function oneOf(label: string, states: readonly string[], current: string | undefined): readonly Row[] {
  if (current === undefined) return [];
  return states.map((state) => ({ labels: { [label]: state }, value: Number(state === current) }));
}

function conditionRows(label: string, status: string | undefined): readonly Row[] {
  return oneOf(label, ["true", "false", "unknown"], status?.toLowerCase());
}

function reasonRows(state: { readonly reason?: string } | undefined): readonly Row[] {
  return state === undefined ? [] : [{ labels: { reason: state.reason ?? "" }, value: 1 }];
}

function perContainer(read: Reader<ContainerStatus>): Reader<Pod> {
  return (pod) =>
    (pod.status?.containerStatuses ?? []).flatMap((status) => withLabels({ container: status.name }, read(status)));
}

function containerResources({ spec }: Pod, part: "requests" | "limits"): readonly Row[] {
  return spec.containers.flatMap(({ name, resources }) =>
    withLabels({ container: name, node: spec.nodeName ?? "" }, resourceRows(resources?.[part])),
  );
}

function resourceRows(amounts: Readonly<Record<string, string | number>> | undefined): readonly Row[] {
  return Object.entries(amounts ?? {}).map(([name, amount]) => {
    if (name === "cpu") return { labels: { resource: name, unit: "core" }, value: milliValue(amount) / 1000 };
    const unit = /^(?:memory|ephemeral-storage|hugepages-.*)$/.test(name) ? "byte" : "integer";
    return { labels: { resource: name.replaceAll(/\W/g, "_"), unit }, value: wholeValue(amount) };
  });
}
