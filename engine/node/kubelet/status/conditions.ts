// After kubernetes v1.36 pkg/kubelet/status/generate.go.
import type { Container, ContainerStatus, PodCondition } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { PendingResize } from "../state.ts";
import { initContainersOf, isSidecar, restartActionFor, sidecarsOf } from "../pod-spec.ts";

/** A condition without its timestamps. */
export type ComputedCondition = Pick<PodCondition, "status" | "reason" | "message"> & { readonly type: string };

/** The condition types that the kubelet manages. */
export const KUBELET_CONDITION_TYPES: readonly string[] = [
  "PodResizePending",
  "PodResizeInProgress",
  "AllContainersRestarting",
  "PodReadyToStartContainers",
  "Initialized",
  "Ready",
  "ContainersReady",
  "PodScheduled",
];

export interface PodConditionInput {
  readonly pod: Pod;
  readonly statuses: readonly ContainerStatus[];
  readonly phase: string;
  readonly hasReadySandbox: boolean;
  /** Conditions set by other components, for readiness gates. */
  readonly others: readonly PodCondition[];
  readonly pendingResize?: PendingResize | undefined;
  readonly isResizing?: boolean;
}

export function conditionsOf(input: PodConditionInput): readonly ComputedCondition[] {
  const containersReady = containersReadyOf(input);
  return [
    ...(input.pendingResize === undefined
      ? []
      : [{ type: "PodResizePending", status: "True", ...input.pendingResize } as const]),
    ...(input.isResizing === true ? [{ type: "PodResizeInProgress", status: "True" } as const] : []),
    { type: "PodReadyToStartContainers", status: input.hasReadySandbox ? "True" : "False" },
    initializedOf(input),
    readyOf(input, containersReady),
    containersReady,
    { type: "PodScheduled", status: "True" },
    ...restartingOf(input),
  ];
}

/** Shown by pods that have a rule to restart all containers. Source: test/parity/data/kubelet/31-container-restart-rules. */
function restartingOf(input: PodConditionInput): readonly ComputedCondition[] {
  const withRule = input.pod.spec.containers.filter(
    (it) => it.restartPolicyRules?.some((rule) => rule.action === "RestartAllContainers") === true,
  );
  if (withRule.length === 0) return [];
  const isRestarting = withRule.some((container) => {
    const code = statusOf(input, container)?.state?.terminated?.exitCode;
    return code !== undefined && restartActionFor(container, code) === "RestartAllContainers";
  });
  if (!isRestarting) return [{ type: "AllContainersRestarting", status: "False" }];
  return [
    {
      type: "AllContainersRestarting",
      status: "True",
      reason: "RestartAllContainersStarted",
      message: "container exited with restart policy rule",
    },
  ];
}

function statusOf(input: PodConditionInput, container: Container): ContainerStatus | undefined {
  return input.statuses.find((status) => status.name === container.name);
}

function initializedOf(input: PodConditionInput): ComputedCondition {
  const { pod, phase } = input;
  if (phase === "Succeeded") return { type: "Initialized", status: "True", reason: "PodCompleted" };
  const hasStarted = pod.spec.containers.some((container) => {
    const { state, lastState, started } = statusOf(input, container) ?? {};
    return (
      started === true ||
      state?.terminated !== undefined ||
      state?.running !== undefined ||
      lastState?.terminated !== undefined
    );
  });
  if (hasStarted) return { type: "Initialized", status: "True" };
  const incomplete = initContainersOf(pod).filter((container) => {
    const status = statusOf(input, container);
    return isSidecar(container) ? status?.started !== true : status?.ready !== true;
  });
  if (incomplete.length === 0) return { type: "Initialized", status: "True" };
  const message = `containers with incomplete status: [${incomplete.map((container) => container.name).join(" ")}]`;
  return { type: "Initialized", status: "False", reason: "ContainersNotInitialized", message };
}

function containersReadyOf(input: PodConditionInput): ComputedCondition {
  const { pod, phase } = input;
  if (phase === "Succeeded") return { type: "ContainersReady", status: "False", reason: "PodCompleted" };
  if (phase === "Failed") return { type: "ContainersReady", status: "False", reason: "PodFailed" };
  const unready = [...sidecarsOf(pod), ...pod.spec.containers].filter(
    (container) => statusOf(input, container)?.ready !== true,
  );
  if (unready.length === 0) return { type: "ContainersReady", status: "True" };
  const message = `containers with unready status: [${unready.map((container) => container.name).join(" ")}]`;
  return { type: "ContainersReady", status: "False", reason: "ContainersNotReady", message };
}

function readyOf(input: PodConditionInput, containersReady: ComputedCondition): ComputedCondition {
  if (containersReady.status !== "True") return { ...containersReady, type: "Ready" };
  const problems: string[] = [];
  for (const gate of input.pod.spec.readinessGates ?? []) {
    const condition = input.others.find((it) => it.type === gate.conditionType);
    if (condition === undefined)
      problems.push(`corresponding condition of pod readiness gate "${gate.conditionType}" does not exist.`);
    else if (condition.status !== "True") {
      problems.push(`the status of pod readiness gate "${gate.conditionType}" is not "True", but ${condition.status}`);
    }
  }
  if (problems.length === 0) return { type: "Ready", status: "True" };
  return { type: "Ready", status: "False", reason: "ReadinessGatesNotReady", message: problems.join(", ") };
}

/**
 * Adds timestamps. A condition whose status is unchanged keeps its transition time. Resize conditions also get a probe
 * time, and AllContainersRestarting gets no generation.
 * Source: test/parity/data/kubelet/27-in-place-resize and 31-container-restart-rules.
 */
export function withTransitionTimes(
  conditions: readonly ComputedCondition[],
  previous: readonly PodCondition[],
  current: { readonly date: string; readonly generation: number | undefined },
): readonly PodCondition[] {
  return conditions.map((condition) => {
    const old = previous.find((it) => it.type === condition.type);
    const observedGeneration = condition.type === "AllContainersRestarting" ? undefined : current.generation;
    if (old !== undefined && isUnchanged(old, condition, observedGeneration)) return old;
    const lastTransitionTime =
      old !== undefined && old.status === condition.status ? (old.lastTransitionTime ?? current.date) : current.date;
    return {
      type: condition.type,
      ...(observedGeneration === undefined ? {} : { observedGeneration }),
      status: condition.status,
      lastProbeTime: condition.type.startsWith("PodResize") ? lastTransitionTime : null,
      lastTransitionTime,
      ...(condition.reason === undefined ? {} : { reason: condition.reason }),
      ...(condition.message === undefined ? {} : { message: condition.message }),
    } as unknown as PodCondition;
  });
}

/** Whether the existing condition object can be reused. */
function isUnchanged(old: PodCondition, condition: ComputedCondition, generation: number | undefined): boolean {
  return (
    old.status === condition.status &&
    old.reason === condition.reason &&
    old.message === condition.message &&
    old.observedGeneration === generation &&
    old.lastTransitionTime !== undefined
  );
}
