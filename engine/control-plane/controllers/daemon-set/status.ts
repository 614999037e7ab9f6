// After kubernetes v1.36 pkg/controller/daemon/daemon_controller.go updateDaemonSetStatus, storeDaemonSetStatus.
import type { DaemonSet, DaemonSetStatus, Pod } from "../../../api/generated/stored.ts";
import { getRequest, updateRequest } from "../../../api-client/requests.ts";
import { edit, isSame } from "../library/edit.ts";
import { isAvailable, isReady } from "../library/pods.ts";
import { requeueAfter, isSuccess, objectOf, send, type Sync, errorMessageOf } from "../library/sync.ts";
import { daemonSets } from "../library/watched.ts";
import { placementOn } from "./placement.ts";
import { byAge, DAEMON_SET, isUpdated, type DaemonSyncContext } from "./plan.ts";

/** Source: daemon_controller.go StatusUpdateRetries. */
const STATUS_UPDATE_RETRIES = 1;

/** Writes the status if it changed. `isObserved` says whether this sync acted on the current generation. */
export function* writeStatus(
  context: DaemonSyncContext,
  isObserved: boolean,
  podsByNode: ReadonlyMap<string, readonly Pod[]>,
): Sync<string | undefined> {
  const { set, key } = context;
  const counted = statusOf(context, podsByNode);
  const generation = set.metadata.generation ?? 0;
  const isGenerationCurrent = !isObserved || (set.status?.observedGeneration ?? 0) >= generation;
  const status = edit(counted, { observedGeneration: isObserved ? generation : set.status?.observedGeneration });
  const error = isGenerationCurrent && isSame(set.status, status) ? undefined : yield* storeStatus(set, status);
  if (error !== undefined) return error;
  const seconds = set.spec.minReadySeconds ?? 0;
  if (seconds > 0 && status.numberReady !== (status.numberAvailable ?? 0)) yield* requeueAfter(key, seconds * 1000);
  return undefined;
}

function* storeStatus(set: DaemonSet, status: DaemonSetStatus): Sync<string | undefined> {
  const { namespace, name } = set.metadata;
  const target = { resource: daemonSets.resource, namespace, name };
  let current = set;
  for (let attempt = 0; ; attempt++) {
    const body = { ...DAEMON_SET, ...current, status };
    const response = yield* send(updateRequest({ ...target, subresource: "status" }, body));
    if (isSuccess(response)) return undefined;
    if (attempt >= STATUS_UPDATE_RETRIES) return errorMessageOf(response);
    const fresh = yield* send(getRequest(target));
    if (!isSuccess(fresh)) return errorMessageOf(fresh);
    current = objectOf<DaemonSet>(fresh);
  }
}

function statusOf(context: DaemonSyncContext, podsByNode: ReadonlyMap<string, readonly Pod[]>): DaemonSetStatus {
  const { set, allNodes, date } = context;
  const count = { desired: 0, current: 0, misscheduled: 0, ready: 0, available: 0, updated: 0 };
  for (const node of allNodes) {
    const nodePods = [...(podsByNode.get(node.metadata.name) ?? [])].toSorted(byAge);
    if (!placementOn(node, set).shouldRun) {
      if (nodePods.length > 0) count.misscheduled += 1;
      continue;
    }
    count.desired += 1;
    const [pod] = nodePods;
    if (pod === undefined) continue;
    count.current += 1;
    if (isReady(pod)) count.ready += 1;
    if (isAvailable(pod, set.spec.minReadySeconds ?? 0, date)) count.available += 1;
    if (isUpdated(context, pod)) count.updated += 1;
  }
  const status: DaemonSetStatus = {
    ...set.status,
    currentNumberScheduled: count.current,
    numberMisscheduled: count.misscheduled,
    desiredNumberScheduled: count.desired,
    numberReady: count.ready,
  };
  return edit(status, {
    updatedNumberScheduled: count.updated || undefined,
    numberAvailable: count.available || undefined,
    numberUnavailable: count.desired - count.available || undefined,
  });
}
