// After kubernetes v1.36 pkg/kubelet/eviction/helpers.go rankMemoryPressure, rankDiskPressureFunc, evictionMessage.
import type { Pod } from "../pod-type.ts";
import { formatQuantity, wholeValue } from "../../../api/quantity.ts";
import type { NodeLoad } from "../../container-runtime/cri.ts";
import { totalRequestsOf } from "../admission.ts";
import type { Signal } from "./thresholds.ts";

/** A Pod and its usage of the scarce resource. */
export interface EvictionCandidate {
  readonly pod: Pod;
  readonly usedBytes: number;
  readonly requestedBytes: number;
}

export function candidateOf(pod: Pod, load: NodeLoad, signal: Signal): EvictionCandidate {
  const { uid } = pod.metadata;
  const containers = load.containers.filter((it) => it.uid === uid);
  if (signal === "memory") {
    const usedBytes = containers.reduce((sum, it) => sum + it.memoryBytes, 0);
    return { pod, usedBytes, requestedBytes: totalRequestsOf(pod).memoryBytes };
  }
  const volumes = load.volumes.filter((it) => it.uid === uid).reduce((sum, it) => sum + it.diskBytes, 0);
  const usedBytes = containers.reduce((sum, it) => sum + it.diskBytes, volumes);
  const requestedBytes = pod.spec.containers.reduce(
    (sum, it) => sum + wholeValue(it.resources?.requests?.["ephemeral-storage"] ?? "0"),
    0,
  );
  return { pod, usedBytes, requestedBytes };
}

/** Sorts Pods in eviction order: usage above the request first, then lowest priority, then largest excess. */
export function rankForEviction(candidates: readonly EvictionCandidate[]): readonly EvictionCandidate[] {
  return candidates.toSorted((one, other) => {
    const exceeds = (it: EvictionCandidate): number => (it.usedBytes > it.requestedBytes ? 0 : 1);
    const priority = (it: EvictionCandidate): number => it.pod.spec.priority ?? 0;
    const excess = (it: EvictionCandidate): number => it.usedBytes - it.requestedBytes;
    return exceeds(one) - exceeds(other) || priority(one) - priority(other) || excess(other) - excess(one);
  });
}

/** The resource names used in Events and statuses. */
export const RESOURCE_NAMES: Readonly<Record<Signal, string>> = { memory: "memory", disk: "ephemeral-storage" };

/** Bytes as a quantity. The kernel reports whole kibibytes: `97528Ki`. */
function formatBytes(bytes: number, unit = 1024): string {
  return formatQuantity({ value: BigInt(Math.floor(bytes / unit) * unit), scale: 0, format: "BinarySI" });
}

/** Source of the words: eviction/helpers.go nodeLowMessageFmt, thresholdMetMessageFmt, containerMessageFmt. */
export function evictionMessage(
  pod: Pod,
  shortage: { readonly signal: Signal; readonly thresholdBytes: number; readonly availableBytes: number },
  load: NodeLoad,
): string {
  const resource = RESOURCE_NAMES[shortage.signal];
  const parts = [
    `The node was low on resource: ${resource}. `,
    `Threshold quantity: ${formatBytes(shortage.thresholdBytes, 1)}, available: ${formatBytes(shortage.availableBytes)}. `,
  ];
  for (const used of load.containers.filter((it) => it.uid === pod.metadata.uid)) {
    const request =
      [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find((it) => it.name === used.name)?.resources
        ?.requests?.[resource] ?? "0";
    const bytes = shortage.signal === "memory" ? used.memoryBytes : used.diskBytes;
    if (bytes <= wholeValue(request)) continue;
    const sentence = `Container ${used.name} was using ${formatBytes(bytes)}, request is ${request}, has larger consumption of ${resource}. `;
    parts.push(sentence);
  }
  return parts.join("");
}
