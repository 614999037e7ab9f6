// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePersistentVolumeSpec.
import type * as api from "../../../../api/generated/types.ts";
import { goJson } from "../../../../api/go/quote.ts";
import { dnsLabelProblems, dnsSubdomainProblems } from "../../../../api/names.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, forbidden, notSupported, printed, required } from "../validation/field-error.ts";
import { sortMapByKey } from "../decoding/go-struct.ts";
import { validateNodeSelector } from "../pod/affinity.ts";
import { type LegacySource, secondSourceError, validateLegacySource } from "../pod/legacy-volumes.ts";
import { validatePathNoBacksteps } from "../pod/paths.ts";
import { validateDriverName, validateHostPath, validateNfs } from "../pod/volume-sources.ts";
import {
  type Errors,
  isSet,
  requireNonEmpty,
  validateOptionalEnum,
  requirePositiveQuantity,
  addInvalidErrors,
} from "../validation/rules.ts";
import { validateAccessModes, validateClassName, volumeModes } from "./claim-spec.ts";
import { validateAmount } from "./claim-status.ts";

type Volume = DecodedObject<api.PersistentVolume>;
type Spec = Decoded<api.PersistentVolumeSpec>;

export function validateVolume(volume: Volume): readonly FieldError[] {
  const errors: Errors = [];
  const { spec = {} } = volume;
  const modes = spec.accessModes ?? [];
  if (modes.length === 0) errors.push(required("spec.accessModes"));
  validateAccessModes(modes, "spec.accessModes", errors);
  validateCapacity(spec, errors);
  validateOptionalEnum(
    spec.persistentVolumeReclaimPolicy,
    ["Delete", "Recycle", "Retain"],
    "spec.persistentVolumeReclaimPolicy",
    errors,
  );
  validateNodeAffinity(spec, errors);
  validateSources({ spec, path: "spec", volume: volume.metadata.name ?? "", errors });
  const root = spec.hostPath?.path?.replace(slashes, "/");
  if (root === "/" && spec.persistentVolumeReclaimPolicy === "Recycle") {
    errors.push(forbidden("spec.persistentVolumeReclaimPolicy", "may not be 'recycle' for a hostPath mount of '/'"));
  }
  validateClassName(spec.storageClassName, "spec.storageClassName", errors);
  validateOptionalEnum(spec.volumeMode, volumeModes, "spec.volumeMode", errors);
  if (spec.volumeAttributesClassName !== undefined) validateAttributesClass(spec, errors);
  if (volume.metadata.annotations?.[MOUNT_OPTIONS] !== undefined && !mountable.some((key) => spec[key] !== undefined))
    errors.push(
      forbidden(`metadata.annotations.${MOUNT_OPTIONS}`, "may not specify mount options for this volume type"),
    );
  return errors;
}

export const MOUNT_OPTIONS = "volume.beta.kubernetes.io/mount-options";

/**
 * Volume types that accept the mount options annotation. Source: pkg/volume/validation/pv_validation.go
 * checkMountOption.
 */
const mountable = [
  "gcePersistentDisk",
  "awsElasticBlockStore",
  "glusterfs",
  "nfs",
  "rbd",
  "quobyte",
  "iscsi",
  "cinder",
  "cephfs",
  "azureFile",
  "vsphereVolume",
  "azureDisk",
  "photonPersistentDisk",
] as const;

const slashes = /\/+/g;

function validateCapacity({ capacity }: Spec, errors: Errors): void {
  const path = "spec.capacity";
  const names = Object.keys(capacity ?? {});
  if (names.length === 0) errors.push(required(path));
  if (capacity?.["storage"] === undefined || names.length > 1) {
    errors.push(
      notSupported(path, capacity === undefined ? null : printed(goJson(sortMapByKey(capacity))), ["storage"]),
    );
  }
  for (const name of names) {
    const amount = capacity?.[name] ?? "0";
    validateAmount(amount, `${path}[${name}]`, errors);
    requirePositiveQuantity(amount, `${path}[${name}]`, errors);
  }
}

