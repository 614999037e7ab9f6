// A CSI driver for disks inside the nodes, after kubernetes-csi/external-provisioner and external-resizer pkg/controller/controller.go.
// Not modeled: its Pods and gRPC calls, attaching, capacity, and a resize of the file system by the kubelet.
import type { Node, PersistentVolume, PersistentVolumeClaim, StorageClass } from "../../api/generated/stored.ts";
import { compareQuantities, quantityOf } from "../../api/quantity.ts";
import { createRequest, deleteRequest, patchRequest } from "../../api-client/requests.ts";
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
import { serviceAccountManifests, type Manifest } from "../install.ts";
import { claimRefOf, HOSTNAME, PROVISIONED_BY, SELECTED_NODE, STORAGE_PROVISIONER } from "../local-path/provisioner.ts";

const DRIVER = "disk.csi.workbook.example";
const ACCOUNT = "csi-driver";
const FS_TYPE = "csi.storage.k8s.io/fstype";

const NO_NODE_ERROR = "rpc error: code = ResourceExhausted desc = no node matches the allowedTopologies of the class";

/** The prefix of a volume's key. Other keys are those of claims. */
const VOLUME_KEY_PREFIX = "volume ";

export function csiManifests(): readonly Manifest[] {
  return [
    ...serviceAccountManifests(ACCOUNT, [
      ["get,list,watch", "", "nodes,persistentvolumeclaims"],
      ["get,list,watch,create,patch,delete", "", "persistentvolumes"],
      ["patch", "", "persistentvolumeclaims/status"],
      ["create,patch", "", "events"],
      ["get,list,watch", "storage.k8s.io", "storageclasses"],
    ]),
    { apiVersion: "storage.k8s.io/v1", kind: "CSIDriver", metadata: { name: DRIVER }, spec: { attachRequired: false } },
  ] as readonly Manifest[];
}

/** Creates, expands and deletes the volumes of the classes that name the driver. */
export const csiDriver: Controller<null> = {
  name: "csi-driver",
  identity: ACCOUNT,
  component: DRIVER,
  workers: 1,
  memory: null,
  watches: [
    watch(claims, ({ key, after }) => ({ keys: after === undefined ? [] : [key] })),
    watch(persistentVolumes, ({ key, after }) => ({ keys: after === undefined ? [] : [VOLUME_KEY_PREFIX + key] })),
    listen(storageClasses),
    listen(nodes),
  ],
  *sync(key, situation) {
    if (key.startsWith(VOLUME_KEY_PREFIX))
      return yield* deleteReleasedVolume(situation.lister.get(persistentVolumes, key.slice(VOLUME_KEY_PREFIX.length)));
    const claim = situation.lister.get(claims, key);
    if (claim === undefined) return DONE;
    return yield* (claim.spec.volumeName ?? "") === "" ? provision(key, claim, situation) : expand(claim, situation);
  },
};

function* provision(key: string, claim: PersistentVolumeClaim, { lister }: ControllerContext<null>): Sync {
  const { annotations = {}, uid } = claim.metadata;
  const name = `pvc-${uid}`;
  if (annotations[STORAGE_PROVISIONER] !== DRIVER || lister.get(persistentVolumes, name) !== undefined) return DONE;
  const storageClass = lister.get(storageClasses, claim.spec.storageClassName ?? "");
  // With immediate binding the scheduler has chosen no node, and this driver takes the first that the class allows.
  const node =
    lister.get(nodes, annotations[SELECTED_NODE] ?? "") ??
    lister.list(nodes).find((candidate) => matchesAllowedTopologies(storageClass, candidate));
  if (storageClass === undefined) return retry("no StorageClass");
  const started = `External provisioner is provisioning volume for claim "${key}"`;
  yield* recordEvent({ object: claim, type: "Normal", reason: "Provisioning", message: started });
  const problem = node === undefined ? NO_NODE_ERROR : validateClaim(claim, storageClass);
  if (problem !== undefined) {
    yield* recordEvent({ object: claim, type: "Warning", reason: "ProvisioningFailed", message: problem });
    return retry(problem);
  }
  const volume = volumeFor(name, claim, storageClass, node?.metadata.labels?.[HOSTNAME] ?? "");
  const response = yield* send(createRequest({ resource: persistentVolumes.resource }, volume));
  if (!isSuccess(response)) return response.code === 409 ? DONE : retry(errorMessageOf(response));
  const message = `Successfully provisioned volume ${name}`;
  yield* recordEvent({ object: claim, type: "Normal", reason: "ProvisioningSucceeded", message });
  return DONE;
}

