// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePodSpecificAnnotations, ValidatePodSpecificAnnotationUpdates.
import type { Errors } from "../validation/rules.ts";
import { type FieldError, forbidden, invalid } from "../validation/field-error.ts";
import { APPARMOR, SECCOMP_CONTAINER, SECCOMP_POD } from "./profile-annotations.ts";
import type { Pod, PodSpec } from "./scope.ts";

type Annotations = Readonly<Record<string, string>>;

const MIRROR = "kubernetes.io/config.mirror";

/** Whether this is the mirror Pod of a kubelet's static Pod. */
export function isMirror({ metadata }: Pod): boolean {
  return metadata.annotations?.[MIRROR] !== undefined;
}

const DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";
const PATH = "metadata.annotations";

/** Validates the well-known annotations of a Pod or template. `path` is the path of the annotations. */
export function validatePodAnnotations(
  annotations: Annotations | undefined,
  spec: PodSpec,
  path: string,
  errors: Errors,
): void {
  if (annotations === undefined) return;
  const mirror = annotations[MIRROR];
  if (mirror !== undefined && (spec.nodeName ?? "") === "") {
    errors.push(invalid(`${path}[${MIRROR}]`, mirror, "must set spec.nodeName if mirror pod annotation is set"));
  }
  const cost = annotations[DELETION_COST];
  if (cost !== undefined && !isCost(cost)) {
    errors.push(invalid(`${path}[${DELETION_COST}]`, cost, "must be a 32bit integer"));
  }
  errors.push(...seccompProblems(annotations, path), ...appArmorProblems(annotations, spec, path));
}

/** Source: helper.GetDeletionCostFromPodAnnotations: no leading plus or zeros, which Go would not print. */
function isCost(text: string): boolean {
  const cost = Number(text);
  return /^(?:0|-?[1-9]\d*)$/.test(text) && cost >= -(2 ** 31) && cost < 2 ** 31;
}

function seccompProblems(annotations: Annotations, at: string): readonly FieldError[] {
  return Object.entries(annotations).flatMap(([key, profile]) => {
    if (key !== SECCOMP_POD && !key.startsWith(SECCOMP_CONTAINER)) return [];
    const field = `${at}.${key}`;
    if (!profile.startsWith("localhost/")) {
      const isKnown = ["runtime/default", "docker/default", "unconfined"].includes(profile);
      return isKnown ? [] : [invalid(field, profile, "must be a valid seccomp profile")];
    }
    const path = profile.slice("localhost/".length);
    return [
      ...(path.startsWith("/") ? [invalid(field, path, "must be a relative path")] : []),
      ...(path.split("/").includes("..") ? [invalid(field, path, "must not contain '..'")] : []),
    ];
  });
}

function appArmorProblems(annotations: Annotations, spec: PodSpec, at: string): readonly FieldError[] {
  const containers = namesOf(spec);
  return Object.entries(annotations).flatMap(([key, profile]) => {
    if (!key.startsWith(APPARMOR)) return [];
    const container = key.slice(APPARMOR.length);
    const isKnown = ["", "runtime/default", "unconfined"].includes(profile) || profile.startsWith("localhost/");
    return [
      ...(containers.has(container) ? [] : [invalid(`${at}[${key}]`, container, "container not found")]),
      ...(isKnown
        ? []
        : [invalid(`${at}[${key}]`, profile, `invalid AppArmor profile name: ${JSON.stringify(profile)}`)]),
    ];
  });
}

function namesOf({ containers, initContainers = [], ephemeralContainers = [] }: PodSpec): ReadonlySet<string> {
  return new Set([...(containers ?? []), ...initContainers, ...ephemeralContainers].map(({ name }) => name ?? ""));
}

/** Also rejects changes to the AppArmor and mirror Pod annotations. */
export function validateAnnotationsUpdate(pod: Pod, old: Pod, errors: Errors): void {
  const { annotations: current = {} } = pod.metadata;
  const { annotations: before = {} } = old.metadata;
  for (const key of new Set([...Object.keys(before), ...Object.keys(current)])) {
    if (current[key] === before[key]) continue;
    const action = before[key] === undefined ? "add" : "remove or update";
    if (key.startsWith(APPARMOR)) errors.push(forbidden(`${PATH}[${key}]`, `may not ${action} AppArmor annotations`));
    if (key === MIRROR) errors.push(forbidden(`${PATH}[${key}]`, `may not ${action} mirror pod annotation`));
  }
  validatePodAnnotations(pod.metadata.annotations, pod.spec ?? {}, PATH, errors);
}
