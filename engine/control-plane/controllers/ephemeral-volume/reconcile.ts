// After kubernetes v1.36 pkg/controller/volume/ephemeral/controller.go.
import type { PersistentVolumeClaim, Pod, Volume } from "../../../api/generated/stored.ts";
import { controllerOf, keyOf } from "../../../api/object.ts";
import { createRequest } from "../../../api-client/requests.ts";
import { type Controller, watch } from "../controller.ts";
import { editMeta } from "../library/edit.ts";
import { controllerReference, POD } from "../library/pod-control.ts";
import { isDeleting } from "../library/pods.ts";
import {
  DONE,
  isSuccess,
  recordEvent,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { claims, podsByClaim } from "../library/watched.ts";

/** Creates the claims of generic ephemeral volumes, which live as long as their pod. */
export const ephemeralVolume: Controller<null> = {
  name: "ephemeral-volume",
  identity: "ephemeral-volume-controller",
  component: "ephemeral_volume",
  workers: 5,
  memory: null,
  watches: [
    watch(podsByClaim, ({ after, key }) => {
      const isWaiting = after !== undefined && !isDeleting(after) && ephemeralVolumesOf(after).length > 0;
      return { keys: isWaiting ? [key] : [] };
    }),
    watch(claims, ({ before, after, key }, { lister }) => ({
      keys: before === undefined || after !== undefined ? [] : lister.by(podsByClaim, "claim", key).map(keyOf),
    })),
  ],
  sync: syncPod,
};

function ephemeralVolumesOf(pod: Pod): readonly Volume[] {
  return (pod.spec.volumes ?? []).filter(({ ephemeral }) => ephemeral !== undefined);
}

function* syncPod(key: string, { lister }: ControllerContext<null>): Sync {
  const pod = lister.get(podsByClaim, key);
  if (pod === undefined || isDeleting(pod)) return DONE;
  for (const volume of ephemeralVolumesOf(pod)) {
    const error = yield* ensureClaim(pod, volume, lister.get(claims, `${key}-${volume.name}`));
    if (error === undefined) continue;
    const message = `ephemeral volume ${volume.name}: ${error}`;
    yield* recordEvent({ object: pod, type: "Warning", reason: "FailedBinding", message });
    return retry(message);
  }
  return DONE;
}

function* ensureClaim(pod: Pod, volume: Volume, existing: PersistentVolumeClaim | undefined): Sync<string | undefined> {
  const { namespace, name: podName, uid } = pod.metadata;
  const name = `${podName}-${volume.name}`;
  if (existing !== undefined) {
    if (controllerOf(existing)?.uid === uid) return undefined;
    return `PVC ${namespace}/${name} was not created for pod ${namespace}/${podName} (pod is not owner)`;
  }
  const { metadata, spec } = volume.ephemeral?.volumeClaimTemplate ?? {};
  const baseClaim = { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name }, spec };
  const { labels, annotations } = metadata ?? {};
  const claim = editMeta(baseClaim, { labels, annotations, ownerReferences: [controllerReference(pod, POD)] });
  const response = yield* send(createRequest({ resource: claims.resource, namespace }, claim));
  return isSuccess(response) ? undefined : `create PVC ${name}: ${errorMessageOf(response)}`;
}
