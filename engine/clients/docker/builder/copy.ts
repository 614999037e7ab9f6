// `COPY` and `ADD`, from the build context or from another image. Source: docs.docker.com, Dockerfile reference and .dockerignore files.
import { matches } from "../../../foundations/formats/glob.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { parseTar } from "../../../foundations/formats/tar.ts";
import { byteLength } from "../../../foundations/kernel/byte-length.ts";
import { forEach } from "../../../foundations/kernel/sorted-map.ts";
import { type Disk, type File, isDirectory, type Owner } from "../../../node/os/files/file-system.ts";
import { parentOf, realPath } from "../../../node/os/files/permissions.ts";
import { type DockerContext, notSimulatedError, readText, type DockerSteps } from "../context.ts";

/** Files and directories by absolute path. */
export type FileTree = readonly (readonly [path: string, file: File])[];

export const DIRECTORY: File = { text: "", sizeBytes: 0, modifiedAt: 0, isDirectory: true };

export function fileOf(text: string): File {
  return { text, sizeBytes: byteLength(text), modifiedAt: 0, isDirectory: false };
}

const CONTEXT_FILES_MAX = 1000;

/**
 * Reads the build context, without the files that .dockerignore excludes. Returns undefined if the path is not a
 * directory.
 */
export function* readContext({ invocation }: DockerContext, directory: string): DockerSteps<FileTree | undefined> {
  const root = absolutePath(invocation.workingDirectory, directory).replace(/\/$/, "");
  const rules = ((yield* readText(`${root}/.dockerignore`)) ?? "")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => /^[^#]/.test(line));
  const tree: FileTree[number][] = [];
  const queue = [""];
  for (const path of queue) {
    const response = yield { kind: "read", path: root + path || "/" };
    const { text = "", entries } = response.kind === "file" ? response : {};
    if (path === "" && entries === undefined) return undefined;
    if (mayKeepFilesIn(path, rules)) queue.push(...(entries ?? []).map((name) => `${path}/${name}`));
    if (queue.length > CONTEXT_FILES_MAX)
      throw notSimulatedError(`a build context of more than ${CONTEXT_FILES_MAX} files`);
    if (path !== "" && !isIgnored(path, rules))
      tree.push([path, withMode(entries === undefined ? fileOf(text) : DIRECTORY, invocation.modes?.get(root + path))]);
  }
  return tree;
}

function withMode(file: File, mode: number | undefined): File {
  return mode === undefined ? file : { ...file, mode };
}

/** An ignored directory, such as node_modules, is not read unless a rule may bring back one of its files. */
function mayKeepFilesIn(path: string, rules: readonly string[]): boolean {
  return path === "" || !isIgnored(path, rules) || rules.some((pattern) => pattern.startsWith("!"));
}

function isIgnored(path: string, rules: readonly string[]): boolean {
  const rule = rules.findLast(
    (pattern) => matchedPart(absolutePath("/", pattern.replace(/^!/, "")), path) !== undefined,
  );
  return rule?.startsWith("!") === false;
}

export function treeOf({ root, layer }: Disk): FileTree {
  const tree = new Map(Object.entries(layer?.files ?? {}).map(([path, text]) => [path, fileOf(text)]));
  forEach(root, (file, path) => void (file.isRemoved === true ? tree.delete(path) : tree.set(path, file)));
  return [...tree];
}

/** The path itself or the directory above it that a pattern matches. `**` stands for any number of directories. */
export function matchedPart(pattern: string, path: string): string | undefined {
  const patternParts = pattern.split("/").filter(Boolean);
  const names = path.split("/").slice(1);
  // The numbers of leading path segments that the pattern can have consumed so far.
  let ends = [0];
  for (const part of patternParts) {
    const [least = names.length + 1] = ends;
    ends =
      part === "**"
        ? [...names.keys(), names.length].filter((end) => end >= least)
        : ends.filter((end) => end < names.length && matches(part, names[end] ?? "")).map((end) => end + 1);
  }
  return ends.length === 0 ? undefined : ["", ...names.slice(0, ends[0])].join("/");
}

interface CopyOptions {
  readonly sources: readonly string[];
  /** Absolute. With a slash at its end, it is a directory. */
  readonly destination: string;
  /** Undefined keeps the owners that the files have. */
  readonly owner: Owner | undefined;
  readonly mode: number | undefined;
  /** `ADD` unpacks archives. */
  readonly unpacks: boolean;
}

/** Returns the files of the new layer, or the path of a missing source. */
export function copyFiles(
  tree: FileTree,
  disk: Disk,
  { sources, destination, owner, mode, unpacks }: CopyOptions,
): FileTree | string {
  const root = destination.replace(/\/$/, "");
  const isIntoDirectory = root !== destination || sources.length > 1 || isDirectory(disk, root);
  const files = new Map<string, File>();
  for (const source of sources) {
    const pattern = absolutePath("/", source);
    const found = tree.flatMap(([path, file]): FileTree => {
      const part = matchedPart(pattern, path);
      if (part === undefined) return [];
      if (part !== path || file.isDirectory) return [[root + path.slice(part.length), file]];
      // A tar archive has the magic string "ustar" at offset 257.
      const entries = unpacks && file.text.slice(257, 262) === "ustar" ? parseTar(file.text) : undefined;
      const unpacked = entries?.map(
        (entry) => [absolutePath(root || "/", entry.name), entry.isDirectory ? DIRECTORY : fileOf(entry.text)] as const,
      );
      return unpacked ?? [[isIntoDirectory ? root + path.slice(path.lastIndexOf("/")) : root, file]];
    });
    if (found.length === 0 && pattern !== "/" && !/[*?[]/.test(pattern)) return pattern;
    for (const [path, file] of found) files.set(realPath(disk, path), withMode(file, mode));
  }
  // The directories that a copy creates belong to the owner too.
  for (const path of files.keys())
    if (path !== "" && !files.has(parentOf(path)) && !isDirectory(disk, parentOf(path)))
      files.set(parentOf(path), DIRECTORY);
  return [...files]
    .filter(([path, file]) => !(file.isDirectory && isDirectory(disk, path || "/")))
    .map(([path, file]) => [path, { ...file, ...(owner === undefined ? {} : { owner }) }]);
}
