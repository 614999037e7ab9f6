// Validates hostPath, NFS, CSI, Secret, ConfigMap and downward API volume sources.
// Follows kubernetes v1.36 pkg/apis/core/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { invalid, notSupported, required, tooLong } from "../validation/field-error.ts";
import { type Errors, isSet, requireNonEmpty, addInvalidErrors } from "../validation/rules.ts";
import { validateFieldRef, validateResourceFieldRef, volumeFields } from "./env.ts";
import { validateLocalNonReservedPath, validatePathNoBacksteps } from "./paths.ts";

/** Printed sorted. Source: supportedHostPathTypes. */
const hostPathTypes = [
  "",
  "BlockDevice",
  "CharDevice",
  "Directory",
  "DirectoryOrCreate",
  "File",
  "FileOrCreate",
  "Socket",
];

export function validateHostPath(source: Decoded<api.HostPathVolumeSource>, path: string, errors: Errors): void {
  if (!isSet(source.path)) return void errors.push(required(`${path}.path`));
  validatePathNoBacksteps(source.path, `${path}.path`, errors);
  if (source.type !== undefined && !hostPathTypes.includes(source.type)) {
    errors.push(notSupported(`${path}.type`, source.type, hostPathTypes));
  }
}

export function validateNfs(source: Decoded<api.NFSVolumeSource>, path: string, errors: Errors): void {
  requireNonEmpty(source.server, `${path}.server`, errors);
  requireNonEmpty(source.path, `${path}.path`, errors);
  if (source.path?.startsWith("/") !== true)
    errors.push(invalid(`${path}.path`, source.path ?? "", "must be an absolute path"));
}

const MODE_MAX = 0o777;

export function validateMode(mode: number | undefined, path: string, errors: Errors): void {
  if (mode === undefined || (mode >= 0 && mode <= MODE_MAX)) return;
  errors.push(invalid(path, mode, "must be a number between 0 and 0777 (octal), both inclusive"));
}

export function validateSecret(source: Decoded<api.SecretVolumeSource>, path: string, errors: Errors): void {
  requireNonEmpty(source.secretName, `${path}.secretName`, errors);
  validateMode(source.defaultMode, `${path}.defaultMode`, errors);
  validateItems(source.items, `${path}.items`, errors);
}

export function validateConfigMap(source: Decoded<api.ConfigMapVolumeSource>, path: string, errors: Errors): void {
  requireNonEmpty(source.name, `${path}.name`, errors);
  validateMode(source.defaultMode, `${path}.defaultMode`, errors);
  validateItems(source.items, `${path}.items`, errors);
}

function validateItems(items: readonly Decoded<api.KeyToPath>[] | undefined, path: string, errors: Errors): void {
  for (const [index, item] of (items ?? []).entries()) validateKeyToPath(item, `${path}[${index}]`, errors);
}

export function validateKeyToPath(item: Decoded<api.KeyToPath>, path: string, errors: Errors): void {
  requireNonEmpty(item.key, `${path}.key`, errors);
  requireNonEmpty(item.path, `${path}.path`, errors);
  validateLocalNonReservedPath(item.path ?? "", `${path}.path`, errors);
  validateMode(item.mode, `${path}.mode`, errors);
}

export function validateDownwardApi(source: Decoded<api.DownwardAPIVolumeSource>, path: string, errors: Errors): void {
  validateMode(source.defaultMode, `${path}.defaultMode`, errors);
  for (const file of source.items ?? []) validateDownwardFile(file, path, errors);
}

export function validateDownwardFile(file: Decoded<api.DownwardAPIVolumeFile>, path: string, errors: Errors): void {
  requireNonEmpty(file.path, `${path}.path`, errors);
  validateLocalNonReservedPath(file.path ?? "", `${path}.path`, errors);
  if (file.fieldRef !== undefined) {
    validateFieldRef(file.fieldRef, volumeFields, `${path}.fieldRef`, errors);
    if (file.resourceFieldRef !== undefined) {
      errors.push(invalid(path, "resource", "fieldRef and resourceFieldRef can not be specified simultaneously"));
    }
  } else if (file.resourceFieldRef !== undefined) {
    validateResourceFieldRef(file.resourceFieldRef, true, `${path}.resourceFieldRef`, errors);
  } else errors.push(required(path, "one of fieldRef and resourceFieldRef is required"));
  validateMode(file.mode, `${path}.mode`, errors);
}

const DRIVER_MAX = 63;
/** Source: ValidateCSIDriverName. */
export function validateDriverName(name: string | undefined, path: string, errors: Errors): void {
  if (!isSet(name)) return void errors.push(required(path));
  if (name.length > DRIVER_MAX) errors.push(tooLong(path, DRIVER_MAX));
  addInvalidErrors(dnsSubdomainProblems(name.toLowerCase()), name, path, errors);
}

export function validateCsi(source: Decoded<api.CSIVolumeSource>, path: string, errors: Errors): void {
  validateDriverName(source.driver, `${path}.driver`, errors);
  if (source.nodePublishSecretRef === undefined) return;
  const { name } = source.nodePublishSecretRef;
  if (isSet(name)) addInvalidErrors(dnsSubdomainProblems(name), name, `${path}.name`, errors);
  else errors.push(required(`${path}.nodePublishSecretRef.name`));
}
