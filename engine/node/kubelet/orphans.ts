// After kubernetes v1.36 pkg/kubelet/kubelet_pods.go HandlePodCleanups. Not modeled: an orphan's preStop hook.
import { forEach, has, values } from "../../foundations/kernel/sorted-map.ts";
import { createPodWorker, removeWorker } from "./pod-worker/worker.ts";
import type { KubeletTurn } from "./state.ts";

/**
 * Stops and removes the Pods that only the runtime knows, because they were deleted while the kubelet was down. The
 * kubelet can tell only once the API server has listed its Pods.
 */
export function removeOrphanedPods(turn: KubeletTurn): void {
  const listed = new Set(values(turn.state.pods.items).map(({ metadata }) => metadata.uid));
  forEach(turn.state.actual, ({ sandboxes: [sandbox], containers }, uid) => {
    if (sandbox === undefined || listed.has(uid) || has(turn.state.workers, uid)) return;
    createPodWorker(turn, {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: sandbox.name, namespace: sandbox.namespace, uid },
      spec: { containers: containers.map(({ name }) => ({ name })), terminationGracePeriodSeconds: 1 },
      status: {},
    });
    removeWorker(turn, uid);
  });
}
