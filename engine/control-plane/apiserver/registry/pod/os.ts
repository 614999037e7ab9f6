// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateOS, validateWindows, validateLinux.
import { forbidden, notSupported, required } from "../validation/field-error.ts";
import { containersOf, type PodSpecScope } from "./scope.ts";

/** Fields that a Windows Pod may not set, in upstream's order. */
const LINUX_POD_FIELDS = [
  "securityContext.appArmorProfile",
  "securityContext.seLinuxOptions",
  "hostUsers",
  "hostPID",
  "hostIPC",
  "securityContext.seccompProfile",
  "securityContext.fsGroup",
  "securityContext.fsGroupChangePolicy",
  "securityContext.sysctls",
  "shareProcessNamespace",
  "securityContext.runAsUser",
  "securityContext.runAsGroup",
  "securityContext.supplementalGroups",
  "securityContext.supplementalGroupsPolicy",
  "securityContext.seLinuxChangePolicy",
];

const LINUX_CONTAINER_FIELDS = [
  "appArmorProfile",
  "seLinuxOptions",
  "seccompProfile",
  "capabilities",
  "readOnlyRootFilesystem",
  "privileged",
  "allowPrivilegeEscalation",
  "procMount",
  "runAsUser",
  "runAsGroup",
] as const;

const DETAIL = "cannot be set for a windows pod";

/** Validates `spec.os` and rejects the fields that it does not support. */
export function validateOs(scope: PodSpecScope): void {
  const { spec, path, errors } = scope;
  if (spec.os === undefined) return;
  const { name = "" } = spec.os;
  if (name === "") errors.push(required(`${path}.os.name`));
  else if (name === "windows") validateWindows(scope);
  else if (name === "linux") validateLinux(scope);
  else errors.push(notSupported(`${path}.os`, name, ["linux", "windows"]));
}

type Fields = Readonly<Record<string, unknown>>;

function validateWindows(scope: PodSpecScope): void {
  const { spec, path, errors } = scope;
  const context = (spec.securityContext ?? {}) as Fields;
  for (const field of LINUX_POD_FIELDS) {
    const key = field.slice(field.indexOf(".") + 1);
    const value = key === field ? (spec as Fields)[field] : context[key];
    // These two are not pointers upstream, so false means unset.
    const isPlainBoolean = field === "hostPID" || field === "hostIPC";
    if (isPlainBoolean ? value === true : value !== undefined) errors.push(forbidden(`${path}.${field}`, DETAIL));
  }
  for (const [containerPath, { securityContext }] of containersOf(scope)) {
    for (const key of LINUX_CONTAINER_FIELDS) {
      if (securityContext?.[key] !== undefined)
        errors.push(forbidden(`${containerPath}.securityContext.${key}`, DETAIL));
    }
  }
}

function validateLinux(scope: PodSpecScope): void {
  const detail = "windows options cannot be set for a linux pod";
  const { spec, path, errors } = scope;
  if (spec.securityContext?.windowsOptions !== undefined)
    errors.push(forbidden(`${path}.securityContext.windowsOptions`, detail));
  for (const [containerPath, { securityContext }] of containersOf(scope)) {
    if (securityContext?.windowsOptions !== undefined)
      errors.push(forbidden(`${containerPath}.securityContext.windowsOptions`, detail));
  }
}
