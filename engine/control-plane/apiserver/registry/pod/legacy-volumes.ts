// Validates the legacy in-tree volume sources of Pods and PersistentVolumes.
// Follows kubernetes v1.36 pkg/apis/core/validation/validation.go.
import { dnsLabelProblems } from "../../../../api/names.ts";
import { type FieldError, forbidden, invalid, required } from "../validation/field-error.ts";
import { type Errors, requireInRange, addInvalidErrors } from "../validation/rules.ts";
import { validateDisk } from "./azure-disk.ts";
import { validateIscsi } from "./iscsi.ts";
import type { Volume } from "./scope.ts";
import type { VolumeSourceFields, VolumeSourceContext } from "./source-context.ts";

export type LegacySource =
  | "gcePersistentDisk"
  | "awsElasticBlockStore"
  | "iscsi"
  | "glusterfs"
  | "flocker"
  | "rbd"
  | "cinder"
  | "cephfs"
  | "quobyte"
  | "fc"
  | "flexVolume"
  | "azureFile"
  | "vsphereVolume"
  | "photonPersistentDisk"
  | "portworxVolume"
  | "azureDisk"
  | "storageos"
  | "scaleIO";

const REQUIRED_FIELDS: Readonly<Record<LegacySource, readonly string[]>> = {
  gcePersistentDisk: ["pdName"],
  awsElasticBlockStore: ["volumeID"],
  iscsi: [],
  glusterfs: ["endpoints", "path"],
  flocker: [],
  rbd: ["monitors", "image"],
  cinder: ["volumeID"],
  cephfs: ["monitors"],
  quobyte: [],
  fc: [],
  flexVolume: ["driver"],
  azureFile: ["secretName", "shareName"],
  vsphereVolume: ["volumePath"],
  photonPersistentDisk: ["pdID"],
  portworxVolume: ["volumeID"],
  azureDisk: [],
  storageos: [],
  scaleIO: ["gateway", "system", "volumeName"],
};

/** Sources that upstream names differently in the path of a field error. */
const innerNames: Readonly<Partial<Record<LegacySource, string>>> = { gcePersistentDisk: "persistentDisk" };

/** Sources that upstream spells differently (typo included) when it rejects a second source. */
const refusedNames: Readonly<Record<string, string>> = { cephfs: "cephFS", downwardAPI: "downwarAPI" };

export function secondSourceError(path: string, key: string): FieldError {
  return forbidden(`${path}.${refusedNames[key] ?? key}`, "may not specify more than 1 volume type");
}

type Check = (volume: Volume, path: string, scope: { readonly errors: Errors }) => void;

export function legacySources(keys: readonly LegacySource[]): readonly (readonly [LegacySource, Check])[] {
  return keys.map((key) => [
    key,
    (volume, path, { errors }): void =>
      validateLegacySource(key, volume[key] ?? {}, { path, errors, volume: volume.name ?? "", isPersistent: false }),
  ]);
}

export function validateLegacySource(key: LegacySource, source: object, context: VolumeSourceContext): void {
  const fields = source as VolumeSourceFields;
  const { path } = context;
  const at = innerNames[key] === undefined ? path : `${path.slice(0, path.lastIndexOf("."))}.${innerNames[key]}`;
  for (const name of REQUIRED_FIELDS[key]) requireField(fields, name, at, context.errors);
  rules[key]?.(fields, at, context);
}

function requireField(source: VolumeSourceFields, name: string, path: string, errors: Errors): void {
  const value = source[name] ?? "";
  if (value === "" || (Array.isArray(value) && value.length === 0)) errors.push(required(`${path}.${name}`));
}

type Rule = (source: VolumeSourceFields, path: string, context: VolumeSourceContext) => void;

const rules: Readonly<Partial<Record<LegacySource, Rule>>> = {
  gcePersistentDisk: validatePartition,
  awsElasticBlockStore: validatePartition,
  iscsi: validateIscsi,
  glusterfs: validateGlusterfs,
  flocker: validateFlocker,
  quobyte: validateQuobyte,
  fc: validateFibreChannel,
  flexVolume: validateFlexOptions,
  azureFile: (source, path, { errors }) => {
    if (source["secretNamespace"] === "") errors.push(required(`${path}.secretNamespace`));
  },
  azureDisk: (source, path, { errors }) => validateDisk(source, path, errors),
  cinder: validateSecretRef,
  storageos: validateStorageOs,
};

