// The attacher of a CSI driver for cloud disks, after kubernetes-csi/external-attacher pkg/controller/csi_handler.go.
// Not modeled: its Pods, its finalizers, provisioning, the time that detaching takes, and files that move with a disk.
import { NETWORK_DISK_DRIVER } from "../../api/network-disk.ts";
import { patchRequest } from "../../api-client/requests.ts";
import { type Controller, watch } from "../../control-plane/controllers/controller.ts";
import { DONE, errorMessageOf, isSuccess, pause, retry, send } from "../../control-plane/controllers/library/sync.ts";
import { volumeAttachments } from "../../control-plane/controllers/library/watched.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { type Manifest, serviceAccountManifests } from "../install.ts";

const ACCOUNT = "network-disk";

/** How long the cloud takes to attach a disk. A choice of this model. */
const ATTACH_MILLIS: Millis = 2000;

export function networkDiskManifests(): readonly Manifest[] {
  const driver = { metadata: { name: NETWORK_DISK_DRIVER }, spec: { attachRequired: true } };
  return [
    ...serviceAccountManifests(ACCOUNT, [
      ["get,list,watch", "storage.k8s.io", "volumeattachments"],
      ["patch", "storage.k8s.io", "volumeattachments/status"],
    ]),
    { apiVersion: "storage.k8s.io/v1", kind: "CSIDriver", ...driver },
  ] as readonly Manifest[];
}

/** Carries out the driver's VolumeAttachments, which the attach-detach controller creates. */
export const networkDiskAttacher: Controller<null> = {
  name: "network-disk",
  identity: ACCOUNT,
  workers: 1,
  memory: null,
  watches: [watch(volumeAttachments, ({ key, after }) => ({ keys: after === undefined ? [] : [key] }))],
  *sync(name, { lister }) {
    const attachment = lister.get(volumeAttachments, name);
    if (attachment?.spec.attacher !== NETWORK_DISK_DRIVER || attachment.status.attached) return DONE;
    yield* pause(ATTACH_MILLIS);
    const target = { resource: volumeAttachments.resource, name, subresource: "status" };
    const response = yield* send(patchRequest(target, { dialect: "strategic", body: { status: { attached: true } } }));
    return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
  },
};
