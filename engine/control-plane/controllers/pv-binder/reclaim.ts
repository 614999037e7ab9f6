// Applies the reclaim policy of a released volume. Follows kubernetes v1.36
// pkg/controller/volume/persistentvolume/pv_controller.go reclaimVolume.
import type { PersistentVolume } from "../../../api/generated/stored.ts";
import { deleteRequest } from "../../../api-client/requests.ts";
import type { Lister } from "../library/cache.ts";
import { send, type Sync } from "../library/sync.ts";
import { persistentVolumes } from "../library/watched.ts";
import { reclaimFailure, type ReclaimResult, recycle } from "./recycle.ts";

const SETTLED: ReclaimResult = { kind: "settled" };

export function* reclaim(volume: PersistentVolume, lister: Lister): Sync<ReclaimResult> {
  const policy = volume.spec.persistentVolumeReclaimPolicy;
  if (policy === "Delete") return volume.status?.phase === "Failed" ? SETTLED : yield* deleteVolume(volume);
  return policy === "Recycle" ? yield* recycle(volume, lister) : SETTLED;
}

/** Only host paths under /tmp can be deleted. Source: pkg/volume/hostpath/host_path.go. */
function* deleteVolume({ metadata, spec }: PersistentVolume): Sync<ReclaimResult> {
  const { hostPath, csi } = spec;
  const { name } = metadata;
  // A CSI driver deletes its volumes itself.
  if (csi !== undefined) return SETTLED;
  if (hostPath?.path.startsWith("/tmp/") === true) {
    yield* send(deleteRequest({ resource: persistentVolumes.resource, name }));
    return SETTLED;
  }
  const message =
    hostPath === undefined
      ? `error getting deleter volume plugin for volume "${name}": no deletable volume plugin matched`
      : `host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}`;
  return reclaimFailure("VolumeFailedDelete", message);
}
