// When a volume may be taken from a node that cannot confirm that it has unmounted it.
// After kubernetes pkg/controller/volume/attachdetach/reconciler/reconciler.go.
import type { Node, VolumeAttachment } from "../../../api/generated/stored.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import { readClock, readMemory, requeueAfter, type Sync, updateMemory } from "../library/sync.ts";

/**
 * `VOLUME NODE` is true once its Multi-Attach error has been reported.
 * The name of a VolumeAttachment has the time since which it has been waiting for an unmount.
 */
export type Memory = SortedMap<string, true | Millis>;

/** Source: attach_detach_controller.go, ReconcilerMaxWaitForUnmountDuration. */
const UNMOUNT_WAIT_MILLIS_MAX: Millis = 6 * 60_000;

/**
 * The simulated kubelet does not report `volumesInUse`. A ready one unmounts a volume before its Pod is gone, so only
 * a node that is not ready can still be listed as using it.
 */
export function mayStillUseVolumes(node: Node | undefined): boolean {
  if (node === undefined) return true;
  const isReady = node.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True") === true;
  const isOutOfService = (node.spec?.taints ?? []).some(({ key }) => key === "node.kubernetes.io/out-of-service");
  return !isReady && !isOutOfService;
}

/** Whether an attachment must stay although no Pod on its node may need it. If so, the node is synced again when the wait ends. */
export function* awaitsUnmount(
  { metadata: { name }, spec, status }: VolumeAttachment,
  { node, isWanted }: { readonly node: Node | undefined; readonly isWanted: boolean },
): Sync<boolean> {
  if (!status.attached) return false;
  const stored = get(yield* readMemory<Memory>(), name);
  const now = yield* readClock();
  const since = typeof stored === "number" ? stored : now;
  const remainingMillis = since + UNMOUNT_WAIT_MILLIS_MAX - now;
  const waits = !isWanted && mayStillUseVolumes(node) && remainingMillis > 0;
  yield* updateMemory<Memory>((memory) => (waits ? set(memory, name, since) : remove(memory, name)));
  if (waits) yield* requeueAfter(spec.nodeName, remainingMillis);
  return waits;
}
