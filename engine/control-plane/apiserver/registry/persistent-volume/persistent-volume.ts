// After kubernetes v1.36 pkg/registry/core/persistentvolume/strategy.go, pkg/apis/core/v1/defaults.go.
import type * as api from "../../../../api/generated/types.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { roundAmounts } from "../validation/resource-amounts.ts";
import { withDefaults, withField, withParts } from "../copy-on-write.ts";
import type { Cell, Strategy } from "../strategy.ts";
import { accessModesCell } from "./access-modes.ts";
import { validateVolume } from "./volume-spec.ts";
import { validateVolumeUpdate } from "./volume-update.ts";
import { volumeWarnings } from "./volume-warnings.ts";

type Volume = DecodedObject<api.PersistentVolume>;
type Spec = Decoded<api.PersistentVolumeSpec>;

export const persistentVolumes: Strategy<Volume> = kindStrategy<Volume>({
  place: ["", "v1", "persistentvolumes"],
  defaults: (volume) => withField(volume, "spec", defaultSpec(volume.spec ?? {})),
  prepareForCreate: (volume, context) =>
    withField(volume, "status", { phase: "Pending", lastPhaseTransitionTime: context.time }),
  validate: validateVolume,
  validateUpdate: validateVolumeUpdate,
  warnings: volumeWarnings,
  cells,
});

function defaultSpec(spec: Spec): Spec {
  const filled = withDefaults(spec, { persistentVolumeReclaimPolicy: "Retain", volumeMode: "Filesystem" });
  return withParts(filled, {
    capacity: roundAmounts,
    hostPath: (source) => withField(source, "type", source.type ?? ""),
    iscsi: (source) => withDefaults(source, { iscsiInterface: "default" }),
    rbd: (source) => withDefaults(source, { pool: "rbd", user: "admin", keyring: "/etc/ceph/keyring" }),
    azureDisk: (source) =>
      withDefaults(source, { cachingMode: "ReadWrite", fsType: "ext4", kind: "Shared", readOnly: false }),
    scaleIO: (source) => withDefaults(source, { storageMode: "ThinProvisioned", fsType: "xfs" }),
  });
}

function classOf({ metadata, spec }: Volume): string {
  return metadata.annotations?.["volume.beta.kubernetes.io/storage-class"] ?? spec?.storageClassName ?? "";
}

function cells(volume: Volume, now: number): readonly Cell[] {
  const { spec = {}, status = {} } = volume;
  const { claimRef } = spec;
  const claim = claimRef === undefined ? "" : `${claimRef.namespace ?? ""}/${claimRef.name ?? ""}`;
  return [
    nameOf(volume),
    spec.capacity?.["storage"] ?? "0",
    accessModesCell(spec.accessModes),
    spec.persistentVolumeReclaimPolicy ?? "",
    volume.metadata.deletionTimestamp === undefined ? (status.phase ?? "") : "Terminating",
    claim,
    classOf(volume),
    spec.volumeAttributesClassName ?? "<unset>",
    status.reason ?? "",
    age(volume, now),
    spec.volumeMode ?? "<unset>",
  ];
}
