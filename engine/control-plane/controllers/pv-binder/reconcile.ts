// After kubernetes v1.36 pkg/controller/volume/persistentvolume/pv_controller.go; not modelled: in-tree provisioners, CSI migration.
import type { PersistentVolume, PersistentVolumeClaim } from "../../../api/generated/stored.ts";
import { newestDefault } from "../../../api/newest-default.ts";
import { keyOf, type StoredObject } from "../../../api/object.ts";
import { get, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import { getRequest, updateRequest } from "../../../api-client/requests.ts";
import { type Controller, watch, listen } from "../controller.ts";
import { dateOf, printDate } from "../library/dates.ts";
import { edit, editMeta, isSame } from "../library/edit.ts";
import { isDeleting } from "../library/pods.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  objectOf,
  recordEvent,
  relist,
  updateMemory,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { claims, persistentVolumes, podsByClaim, storageClasses } from "../library/watched.ts";
import { bestVolume, classOfClaim, hasClass, isBoundTo, mismatchOf } from "./match.ts";
import { reclaim } from "./reclaim.ts";

/** Source: kube-controller-manager --pvclaimbinder-sync-period. */
export const SYNC_PERIOD_MILLIS = 15_000;

/** The interval for polling a recycler pod. Upstream uses a watch. */
const RECYCLER_POLL_MILLIS = 1000;

const BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";
const BIND_COMPLETED = "pv.kubernetes.io/bind-completed";
const SELECTED_NODE = "volume.kubernetes.io/selected-node";
const PROVISIONER = "volume.kubernetes.io/storage-provisioner";
const BETA_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";

/** Binds claims to volumes, and reclaims volumes whose claim was deleted. */
export const pvBinder: Controller<WrittenVersions> = {
  name: "pv-binder",
  identity: "persistent-volume-binder",
  component: "persistentvolume-controller",
  workers: 2,
  memory: null,
  ticks: [{ key: "resync", everyMillis: SYNC_PERIOD_MILLIS, firstMillis: SYNC_PERIOD_MILLIS }],
  watches: [
    watch(claims, ({ before, after, key }, { memory }) => {
      if (after !== undefined && isKnown(memory, `claim ${key}`, after)) return { keys: [] };
      if (after !== undefined) return { keys: [`claim ${key}`] };
      // Deleting a claim syncs its volume immediately.
      const { volumeName = "" } = before?.spec ?? {};
      return { keys: volumeName === "" ? [] : [`volume ${volumeName} resync`] };
    }),
    watch(persistentVolumes, ({ before, after, key }, { memory }) => {
      if (after !== undefined && isKnown(memory, `volume ${key}`, after)) return { keys: [] };
      const { claimRef } = before?.spec ?? {};
      if (after !== undefined) return { keys: [`volume ${key}`] };
      return {
        keys: claimRef === undefined ? [] : [`claim ${claimRef.namespace ?? ""}/${claimRef.name ?? ""} resync`],
      };
    }),
    listen(storageClasses),
    listen(podsByClaim),
  ],
  sync: function* syncKey(key, situation) {
    if (key === "resync") return yield* resync(situation);
    const [task, name = "", isResync] = key.split(" ");
    const watched = task === "claim" ? claims : persistentVolumes;
    const object: StoredObject | undefined = situation.lister.get<PersistentVolume | PersistentVolumeClaim>(
      watched as never,
      name,
    );
    // Skip the controller's own writes. Their watch event can arrive before the response.
    if (isResync === undefined && object !== undefined && isKnown(situation.memory, `${task} ${name}`, object))
      return DONE;
    // A failed sync is retried at the next resync. Source: pv_controller_base.go updateClaim, updateVolume.
    yield* task === "claim" ? syncClaim(name, situation) : syncVolume(name, situation);
    return DONE;
  },
};

type Failure = string | undefined;

/**
 * The latest resourceVersion that the controller wrote for each object, so that it can ignore its own writes. Source:
 * pv_controller_base.go storeObjectUpdate.
 */
type WrittenVersions = SortedMap<string, number>;

function isKnown(written: WrittenVersions, id: string, { metadata }: StoredObject): boolean {
  return Number(metadata.resourceVersion ?? 0) <= (get(written, id) ?? -1);
}

function* recordWrittenVersion(id: string, { metadata }: StoredObject): Sync<void> {
  const version = Number(metadata.resourceVersion ?? 0);
  yield* updateMemory<WrittenVersions>((written) => set(written, id, version));
}

function* resync({ lister }: ControllerContext<WrittenVersions>): Sync {
  for (const { metadata } of lister.list(persistentVolumes)) yield* requeueAfter(`volume ${metadata.name} resync`, 0);
  for (const { metadata } of lister.list(claims))
    yield* requeueAfter(`claim ${metadata.namespace}/${metadata.name} resync`, 0);
  return DONE;
}

function* syncClaim(key: string, situation: ControllerContext<WrittenVersions>): Sync<Failure> {
  const lister = yield* relist();
  const claim = lister.get(claims, key);
  if (claim === undefined) return undefined;
  const { volumeName = "" } = claim.spec;
  const isCompleted = claim.metadata.annotations?.[BIND_COMPLETED] !== undefined;
  const volume = volumeName === "" ? undefined : lister.get(persistentVolumes, volumeName);
  if (isCompleted) return yield* syncBound(claim, volume, situation);
  if (volumeName === "") return yield* findVolume(claim, situation);
  if (volume === undefined) return yield* setClaimPhase(claim, "Pending");
  const bindingError = bindingErrorOf(volume, claim);
  if (bindingError === undefined) return yield* bind(volume, claim, situation);
  yield* recordEvent({ object: claim, type: "Warning", ...bindingError });
  return yield* setClaimPhase(claim, "Pending");
}

/** Why the claim does not get the volume that it names. */
function bindingErrorOf(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): { readonly reason: string; readonly message: string } | undefined {
  const { name } = volume.metadata;
  if (isBoundTo(volume, claim)) return undefined;
  if (volume.spec.claimRef !== undefined) {
    return { reason: "FailedBinding", message: `volume "${name}" already bound to a different claim.` };
  }
  const mismatch = mismatchOf(volume, claim);
  if (mismatch === undefined) return undefined;
  return { reason: "VolumeMismatch", message: `Cannot bind to requested volume "${name}": ${mismatch}` };
}

function* syncBound(
  claim: PersistentVolumeClaim,
  volume: PersistentVolume | undefined,
  situation: ControllerContext<WrittenVersions>,
): Sync<Failure> {
  if ((claim.spec.volumeName ?? "") === "") {
    return yield* markClaimLost(
      claim,
      "ClaimLost",
      "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!",
    );
  }
  if (volume === undefined) {
    return yield* markClaimLost(
      claim,
      "ClaimLost",
      "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
    );
  }
  const { claimRef } = volume.spec;
  if (claimRef === undefined || claimRef.uid === claim.metadata.uid) return yield* bind(volume, claim, situation);
  const message = "Two claims are bound to the same volume, this one is bound incorrectly";
  return yield* markClaimLost(claim, "ClaimMisbound", message);
}

function* markClaimLost(claim: PersistentVolumeClaim, reason: string, message: string): Sync<Failure> {
  if (claim.status?.phase === "Lost") return undefined;
  const failure = yield* setClaimPhase(claim, "Lost");
  if (failure === undefined) yield* recordEvent({ object: claim, type: "Warning", reason, message });
  return failure;
}

function* findVolume(claim: PersistentVolumeClaim, situation: ControllerContext<WrittenVersions>): Sync<Failure> {
  const { lister } = situation;
  const className = classOfClaim(claim);
  const isWaiting = lister.get(storageClasses, className)?.volumeBindingMode === "WaitForFirstConsumer";
  const isDelayed = isWaiting && claim.metadata.annotations?.[SELECTED_NODE] === undefined;
  const volume = bestVolume((yield* relist()).list(persistentVolumes), claim, isWaiting);
  if (volume !== undefined) return yield* bind(volume, claim, situation);
  const defaultClass = newestDefault(lister.list(storageClasses), "storageclass.kubernetes.io/is-default-class");
  if (!hasClass(claim) && defaultClass !== undefined)
    return yield* assignDefaultClass(claim, defaultClass.metadata.name ?? "");
  if (isDelayed) yield* recordWaitingEvent(claim, situation);
  else if (className !== "") return yield* provision(claim, className, situation);
  else {
    const message = "no persistent volumes available for this claim and no storage class is set";
    yield* recordEvent({ object: claim, type: "Normal", reason: "FailedBinding", message });
  }
  return yield* setClaimPhase(claim, "Pending");
}

/** A claim that came before there was a default class gets it later. Source: pv_controller.go assignDefaultStorageClass. */
function* assignDefaultClass(claim: PersistentVolumeClaim, storageClassName: string): Sync<Failure> {
  const written = yield* writeClaim({ ...claim, spec: { ...claim.spec, storageClassName } });
  if (typeof written === "string") return written;
  yield* requeueAfter(`claim ${keyOf(claim)} resync`, 0);
  return undefined;
}

function* recordWaitingEvent(claim: PersistentVolumeClaim, { lister }: ControllerContext<WrittenVersions>): Sync<void> {
  const key = `${claim.metadata.namespace}/${claim.metadata.name}`;
  const names = lister
    .by(podsByClaim, "claim", key)
    .filter((pod) => !isDeleting(pod) && (pod.spec.nodeName ?? "") === "")
    .map(({ metadata }) => metadata.name);
  const [reason, message] =
    names.length === 0
      ? ["WaitForFirstConsumer", "waiting for first consumer to be created before binding"]
      : ["WaitForPodScheduled", `waiting for pod ${names.join(",")} to be scheduled`];
  yield* recordEvent({ object: claim, type: "Normal", reason: reason ?? "", message: message ?? "" });
}

/** Annotates the claim with its provisioner. The external provisioner creates the volume. */
function* provision(
  claim: PersistentVolumeClaim,
  className: string,
  { lister }: ControllerContext<WrittenVersions>,
): Sync<Failure> {
  const found = lister.get(storageClasses, className);
  if (found === undefined) {
    const message = `storageclass.storage.k8s.io "${className}" not found`;
    yield* recordEvent({ object: claim, type: "Warning", reason: "ProvisioningFailed", message });
    return undefined;
  }
  const { provisioner } = found;
  if (provisioner.startsWith("kubernetes.io/")) {
    const message = `no volume plugin matched name: ${provisioner}`;
    yield* recordEvent({ object: claim, type: "Warning", reason: "ProvisioningFailed", message });
    return undefined;
  }
  let current = claim;
  const { annotations } = claim.metadata;
  if (annotations?.[PROVISIONER] !== provisioner) {
    const withProvisioner = { ...annotations, [BETA_PROVISIONER]: provisioner, [PROVISIONER]: provisioner };
    const written = yield* writeClaim(editMeta(claim, { annotations: withProvisioner }));
    if (typeof written === "string") return written;
    current = written;
  }
  const message =
    `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. ` +
    "If volume creation is delayed, please verify that the provisioner is running and correctly registered.";
  yield* recordEvent({ object: current, type: "Normal", reason: "ExternalProvisioning", message });
  return undefined;
}

/** Binds with up to four writes: the volume, its phase, the claim and its phase. Skips those that change nothing. */
function* bind(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
  situation: ControllerContext<WrittenVersions>,
): Sync<Failure> {
  const reserved = yield* bindVolumeToClaim(volume, claim);
  if (typeof reserved === "string") return reserved;
  const bound = yield* setVolumePhase(reserved, { phase: "Bound" }, situation);
  if (typeof bound === "string") return bound;
  const boundClaim = yield* bindClaimToVolume(claim, bound);
  if (typeof boundClaim === "string") return boundClaim;
  return yield* setClaimPhase(boundClaim, "Bound", bound);
}

function* bindVolumeToClaim(volume: PersistentVolume, claim: PersistentVolumeClaim): Sync<PersistentVolume | string> {
  const { name, namespace, uid, resourceVersion } = claim.metadata;
  const previousRef = volume.spec.claimRef;
  const hasWrongRef =
    previousRef === undefined ||
    previousRef.uid !== uid ||
    previousRef.name !== name ||
    previousRef.namespace !== namespace;
  if (!hasWrongRef) return volume;
  const claimRef = { kind: "PersistentVolumeClaim", namespace, name, uid, apiVersion: "v1", resourceVersion };
  const annotations =
    previousRef === undefined
      ? { ...volume.metadata.annotations, [BOUND_BY_CONTROLLER]: "yes" }
      : volume.metadata.annotations;
  return yield* writeVolume({ ...editMeta(volume, { annotations }), spec: { ...volume.spec, claimRef } });
}

function* bindClaimToVolume(
  claim: PersistentVolumeClaim,
  volume: PersistentVolume,
): Sync<PersistentVolumeClaim | string> {
  const { name } = volume.metadata;
  const { annotations = {} } = claim.metadata;
  const isBoundByController = claim.spec.volumeName !== name;
  const next = {
    ...annotations,
    ...(isBoundByController ? { [BOUND_BY_CONTROLLER]: "yes" } : {}),
    [BIND_COMPLETED]: annotations[BIND_COMPLETED] ?? "yes",
  };
  if (!isBoundByController && isSame(next, annotations)) return claim;
  return yield* writeClaim({ ...editMeta(claim, { annotations: next }), spec: { ...claim.spec, volumeName: name } });
}

function* writeClaim(claim: PersistentVolumeClaim, subresource?: string): Sync<PersistentVolumeClaim | string> {
  const { namespace, name } = claim.metadata;
  const target = { resource: claims.resource, namespace, name, ...(subresource === undefined ? {} : { subresource }) };
  const response = yield* send(updateRequest(target, { ...claim, apiVersion: "v1", kind: "PersistentVolumeClaim" }));
  if (!isSuccess(response)) return errorMessageOf(response);
  const written = objectOf<PersistentVolumeClaim>(response);
  yield* recordWrittenVersion(`claim ${namespace}/${name}`, written);
  return written;
}

function* writeVolume(volume: PersistentVolume, subresource?: string): Sync<PersistentVolume | string> {
  const { name } = volume.metadata;
  const target = { resource: persistentVolumes.resource, name, ...(subresource === undefined ? {} : { subresource }) };
  const response = yield* send(updateRequest(target, { ...volume, apiVersion: "v1", kind: "PersistentVolume" }));
  if (!isSuccess(response)) return errorMessageOf(response);
  const written = objectOf<PersistentVolume>(response);
  yield* recordWrittenVersion(`volume ${name}`, written);
  return written;
}

function* setClaimPhase(claim: PersistentVolumeClaim, phase: string, volume?: PersistentVolume): Sync<Failure> {
  const status = edit(claim.status ?? {}, {
    phase: phase as NonNullable<PersistentVolumeClaim["status"]>["phase"],
    accessModes: volume?.spec.accessModes,
    capacity: volume === undefined ? undefined : capacityOf(claim, volume),
  });
  if (isSame(claim.status, status)) return undefined;
  const written = yield* writeClaim({ ...claim, status }, "status");
  return typeof written === "string" ? written : undefined;
}

/** A claim that is being expanded keeps the size that it has until the expansion is done. */
function capacityOf(claim: PersistentVolumeClaim, volume: PersistentVolume): Readonly<Record<string, string>> {
  const present = claim.status?.phase === "Bound" ? claim.status.capacity : undefined;
  return (present ?? { storage: volume.spec.capacity?.["storage"] ?? "0" }) as Readonly<Record<string, string>>;
}

function* setVolumePhase(
  volume: PersistentVolume,
  update: { readonly phase: string; readonly message?: string },
  situation: ControllerContext<WrittenVersions>,
): Sync<PersistentVolume | string> {
  if (volume.status?.phase === update.phase) return volume;
  const status = edit(volume.status ?? {}, {
    phase: update.phase as NonNullable<PersistentVolume["status"]>["phase"],
    message: update.message,
    lastPhaseTransitionTime: printDate(dateOf(situation)),
  });
  const object = { kind: "PersistentVolume", name: volume.metadata.name };
  yield* recordNote({ reason: "VolumePhase", object, facts: { phase: update.phase } });
  return yield* writeVolume({ ...volume, status }, "status");
}

function* syncVolume(name: string, situation: ControllerContext<WrittenVersions>): Sync<Failure> {
  const lister = yield* relist();
  const volume = lister.get(persistentVolumes, name);
  if (volume === undefined) return undefined;
  const { claimRef } = volume.spec;
  if (claimRef === undefined || (claimRef.uid ?? "") === "") {
    return failureOf(yield* setVolumePhase(volume, { phase: "Available" }, situation));
  }
  const key = `${claimRef.namespace ?? ""}/${claimRef.name ?? ""}`;
  const found = lister.get(claims, key) ?? (yield* fetchClaim(claimRef.namespace ?? "", claimRef.name ?? ""));
  const claim = found?.metadata.uid === claimRef.uid ? found : undefined;
  if (claim === undefined) return yield* releaseVolume(volume, situation);
  if ((claim.spec.volumeName ?? "") === "") {
    yield* requeueAfter(`claim ${key} resync`, 0);
    return undefined;
  }
  if (claim.spec.volumeName === name) return failureOf(yield* setVolumePhase(volume, { phase: "Bound" }, situation));
  return yield* unbind(volume, situation);
}

function failureOf(written: PersistentVolume | string): Failure {
  return typeof written === "string" ? written : undefined;
}

function* fetchClaim(namespace: string, name: string): Sync<PersistentVolumeClaim | undefined> {
  const response = yield* send(getRequest({ resource: claims.resource, namespace, name }));
  return isSuccess(response) ? objectOf<PersistentVolumeClaim>(response) : undefined;
}

/** Makes the volume Available. Removes a claimRef that the controller set, but only the UID of one that a user set. */
function* unbind(volume: PersistentVolume, situation: ControllerContext<WrittenVersions>): Sync<Failure> {
  const isBoundByController = volume.metadata.annotations?.[BOUND_BY_CONTROLLER] !== undefined;
  const annotations = edit({ ...volume.metadata.annotations } as Record<string, string>, {
    [BOUND_BY_CONTROLLER]: undefined,
  });
  const claimRef =
    isBoundByController || volume.spec.claimRef === undefined
      ? undefined
      : edit(volume.spec.claimRef, { uid: undefined });
  const freed = yield* writeVolume({ ...editMeta(volume, { annotations }), spec: edit(volume.spec, { claimRef }) });
  return typeof freed === "string" ? freed : failureOf(yield* setVolumePhase(freed, { phase: "Available" }, situation));
}

function* releaseVolume(volume: PersistentVolume, situation: ControllerContext<WrittenVersions>): Sync<Failure> {
  const { phase } = volume.status ?? {};
  let current = volume;
  if (phase !== "Released" && phase !== "Failed") {
    const released = yield* setVolumePhase(volume, { phase: "Released" }, situation);
    if (typeof released === "string") return released;
    current = released;
  }
  const outcome = yield* reclaim(current, situation.lister);
  if (outcome.kind === "settled" || (outcome.kind === "failed" && phase === "Failed")) return undefined;
  if (outcome.kind === "going on") {
    yield* requeueAfter(`volume ${volume.metadata.name} resync`, RECYCLER_POLL_MILLIS);
    return undefined;
  }
  if (outcome.kind === "recycled") {
    yield* recordEvent({ object: current, type: "Normal", reason: "VolumeRecycled", message: "Volume recycled" });
    return yield* unbind(current, situation);
  }
  const { reason, message } = outcome;
  const written = yield* setVolumePhase(current, { phase: "Failed", message }, situation);
  if (typeof written === "string") return written;
  yield* recordEvent({ object: written, type: "Warning", reason, message });
  return undefined;
}
