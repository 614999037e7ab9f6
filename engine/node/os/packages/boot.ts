// Sets up a node's files at its first boot, and applies its swap, module and sysctl configuration at every boot.
import { KUBELET_CONFIG } from "../../../api/kubelet-configuration.ts";
import { set } from "../../../foundations/kernel/sorted-map.ts";
import { type Disk, EMPTY_VOLUME, fileAt, namesIn, withoutFile } from "../files/file-system.ts";
import { hostVolumesOf, nodeDisk } from "../files/node-disk.ts";
import { KUBELET_ENVIRONMENT, KUBELET_PROGRAM, KUBELET_UNITS } from "../system/kubelet-unit.ts";
import { withBootFiles } from "../system/machine-boot.ts";
import {
  BR_NETFILTER,
  KEYRING,
  PREPARED_FILES,
  type Preparation,
  SOURCES,
  sourcesText,
  systemOf,
  withSystem,
} from "../system/system.ts";
import type { RuntimeState } from "../../state.ts";
import { bridgeSettings, MODULES, modulesAtBoot } from "./modules.ts";
import { withText } from "./session.ts";
import { SWAP_SIGNATURE, swapAt, swapsInFstab } from "./swap.ts";
import { assignmentsIn, sysctlFiles } from "./sysctl-files.ts";

/** The files that are missing until a step is done. */
const FILES_BY_PREPARATION: Readonly<Record<Preparation, readonly string[]>> = {
  swapoff: [],
  modules: ["/etc/modules-load.d/k8s.conf"],
  sysctls: ["/etc/sysctl.d/k8s.conf"],
  repository: [KEYRING, SOURCES],
  packages: [KUBELET_PROGRAM, ...KUBELET_UNITS.map(([path]) => path), ...Object.keys(KUBELET_ENVIRONMENT)],
};

/** The simulation looks these directories up by their paths, so they exist before kubeadm fills them. */
const DIRECTORIES: readonly string[] = ["/etc/kubernetes", "/etc/kubernetes/pki", "/var/lib/kubelet/pki"];

/** A node of another version, or a machine that has not joined yet. */
export function firstBoot(initial: RuntimeState): RuntimeState {
  const { version, joins, needs = [] } = initial.settings.node;
  const isNew = joins === "later";
  const volumes = (isNew ? DIRECTORIES : []).reduce(
    // The constant itself stands for a directory that does not exist, so it never enters a state.
    (all, path) => set(all, path, { ...EMPTY_VOLUME }),
    withBootFiles(initial).hostVolumes,
  );
  let disk = nodeDisk(volumes);
  if (version !== undefined) disk = withText(disk, SOURCES, sourcesText(version));
  if (needs.includes("swapoff")) disk = withSwapFile(disk);
  const writtenByKubeadm = isNew ? [KUBELET_CONFIG, "/var/lib/kubelet/kubeadm-flags.env"] : [];
  disk = [...writtenByKubeadm, ...needs.flatMap((step) => FILES_BY_PREPARATION[step])].reduce(withoutFile, disk);
  const state = withSystem(
    { ...initial, hostVolumes: hostVolumesOf(disk), ...(needs.includes("packages") ? { kubelet: { units: [] } } : {}) },
    {
      ...(needs.includes("repository") ? { lists: [] } : {}),
      ...(needs.includes("packages") ? { packages: {}, held: [] } : {}),
    },
  );
  return applyBootConfiguration(state);
}

function withSwapFile(disk: Disk): Disk {
  const listed = withText(disk, "/etc/fstab", `${PREPARED_FILES["/etc/fstab"]}/swap.img none swap sw 0 0\n`);
  return withText(listed, "/swap.img", SWAP_SIGNATURE, { sizeBytes: 2 ** 31, mode: 0o600 });
}

/** /run is kept in memory, so a boot removes its files. Its subdirectories are not emptied here. */
function withoutRunFiles(state: RuntimeState): RuntimeState {
  const disk = nodeDisk(state.hostVolumes);
  const paths = namesIn(disk, "/run")
    .map((name) => `/run/${name}`)
    .filter((path) => fileAt(disk, path)?.isDirectory === false);
  if (paths.length === 0) return state;
  return { ...state, hostVolumes: hostVolumesOf(paths.reduce((rest, path) => withoutFile(rest, path), disk)) };
}

/** Swap, modules and sysctls last only until the next boot, unless a file names them. */
export function applyBootConfiguration(before: RuntimeState): RuntimeState {
  const state = withoutRunFiles(before);
  const disk = nodeDisk(state.hostVolumes);
  const swaps = swapsInFstab(disk).flatMap((path) => {
    const bytes = swapAt(disk, path);
    return typeof bytes === "string" ? [] : [[path, bytes] as const];
  });
  const named = modulesAtBoot(disk);
  // containerd's unit loads overlay itself.
  const modules = Object.keys(MODULES).filter((name) => name === "overlay" || named.includes(name));
  const hasBridge = modules.includes(BR_NETFILTER);
  const assigned = sysctlFiles(disk)
    .flatMap((path) => assignmentsIn(disk, path))
    .filter(
      ([name, value]) =>
        name.startsWith("net.") && /^\d+$/.test(value) && (hasBridge || !name.startsWith("net.bridge.")),
    );
  const sysctls = { "net.ipv4.ip_forward": "0", ...bridgeSettings(hasBridge), ...Object.fromEntries(assigned) };
  const isDefault = hasBridge && assigned.length === 1 && sysctls["net.ipv4.ip_forward"] === "1";
  const { sysctls: _, ...rest } = systemOf(state);
  const system = { ...rest, swaps: Object.fromEntries(swaps), modules };
  return isDefault ? { ...state, system } : { ...state, system: { ...system, sysctls }, isEdited: true };
}
