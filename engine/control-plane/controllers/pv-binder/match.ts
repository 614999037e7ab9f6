// After kubernetes v1.36 pkg/controller/volume/persistentvolume/index.go and component-helpers storage/volume/pv_helpers.go.
import type { PersistentVolume, PersistentVolumeClaim } from "../../../api/generated/stored.ts";
import { compareQuantities, quantityOf } from "../../../api/quantity.ts";
import { isDeleting } from "../library/pods.ts";
import { selects } from "../library/selector.ts";

const CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

export function classOfClaim(claim: PersistentVolumeClaim): string {
  return claim.metadata.annotations?.[CLASS_ANNOTATION] ?? claim.spec.storageClassName ?? "";
}

/** Whether the claim sets a class. The empty string counts: it selects volumes without a class. */
export function hasClass({ metadata, spec }: PersistentVolumeClaim): boolean {
  return metadata.annotations?.[CLASS_ANNOTATION] !== undefined || spec.storageClassName !== undefined;
}

export function classOfVolume(volume: PersistentVolume): string {
  return volume.metadata.annotations?.[CLASS_ANNOTATION] ?? volume.spec.storageClassName ?? "";
}

/** Whether the volume's claimRef refers to this claim. A claimRef without a UID matches by name. */
export function isBoundTo(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const { claimRef } = volume.spec;
  if (claimRef === undefined) return false;
  if (claimRef.name !== claim.metadata.name || claimRef.namespace !== claim.metadata.namespace) return false;
  return claimRef.uid === undefined || claimRef.uid === claim.metadata.uid;
}

/**
 * Returns the smallest matching volume among those with the fewest access modes. A volume pre-bound to the claim wins
 * within that group. Source: index.go findByClaim.
 */
export function bestVolume(
  volumes: readonly PersistentVolume[],
  claim: PersistentVolumeClaim,
  isDelayed: boolean,
): PersistentVolume | undefined {
  let best: PersistentVolume | undefined;
  for (const volume of volumes.toSorted((one, other) => accessModeCount(one) - accessModeCount(other))) {
    if (best !== undefined && accessModeCount(volume) > accessModeCount(best)) return best;
    if (!hasSameVolumeMode(volume, claim) || !offersAccess(volume, claim)) continue;
    if (isDeleting(volume) || !isLargeEnough(volume, claim)) continue;
    if (isBoundTo(volume, claim)) return volume;
    // With WaitForFirstConsumer the scheduler chooses.
    if (isDelayed || !isFree(volume, claim)) continue;
    if (best === undefined || compareQuantities(sizeOf(volume), sizeOf(best)) < 0) best = volume;
  }
  return best;
}

function accessModeCount({ spec }: PersistentVolume): number {
  return spec.accessModes?.length ?? 0;
}

/** Why a volume that the claim names does not suit it. Source: pv_controller.go checkVolumeSatisfyClaim. */
export function mismatchOf(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (isDeleting(volume)) return `the volume is marked for deletion "${volume.metadata.name}"`;
  if (!isLargeEnough(volume, claim)) return "requested PV is too small";
  if (classOfVolume(volume) !== classOfClaim(claim)) return "storageClassName does not match";
  if (!hasSameVolumeMode(volume, claim)) return "incompatible volumeMode";
  return offersAccess(volume, claim) ? undefined : "incompatible accessMode";
}

function isFree(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  if (volume.status?.phase !== "Available" || volume.spec.claimRef !== undefined) return false;
  if (claim.spec.selector !== undefined && !selects(claim.spec.selector, volume.metadata.labels)) return false;
  return classOfVolume(volume) === classOfClaim(claim);
}

function hasSameVolumeMode(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (volume.spec.volumeMode ?? "Filesystem") === (claim.spec.volumeMode ?? "Filesystem");
}

function offersAccess(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const offered = volume.spec.accessModes ?? [];
  return (claim.spec.accessModes ?? []).every((mode) => offered.includes(mode));
}

function sizeOf(volume: PersistentVolume): ReturnType<typeof quantityOf> {
  return quantityOf(volume.spec.capacity?.["storage"] ?? "0");
}

function isLargeEnough(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return compareQuantities(sizeOf(volume), quantityOf(claim.spec.resources?.requests?.["storage"] ?? "0")) >= 0;
}
