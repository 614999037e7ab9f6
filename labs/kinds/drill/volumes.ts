// What a Pod's volumes say about running it twice. The simulated nodes attach any volume, so the drill decides this itself.
import type { Api } from "@workbook/engine";
import { declaredReplication } from "./annotations.ts";
import { fieldAt } from "./manifest.ts";
import { staysOnOneNode } from "./placement.ts";
import type { DrillId } from "./report.ts";
import { limitsOf } from "./scale.ts";
import { runningContainers, type Subject } from "./subject.ts";

/** Block devices, which one node can attach for writing. */
const DISKS = [
  "awsElasticBlockStore",
  "gcePersistentDisk",
  "azureDisk",
  "cinder",
  "vsphereVolume",
  "iscsi",
  "rbd",
  "fc",
];
const FILE_SYSTEMS = ["persistentVolumeClaim", "hostPath", "nfs", "cephfs", "glusterfs", "azureFile", "csi"];

/** The name of a volume that would be needed in two places for this drill to pass. */
export function contestedVolumeOf(subject: Subject, drill: DrillId): string | undefined {
  const hasSecondPod = subject.replicas > 1 || (drill === "rollout" && surges(subject));
  const volume = (subject.pod.volumes ?? []).find((candidate) => {
    if (!hasSecondPod && !isMountedByPeer(candidate, subject)) return false;
    const reach = reachOf(candidate, subject);
    return reach === "pod" || (reach === "node" && !staysOnOneNode(subject));
  });
  return volume && (volume.persistentVolumeClaim?.claimName ?? volume.name);
}

function isMountedByPeer({ persistentVolumeClaim: claim }: Api.Volume, { peers }: Subject): boolean {
  const volumes = peers.flatMap(({ pod }) => pod.volumes ?? []);
  return claim !== undefined && volumes.some((other) => other.persistentVolumeClaim?.claimName === claim.claimName);
}

/** Whether a rollout starts a new Pod while all the old ones run. */
export function surges(subject: Subject): boolean {
  const { kind, spec } = subject.workload.object;
  return kind === "Deployment" && spec.strategy?.type !== "Recreate" && limitsOf(subject).maxSurge !== 0;
}

export function hasExclusiveVolume(subject: Subject): boolean {
  return (subject.pod.volumes ?? []).some((volume) => reachOf(volume, subject) !== "cluster");
}

/** Who can use the volume at one time. A claim that is not in the input is taken to suit the number of replicas. */
function reachOf(volume: Api.Volume, subject: Subject): "pod" | "node" | "cluster" {
  const { persistentVolumeClaim: reference } = volume;
  if (reference === undefined) return DISKS.some((type) => isWritableSource(volume, type)) ? "node" : "cluster";
  const modes = accessModesOf(reference.claimName, subject);
  if (modes === undefined)
    return subject.desired > 1 || isMountedByPeer(volume, subject) || declaredReplication(subject.workload) === "safe"
      ? "cluster"
      : "node";
  if (modes.includes("ReadWriteOncePod")) return "pod";
  const isOnlyRead = modes.includes("ReadOnlyMany") && (modes.length === 1 || reference.readOnly === true);
  return isOnlyRead || modes.includes("ReadWriteMany") ? "cluster" : "node";
}

function accessModesOf(name: string, { related }: Subject): readonly unknown[] | undefined {
  const claim = related.find(({ object }) => object.kind === "PersistentVolumeClaim" && object.metadata.name === name);
  return claim && [fieldAt(claim.object.spec, "accessModes")].flat();
}

function isWritableSource(volume: Api.Volume, type: string): boolean {
  return fieldAt(volume, type) !== undefined && fieldAt(volume, type, "readOnly") !== true;
}

/** A volume that outlives the Pod, and that the Pod may write. */
export function persistentVolumeOf({ pod, workload }: Subject): string | undefined {
  const volume = (pod.volumes ?? []).find((candidate) => {
    const mounts = mountsOf(candidate, pod);
    const isOnlyRead = mounts.length > 0 && mounts.every(({ readOnly }) => readOnly === true);
    const isSystemFile = /^\/(?:etc|usr|proc|sys|dev|run|var\/(?:run|log))\b/.test(candidate.hostPath?.path ?? "");
    return (
      !isOnlyRead && !isSystemFile && [...DISKS, ...FILE_SYSTEMS].some((type) => isWritableSource(candidate, type))
    );
  });
  return volume?.name ?? workload.object.spec.volumeClaimTemplates?.[0]?.metadata.name;
}

const DATA_PLACE =
  /(?:\b|_)(?:\w*data|storage|store|db|database|state|uploads?|media|sessions?|queue|wal|journal|index|persist\w*)(?:\b|_)|^\/var\/lib\//i;
const SCRATCH_PLACE = /cache|tmp|temp\b|\blogs?\b|\brun\b|socket|shm|metadata/i;

/** A volume of the Pod's own whose name or path says that it holds data. */
export function dataVolumeOf({ pod }: Subject): string | undefined {
  return (pod.volumes ?? []).find((volume) => {
    const mounts = mountsOf(volume, pod).filter(({ readOnly }) => readOnly !== true);
    const places = [volume.name, ...mounts.map(({ mountPath }) => mountPath)];
    const isOwn = volume.emptyDir !== undefined || volume.ephemeral !== undefined || Object.keys(volume).length === 1;
    return isOwn && mounts.length > 0 && places.some((place) => DATA_PLACE.test(place) && !SCRATCH_PLACE.test(place));
  })?.name;
}

function mountsOf({ name }: Api.Volume, pod: Api.PodSpec): readonly Api.VolumeMount[] {
  return runningContainers(pod).flatMap(({ volumeMounts = [] }) => volumeMounts.filter((mount) => mount.name === name));
}
