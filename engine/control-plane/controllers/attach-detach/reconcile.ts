// After kubernetes v1.36 pkg/controller/volume/attachdetach attach_detach_controller.go, reconciler/reconciler.go, `statusupdater`; not modelled:
// in-tree plugins. A VolumeAttachment is the CSI way, and its `attached` is set by the driver's attacher.
import type { Node, PersistentVolume, Pod, VolumeAttachment } from "../../../api/generated/stored.ts";
import { claimNameOf } from "../../../api/claim-name.ts";
import { attachedVolumeName } from "../../../api/network-disk.ts";
import { sha256 } from "../../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { createRequest, deleteRequest, patchRequest } from "../../../api-client/requests.ts";
import { get, keys, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import type { Lister } from "../library/cache.ts";
import { type Controller, listen, NO_REACTION, watch } from "../controller.ts";
import { isSame } from "../library/edit.ts";
import { isTerminal } from "../library/pods.ts";
import {
  DONE,
  isSuccess,
  readMemory,
  recordEvent,
  relist,
  updateMemory,
  retry,
  send,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { claims, csiDrivers, mountingPods, nodes, persistentVolumes, volumeAttachments } from "../library/watched.ts";
import { awaitsUnmount, mayStillUseVolumes, type Memory } from "./lost-node.ts";

/** Attaches the volumes that a node's Pods need, and detaches those that they no longer need. */
export const attachDetach: Controller<Memory> = {
  name: "attach-detach",
  identity: "attachdetach-controller",
  workers: 1,
  memory: null,
  watches: [
    watch(mountingPods, ({ before, after }) => {
      // Only Pods that mount claims can change a node's attachments.
      if (!mountsClaims(after ?? before)) return NO_REACTION;
      const node = after?.spec.nodeName ?? before?.spec.nodeName ?? "";
      const hasMoved = before?.spec.nodeName !== after?.spec.nodeName;
      const affectsVolumes =
        after === undefined || hasMoved || (before !== undefined && isTerminal(before) !== isTerminal(after));
      return { keys: node === "" || !affectsVolumes ? [] : [node] };
    }),
    watch(nodes, ({ before, after, key }) => {
      const hasVolumes = (after?.status?.volumesAttached ?? []).length > 0;
      const hasChanged = hasVolumes && mayStillUseVolumes(before) !== mayStillUseVolumes(after);
      return { keys: after === undefined || hasChanged ? [key] : [] };
    }),
    watch(volumeAttachments, ({ before, after }, { memory }) => {
      const { nodeName = "", source } = (after ?? before)?.spec ?? {};
      const waiting = after === undefined ? [...keys(memory)].map((key) => key.split(" ")) : [];
      const next = waiting.filter(([volume]) => volume === source?.persistentVolumeName);
      return { keys: [nodeName, ...next.map(([, node = ""]) => node)] };
    }),
    listen(claims),
    listen(persistentVolumes),
    listen(csiDrivers),
  ],
  sync: syncNode,
};

function mountsClaims(pod: Pod | undefined): boolean {
  return (pod?.spec.volumes ?? []).some(
    ({ persistentVolumeClaim, ephemeral }) => persistentVolumeClaim !== undefined || ephemeral !== undefined,
  );
}

interface DesiredVolume {
  readonly volume: PersistentVolume;
  readonly pods: readonly Pod[];
}

/** The volumes that a node's pods need, each with these pods. */
function desiredVolumesOn(name: string, lister: Lister): ReadonlyMap<string, DesiredVolume> {
  const wanted = new Map<string, DesiredVolume>();
  for (const pod of lister.by(mountingPods, "node", name)) {
    if (isTerminal(pod)) continue;
    for (const volume of volumesOf(pod, lister)) {
      const key = volume.metadata.name;
      wanted.set(key, { volume, pods: [...(wanted.get(key)?.pods ?? []), pod] });
    }
  }
  return wanted;
}

function* syncNode(name: string): Sync {
  const lister = yield* relist();
  const node = lister.get(nodes, name);
  const wanted = desiredVolumesOn(name, lister);
  const all = lister.list(volumeAttachments);
  const present = all.filter(({ spec }) => spec.nodeName === name);
  const toDetach = yield* detachable(present, { node, wanted, lister });
  const attached = present.filter((attachment) => attachment.status.attached && !toDetach.includes(attachment));
  if (node !== undefined) yield* updateAttachedVolumes(node, attached, { wanted, lister });
  for (const { metadata } of toDetach) {
    const response = yield* send(deleteRequest({ resource: volumeAttachments.resource, name: metadata.name }));
    if (!isSuccess(response) && response.code !== 404) return retry(errorMessageOf(response));
  }
  for (const [volumeName, { volume, pods }] of wanted) {
    const others = all.filter((attachment) => volumeNameOf(attachment) === volumeName);
    if (others.some(({ spec }) => spec.nodeName === name)) continue;
    const failure =
      others.length > 0 && isExclusive(volume)
        ? yield* reportMultiAttach({ volume, pods }, others, { name, lister })
        : yield* attach(volume, pods, name);
    if (failure !== undefined) return retry(failure);
  }
  return DONE;
}

function* detachable(
  attachments: readonly VolumeAttachment[],
  situation: {
    readonly node: Node | undefined;
    readonly wanted: ReadonlyMap<string, DesiredVolume>;
    readonly lister: Lister;
  },
): Sync<readonly VolumeAttachment[]> {
  const { node, wanted, lister } = situation;
  const found: VolumeAttachment[] = [];
  for (const attachment of attachments) {
    const isWanted = wanted.has(volumeNameOf(attachment));
    const waits = yield* awaitsUnmount(attachment, { node, isWanted });
    if (!isWanted && !waits && !isInUse(node, attachment, lister)) found.push(attachment);
  }
  return found;
}

function volumeNameOf({ spec }: VolumeAttachment): string {
  return spec.source.persistentVolumeName ?? "";
}

/** Source: pkg/volume/util IsMultiAttachAllowed. */
function isExclusive({ spec }: PersistentVolume): boolean {
  return (spec.accessModes ?? []).every((mode) => mode === "ReadWriteOnce" || mode === "ReadWriteOncePod");
}

/** Updates `status.volumesAttached`, which the kubelet waits for before it mounts a volume. */
function* updateAttachedVolumes(
  node: Node,
  attached: readonly VolumeAttachment[],
  { wanted, lister }: { readonly wanted: ReadonlyMap<string, DesiredVolume>; readonly lister: Lister },
): Sync<void> {
  const previous = node.status?.volumesAttached ?? [];
  const volumesAttached = attached.map((attachment) => ({ devicePath: "", name: uniqueName(attachment, lister) }));
  if (isSame(previous, volumesAttached)) return;
  for (const [index, attachment] of attached.entries()) {
    if (previous.some(({ name }) => name === volumesAttached[index]?.name)) continue;
    const message = `AttachVolume.Attach succeeded for volume "${volumeNameOf(attachment)}"`;
    for (const pod of wanted.get(volumeNameOf(attachment))?.pods ?? [])
      yield* recordEvent({ object: pod, type: "Normal", reason: "SuccessfulAttachVolume", message });
  }
  const target = { resource: nodes.resource, name: node.metadata.name, subresource: "status" };
  const body = { status: { volumesAttached: volumesAttached.length === 0 ? null : volumesAttached } };
  yield* send(patchRequest(target, { dialect: "strategic", body }));
}

/** Reports, once, that an exclusive volume is still attached to another node. */
function* reportMultiAttach(
  { volume, pods }: DesiredVolume,
  others: readonly VolumeAttachment[],
  { name, lister }: { readonly name: string; readonly lister: Lister },
): Sync<undefined> {
  const volumeName = volume.metadata.name;
  const key = `${volumeName} ${name}`;
  if (get(yield* readMemory<Memory>(), key) === true) return undefined;
  yield* updateMemory<Memory>((memory) => set(memory, key, true));
  const users = others
    .flatMap(({ spec }) => lister.by(mountingPods, "node", spec.nodeName))
    .filter((pod) => !isTerminal(pod) && volumesOf(pod, lister).includes(volume))
    .map(({ metadata }) => metadata.name);
  const detail =
    users.length === 0
      ? "Volume is already exclusively attached to one node and can't be attached to another"
      : `Volume is already used by pod(s) ${users.join(", ")}`;
  const message = `Multi-Attach error for volume "${volumeName}" ${detail}`;
  for (const pod of pods) yield* recordEvent({ object: pod, type: "Warning", reason: "FailedAttachVolume", message });
  return undefined;
}

/** Returns the Pod's CSI volumes whose driver requires attachment. */
function volumesOf(pod: Pod, lister: Lister): readonly PersistentVolume[] {
  const { namespace } = pod.metadata;
  return (pod.spec.volumes ?? []).flatMap((mounted) => {
    const claimName = claimNameOf(pod.metadata.name, mounted);
    const claim = claimName === undefined ? undefined : lister.get(claims, `${namespace}/${claimName}`);
    const volume = lister.get(persistentVolumes, claim?.spec.volumeName ?? "");
    const driver = volume?.spec.csi?.driver;
    if (volume === undefined || driver === undefined) return [];
    return lister.get(csiDrivers, driver)?.spec.attachRequired === false ? [] : [volume];
  });
}

/** The kubelet still has it mounted. */
function isInUse(node: Node | undefined, attachment: VolumeAttachment, lister: Lister): boolean {
  return node?.status?.volumesInUse?.includes(uniqueName(attachment, lister)) === true;
}

function uniqueName(attachment: VolumeAttachment, lister: Lister): string {
  const volume = lister.get(persistentVolumes, volumeNameOf(attachment));
  return attachedVolumeName(attachment.spec.attacher, volume?.spec.csi?.volumeHandle ?? "");
}

function* attach(volume: PersistentVolume, pods: readonly Pod[], node: string): Sync<string | undefined> {
  const { name } = volume.metadata;
  const { driver = "", volumeHandle = "" } = volume.spec.csi ?? {};
  yield* updateMemory<Memory>((memory) => remove(memory, `${name} ${node}`));
  const body = {
    kind: "VolumeAttachment",
    apiVersion: "storage.k8s.io/v1",
    metadata: { name: attachmentName(volumeHandle, driver, node) },
    spec: { attacher: driver, nodeName: node, source: { persistentVolumeName: name } },
    status: { attached: false },
  };
  const response = yield* send(createRequest({ resource: volumeAttachments.resource }, body));
  if (isSuccess(response) || response.code === 409) return undefined;
  const message = `AttachVolume.Attach failed for volume "${name}" : ${errorMessageOf(response)}`;
  for (const pod of pods) yield* recordEvent({ object: pod, type: "Warning", reason: "FailedAttachVolume", message });
  return errorMessageOf(response);
}

/** Source: pkg/volume/csi/csi_attacher.go getAttachmentName. */
function attachmentName(volumeHandle: string, driver: string, node: string): string {
  return `csi-${sha256(utf8(`${volumeHandle}${driver}${node}`))}`;
}
