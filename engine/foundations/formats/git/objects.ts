// Git's objects, with the bytes and ids of gitformat-pack(5) and "Git Internals" in Pro Git. Not modeled: compression,
// deltas, links and submodules.
import { memoizeByText } from "../../kernel/memoize.ts";
import { base64Bytes, encodeBytes } from "../encoding/base64.ts";
import { sha1Digest } from "../encoding/htpasswd.ts";
import { byteCharacter, textOfBytes, utf8 } from "../encoding/utf8.ts";
import { byteLength } from "../../kernel/byte-length.ts";

export type ObjectKind = "blob" | "tree" | "commit" | "tag";

/** The lines of a pack, `ID KIND BASE64`, by id. The encoding keeps `grep -r` from finding old text, as compression does. */
export type Objects = Map<string, string>;

export interface GitObject {
  readonly kind: ObjectKind;
  readonly text: string;
}

export interface FileEntry {
  readonly mode: string;
  readonly id: string;
}

/** The files of a tree and its subtrees, by path. */
export type Snapshot = ReadonlyMap<string, FileEntry>;

export const TREE_MODE = "40000";
const ID_LENGTH = 40;
const ID_BYTES = 20;

export function parsePack(pack: string): Objects {
  return new Map(pack.split("\n").flatMap((line) => (line === "" ? [] : [[line.slice(0, ID_LENGTH), line] as const])));
}

export function formatPack(objects: Objects): string {
  return [...objects.values()].map((line) => `${line}\n`).join("");
}

const hexOf = (bytes: readonly number[]): string => bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("");

const hashText = memoizeByText((text) => hexOf(sha1Digest(text)));

export function idOf({ kind, text }: GitObject): string {
  return hashText(`${kind} ${byteLength(text)}\0${text}`);
}

export function writeObject(objects: Objects, object: GitObject): string {
  const id = idOf(object);
  if (!objects.has(id)) objects.set(id, `${id} ${object.kind} ${encodeBytes(utf8(object.text))}`);
  return id;
}

const decode = memoizeByText((line): GitObject | undefined => {
  const [id, kind = "", encoded = ""] = line.split(" ");
  if (!/^(?:blob|tree|commit|tag)$/.test(kind)) return undefined;
  const object = { kind: kind as ObjectKind, text: textOfBytes(Uint8Array.from(base64Bytes(encoded))) };
  return idOf(object) === id ? object : undefined;
});

/** Throws an error with a `damaged` id if the object is missing, or if its content does not have its id. */
export function readObject(objects: Objects, id: string): GitObject {
  const object = decode(objects.get(id) ?? "");
  if (object === undefined) throw Object.assign(new Error(`bad object ${id}`), { damaged: id });
  return object;
}

/** A header of a commit or tag, such as `tree` or `author`. It is empty if absent. */
export function headerOf({ text }: GitObject, name: string): string {
  const lines = text.slice(0, text.indexOf("\n\n")).split("\n");
  return lines.find((line) => line.startsWith(`${name} `))?.slice(name.length + 1) ?? "";
}

export function messageIn({ text }: GitObject): string {
  return text.slice(text.indexOf("\n\n") + 2);
}

/** Follows annotated tags to what they name. */
export function peel(objects: Objects, id: string): string {
  let peeled = id;
  while (readObject(objects, peeled).kind === "tag") peeled = headerOf(readObject(objects, peeled), "object");
  return peeled;
}

export function treeEntries({ text }: GitObject): readonly (readonly [name: string, entry: FileEntry])[] {
  const bytes = utf8(text);
  const entries: (readonly [string, FileEntry])[] = [];
  for (let at = 0, end = bytes.indexOf(0); end >= 0; end = bytes.indexOf(0, at)) {
    const [mode, ...words] = textOfBytes(Uint8Array.from(bytes.slice(at, end))).split(" ");
    at = end + 1 + ID_BYTES;
    entries.push([words.join(" "), { mode, id: hexOf(bytes.slice(end + 1, at)) }]);
  }
  return entries;
}

/** The tree of a commit, tag or tree. */
export function treeOf(objects: Objects, id: string): string {
  const peeled = peel(objects, id);
  const object = readObject(objects, peeled);
  return object.kind === "commit" ? headerOf(object, "tree") : peeled;
}

/** The files of a commit, tag or tree. An empty id has none. */
export function snapshotOf(objects: Objects, id: string): Snapshot {
  const files = new Map<string, FileEntry>();
  const visit = (tree: string, prefix: string): void => {
    for (const [name, entry] of treeEntries(readObject(objects, tree))) {
      if (entry.mode === TREE_MODE) visit(entry.id, `${prefix}${name}/`);
      else files.set(prefix + name, entry);
    }
  };
  if (id !== "") visit(treeOf(objects, id), "");
  return files;
}

/** Stores the trees of a snapshot, and returns the id of the top one. */
export function writeTree(objects: Objects, files: Snapshot): string {
  const directories = new Map<string, Map<string, FileEntry>>();
  const entries = new Map<string, FileEntry>();
  for (const [path, entry] of files) {
    const name = path.slice(0, path.indexOf("/") + 1);
    if (name === "") entries.set(path, entry);
    else
      directories.set(
        name,
        (directories.get(name) ?? new Map<string, FileEntry>()).set(path.slice(name.length), entry),
      );
  }
  // Git sorts a directory as if its name ended in a slash.
  for (const [name, inner] of directories) entries.set(name, { mode: TREE_MODE, id: writeTree(objects, inner) });
  const text = [...entries]
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, { mode, id }]) => {
      const bytes = id.replaceAll(/../g, (pair) => byteCharacter(Number.parseInt(pair, 16)));
      return `${mode} ${name.replace(/\/$/, "")}\0${bytes}`;
    });
  return writeObject(objects, { kind: "tree", text: text.join("") });
}

/** Copies the objects with these ids, and all that they refer to. */
export function copyReachable(ids: readonly string[], { from, to }: Readonly<Record<"from" | "to", Objects>>): void {
  const pending = [...ids];
  for (let id = pending.pop(); id !== undefined; id = pending.pop()) {
    if (id === "" || to.has(id)) continue;
    const object = readObject(from, id);
    to.set(id, from.get(id) ?? "");
    if (object.kind === "tree") pending.push(...treeEntries(object).map(([, entry]) => entry.id));
    else if (object.kind !== "blob")
      pending.push(...["parent", "tree", "object"].map((name) => headerOf(object, name)));
  }
}
