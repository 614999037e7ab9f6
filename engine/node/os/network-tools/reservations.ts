// The files in which the host-local plugin records allocated addresses: /var/lib/cni/networks/NETWORK/ADDRESS. The
// simulation creates them on first access.
import type { Millis } from "../../../foundations/kernel/process.ts";
import { forEach, get, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import type { Table } from "../../../network/stack/fabric.ts";
import { EMPTY_VOLUME, type File } from "../files/file-system.ts";
import type { RuntimeState } from "../../state.ts";

type Volumes = RuntimeState["hostVolumes"];

const NETWORKS_DIRECTORY = "/var/lib/cni/networks/";

/**
 * The text of each file, by a key such as `mynet/10.22.0.2`, which is how the plugin sees them. On the node, each
 * network's directory is a volume, in which that file has the path `/10.22.0.2`.
 */
export function reservationsIn(volumes: Volumes): Table<string> {
  const reservations: Record<string, string> = {};
  forEach(volumes, ({ files }, directory) => {
    if (!directory.startsWith(NETWORKS_DIRECTORY)) return;
    const network = directory.slice(NETWORKS_DIRECTORY.length);
    forEach(files, ({ text, isDirectory }, path) => {
      if (!isDirectory) reservations[network + path] = text;
    });
  });
  return reservations;
}

/** Writes and deletes files until they match the plugin's table. An unchanged file keeps its modification time. */
export function withReservations(volumes: Volumes, reservations: Table<string>, now: Millis): Volumes {
  const before = reservationsIn(volumes);
  let changed = volumes;
  for (const key of Object.keys({ ...before, ...reservations })) {
    const { directory, path } = locateFile(key);
    const text = reservations[key];
    let { files } = get(changed, directory) ?? EMPTY_VOLUME;
    if (text === undefined) files = remove(files, path);
    else if (text !== before[key]) files = set(files, path, newFile(text, now));
    changed = set(changed, directory, { ...EMPTY_VOLUME, files });
  }
  return changed;
}

function locateFile(key: string): { readonly directory: string; readonly path: string } {
  const slash = key.indexOf("/");
  return { directory: NETWORKS_DIRECTORY + key.slice(0, slash), path: key.slice(slash) };
}

function newFile(text: string, now: Millis): File {
  return { text, sizeBytes: text.length, modifiedAt: now, isDirectory: false };
}
