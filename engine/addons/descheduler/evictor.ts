// Follows kubernetes-sigs/descheduler pkg/framework/plugins/defaultevictor/defaultevictor.go; not modeled: minReplicas, namespaces by label, DRA, thresholds by the name of a PriorityClass.
// The reasons are worded by this model.
import type { LabelSelector, Pod } from "../../api/generated/stored.ts";
import { matchesLabels, selectorOfObject } from "../../api/selectors/label-selector.ts";
import { parseTime } from "../../foundations/formats/time.ts";
import { isDeleting } from "../../control-plane/controllers/library/pods.ts";
import type { PluginArguments } from "./policy.ts";

/** The lowest system-critical priority. Source: kubernetes-sigs/descheduler pkg/utils/priority.go. */
const SYSTEM_CRITICAL = 2_000_000_000;
const EVICT_ANYWAY = "descheduler.alpha.kubernetes.io/evict";
const MIRROR = "kubernetes.io/config.mirror";

/** Returns the reason why no plugin may evict the Pod, or undefined if it is evictable. */
export function evictionBlocker(pod: Pod, options: PluginArguments, date: number): string | undefined {
  const { metadata, spec } = pod;
  if (metadata.annotations?.[EVICT_ANYWAY] !== undefined) return undefined;
  if (isDeleting(pod)) return "it is being deleted";
  if (metadata.annotations?.[MIRROR] !== undefined) return "it is a static pod";
  if (options["evictSystemCriticalPods"] !== true && (spec.priority ?? 0) >= priorityThreshold(options))
    return "its priority is too high";
  if (isTooYoung(pod, options["minPodAge"], date)) return "it is too young";
  const selector = options["labelSelector"] as LabelSelector | undefined;
  if (selector !== undefined && !matchesLabels(selectorOfObject(selector), metadata.labels))
    return "the policy's selector leaves it out";
  return ownerBlocker(pod, options) ?? volumeBlocker(pod, options);
}

function ownerBlocker({ metadata, status }: Pod, options: PluginArguments): string | undefined {
  const owners = metadata.ownerReferences ?? [];
  const isDaemon = owners.some(({ kind }) => kind === "DaemonSet");
  if (isDaemon && options["evictDaemonSetPods"] !== true) return "it belongs to a DaemonSet";
  const isEvictableFailedPod = options["evictFailedBarePods"] === true && status.phase === "Failed";
  return owners.length === 0 && !isEvictableFailedPod ? "nobody would replace it" : undefined;
}

function volumeBlocker({ spec }: Pod, options: PluginArguments): string | undefined {
  const volumes = spec.volumes ?? [];
  const isLocal = volumes.some((volume) => volume.emptyDir !== undefined || volume.hostPath !== undefined);
  if (isLocal && options["evictLocalStoragePods"] !== true) return "it has local storage";
  const hasClaim = volumes.some((volume) => volume.persistentVolumeClaim !== undefined);
  return hasClaim && options["ignorePvcPods"] === true ? "it has a persistent volume" : undefined;
}

function priorityThreshold(options: PluginArguments): number {
  const threshold = options["priorityThreshold"] as { readonly value?: number } | undefined;
  return Math.min(threshold?.value ?? SYSTEM_CRITICAL, SYSTEM_CRITICAL);
}

/** `minAge` is a duration such as `5m`, `90s` or `1h`. */
function isTooYoung({ metadata }: Pod, minAge: unknown, date: number): boolean {
  const [, count = "0", unit = "s"] = /^(\d+)([smh])$/.exec(typeof minAge === "string" ? minAge : "") ?? [];
  const millis = Number(count) * { s: 1000, m: 60_000, h: 3_600_000 }[unit as "s" | "m" | "h"];
  return (parseTime(metadata.creationTimestamp) ?? 0) + millis > date;
}
