// The volumes and system files of a Pod's sandbox.
import { absolutePath } from "../../../foundations/formats/path.ts";
import { SHARED_MEMORY_BYTES } from "./permissions.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { forEach, get, keys, set } from "../../../foundations/kernel/sorted-map.ts";
import type { Mount, VolumeContent } from "../../container-runtime/cri.ts";
import { imageNamed } from "../../container-runtime/image-store.ts";
import { EMPTY_VOLUME, type File, type Files, type Volume } from "./file-system.ts";
import type { Container, RuntimeState, Sandbox } from "../../state.ts";
import { HOSTS_PATH, LOOPBACK_HOSTS } from "../../../foundations/formats/hosts.ts";

/** The file systems of a new IPC namespace. A Pod keeps its own under names that no volume of a Pod can have. Source: containerd internal/cri, sandbox /dev/shm. */
export const IPC_VOLUMES: readonly (readonly [path: string, name: string, volume: Volume])[] = [
  ["/dev/shm", "\u0000shm", { ...EMPTY_VOLUME, isInMemory: true, sizeLimitBytes: SHARED_MEMORY_BYTES }],
  ["/dev/mqueue", "\u0000mqueue", { ...EMPTY_VOLUME, isInMemory: true, ipc: [] }],
];

/** A new sandbox has a new IPC namespace. */
export function withNewIpc(volumes: Sandbox["volumes"]): Sandbox["volumes"] {
  return IPC_VOLUMES.reduce((all, [, name, volume]) => set(all, name, volume), volumes);
}

/** The node's volumes with those of its own IPC namespace. Its /dev/shm can take half of the memory: tmpfs(5). */
export function withHostIpc({ settings }: RuntimeState, volumes: Sandbox["volumes"]): Sandbox["volumes"] {
  const sizeLimitBytes = (settings.node.memoryBytes ?? 2 * SHARED_MEMORY_BYTES) / 2;
  return IPC_VOLUMES.reduce(
    (all, [path, , volume]) => set(all, path, get(all, path) ?? { ...volume, sizeLimitBytes }),
    volumes,
  );
}

/** The volumes of a pod as it starts; those of the node are not among them. */
export function volumesOf(
  contents: readonly VolumeContent[],
  now: Millis,
  aliases: Readonly<Record<string, string>> = {},
): Sandbox["volumes"] {
  let volumes: Sandbox["volumes"] = null;
  for (const content of contents)
    if (content.hostPath === undefined)
      volumes = set(volumes, content.name, volumeOf(withImageFiles(content, aliases), now));
  return volumes;
}

/** Fills an image volume with the image's files, except for its programs. */
function withImageFiles(content: VolumeContent, aliases: Readonly<Record<string, string>>): VolumeContent {
  if (content.image === undefined) return content;
  const image = imageNamed(content.image, aliases);
  return { ...content, files: { ...image?.layer.files, ...image?.files } };
}

export function volumeOf(content: VolumeContent, now: Millis): Volume {
  const { sizeLimitBytes, isInMemory = false, isReplaced = false } = content;
  return { ...EMPTY_VOLUME, files: filesOf(content.files, now, content.modes), sizeLimitBytes, isInMemory, isReplaced };
}

export function filesOf(
  texts: Readonly<Record<string, string>>,
  now: Millis,
  modes: Readonly<Record<string, number>> = {},
  base: Files = null,
): Files {
  let files = base;
  for (const [path, text] of Object.entries(texts)) {
    const mode = modes[path];
    const plain: File = { text, sizeBytes: text.length, modifiedAt: now, isDirectory: false };
    const file = mode === undefined ? plain : { ...plain, mode };
    files = set(files, absolutePath("/", path), file);
  }
  return files;
}

