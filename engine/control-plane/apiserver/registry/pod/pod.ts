// After kubernetes v1.36 pkg/registry/core/pod/strategy.go; not modelled: removed volume plugins.
import type * as api from "../../../../api/generated/types.ts";
import { podCells, qosClassOf } from "../../../../api/pod.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { kindStrategy, STATUS_RESET_METADATA, applyStatusUpdate, withMember } from "../kind-strategy.ts";
import { withField, withParts } from "../copy-on-write.ts";
import type { Cell, Strategy } from "../strategy.ts";
import { appArmorWarnings, withAppArmorFields } from "./apparmor-sync.ts";
import { defaultPodOnly, defaultPodSpec } from "./defaults.ts";
import { selectByLabelKeys } from "./label-keys.ts";
import { validatePod } from "./pod-rules.ts";
import { validatePodStatus } from "./pod-status.ts";
import { validateEphemeralUpdate, validatePodUpdate } from "./pod-update.ts";
import { prepareResize, validateResize } from "./resize.ts";
import type { Pod, PodSpec } from "./scope.ts";
import { withPreservedStatusFields, withSyncedPodIps } from "./prepare-status.ts";
import { podNameWarnings } from "../validation/dns-warning.ts";
import { podWarnings } from "./warnings.ts";

export const pods: Strategy<Pod> = kindStrategy<Pod>({
  place: ["", "v1", "pods"],
  generationOf: ["spec"],
  defaults: (pod, old) => withParts(withDefaultSpec(pod, old), { status: withSyncedPodIps }),
  prepareForCreate: (pod, { time }) =>
    withMember(withField(pod, "spec", selectByLabelKeys(withAppArmorFields(pod), pod.metadata.labels)), "status", {
      phase: "Pending",
      qosClass: qosClassOf({ ...pod.spec, containers: pod.spec?.containers ?? [] } as api.PodSpec),
      ...gatedCondition(pod, time),
    }),
  validate: validatePod,
  validateUpdate: validatePodUpdate,
  prepareStatus: withPreservedStatusFields,
  validateStatus: validatePodStatus,
  statusKeeps: ["ownerReferences"],
  bodyWarnings: appArmorWarnings,
  warnings: (pod, old) => [
    ...(old === undefined ? podNameWarnings(pod.metadata.name ?? "") : []),
    ...podWarnings(pod, old),
  ],
  subresources: {
    ephemeralcontainers: {
      prepareForUpdate: (pod, old) =>
        mergeSpecUpdate(pod, old, (spec, oldSpec) =>
          withField(oldSpec, "ephemeralContainers", spec.ephemeralContainers),
        ),
      validateUpdate: validateEphemeralUpdate,
    },
    resize: {
      prepareForUpdate: (pod, old) => mergeSpecUpdate(pod, old, prepareResize),
      validateUpdate: validateResize,
    },
  },
  deletion: { propagation: "Background", gracePeriodSeconds: gracePeriodOf },
  cells,
  fields: {
    "spec.nodeName": (pod) => pod.spec?.nodeName ?? "",
    "spec.restartPolicy": (pod) => pod.spec?.restartPolicy ?? "",
    "spec.schedulerName": (pod) => pod.spec?.schedulerName ?? "",
    "spec.serviceAccountName": (pod) => pod.spec?.serviceAccountName ?? "",
    "spec.hostNetwork": (pod) => String(pod.spec?.hostNetwork === true),
    "status.phase": (pod) => pod.status?.phase ?? "",
    // Upstream accepts this field selector but never gives it a value.
    "status.podIPs": () => "",
    "status.podIP": (pod) => pod.status?.podIPs?.[0]?.ip ?? "",
    "status.nominatedNodeName": (pod) => pod.status?.nominatedNodeName ?? "",
  },
});

function withDefaultSpec(pod: Pod, old: Pod | undefined): Pod {
  if (pod.spec !== undefined && pod.spec === old?.spec) return pod;
  return withField(pod, "spec", defaultPodOnly(defaultPodSpec(pod.spec ?? { containers: [] })));
}

/** Returns the initial condition of a Pod with scheduling gates. Source: strategy.go applySchedulingGatedCondition. */
function gatedCondition(pod: Pod, time: string): object {
  if ((pod.spec?.schedulingGates ?? []).length === 0) return {};
  const message = "Scheduling is blocked due to non-empty scheduling gates";
  const condition = { type: "PodScheduled", status: "False", reason: "SchedulingGated", message };
  return { conditions: [{ ...condition, lastProbeTime: null, lastTransitionTime: time }] };
}

/** Prepares a subresource update: keeps the old Pod, except for the spec fields that `merge` takes from the new one. */
function mergeSpecUpdate(pod: Pod, old: Pod, merge: (spec: PodSpec, old: PodSpec) => PodSpec): Pod {
  const before = old.spec ?? {};
  const merged = merge(pod.spec ?? {}, before);
  const spec = isSemanticallyEqual(merged, before) ? before : merged;
  const base = applyStatusUpdate({ ...pod, status: old.status } as Pod, old, STATUS_RESET_METADATA);
  if (spec === before) return base;
  const generation = (old.metadata.generation ?? 0) + 1;
  return { ...base, spec, metadata: { ...base.metadata, generation } };
}

/**
 * An unscheduled or finished Pod has nothing to stop, so it is deleted at once.
 * Source: pkg/registry/core/pod/strategy.go CheckGracefulDelete.
 */
function gracePeriodOf(pod: Pod, requested: number | undefined): number {
  const specPeriod = pod.spec?.terminationGracePeriodSeconds ?? 0;
  const period = requested ?? specPeriod;
  const isUnscheduled = (pod.spec?.nodeName ?? "") === "";
  const isTerminal = pod.status?.phase === "Failed" || pod.status?.phase === "Succeeded";
  if (isUnscheduled || isTerminal) return 0;
  return period < 0 ? 1 : period;
}

function cells(pod: Pod, now: number): readonly Cell[] {
  const row = podCells(pod as unknown as api.Pod, now);
  return [
    row.name,
    row.ready,
    row.status,
    row.restarts,
    row.age,
    row.ip,
    row.node,
    row.nominatedNode,
    row.readinessGates,
  ];
}
