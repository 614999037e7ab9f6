import type { Container } from "../../api/generated/stored.ts";
import type { Pod } from "./pod-type.ts";
import { restartsAfterExit, ruleFor } from "../../api/restart-policy.ts";

/** `name_namespace(uid)`, as the kubelet prints pods. Source: pkg/kubelet/util/format/pod.go. */
export function formatPod(pod: Pod): string {
  return `${pod.metadata.name}_${pod.metadata.namespace}(${pod.metadata.uid})`;
}

/** A native sidecar. Source: pkg/api/pod IsRestartableInitContainer. */
export function isSidecar(container: Container): boolean {
  return container.restartPolicy === "Always";
}

export function initContainersOf(pod: Pod): readonly Container[] {
  return pod.spec.initContainers ?? [];
}

export function sidecarsOf(pod: Pod): readonly Container[] {
  return initContainersOf(pod).filter(isSidecar);
}

/** Finds a container by name, with its field path, such as `spec.initContainers{s1}`. */
export function containerNamed(
  pod: Pod,
  name: string,
): { readonly container: Container; readonly fieldPath: string } | undefined {
  for (const field of ["containers", "initContainers", "ephemeralContainers"] as const) {
    const container = (pod.spec[field] ?? []).find((it) => it.name === name);
    if (container !== undefined) return { container, fieldPath: `spec.${field}{${name}}` };
  }
  return undefined;
}

/**
 * Whether a container restarts after this exit code. Source: pkg/kubelet/container/helpers.go
 * ShouldContainerBeRestarted.
 */
export function restartsAfter(pod: Pod, container: Container, exitCode: number): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) return false;
  return restartsAfterExit(container, pod.spec.restartPolicy, exitCode);
}

/** Returns the action of the container's restart rule that matches the exit code. */
export function restartActionFor(container: Container, exitCode: number): string | undefined {
  return ruleFor(container, exitCode)?.action;
}

/** Whether any exit of the container may be followed by a start. */
export function mayRestart(pod: Pod, container: Container): boolean {
  return (container.restartPolicy ?? pod.spec.restartPolicy ?? "Always") !== "Never";
}

/** Whether the pod asks for volumes that the kubelet must mount. */
export function hasVolumes(pod: Pod): boolean {
  return (pod.spec.volumes ?? []).length > 0;
}
