// After kubernetes v1.36 pkg/controller/volume/pvprotection/pv_protection_controller.go.
import type { PersistentVolume } from "../../../api/generated/stored.ts";
import { updateRequest } from "../../../api-client/requests.ts";
import { type Controller, watch } from "../controller.ts";
import { editMeta } from "../library/edit.ts";
import { isDeleting } from "../library/pods.ts";
import { DONE, isSuccess, retry, send, type ControllerContext, type Sync, errorMessageOf } from "../library/sync.ts";
import { persistentVolumes } from "../library/watched.ts";

const FINALIZER = "kubernetes.io/pv-protection";

/** Keeps volumes that are bound from being deleted. */
export const pvProtection: Controller<null> = {
  name: "pv-protection",
  identity: "pv-protection-controller",
  workers: 1,
  memory: null,
  watches: [
    watch(persistentVolumes, ({ after, key }) => {
      if (after === undefined) return { keys: [] };
      const hasFinalizer = (after.metadata.finalizers ?? []).includes(FINALIZER);
      return { keys: isDeleting(after) === hasFinalizer ? [key] : [] };
    }),
  ],
  sync: syncVolume,
};

function* syncVolume(name: string, { lister }: ControllerContext<null>): Sync {
  const volume = lister.get(persistentVolumes, name);
  if (volume === undefined) return DONE;
  const finalizers = volume.metadata.finalizers ?? [];
  const hasFinalizer = finalizers.includes(FINALIZER);
  if (isDeleting(volume)) {
    if (!hasFinalizer || volume.status?.phase === "Bound") return DONE;
    const remaining = finalizers.filter((finalizer) => finalizer !== FINALIZER);
    return yield* write(editMeta(volume, { finalizers: remaining.length === 0 ? undefined : remaining }));
  }
  return hasFinalizer ? DONE : yield* write(editMeta(volume, { finalizers: [...finalizers, FINALIZER] }));
}

function* write(volume: PersistentVolume): Sync {
  const target = { resource: persistentVolumes.resource, name: volume.metadata.name };
  const response = yield* send(updateRequest(target, { ...volume, apiVersion: "v1", kind: "PersistentVolume" }));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}
