// Follows kubernetes v1.36 pkg/controller/volume/persistentvolume/pv_controller.go recycleVolumeOperation,
// pkg/volume/plugins.go and `pkg/volume/util/recyclerclient`. The recycler pod's Events are copied to the volume when
// the pod ends, not as they occur.
import type { Event, PersistentVolume } from "../../../api/generated/stored.ts";
import { wholeValue } from "../../../api/quantity.ts";
import { createRequest, deleteRequest, getRequest } from "../../../api-client/requests.ts";
import type { Lister } from "../library/cache.ts";
import { isDeleting, isTerminal } from "../library/pods.ts";
import { isSuccess, recordEvent, send, type Sync, errorMessageOf } from "../library/sync.ts";
import { claims, podsByClaim } from "../library/watched.ts";

const NAMESPACE = "default";
const FAILED = "VolumeFailedRecycle";
const EVENTS = { group: "", version: "v1", plural: "events" };

export type ReclaimResult =
  /** Nothing is to be done now. */
  | { readonly kind: "settled" }
  | { readonly kind: "going on" }
  | { readonly kind: "recycled" }
  | { readonly kind: "failed"; readonly reason: string; readonly message: string };

export function reclaimFailure(reason: string, message: string): ReclaimResult {
  return { kind: "failed", reason, message };
}

/** Runs a pod that erases the volume, so that another claim can use it. */
export function* recycle(volume: PersistentVolume, lister: Lister): Sync<ReclaimResult> {
  const name = `recycler-for-${volume.metadata.name}`;
  const target = { resource: podsByClaim.resource, namespace: NAMESPACE, name };
  const seconds = recycleTimeoutSeconds(volume);
  if (seconds === undefined) return reclaimFailure(FAILED, "No recycler plugin found for the volume!");
  const pod = lister.get(podsByClaim, `${NAMESPACE}/${name}`);
  if (pod === undefined) {
    const users = usersOf(volume, lister);
    if (users.length > 0) {
      const message = `Volume is used by pods: ${users.join(",")}`;
      yield* recordEvent({ object: volume, type: "Normal", reason: FAILED, message });
      return { kind: "settled" };
    }
    const created = yield* send(
      createRequest({ resource: target.resource, namespace: NAMESPACE }, newRecyclerPod(volume, name, seconds)),
    );
    return isSuccess(created)
      ? { kind: "going on" }
      : reclaimFailure(FAILED, `Recycle failed: ${errorMessageOf(created)}`);
  }
  if (!isTerminal(pod) || isDeleting(pod)) return { kind: "going on" };
  yield* copyRecyclerEvents(volume, name);
  yield* send(deleteRequest(target));
  if (pod.status.phase === "Succeeded") return { kind: "recycled" };
  const cause = pod.status.message ?? "pod failed, pod.Status.Message unknown";
  return reclaimFailure(FAILED, `Recycle failed: failed to recycle volume: ${cause}`);
}

const GIBIBYTE = 1024 ** 3;

/** Returns undefined for a volume type that cannot be recycled. Source: kube-controller-manager --pv-recycler-… */
function recycleTimeoutSeconds({ spec }: PersistentVolume): number | undefined {
  if (spec.hostPath === undefined && spec.nfs === undefined) return undefined;
  const minimumSeconds = spec.hostPath === undefined ? 300 : 60;
  return Math.max(minimumSeconds, Math.floor(wholeValue(spec.capacity?.["storage"] ?? "0") / GIBIBYTE) * 30);
}

/** Returns the pods that still use the volume. If a new claim has the same name, they use its volume instead. */
function usersOf({ spec: { claimRef } }: PersistentVolume, lister: Lister): readonly string[] {
  const key = `${claimRef?.namespace ?? ""}/${claimRef?.name ?? ""}`;
  if (lister.get(claims, key) !== undefined) return [];
  return lister
    .by(podsByClaim, "claim", key)
    .filter((pod) => !isTerminal(pod))
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
}

function newRecyclerPod(
  { spec: { hostPath, nfs } }: PersistentVolume,
  name: string,
  activeDeadlineSeconds: number,
): unknown {
  const container = {
    name: "pv-recycler",
    image: "registry.k8s.io/build-image/debian-base:bookworm-v1.0.6",
    command: ["/bin/sh"],
    args: ["-c", 'test -e /scrub && find /scrub -mindepth 1 -delete && test -z "$(ls -A /scrub)" || exit 1'],
    volumeMounts: [{ name: "vol", mountPath: "/scrub" }],
  };
  const volumes = [{ name: "vol", ...(hostPath === undefined ? { nfs } : { hostPath }) }];
  const spec = { activeDeadlineSeconds, restartPolicy: "Never", volumes, containers: [container] };
  return { apiVersion: "v1", kind: "Pod", metadata: { name, namespace: NAMESPACE }, spec };
}

function* copyRecyclerEvents(volume: PersistentVolume, name: string): Sync<void> {
  const request = getRequest({ resource: EVENTS, namespace: NAMESPACE });
  const response = yield* send({ ...request, query: { fieldSelector: `involvedObject.name=${name}` } });
  if (!isSuccess(response)) return;
  for (const { type = "Normal", message = "" } of (response.body as { readonly items: readonly Event[] }).items) {
    yield* recordEvent({
      object: volume,
      type: type as "Normal",
      reason: "RecyclerPod",
      message: `Recycler pod: ${message}`,
    });
  }
}
