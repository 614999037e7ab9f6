// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateSeccompAnnotationsAndFields, validateAppArmorAnnotationsAndFieldsMatchOnCreate.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { forbidden } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import { containersOf, type PodSpec } from "./scope.ts";

export const SECCOMP_POD = "seccomp.security.alpha.kubernetes.io/pod";
export const SECCOMP_CONTAINER = "container.seccomp.security.alpha.kubernetes.io/";
export const APPARMOR = "container.apparmor.security.beta.kubernetes.io/";

interface ProfileContext {
  readonly annotations: Readonly<Record<string, string>> | undefined;
  /** Where the spec is. */
  readonly path: string;
  readonly errors: Errors;
}

/** A seccomp or AppArmor profile that is set in both an annotation and a field must be the same in both. */
export function validateProfiles(spec: PodSpec, { annotations, path, errors }: ProfileContext): void {
  if (annotations === undefined) return;
  const seccomp = spec.securityContext?.seccompProfile;
  const check = (key: string, profile: Profile | undefined, field: string, mechanism: string): void => {
    const annotation = annotations[key];
    const problem =
      annotation === undefined || profile === undefined ? undefined : mismatchedField(annotation, profile);
    if (problem === undefined) return;
    const what = problem === "type" ? "type" : "profile";
    errors.push(forbidden(`${field}.${problem}`, `${mechanism} ${what} in annotation and field must match`));
  };
  check(SECCOMP_POD, seccomp, `${path}.securityContext.seccompProfile`, "seccomp");
  for (const [containerPath, { name = "", securityContext }] of containersOf({ spec, path })) {
    const field = `${containerPath}.securityContext.seccompProfile`;
    check(`${SECCOMP_CONTAINER}${name}`, securityContext?.seccompProfile, field, "seccomp");
  }
  if (spec.os?.name === "windows") return;
  for (const [containerPath, { name = "", securityContext }] of containersOf({ spec, path })) {
    const profile = securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile;
    check(`${APPARMOR}${name}`, profile, `${containerPath}.securityContext.appArmorProfile`, "apparmor");
  }
}

type Profile = Decoded<api.SeccompProfile | api.AppArmorProfile>;

const annotationsOf: Readonly<Record<string, readonly string[]>> = {
  Unconfined: ["unconfined"],
  RuntimeDefault: ["runtime/default", "docker/default"],
};

const LOCAL = "localhost/";

function mismatchedField(annotation: string, { type = "", localhostProfile }: Profile): keyof Profile | undefined {
  if (type !== "Localhost") return annotationsOf[type]?.includes(annotation) === false ? "type" : undefined;
  if (!annotation.startsWith(LOCAL)) return "type";
  return annotation.slice(LOCAL.length) === localhostProfile ? undefined : "localhostProfile";
}

/** The field that an annotation stands for. Source: pkg/api/pod/util.go ApparmorFieldForAnnotation. */
export function appArmorOf(annotation: string): Decoded<api.AppArmorProfile> | undefined {
  if (annotation === "unconfined") return { type: "Unconfined" };
  if (annotation === "runtime/default") return { type: "RuntimeDefault" };
  const localhostProfile = annotation.startsWith(LOCAL) ? annotation.slice(LOCAL.length) : "";
  return localhostProfile.trim() === "" ? undefined : { type: "Localhost", localhostProfile };
}
