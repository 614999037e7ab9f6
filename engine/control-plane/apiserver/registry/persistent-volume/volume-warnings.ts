// After kubernetes v1.36 pkg/api/persistentvolume/util.go GetWarningsForPersistentVolume.
import type * as api from "../../../../api/generated/types.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { nodeTermWarnings } from "../pod/warnings.ts";
import { classAnnotationWarnings } from "./claim-warnings.ts";
import { MOUNT_OPTIONS } from "./volume-spec.ts";

const REMOVED_PLUGINS = [
  ["cephfs", "deprecated in v1.28, non-functional in v1.31+"],
  ["photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+"],
  ["scaleIO", "deprecated in v1.16, non-functional in v1.22+"],
  ["storageos", "deprecated in v1.22, non-functional in v1.25+"],
  ["glusterfs", "deprecated in v1.25, non-functional in v1.26+"],
  ["rbd", "deprecated in v1.28, non-functional in v1.31+"],
] as const;

export function volumeWarnings(volume: DecodedObject<api.PersistentVolume>): readonly string[] {
  const { metadata, spec = {} } = volume;
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return [
    ...classAnnotationWarnings(metadata),
    ...(metadata.annotations?.[MOUNT_OPTIONS] === undefined
      ? []
      : [`metadata.annotations[${MOUNT_OPTIONS}]: deprecated since v1.31; use "mountOptions" attribute instead`]),
    ...(spec.persistentVolumeReclaimPolicy === "Recycle"
      ? [
          "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.",
        ]
      : []),
    ...terms.flatMap(({ matchExpressions }, index) =>
      nodeTermWarnings(matchExpressions, `spec.nodeAffinity.required.nodeSelectorTerms[${index}]`),
    ),
    ...REMOVED_PLUGINS.flatMap(([key, text]) => (spec[key] === undefined ? [] : [`spec.${key}: ${text}`])),
  ];
}