/** Files that the kubelet and the runtime make. Source: test/parity/data/kubelet/28-inside-a-pod. */
export function systemFiles(sandbox: Sandbox, { hostVolumes }: RuntimeState): Readonly<Record<string, string>> {
  const { hostname, domain, isHostNetwork } = sandbox.config;
  const short = hostname.split(".")[0];
  const names = domain === undefined ? hostname : `${short}.${domain}\t${short}`;
  const nodeRoot = get(hostVolumes, "/")?.files ?? null;
  const own = `${sandbox.view.ip}\t${names}\n`;
  const hosts = isHostNetwork
    ? `# Kubernetes-managed hosts file (host network).\n${get(nodeRoot, HOSTS_PATH)?.text ?? LOOPBACK_HOSTS + own}`
    : `# Kubernetes-managed hosts file.\n${LOOPBACK_HOSTS}fe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n${own}`;
  const aliases =
    sandbox.config.hostAliases.length === 0
      ? ""
      : `\n# Entries added by HostAliases.\n${sandbox.config.hostAliases.join("\n")}\n`;
  return {
    [HOSTS_PATH]: hosts + aliases,
    "/etc/hostname": `${hostname}\n`,
    "/etc/resolv.conf": sandbox.config.resolvConf,
  };
}

/** The kubelet creates a missing subPath of an emptyDir as a directory, with the volume's mode. Source: kubelet_pods.go makeMounts. */
export function withSubPathDirectories(sandbox: Sandbox, mounts: readonly Mount[], now: Millis): Sandbox {
  let { volumes } = sandbox;
  for (const { volume: name, subPath } of mounts) {
    const volume = subPath === "" ? undefined : get(volumes, name);
    if (volume === undefined || volume.isReplaced || volume.isReadOnly) continue;
    if (keys(volume.files).some((path) => `${path}/`.startsWith(`/${subPath}/`))) continue;
    const mode = get(volume.files, "")?.mode ?? (volume.isInMemory ? 0o1777 : 0o777);
    const directory = { text: "", sizeBytes: 0, modifiedAt: now, isDirectory: true, mode };
    volumes = set(volumes, name, { ...volume, files: set(volume.files, `/${subPath}`, directory) });
  }
  return volumes === sandbox.volumes ? sandbox : { ...sandbox, volumes };
}

/**
 * Gives each subPath mount of a kubelet-written volume a private copy. Updates create new files, so such a mount keeps
 * its original content. Source: pkg/volume/util/atomic_writer.go, configmap docs.
 */
export function snapshotSubPathMounts(
  sandbox: Sandbox,
  container: string,
  mounts: readonly Mount[],
): { readonly sandbox: Sandbox; readonly mounts: readonly Mount[] } {
  let { volumes } = sandbox;
  const remapped = mounts.map((mount, index) => {
    const volume = get(volumes, mount.volume);
    if (mount.subPath === "" || volume?.isReplaced !== true) return mount;
    const name = `\u0000kept ${container} ${index} ${mount.volume}`;
    volumes = set(volumes, name, { ...volume, files: partOf(volume.files, `/${mount.subPath}`), isReplaced: false });
    return { ...mount, volume: name, subPath: "" };
  });
  return { sandbox: volumes === sandbox.volumes ? sandbox : { ...sandbox, volumes }, mounts: remapped };
}

/** The volume's name in the Pod, even if the mount refers to a private subPath copy. */
export function volumeNameOf({ volume }: Mount): string {
  return volume.startsWith("\u0000kept ") ? (volume.split(" ")[3] ?? "") : volume;
}

/** The file at a path, or what is below it, by the rest of the path. */
function partOf(files: Files, path: string): Files {
  let part: Files = null;
  forEach(files, (file, name) => {
    if (name === path || name.startsWith(`${path}/`)) part = set(part, name.slice(path.length), file);
  });
  return part;
}

/**
 * The host path that is bound to the mount at `index`. A subPath has its own directory. Source:
 * pkg/volume/util/subpath.
 */
export function boundPathOf({ view, config }: Container, sandbox: Sandbox | undefined, index: number): string {
  const mount = config.mounts[index];
  if (mount === undefined) return "";
  const home = `/var/lib/kubelet/pods/${view.uid}`;
  const volume = volumeNameOf(mount);
  if (mount.subPath !== "" || volume !== mount.volume) return `${home}/volume-subpaths/${volume}/${view.name}/${index}`;
  const { hostPath, plugin = "" } = sandbox?.config.volumes.find(({ name }) => name === volume) ?? {};
  return hostPath ?? `${home}/volumes/kubernetes.io~${plugin}/${volume}`;
}
