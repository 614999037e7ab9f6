// After kubernetes v1.36 pkg/securitycontext, security context docs; not modelled: AppArmor and SELinux.
import { SECCOMP_PROFILES } from "../../../api/kubelet-configuration.ts";
import type { Container } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { ContainerConfig, ImageView, User } from "../../container-runtime/cri.ts";
import type { KubeletSettings } from "../settings.ts";

/** A privileged container is never confined. Source: containerd internal/cri/util, GenerateSeccompSpecOpts. */
export function confinementOf(
  pod: Pod,
  { securityContext }: Container,
  { fromFile }: KubeletSettings,
): Pick<ContainerConfig, "isPrivileged" | "seccomp" | "seccompProfile"> {
  if (securityContext?.privileged === true) return { isPrivileged: true };
  const profile = securityContext?.seccompProfile ?? pod.spec.securityContext?.seccompProfile;
  if (profile?.type === "Localhost") return { seccompProfile: `${SECCOMP_PROFILES}/${profile.localhostProfile ?? ""}` };
  const isConfinedByDefault = fromFile?.seccompDefault === true;
  return (profile === undefined ? isConfinedByDefault : profile.type === "RuntimeDefault")
    ? { seccomp: "default" }
    : {};
}

/**
 * Returns a container's user and groups. The container's security context overrides the Pod's, which overrides the
 * image.
 */
export function userOf(pod: Pod, container: Container, image: Pick<ImageView, "uid" | "gid">): User {
  const containerSecurity = container.securityContext;
  const podSecurity = pod.spec.securityContext;
  const uid = containerSecurity?.runAsUser ?? podSecurity?.runAsUser ?? image.uid;
  const gid = containerSecurity?.runAsGroup ?? podSecurity?.runAsGroup ?? (uid === image.uid ? image.gid : 0) ?? 0;
  const extraGroups = [
    ...(podSecurity?.fsGroup === undefined ? [] : [podSecurity.fsGroup]),
    ...(podSecurity?.supplementalGroups ?? []),
  ];
  return { uid, gid, groups: [...new Set([gid, ...extraGroups])].toSorted((one, other) => one - other) };
}