function matchesAllowedTopologies(
  storageClass: StorageClass | undefined,
  { metadata: { labels = {} } }: Node,
): boolean {
  const terms = storageClass?.allowedTopologies ?? [];
  return (
    terms.length === 0 ||
    terms.some(({ matchLabelExpressions = [] }) =>
      matchLabelExpressions.every(({ key, values }) => values.includes(labels[key] ?? "")),
    )
  );
}

function validateClaim({ spec }: PersistentVolumeClaim, storageClass: StorageClass): string | undefined {
  const parameters = Object.entries(storageClass.parameters ?? {}).find(
    ([name, value]) => name !== FS_TYPE || value !== "ext4",
  );
  const block = spec.volumeMode === "Block" ? spec.volumeMode : undefined;
  const { selector, dataSourceRef } = spec;
  const unsupportedFields = { parameters, selector, dataSourceRef, "volumeMode Block": block };
  const [field] = Object.entries(unsupportedFields).find(([, value]) => value !== undefined) ?? [];
  if (field !== undefined) return `not simulated: ${field} with the driver ${DRIVER}`;
  const multiNodeMode = spec.accessModes?.find((mode) => mode.endsWith("Many"));
  return (
    multiNodeMode && `rpc error: code = InvalidArgument desc = a disk in one node does not support ${multiNodeMode}`
  );
}

function volumeFor(name: string, claim: PersistentVolumeClaim, storageClass: StorageClass, hostname: string): object {
  const { accessModes, resources, storageClassName } = claim.spec;
  const term = { matchExpressions: [{ key: HOSTNAME, operator: "In", values: [hostname] }] };
  return {
    apiVersion: "v1",
    kind: "PersistentVolume",
    metadata: { name, annotations: { [PROVISIONED_BY]: DRIVER } },
    spec: {
      accessModes,
      capacity: { storage: resources?.requests?.["storage"] },
      claimRef: claimRefOf(claim),
      csi: { driver: DRIVER, volumeHandle: name, fsType: storageClass.parameters?.[FS_TYPE] },
      mountOptions: storageClass.mountOptions,
      nodeAffinity: { required: { nodeSelectorTerms: [term] } },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy,
      storageClassName,
    },
  };
}

function* expand(claim: PersistentVolumeClaim, { lister }: ControllerContext<null>): Sync {
  const { metadata, spec, status } = claim;
  const { namespace, name } = metadata;
  const { volumeName = "" } = spec;
  const storage = spec.resources?.requests?.["storage"] ?? "0";
  const hasGrown = compareQuantities(quantityOf(storage), quantityOf(status?.capacity?.["storage"] ?? storage)) > 0;
  if (!hasGrown || lister.get(persistentVolumes, volumeName)?.spec.csi?.driver !== DRIVER) return DONE;
  const message = `External resizer is resizing volume ${volumeName}`;
  yield* recordEvent({ object: claim, type: "Normal", reason: "Resizing", message });
  const size = { capacity: { storage } };
  const patches = [
    [{ resource: persistentVolumes.resource, name: volumeName }, { spec: size }],
    [{ resource: claims.resource, namespace, name, subresource: "status" }, { status: size }],
  ] as const;
  for (const [target, body] of patches) {
    const response = yield* send(patchRequest(target, { dialect: "strategic", body }));
    if (!isSuccess(response)) return retry(errorMessageOf(response));
  }
  const success = { reason: "VolumeResizeSuccessful", message: "Resize volume succeeded" };
  yield* recordEvent({ object: claim, type: "Normal", ...success });
  return DONE;
}

function* deleteReleasedVolume(volume: PersistentVolume | undefined): Sync {
  if (volume?.status?.phase !== "Released" || volume.spec.persistentVolumeReclaimPolicy !== "Delete") return DONE;
  const { annotations, deletionTimestamp, name } = volume.metadata;
  if (annotations?.[PROVISIONED_BY] !== DRIVER || deletionTimestamp !== undefined) return DONE;
  const response = yield* send(deleteRequest({ resource: persistentVolumes.resource, name }));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}