function validateNodeAffinity({ nodeAffinity }: Spec, errors: Errors): void {
  if (nodeAffinity === undefined) return;
  const path = "spec.nodeAffinity.required";
  if (nodeAffinity.required === undefined) errors.push(required(path, "must specify required node constraints"));
  else validateNodeSelector(nodeAffinity.required, path, errors);
}

type SourceKey = LegacySource | "hostPath" | "nfs" | "local" | "csi";

/** The order is upstream's, because it decides which of two sources is rejected. */
export const sourceKeys: readonly SourceKey[] = [
  "hostPath",
  "gcePersistentDisk",
  "awsElasticBlockStore",
  "glusterfs",
  "flocker",
  "nfs",
  "rbd",
  "quobyte",
  "cephfs",
  "iscsi",
  "cinder",
  "fc",
  "flexVolume",
  "azureFile",
  "vsphereVolume",
  "photonPersistentDisk",
  "portworxVolume",
  "azureDisk",
  "scaleIO",
  "local",
  "storageos",
  "csi",
];

interface SourceContext {
  readonly spec: Spec;
  readonly path: string;
  readonly volume?: string;
  readonly errors: Errors;
}

export function validateSources(context: SourceContext): void {
  const { spec, path, errors } = context;
  let count = 0;
  for (const key of sourceKeys) {
    if (spec[key] === undefined) continue;
    count++;
    // Upstream validates a flexVolume even when another source is set.
    if (count > 1 && key !== "flexVolume") errors.push(secondSourceError(path, key));
    else validateSource(context, key);
  }
  if (count === 0) errors.push(required(path, "must specify a volume type"));
}

function validateSource({ spec, path: root, volume = "", errors }: SourceContext, key: SourceKey): void {
  const path = `${root}.${key}`;
  switch (key) {
    case "hostPath":
      return validateHostPath(spec.hostPath ?? {}, path, errors);
    case "nfs":
      return validateNfs(spec.nfs ?? {}, path, errors);
    case "local":
      return validateLocal(spec, errors);
    case "csi":
      return validateCsi(spec.csi ?? {}, path, errors);
    default:
      return validateLegacySource(key, spec[key] ?? {}, { path, errors, volume, isPersistent: true });
  }
}

function validateCsi(csi: Decoded<api.CSIPersistentVolumeSource>, path: string, errors: Errors): void {
  validateDriverName(csi.driver, `${path}.driver`, errors);
  requireNonEmpty(csi.volumeHandle, `${path}.volumeHandle`, errors);
  for (const key of secretKeys) {
    const { name, namespace } = csi[key] ?? { name: "-", namespace: "-" };
    if (csi[key] === undefined) continue;
    if (!isSet(name)) errors.push(required(`${path}.${key}.name`));
    else addInvalidErrors(dnsSubdomainProblems(name), name, `${path}.${key}.name`, errors);
    if (!isSet(namespace)) errors.push(required(`${path}.${key}.namespace`));
    else addInvalidErrors(dnsLabelProblems(namespace), namespace, `${path}.${key}.namespace`, errors);
  }
}

const secretKeys = [
  "controllerPublishSecretRef",
  "controllerExpandSecretRef",
  "nodePublishSecretRef",
  "nodeExpandSecretRef",
] as const;

function validateLocal({ local, nodeAffinity }: Spec, errors: Errors): void {
  if (!isSet(local?.path)) errors.push(required("spec.local.path"));
  else validatePathNoBacksteps(local.path, "spec.local.path", errors);
  if (nodeAffinity === undefined) errors.push(required("spec.nodeAffinity", "Local volume requires node affinity"));
}

function validateAttributesClass({ volumeAttributesClassName: name = "", csi }: Spec, errors: Errors): void {
  const path = "spec.volumeAttributesClassName";
  if (name === "") errors.push(required(path, "an empty string is disallowed"));
  else addInvalidErrors(dnsSubdomainProblems(name), name, path, errors);
  if (csi === undefined) errors.push(required("spec.csi", "has to be specified when using volumeAttributesClassName"));
}
