// Follows kubernetes-sigs/sig-storage-lib-external-provisioner controller/controller.go and rancher/local-path-provisioner provisioner.go; not modeled:
// leader election, shared file systems, paths by node, volumes that are no directory.
import type { PersistentVolume, PersistentVolumeClaim } from "../../api/generated/stored.ts";
import { wholeValue } from "../../api/quantity.ts";
import { createRequest, deleteRequest } from "../../api-client/requests.ts";
import { type Controller, listen, watch } from "../../control-plane/controllers/controller.ts";
import {
  DONE,
  isSuccess,
  recordEvent,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../../control-plane/controllers/library/sync.ts";
import { claims, nodes, persistentVolumes, storageClasses } from "../../control-plane/controllers/library/watched.ts";
import { type VolumeDirectory, runHelperPod } from "./helper-pod.ts";
import { ACCOUNT, BASE_PATH, PROVISIONER_NAME } from "./manifests.ts";

export const STORAGE_PROVISIONER = "volume.kubernetes.io/storage-provisioner";
export const SELECTED_NODE = "volume.kubernetes.io/selected-node";
export const PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
const VOLUME_NODE = "local.path.provisioner/selected-node";
export const HOSTNAME = "kubernetes.io/hostname";

/** Distinguishes volumes from claims in the work queue. */
const VOLUME_KEY_PREFIX = "volume ";

/** Makes a directory on the node for each claim that asks for one, and removes it when the claim is gone. */
export const localPathProvisioner: Controller<null> = {
  name: "local-path-provisioner",
  identity: ACCOUNT,
  component: PROVISIONER_NAME,
  // Source: the default number of goroutines in controller/controller.go.
  workers: 4,
  memory: null,
  watches: [
    watch(claims, ({ key, after }) => ({ keys: after !== undefined && needsProvisioning(after) ? [key] : [] })),
    watch(persistentVolumes, ({ key, after }) => ({
      keys: after !== undefined && isReleased(after) ? [VOLUME_KEY_PREFIX + key] : [],
    })),
    listen(storageClasses),
    listen(nodes),
  ],
  sync: (key, situation) =>
    key.startsWith(VOLUME_KEY_PREFIX)
      ? deleteVolume(key.slice(VOLUME_KEY_PREFIX.length), situation)
      : provision(key, situation),
};

/** Whether the claim is unbound, has a node selected and is assigned to this provisioner. */
function needsProvisioning({ metadata, spec }: PersistentVolumeClaim): boolean {
  const { annotations = {} } = metadata;
  const isOurs = annotations[STORAGE_PROVISIONER] === PROVISIONER_NAME && annotations[SELECTED_NODE] !== undefined;
  return isOurs && (spec.volumeName ?? "") === "";
}

function isReleased({ metadata, spec, status }: PersistentVolume): boolean {
  const isOurs = metadata.annotations?.[PROVISIONED_BY] === PROVISIONER_NAME;
  const isDeletable = metadata.deletionTimestamp === undefined && spec.persistentVolumeReclaimPolicy === "Delete";
  return isOurs && isDeletable && status?.phase === "Released";
}

function* provision(key: string, situation: ControllerContext<null>): Sync {
  const { lister } = situation;
  const claim = lister.get(claims, key);
  if (claim === undefined || !needsProvisioning(claim)) return DONE;
  const name = `pvc-${claim.metadata.uid}`;
  if (lister.get(persistentVolumes, name) !== undefined) return DONE;
  const startMessage = `External provisioner is provisioning volume for claim "${key}"`;
  yield* recordEvent({ object: claim, type: "Normal", reason: "Provisioning", message: startMessage });
  const problem = validateClaim(claim) ?? (yield* createVolume(name, claim, situation));
  if (problem !== undefined) {
    yield* recordEvent({ object: claim, type: "Warning", reason: "ProvisioningFailed", message: problem });
    return retry(problem);
  }
  const message = `Successfully provisioned volume ${name}`;
  yield* recordEvent({ object: claim, type: "Normal", reason: "ProvisioningSucceeded", message });
  return DONE;
}

/** Returns an error message if a local directory cannot satisfy the claim. */
function validateClaim({ spec }: PersistentVolumeClaim): string | undefined {
  if (spec.selector !== undefined) return "claim.Spec.Selector is not supported";
  const modes = spec.accessModes ?? [];
  const isLocal = modes.every((mode) => mode === "ReadWriteOnce" || mode === "ReadWriteOncePod");
  return isLocal ? undefined : "NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes";
}

function* createVolume(
  name: string,
  claim: PersistentVolumeClaim,
  { lister }: ControllerContext<null>,
): Sync<string | undefined> {
  const directory = directoryFor(name, claim);
  const { node } = directory;
  const problem = yield* runHelperPod("create", directory);
  if (problem !== undefined) return problem;
  const hostname = lister.get(nodes, node)?.metadata.labels?.[HOSTNAME] ?? node;
  const reclaimPolicy = lister.get(storageClasses, claim.spec.storageClassName ?? "")?.reclaimPolicy ?? "Delete";
  const volume = volumeFor(claim, directory, { hostname, reclaimPolicy });
  const response = yield* send(createRequest({ resource: persistentVolumes.resource }, volume));
  return isSuccess(response) || response.code === 409 ? undefined : errorMessageOf(response);
}

function directoryFor(name: string, { metadata, spec }: PersistentVolumeClaim): VolumeDirectory {
  const { annotations = {}, namespace, name: claim } = metadata;
  const bytes = String(wholeValue(spec.resources?.requests?.["storage"] ?? "0"));
  return { name, node: annotations[SELECTED_NODE] ?? "", path: `${BASE_PATH}/${name}_${namespace}_${claim}`, bytes };
}

/** The directory as a volume that only pods of its node can use. */
function volumeFor(
  claim: PersistentVolumeClaim,
  { name, node, path }: VolumeDirectory,
  { hostname, reclaimPolicy }: { readonly hostname: string; readonly reclaimPolicy: string },
): object {
  const { accessModes, resources, storageClassName } = claim.spec;
  const term = { matchExpressions: [{ key: HOSTNAME, operator: "In", values: [hostname] }] };
  return {
    apiVersion: "v1",
    kind: "PersistentVolume",
    metadata: { name, annotations: { [VOLUME_NODE]: node, [PROVISIONED_BY]: PROVISIONER_NAME } },
    spec: {
      accessModes,
      capacity: { storage: resources?.requests?.["storage"] },
      claimRef: claimRefOf(claim),
      hostPath: { path, type: "DirectoryOrCreate" },
      nodeAffinity: { required: { nodeSelectorTerms: [term] } },
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName,
      volumeMode: "Filesystem",
    },
  };
}

export function claimRefOf({ metadata }: PersistentVolumeClaim): object {
  const { namespace, name, uid, resourceVersion } = metadata;
  return { apiVersion: "v1", kind: "PersistentVolumeClaim", namespace, name, uid, resourceVersion };
}

function* deleteVolume(name: string, { lister }: ControllerContext<null>): Sync {
  const volume = lister.get(persistentVolumes, name);
  if (volume === undefined || !isReleased(volume)) return DONE;
  const { capacity = {}, hostPath } = volume.spec;
  const node = volume.metadata.annotations?.[VOLUME_NODE] ?? "";
  const bytes = String(wholeValue(capacity["storage"] ?? "0"));
  const problem = yield* runHelperPod("delete", { name, node, path: hostPath?.path ?? "", bytes });
  if (problem !== undefined) {
    yield* recordEvent({ object: volume, type: "Warning", reason: "VolumeFailedDelete", message: problem });
    return retry(problem);
  }
  const response = yield* send(deleteRequest({ resource: persistentVolumes.resource, name }));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}
