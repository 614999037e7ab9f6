// Not a Kubernetes plugin: it refuses what a real cluster would accept but the simulation cannot compute in reasonable time.
import { gapNote } from "../../../../foundations/kernel/not-simulated.ts";
import type { KubernetesObject } from "../../../../api/object.ts";
import { size } from "../../../../foundations/kernel/sorted-map.ts";
import { collectionAt } from "../../state.ts";
import type { AdmissionPlugin } from "../plugin.ts";
import { isAboutPod, refuse } from "../refuse.ts";

/** The most Pods that one workload may request: twice the largest benchmark. */
const WORKLOAD_PODS_MAX = 20_000;

/** The most Pods in a cluster: enough for the largest workload to be replaced in one rollout step. */
const CLUSTER_PODS_MAX = 2 * WORKLOAD_PODS_MAX;

interface Spec {
  readonly replicas?: number;
  readonly maxReplicas?: number;
  readonly parallelism?: number;
  readonly completions?: number;
  readonly jobTemplate?: { readonly spec?: Spec };
}

/** How many Pods an object can run at once, and the field that says so. */
interface Demand {
  readonly field: string;
  readonly pods: (spec: Spec) => number | undefined;
}

const replicas: Demand = { field: "spec.replicas", pods: (spec) => spec.replicas };

/** A Job never runs more Pods than it needs completions. */
function jobPods({ parallelism = 1, completions }: Spec = {}): number {
  return Math.min(parallelism, completions ?? parallelism);
}

const demands: Readonly<Record<string, Demand>> = {
  "apps/deployments": replicas,
  "apps/replicasets": replicas,
  "apps/statefulsets": replicas,
  "/replicationcontrollers": replicas,
  "autoscaling/horizontalpodautoscalers": { field: "spec.maxReplicas", pods: (spec) => spec.maxReplicas },
  "batch/jobs": { field: "spec.parallelism", pods: jobPods },
  "batch/cronjobs": { field: "spec.jobTemplate.spec.parallelism", pods: (spec) => jobPods(spec.jobTemplate?.spec) },
};

function podsOf(demand: Demand, object: KubernetesObject): number {
  return demand.pods((object.spec ?? {}) as Spec) ?? 0;
}

export const simulationLimits: AdmissionPlugin = {
  name: "SimulationLimits",
  validate: (turn, admission) => {
    const { operation, object, call } = admission;
    if (operation !== "CREATE" && operation !== "UPDATE") return undefined;
    if (isAboutPod(admission)) {
      const isFull = operation === "CREATE" && size(collectionAt(turn.state, "pods").objects) >= CLUSTER_PODS_MAX;
      return isFull
        ? refuse(admission, `simulation limit: the simulated cluster holds at most ${CLUSTER_PODS_MAX} Pods`)
        : undefined;
    }
    const { group, plural } = call.served.strategy.resource;
    const demand = demands[`${group}/${plural}`];
    // An autoscaler's maximum costs nothing until it is reached, and then the workload's own limit applies.
    const max = (group === "autoscaling" ? undefined : turn.state.settings.workloadPodsMax) ?? WORKLOAD_PODS_MAX;
    if (demand === undefined || podsOf(demand, object) <= max) return undefined;
    const requested = `${demand.field} allows ${podsOf(demand, object)} Pods`;
    const limit = `a simulated workload runs at most ${max} (a real cluster has no such limit)`;
    const command = `${call.served.strategy.resource.kind} ${object.metadata.name ?? ""}`;
    turn.effects.push(gapNote({ command, what: `more than ${max} Pods in one workload` }));
    return refuse(admission, `simulation limit: ${requested}, but ${limit}`);
  },
};
