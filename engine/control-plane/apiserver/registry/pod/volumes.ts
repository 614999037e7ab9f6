// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateVolumes, validateVolumeSource.
import { dnsLabelProblems } from "../../../../api/names.ts";
import { duplicate, forbidden, invalid, required } from "../validation/field-error.ts";
import { type Errors, isNegative, isSet, requireNonEmpty, addInvalidErrors } from "../validation/rules.ts";
import { validatePullPolicy } from "./containers.ts";
import { validateEphemeral } from "./ephemeral-volume.ts";
import { validateLocalDescendingPath } from "./paths.ts";
import { validateProjected } from "./projected-volume.ts";
import { legacySources, secondSourceError } from "./legacy-volumes.ts";
import type { PodSpec, Volume } from "./scope.ts";
import {
  validateConfigMap,
  validateCsi,
  validateDownwardApi,
  validateHostPath,
  validateNfs,
  validateSecret,
} from "./volume-sources.ts";

/** The part of a Pod spec's validation context that is known before its volumes are validated. */
export interface VolumeScope {
  readonly errors: Errors;
  readonly path: string;
  readonly isPod: boolean;
  readonly podName: string;
  readonly isMirror: boolean;
}

/** Validates the volumes and returns the valid ones by name. */
export function validateVolumes(spec: PodSpec, scope: VolumeScope): ReadonlyMap<string, Volume> {
  const valid = new Map<string, Volume>();
  const volumes = spec.volumes ?? [];
  const claims = new Set(
    volumes.filter((volume) => volume.ephemeral !== undefined).map((volume) => `${scope.podName}-${volume.name}`),
  );
  for (const [index, volume] of volumes.entries()) {
    const at = `${scope.path}.volumes[${index}]`;
    const errors: Errors = [];
    const name = volume.name ?? "";
    validateSource(volume, at, { ...scope, errors });
    if (name === "") errors.push(required(`${at}.name`));
    else addInvalidErrors(dnsLabelProblems(name), name, `${at}.name`, errors);
    if (valid.has(name)) errors.push(duplicate(`${at}.name`, name));
    if (errors.length === 0) valid.set(name, volume);
    else scope.errors.push(...errors);
    const claim = volume.persistentVolumeClaim?.claimName;
    if (claim === undefined || scope.podName === "" || !claims.has(claim)) continue;
    const detail = "must not reference a PVC that gets created for an ephemeral volume";
    scope.errors.push(invalid(`${at}.persistentVolumeClaim.claimName`, claim, detail));
  }
  return valid;
}

type CheckSource = (volume: Volume, path: string, scope: VolumeScope) => void;

/** The order is upstream's, because it decides which of two sources is rejected. */
const sources: readonly (readonly [keyof Volume, CheckSource])[] = [
  ["emptyDir", (volume, path, { errors }): void => validateEmptyDir(volume, path, errors)],
  ["hostPath", (volume, path, { errors }): void => validateHostPath(volume.hostPath ?? {}, path, errors)],
  ["gitRepo", (volume, path, { errors }): void => validateGitRepo(volume, path, errors)],
  ...legacySources(["gcePersistentDisk", "awsElasticBlockStore"]),
  ["secret", (volume, path, { errors }): void => validateSecret(volume.secret ?? {}, path, errors)],
  ["nfs", (volume, path, { errors }): void => validateNfs(volume.nfs ?? {}, path, errors)],
  ...legacySources(["iscsi", "glusterfs", "flocker"]),
  [
    "persistentVolumeClaim",
    (volume, path, { errors }): void =>
      requireNonEmpty(volume.persistentVolumeClaim?.claimName, `${path}.claimName`, errors),
  ],
  ...legacySources(["rbd", "cinder", "cephfs", "quobyte"]),
  ["downwardAPI", (volume, path, { errors }): void => validateDownwardApi(volume.downwardAPI ?? {}, path, errors)],
  ...legacySources(["fc", "flexVolume"]),
  ["configMap", (volume, path, { errors }): void => validateConfigMap(volume.configMap ?? {}, path, errors)],
  ...legacySources(["azureFile", "vsphereVolume", "photonPersistentDisk", "portworxVolume", "azureDisk", "storageos"]),
  ["projected", (volume, path, { errors }): void => validateProjected(volume.projected ?? {}, path, errors)],
  ...legacySources(["scaleIO"]),
  ["csi", (volume, path, { errors }): void => validateCsi(volume.csi ?? {}, path, errors)],
  [
    "ephemeral",
    (volume, path, { podName, errors }): void =>
      validateEphemeral(volume, path.slice(0, path.lastIndexOf(".")), podName, errors),
  ],
  ["image", (volume, path, scope): void => validateImage(volume, path, scope)],
];

function validateSource(volume: Volume, path: string, scope: VolumeScope): void {
  let count = 0;
  for (const [key, check] of sources) {
    if (volume[key] === undefined) continue;
    count++;
    if (count > 1) scope.errors.push(secondSourceError(path, key));
    else check(volume, `${path}.${key}`, scope);
  }
  if (count === 0) scope.errors.push(required(path, "must specify a volume type"));
}

function validateEmptyDir({ emptyDir }: Volume, path: string, errors: Errors): void {
  if (emptyDir?.sizeLimit === undefined || !isNegative(emptyDir.sizeLimit)) return;
  errors.push(forbidden(`${path}.sizeLimit`, "SizeLimit field must be a valid resource quantity"));
}

function validateGitRepo({ gitRepo }: Volume, path: string, errors: Errors): void {
  requireNonEmpty(gitRepo?.repository, `${path}.repository`, errors);
  validateLocalDescendingPath(gitRepo?.directory ?? "", `${path}.directory`, errors);
}

function validateImage({ image }: Volume, path: string, { isPod, errors }: VolumeScope): void {
  if (isPod && !isSet(image?.reference)) errors.push(required(`${path}.reference`));
  validatePullPolicy(image?.pullPolicy, `${path}.pullPolicy`, errors);
}
