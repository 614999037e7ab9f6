// The static Pod manifest directory, and the messages that report its changes to the kubelet.
import type { Effect } from "../../../foundations/kernel/process.ts";
import { forEach, get, set, values } from "../../../foundations/kernel/sorted-map.ts";
import { EMPTY_VOLUME, type File, fileAt } from "./file-system.ts";
import { locateHostPath } from "./host-paths.ts";
import { nodeDisk } from "./node-disk.ts";
import { filesOf } from "./sandbox-files.ts";
import type { RuntimeState } from "../../state.ts";
import type { RuntimeSettings } from "../../runtime-settings.ts";

/** Where the kubelet looks for static pods. Source: staticPodPath in the configuration that kubeadm writes. */
export const MANIFESTS = "/etc/kubernetes/manifests";

/** The host volumes at first boot, which hold only the manifests. */
export function initialManifestVolumes({ manifests }: RuntimeSettings): RuntimeState["hostVolumes"] {
  if (manifests === undefined) return null;
  const named = Object.fromEntries(Object.entries(manifests).map(([file, text]) => [`/${file}`, text]));
  const modes = Object.fromEntries(Object.keys(named).map((path) => [path, 0o600]));
  return set(null, MANIFESTS, { ...EMPTY_VOLUME, files: filesOf(named, 0, modes) });
}

/** The files in the directory that the running kubelet watches, by name. It follows links, and skips names that begin with a dot. */
export function manifestsOn({ hostVolumes, kubelet }: RuntimeState): ReadonlyMap<string, File> {
  const directory = kubelet?.staticPodPath ?? MANIFESTS;
  const found = new Map<string, File>();
  if (directory === "") return found;
  const { directory: folder, below } = locateHostPath({ hostVolumes }, directory);
  forEach(get(hostVolumes, folder)?.files ?? null, (file, path) => {
    const name = path.slice(below.length + 1);
    if (!path.startsWith(`${below}/`) || !/^[^./][^/]*$/.test(name)) return;
    const content = file.target === undefined ? file : fileAt(nodeDisk(hostVolumes), `${directory}/${name}`);
    if (content?.isDirectory === false) found.set(name, content);
  });
  return found;
}

/** Notifies the kubelet at once of each written or removed file, as inotify does. */
export function manifestChanges(before: RuntimeState, state: RuntimeState): readonly Effect[] {
  const directory = state.kubelet?.staticPodPath;
  const isSame =
    directory === undefined && before.hostVolumes !== state.hostVolumes && !hasLinkedManifest(state)
      ? get(before.hostVolumes, MANIFESTS) === get(state.hostVolumes, MANIFESTS)
      : before.hostVolumes === state.hostVolumes;
  // A kubelet that has just been started with another directory gets its whole listing.
  if (isSame || directory !== before.kubelet?.staticPodPath) return [];
  const previous = manifestsOn(before);
  const files = manifestsOn(state);
  const removed = [...previous.keys()].filter((file) => !files.has(file)).map((file) => ({ file }));
  const written = [...files].flatMap(([file, { text }]) => (previous.get(file)?.text === text ? [] : [{ file, text }]));
  return [...removed, ...written].map((change) => ({
    kind: "send",
    to: state.settings.kubelet,
    message: { kind: "manifest", ...change },
  }));
}

/** Such a manifest can change without its directory. A real kubelet notices that up to 20 seconds later. */
function hasLinkedManifest({ hostVolumes }: RuntimeState): boolean {
  return values(get(hostVolumes, MANIFESTS)?.files ?? null).some(({ target }) => target !== undefined);
}

/** Tells a restarted kubelet what is in the directory, which may have changed while it was down. */
export function manifestListing(state: RuntimeState): Effect {
  const files = Object.fromEntries([...manifestsOn(state)].map(([name, { text }]) => [name, text]));
  return { kind: "send", to: state.settings.kubelet, message: { kind: "manifests", files } };
}
