// The laptop's file system, for the shell and the file tools. All files are text and belong to one user, and there are
// no links.
import { deviceSample, infiniteDeviceKind } from "../../foundations/posix/files/devices.ts";
import type { CommandAnswer } from "../library/command.ts";
import { byteLength } from "../../foundations/kernel/byte-length.ts";
import type { FileMutation, Files, FileStat } from "../../foundations/posix/files/files.ts";
import { now, type Steps } from "./io.ts";

/** Source: ext4. */
const BLOCK_BYTES = 4096;

export interface Disk {
  readonly home: string;
  readonly user: string;
  /** The modes that `chmod` has set, by path. The shell keeps them from line to line. */
  readonly modes: Map<string, number>;
  /** Makes each read of /dev/urandom differ, although no time passes. */
  draws?: number;
  /** The outputs of `<(command)`. */
  readonly extra?: ((path: string) => string | undefined) | undefined;
}

export function laptopFiles(disk: Disk): Files {
  return {
    kind: (path) => kindAt(disk, path),
    status: (path) => statusAt(disk, path),
    names: (path) => namesIn(disk, path),
    read: (path) => textAt(disk, path),
    change: (path, change) => applyChange(disk, path, change),
    isWritable: (path) => ((disk.modes.get(path) ?? 0o200) & 0o200) !== 0,
    now,
  };
}

function* readPath({ home, extra }: Disk, path: string): Steps<CommandAnswer> {
  const text = extra?.(path);
  const entry: CommandAnswer = text === undefined ? yield { kind: "read", path } : { kind: "file", text };
  return entry.kind !== "file" && ["/", "/tmp", home].includes(path) ? { kind: "file", text: "", entries: [] } : entry;
}

function* kindAt(disk: Disk, path: string): Steps<"directory" | "file" | undefined> {
  const entry = yield* readPath(disk, path);
  if (entry.kind !== "file") return undefined;
  return entry.entries === undefined ? "file" : "directory";
}

function* namesIn(disk: Disk, path: string): Steps<readonly string[]> {
  const entry = yield* readPath(disk, path);
  return (entry.kind === "file" ? entry.entries : undefined)?.toSorted() ?? [];
}

export function* textAt(disk: Disk, path: string): Steps<string | undefined> {
  if (infiniteDeviceKind(path) !== undefined) {
    const millis = yield* now();
    disk.draws = (disk.draws ?? 0) + 1;
    return deviceSample(path, () => millis + (disk.draws ?? 0));
  }
  const entry = yield* readPath(disk, path);
  return entry.kind === "file" && entry.entries === undefined ? entry.text : undefined;
}

function* statusAt(disk: Disk, path: string): Steps<FileStat | undefined> {
  const entry = yield* readPath(disk, path);
  if (entry.kind !== "file") return undefined;
  const modified = yield { kind: "written", path };
  const isFile = entry.entries === undefined;
  const sizeBytes = isFile ? byteLength(entry.text) : BLOCK_BYTES;
  const user = { id: 1000, name: disk.user };
  return {
    kind: isFile ? "file" : "directory",
    target: "",
    links: isFile ? 1 : 2,
    user,
    group: user,
    sizeBytes,
    mode: disk.modes.get(path) ?? (isFile ? 0o644 : 0o755),
    blockBytes: Math.ceil(sizeBytes / BLOCK_BYTES) * BLOCK_BYTES,
    modifiedAt: modified.kind === "now" ? modified.millis : 0,
  };
}

function* applyChange(disk: Disk, path: string, change: FileMutation): Steps<string | undefined> {
  if (change.kind === "link") return "not simulated: links on the laptop";
  if (change.kind === "mode") disk.modes.set(path, change.mode);
  else if (change.kind === "directory") yield { kind: "make-directory", path };
  else if (change.kind === "removed") {
    disk.modes.delete(path);
    yield { kind: "remove", path };
  } else return yield* writeFile(disk, path, change.kind === "file" ? change : undefined);
  return undefined;
}

/** Writing a file makes the directories above it. Without a text, the file is only touched. */
function* writeFile(
  disk: Disk,
  path: string,
  file: { text: string; source?: string; isAppended?: boolean } | undefined,
): Steps<string | undefined> {
  if (path === "/dev/null") return undefined;
  const entry = yield* readPath(disk, path);
  if (entry.kind === "file" && entry.entries !== undefined) return "Is a directory";
  if (file !== undefined && ((disk.modes.get(path) ?? 0o200) & 0o200) === 0) return "Permission denied";
  const mode = entry.kind === "file" ? undefined : disk.modes.get(file?.source ?? "");
  if (mode !== undefined) disk.modes.set(path, mode);
  const { text, isAppended } = file ?? { text: entry.kind === "file" ? entry.text : "", isAppended: true };
  yield { kind: "write", path, text, isAppended };
  return undefined;
}
