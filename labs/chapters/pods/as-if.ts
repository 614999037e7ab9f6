// Rewrites manifests so that the cluster behaves as if a misconception about Pods were true.
import { type AsIf, everyPod, type Manifest } from "../../model/as-if.ts";

/** All containers of a Pod see one list of processes. */
export const processesShared: AsIf = everyPod((spec) => ({ ...spec, shareProcessNamespace: true }));

/** Every volume that one container mounts is mounted into all, at the same path. */
export const volumesEverywhere: AsIf = everyPod((spec) => {
  const containers = spec["containers"];
  if (!Array.isArray(containers)) return spec;
  const allMounts = (containers as readonly Manifest[]).flatMap(mountsOf);
  const mounts = allMounts.filter((mount, index) => allMounts.findIndex(({ name }) => name === mount.name) === index);
  if (mounts.length === 0) return spec;
  return { ...spec, containers: (containers as readonly Manifest[]).map((container) => withMounts(container, mounts)) };
});

interface Mount {
  readonly name: string;
}

function mountsOf(container: Manifest): readonly Mount[] {
  return (container["volumeMounts"] as readonly Mount[] | undefined) ?? [];
}

function withMounts(container: Manifest, mounts: readonly Mount[]): Manifest {
  const existing = mountsOf(container);
  const missing = mounts.filter((mount) => !existing.some(({ name }) => name === mount.name));
  return { ...container, volumeMounts: [...existing, ...missing] };
}
