// After kubernetes v1.36 pkg/controller/tainteviction/taint_eviction.go, timed_workers.go; not modelled: device taints.
import type { Node, Pod, Taint, Toleration } from "../../../api/generated/stored.ts";
import { tolerates } from "../../../api/selectors/tolerations.ts";
import { deleteRequest, getRequest } from "../../../api-client/requests.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import { type Controller, watch } from "../controller.ts";
import { dateOf, printDate } from "../library/dates.ts";
import { isSame } from "../library/edit.ts";
import { conditionPatch } from "../library/pod-status-patch.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  objectOf,
  readClock,
  readMemory,
  recordEvent,
  updateMemory,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { nodes, podsByNode } from "../library/watched.ts";

/** Scheduled evictions by pod key. `firesAt` is undefined once the pod has been evicted. */
type Memory = SortedMap<string, ScheduledEviction>;

interface ScheduledEviction {
  readonly since: Millis;
  readonly firesAt: Millis | undefined;
}

/** Deletes pods that do not tolerate their node's NoExecute taints, or whose toleration has expired. */
export const taintEviction: Controller<Memory> = {
  name: "taint-eviction",
  identity: "node-controller",
  component: "taint-eviction-controller",
  workers: 8,
  memory: null,
  watches: [
    watch(nodes, ({ before, after, key }) => {
      const isChanged = !isSame(noExecuteTaints(before), noExecuteTaints(after));
      return { keys: after === undefined || !isChanged ? [] : [`node ${key}`] };
    }),
    watch(podsByNode, ({ before, after, key }) => {
      const isChanged =
        before?.spec.nodeName !== after?.spec.nodeName || !isSame(before?.spec.tolerations, after?.spec.tolerations);
      return { keys: isChanged ? [`pod ${key}`] : [] };
    }),
  ],
  sync: (key, situation) => {
    const [task, name = ""] = key.split(" ");
    if (task === "node") return syncNode(name, situation);
    return task === "pod" ? syncPod(name, situation) : evict(name, situation);
  },
};

function noExecuteTaints(node: Node | undefined): readonly Taint[] {
  return (node?.spec?.taints ?? []).filter(({ effect }) => effect === "NoExecute");
}

function* syncNode(name: string, situation: ControllerContext<Memory>): Sync {
  const node = situation.lister.get(nodes, name);
  if (node === undefined) return DONE;
  for (const pod of situation.lister.by(podsByNode, "node", name))
    yield* planEviction(pod, noExecuteTaints(node), situation);
  return DONE;
}

function* syncPod(key: string, situation: ControllerContext<Memory>): Sync {
  const pod = situation.lister.get(podsByNode, key);
  if (pod === undefined) {
    yield* cancelEviction(key);
    return DONE;
  }
  const taints = noExecuteTaints(situation.lister.get(nodes, pod.spec.nodeName ?? ""));
  if (taints.length > 0) yield* planEviction(pod, taints, situation);
  return DONE;
}

function* planEviction(pod: Pod, taints: readonly Taint[], { now }: ControllerContext<Memory>): Sync<void> {
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
  if (taints.length === 0) return yield* cancelEviction(key);
  const tolerated = toleratedMillis(taints, pod.spec.tolerations ?? []);
  if (tolerated === undefined) {
    yield* cancelEviction(key);
    return yield* scheduleEviction(key, { since: now, firesAt: now });
  }
  if (tolerated === Number.POSITIVE_INFINITY) return yield* cancelEviction(key);
  const eviction = get(yield* readMemory<Memory>(), key);
  const since = eviction?.firesAt === undefined ? now : eviction.since;
  if (eviction?.firesAt !== undefined) {
    if (since + tolerated < now + tolerated) return undefined;
    yield* cancelEviction(key);
  }
  return yield* scheduleEviction(key, { since, firesAt: now + tolerated });
}

function* scheduleEviction(key: string, eviction: ScheduledEviction & { readonly firesAt: Millis }): Sync<void> {
  const previous = get(yield* readMemory<Memory>(), key);
  // The pod was already evicted.
  if (previous !== undefined && previous.firesAt === undefined) return;
  yield* updateMemory<Memory>((memory) => set(memory, key, eviction));
  yield* requeueAfter(`evict ${key}`, eviction.firesAt - (yield* readClock()));
}

/** Cancels an eviction, and records an Event if it was still pending. */
function* cancelEviction(key: string): Sync<void> {
  const eviction = get(yield* readMemory<Memory>(), key);
  if (eviction === undefined) return;
  yield* updateMemory<Memory>((memory) => remove(memory, key));
  if (eviction.firesAt !== undefined) yield* recordEvictionEvent(key, "Cancelling deletion of Pod");
}

function* recordEvictionEvent(key: string, action: string): Sync<void> {
  const [namespace, name = ""] = key.split("/");
  const object = { apiVersion: "v1", kind: "Pod", metadata: { namespace, name } };
  yield* recordEvent({ object, type: "Normal", reason: "TaintManagerEviction", message: `${action} ${key}` });
}

/** How long all taints are tolerated: undefined when one is not, infinite when no toleration has a limit. */
export function toleratedMillis(taints: readonly Taint[], tolerations: readonly Toleration[]): number | undefined {
  let shortest = Number.POSITIVE_INFINITY;
  for (const taint of taints) {
    const matching = tolerations.find((toleration) => tolerates(toleration, taint));
    if (matching === undefined) return undefined;
    const { tolerationSeconds } = matching;
    if (tolerationSeconds !== undefined) shortest = Math.min(shortest, Math.max(0, tolerationSeconds) * 1000);
  }
  return shortest;
}

function* evict(key: string, situation: ControllerContext<Memory>): Sync {
  const eviction = get(yield* readMemory<Memory>(), key);
  if (eviction?.firesAt === undefined) return DONE;
  if (eviction.firesAt > situation.now) {
    yield* requeueAfter(`evict ${key}`, eviction.firesAt - situation.now);
    return DONE;
  }
  yield* recordEvictionEvent(key, "Marking for deletion Pod");
  const [namespace, name = ""] = key.split("/");
  yield* recordNote({ reason: "TaintNotTolerated", object: { kind: "Pod", namespace, name } });
  const target = { resource: podsByNode.resource, namespace, name };
  const found = yield* send(getRequest(target));
  if (!isSuccess(found) && found.code !== 404) return retry(errorMessageOf(found));
  const error = found.code === 404 ? undefined : yield* markAndDelete(objectOf<Pod>(found), situation);
  if (error !== undefined) return retry(error);
  yield* updateMemory<Memory>((memory) => set(memory, key, { since: eviction.since, firesAt: undefined }));
  return DONE;
}

function* markAndDelete(pod: Pod, situation: ControllerContext<Memory>): Sync<string | undefined> {
  const { namespace, name, generation } = pod.metadata;
  const patch = conditionPatch(pod, {
    condition: {
      type: "DisruptionTarget",
      status: "True",
      lastTransitionTime: printDate(dateOf(situation)),
      reason: "DeletionByTaintManager",
      message: "Taint manager: deleting due to NoExecute taint",
      ...(generation === undefined ? {} : { observedGeneration: generation }),
    },
  });
  if (patch !== undefined) {
    const response = yield* send(patch);
    if (!isSuccess(response)) return response.code === 404 ? undefined : errorMessageOf(response);
  }
  const response = yield* send(deleteRequest({ resource: podsByNode.resource, namespace, name }));
  return isSuccess(response) || response.code === 404 ? undefined : errorMessageOf(response);
}
