// etcd's data directory on the control plane node. The etcd process holds the data, and the directory has only a marker
// file.
import { absolutePath } from "../../foundations/formats/path.ts";
import { EMPTY_VOLUME, type File, fileAt, withFile } from "../os/files/file-system.ts";
import type { TaskContext } from "../os/processes/task.ts";
import type { RuntimeState } from "../state.ts";
import { get, set } from "../../foundations/kernel/sorted-map.ts";

const DATABASE = "/member/snap/db";
const DEFAULT_DIRECTORY = "/var/lib/etcd";
const MARKER_PREFIX = "workbook: this file stands for the data of etcd, in use since ";

function markerFile(now: number): File {
  const text = `${MARKER_PREFIX}${now}\n`;
  return { text, sizeBytes: text.length, modifiedAt: now, isDirectory: false, mode: 0o600 };
}

export function withEtcdData(volumes: RuntimeState["hostVolumes"]): RuntimeState["hostVolumes"] {
  const volume = get(volumes, DEFAULT_DIRECTORY) ?? EMPTY_VOLUME;
  return set(volumes, DEFAULT_DIRECTORY, { ...volume, files: set(volume.files, DATABASE, markerFile(0)) });
}

/** Returns the marker file of a new etcd, keyed by its path. */
export function etcdData({ etcdRestoredAt = 0 }: RuntimeState, directory: string): Readonly<Record<string, string>> {
  return { [directory + DATABASE]: markerFile(etcdRestoredAt).text };
}

/**
 * Returns `{}` if etcd keeps its current data, the snapshot if one was restored, or a message if the case is not
 * simulated.
 */
export function openDataDirectory(directory: string, context: TaskContext): { readonly restored?: unknown } | string {
  const path = absolutePath(context.workingDirectory, directory) + DATABASE;
  const text = fileAt(context.disk, path)?.text;
  if (text === undefined)
    return `${directory} has no data in etcd's container, which sees only its volumes. A real etcd would start empty and the cluster would lose every object; this one exits`;
  if (text.startsWith(MARKER_PREFIX))
    return text !== markerFile(context.etcdRestoredAt ?? 0).text
      ? `${directory} has the data from before a restore, which is not kept; restore a snapshot`
      : {};
  const restored = parseRestoredSnapshot(text);
  if (restored === undefined) return `${path} was not written by etcd or by etcdutl snapshot restore`;
  context.disk = withFile(context.disk, path, markerFile(context.now));
  return { restored };
}

function parseRestoredSnapshot(text: string): unknown {
  try {
    const { restored } = JSON.parse(text) as {
      readonly restored?: { readonly backup?: { readonly entries?: unknown } };
    };
    return Array.isArray(restored?.backup?.entries) ? restored : undefined;
  } catch {
    return undefined;
  }
}
