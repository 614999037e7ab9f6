// Assembles a container's file system from the runtime's state, and writes its changes back.
import { controlPlaneImages } from "../../applications/images/control-plane.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { forEach, get, keys, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { Image } from "../../applications/images/image.ts";
import type { Mount } from "../../container-runtime/cri.ts";
import { type Disk, EMPTY_VOLUME, ROOT, type Volume } from "./file-system.ts";
import { type HostLocation, hostKey, locateHostPath, isSystemPath, standardDirectoriesBelow } from "./host-paths.ts";
import { hostVolumesOf } from "./node-disk.ts";
import { nodeViewOf, withNodeView } from "./node-view.ts";
import { withInstalled } from "./packages.ts";
import { IPC_VOLUMES, withHostIpc } from "./sandbox-files.ts";
import { withSharedFiles } from "./shared-files.ts";
import { type Container, type RuntimeState, type Sandbox, sandboxOf } from "../../state.ts";

function ipcMounts({ isHost }: { readonly isHost: boolean }): readonly Mount[] {
  return IPC_VOLUMES.map(([path, name]) => ({ path, volume: isHost ? path : name, subPath: "", isReadOnly: false }));
}

const POD_IPC = ipcMounts({ isHost: false });
const HOST_IPC = ipcMounts({ isHost: true });

/** Combines the container's root, its Pod's volumes and the host paths that it mounts. */
export function diskOf(state: RuntimeState, container: Container, sandbox: Sandbox | undefined): Disk {
  const seesNode = systemPathsOf(container.image, sandbox).length > 0;
  const mounted = (seesNode ? mountedWithNode : mountedWithHostVolumes)(state, container, sandbox);
  let { volumes } = mounted;
  const isHostIpc = sandbox?.config.isHostIpc === true;
  for (const { path } of isHostIpc ? HOST_IPC : [])
    volumes = set(volumes, path, get(withHostIpc(state, state.hostVolumes), path) ?? EMPTY_VOLUME);
  const { isRootReadOnly = false } = container.config;
  return {
    ...mounted,
    root: container.root,
    volumes,
    mounts: [...mounted.mounts, ...(isHostIpc ? HOST_IPC : POD_IPC)],
    ...identityOf(container, sandbox),
    ...(container.config.isPrivileged && { isPrivileged: true }),
    isRootReadOnly,
    layer: withInstalled(container.image.layer, container.root),
    madeAt: container.view.createdAt,
  };
}

/** The system directories and files of the node that a container can mount. The control plane reads only its own, and needs no view of the others. */
export function systemPathsOf({ names }: Image, sandbox: Sandbox | undefined): readonly string[] {
  const paths = sandbox?.config.volumes.flatMap(({ hostPath }) => hostPath ?? []) ?? [];
  if (paths.length === 0) return [];
  // A debug or backup Pod may use a component's image for its tools.
  const isComponent =
    sandbox?.config.namespace === "kube-system" &&
    !paths.includes("/") &&
    controlPlaneImages.some((image) => image.names[0] === names[0]);
  return isComponent ? [] : paths.filter(isSystemPath);
}

type Mounted = Pick<Disk, "volumes" | "mounts" | "node">;

function mountedWithNode(state: RuntimeState, { config }: Container, sandbox: Sandbox | undefined): Mounted {
  const mounts = config.mounts.map((mount): Mount => {
    const hostPath = sandbox?.config.volumes.find(({ name }) => name === mount.volume)?.hostPath;
    if (hostPath === undefined) return mount;
    return { ...mount, volume: hostKey(`${hostPath}/${mount.subPath}`), subPath: "", isOnNode: true };
  });
  return { volumes: sandbox?.volumes ?? null, mounts, node: nodeViewOf(state) };
}

