import type { Pod } from "../pod-type.ts";
import { values } from "../../../foundations/kernel/sorted-map.ts";
import type { KubeletTurn, PodWorker } from "../state.ts";

/** Annotations of a static pod and of its mirror. */
export const CONFIG_HASH_ANNOTATION = "kubernetes.io/config.hash";
export const CONFIG_MIRROR_ANNOTATION = "kubernetes.io/config.mirror";

/** `namespace/name`. */
export function fullNameOf(pod: Pod): string {
  return `${pod.metadata.namespace}/${pod.metadata.name}`;
}

/** Finds a current static Pod by `namespace/name`. */
export function staticPodNamed(turn: KubeletTurn, fullName: string): Pod | undefined {
  return values(turn.state.staticPods).find(({ pod }) => fullNameOf(pod) === fullName)?.pod;
}

export function isStaticPod(pod: Pod): boolean {
  return pod.metadata.annotations?.["kubernetes.io/config.source"] === "file" && !isMirrorPod(pod);
}

export function isMirrorPod(pod: Pod): boolean {
  return pod.metadata.annotations?.[CONFIG_MIRROR_ANNOTATION] !== undefined;
}

/** Whether the mirror shows this static pod as it is now. */
export function isMirrorOf(mirror: Pod, pod: Pod): boolean {
  return mirror.metadata.annotations?.[CONFIG_MIRROR_ANNOTATION] === pod.metadata.annotations?.[CONFIG_HASH_ANNOTATION];
}

/** A static pod waits while another of its name has not ended. Source: pod_workers.go allowStaticPodStart. */
export function waitsForPredecessor(turn: KubeletTurn, worker: PodWorker): boolean {
  if (!isStaticPod(worker.pod) || worker.lastEndAt !== undefined || worker.isRemoved) return false;
  const name = fullNameOf(worker.pod);
  return values(turn.state.workers).some(
    (other) =>
      other.uid !== worker.uid && other.stage !== "finished" && other.isRemoved && fullNameOf(other.pod) === name,
  );
}

/** Source: pkg/apis/scheduling/types.go SystemCriticalPriority. */
const CRITICAL_PRIORITY = 2_000_000_000;

/** Static pods, mirrors and pods of a system priority are not evicted. Source: pkg/kubelet/types/pod_update.go IsCriticalPod. */
export function isCriticalPod(pod: Pod): boolean {
  return isStaticPod(pod) || isMirrorPod(pod) || (pod.spec.priority ?? 0) >= CRITICAL_PRIORITY;
}