/** The message says 1, but 0 is valid and means the whole disk. Source: pdPartitionErrorMsg. */
function validatePartition({ partition }: VolumeSourceFields, path: string, { errors }: VolumeSourceContext): void {
  if (typeof partition !== "number" || (partition >= 0 && partition <= 255)) return;
  errors.push(invalid(`${path}.partition`, partition, "must be between 1 and 255, inclusive"));
}

function validateGlusterfs(
  { endpointsNamespace: namespace }: VolumeSourceFields,
  path: string,
  { errors }: VolumeSourceContext,
): void {
  if (typeof namespace !== "string") return;
  const at = `${path}.endpointsNamespace`;
  const detail = "if the endpointnamespace is set, it must be a valid namespace name";
  addInvalidErrors(namespace === "" ? [detail] : dnsLabelProblems(namespace), namespace, at, errors);
}

function validateFlocker(
  { datasetName = "", datasetUUID = "" }: VolumeSourceFields,
  path: string,
  { errors }: VolumeSourceContext,
): void {
  if (datasetName === "" && datasetUUID === "")
    errors.push(required(path, "one of datasetName and datasetUUID is required"));
  if (datasetName !== "" && datasetUUID !== "") {
    errors.push(invalid(path, "resource", "datasetName and datasetUUID can not be specified simultaneously"));
  }
  if (String(datasetName).includes("/"))
    errors.push(invalid(`${path}.datasetName`, datasetName, "must not contain '/'"));
}

const REGISTRY_DETAIL = "must be a host:port pair or multiple pairs separated by commas";
const TENANT_MAX = 64;

function validateQuobyte(source: VolumeSourceFields, path: string, { errors }: VolumeSourceContext): void {
  const registry = String(source["registry"] ?? "");
  if (registry === "") errors.push(required(`${path}.registry`, REGISTRY_DETAIL));
  else if (String(source["tenant"] ?? "").length > TENANT_MAX)
    errors.push(required(`${path}.tenant`, "must be a UUID and may not exceed a length of 64 characters"));
  else
    for (const pair of registry.split(","))
      if (!hostAndPort.test(pair)) errors.push(invalid(`${path}.registry`, registry, REGISTRY_DETAIL));
  requireField(source, "volume", path, errors);
}

const hostAndPort = /^(\[[^\]]*\]|[^:[\]]*):[^:]*$/;

function validateFibreChannel(
  { targetWWNs, wwids, lun }: VolumeSourceFields,
  path: string,
  { errors }: VolumeSourceContext,
): void {
  const names = listOf(targetWWNs);
  const ids = listOf(wwids);
  if (names.length === 0 && ids.length === 0)
    errors.push(required(`${path}.targetWWNs`, "must specify either targetWWNs or wwids, but not both"));
  if (names.length > 0 && ids.length > 0) {
    errors.push(invalid(`${path}.targetWWNs`, names, "targetWWNs and wwids can not be specified simultaneously"));
  }
  if (names.length === 0) return;
  if (typeof lun !== "number") errors.push(required(`${path}.lun`, "lun is required if targetWWNs is specified"));
  else requireInRange(lun, [0, 255], `${path}.lun`, errors);
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? (value as readonly unknown[]) : [];
}

function validateFlexOptions({ options }: VolumeSourceFields, path: string, { errors }: VolumeSourceContext): void {
  for (const key of Object.keys((options ?? {}) as object)) {
    const namespace = `.${(key.includes("/") ? key.slice(0, key.indexOf("/")) : key).toLowerCase()}`;
    if (!namespace.endsWith(".kubernetes.io") && !namespace.endsWith(".k8s.io")) continue;
    errors.push(invalid(`${path}.options[${key}]`, key, "kubernetes.io and k8s.io namespaces are reserved"));
  }
}

function validateSecretRef(
  { secretRef }: VolumeSourceFields,
  path: string,
  { errors, isPersistent }: VolumeSourceContext,
): void {
  if (secretRef === undefined) return;
  requireField(secretRef as VolumeSourceFields, "name", `${path}.secretRef`, errors);
  if (isPersistent) requireField(secretRef as VolumeSourceFields, "namespace", `${path}.secretRef`, errors);
}

function validateStorageOs(source: VolumeSourceFields, path: string, context: VolumeSourceContext): void {
  const { errors } = context;
  for (const key of ["volumeName", "volumeNamespace"] as const) {
    const value = source[key];
    if (typeof value === "string" && value !== "")
      addInvalidErrors(dnsLabelProblems(value), value, `${path}.${key}`, errors);
    else if (key === "volumeName") errors.push(required(`${path}.${key}`));
  }
  validateSecretRef(source, path, context);
}