function mountedWithHostVolumes(state: RuntimeState, container: Container, sandbox: Sandbox | undefined): Mounted {
  let volumes = sandbox?.volumes ?? null;
  let { mounts } = container.config;
  for (const { name, hostPath } of sandbox?.config.volumes ?? []) {
    if (hostPath === undefined) continue;
    const location = locateHostPath(state, hostPath);
    volumes = set(volumes, location.directory, get(state.hostVolumes, location.directory) ?? EMPTY_VOLUME);
    const nested = [...new Set([...standardDirectoriesBelow(hostPath), ...volumesBelow(state, hostPath)])];
    for (const folder of nested) volumes = set(volumes, folder, get(state.hostVolumes, folder) ?? EMPTY_VOLUME);
    mounts = mounts.flatMap((mount) => {
      if (mount.volume !== name) return [mount];
      // A subPath may lead into a directory that the node keeps as a volume of its own.
      const path = absolutePath(hostPath, mount.subPath);
      const deeper = nested.findLast((folder) => mount.subPath !== "" && `${path}/`.startsWith(`${folder}/`));
      const nestedLocation = deeper === undefined ? undefined : { directory: deeper, below: path.slice(deeper.length) };
      const hostMount =
        nestedLocation === undefined
          ? toHostMount(mount, location)
          : toHostMount({ ...mount, subPath: "" }, nestedLocation);
      return [hostMount, ...nestedMounts(mount, path, nested)];
    });
  }
  return { volumes, mounts };
}

/** A directory that was mounted by itself, such as that of etcd's certificates, is a volume of its own inside the one above. */
function volumesBelow({ hostVolumes }: RuntimeState, hostPath: string): readonly string[] {
  const prefix = `${hostKey(hostPath)}/`;
  return keys(hostVolumes).filter((path) => path.startsWith(prefix));
}

function identityOf(
  { config }: Container,
  sandbox: Sandbox | undefined,
): Pick<Disk, "user" | "capabilities" | "volumeGroup" | "groupedMounts"> {
  const { user = ROOT, capabilities, mounts } = config;
  const { volumeGroup, volumes = [] } = sandbox?.config ?? {};
  if (volumeGroup === undefined) return { user, capabilities };
  const grouped = mounts.filter(({ volume }) =>
    volumes.some(({ name, hasGroup }) => name === volume && hasGroup === true),
  );
  return { user, capabilities, volumeGroup, groupedMounts: grouped.map((mount) => mount.path) };
}

/** Adds a mount for each of the node's volumes below the mounted host path. */
function nestedMounts(mount: Mount, hostPath: string, directories: readonly string[]): readonly Mount[] {
  const base = hostPath.replace(/\/+$/, "");
  return directories
    .filter((folder) => mount.subPath === "" || folder.startsWith(`${base}/`))
    .map((folder) => ({ ...mount, path: mount.path + folder.slice(base.length), volume: folder, subPath: "" }));
}

/** Points a mount at a host volume, which is named by its path on the node. */
function toHostMount(mount: Mount, { directory, below }: HostLocation): Mount {
  const parts = [below.slice(1), mount.subPath].filter((part) => part !== "");
  return { ...mount, volume: directory, subPath: parts.join("/") };
}

/** Keeps what a container has written to its volumes, and to the files that its Pod shares. */
export function withDisk(before: RuntimeState, container: Container, disk: Disk): RuntimeState {
  const { node } = disk;
  const isNodeChanged = node !== undefined && hostVolumesOf(node.disk) !== node.original;
  const state = withSharedFiles(isNodeChanged ? withNodeView(before, node, before) : before, container, disk.root);
  const original = sandboxOf(before, container)?.volumes ?? null;
  const sandbox = sandboxOf(state, container);
  if (sandbox === undefined) return state;
  let { hostVolumes } = state;
  let volumes: SortedMap<string, Volume> = sandbox.volumes;
  forEach(disk.volumes, (volume, name) => {
    // An unchanged volume must not undo what was written to it through the node's file system.
    if (isNodeChanged && volume === get(name.startsWith("/") ? before.hostVolumes : original, name)) return;
    if (!name.startsWith("/")) volumes = set(volumes, name, volume);
    // A directory that was removed from the node does not come back while a container still mounts it.
    else if (volume !== EMPTY_VOLUME) hostVolumes = set(hostVolumes, name, volume);
  });
  if (!isNodeChanged && volumes === sandbox.volumes && hostVolumes === state.hostVolumes) return state;
  const sandboxes = set(state.sandboxes, sandbox.view.id, { ...sandbox, volumes });
  return { ...state, sandboxes, hostVolumes };
}
