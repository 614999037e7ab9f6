// Reads etcd's database and its static Pod manifest on the control plane node: where they are now, and in which order
// the learner put them there. The level begins without a database, and with the manifest moved to /root.
import { accessesOf, type World } from "@workbook/engine";
import { observe as runOnCopy } from "../../../checks/fork.ts";

const DEFAULT_DATA_DIRECTORY = "/var/lib/etcd";
/** Where etcd keeps its database, below its data directory. */
const DATABASE = "/member/snap/db";
const MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
const MANIFEST_AT_START = "/root/etcd.yaml";

/** A file that a command has written. A move is logged as one file that is deleted and one that is created. */
interface FileWrite {
  /** Such as `created`, `changed` or `deleted`. */
  readonly how: string;
  readonly path: string;
}

/** Whether there is a database where etcd would read it. */
export function hasMountedDatabase(world: World): boolean {
  return listDatabases(world).some((database) => isMounted(world, database));
}

/** The path of every etcd database on the node. /proc and /sys can have none, and would take most of the search's time. */
export function listDatabases(world: World): readonly string[] {
  const find = `find "$top" -maxdepth 6 -path "*${DATABASE}"`;
  const search = `for top in /* /.[!.]*; do case $top in /proc | /sys) ;; *) ${find} ;; esac; done`;
  const { stdout } = runOnCopy(world, `ssh control-plane '${search}'`);
  return stdout.split("\n").filter((path) => path.endsWith(DATABASE));
}

/** Whether etcd's manifest mounts the database's data directory. A misplaced manifest is taken to be unedited. */
function isMounted(world: World, database: string): boolean {
  const directory = database.slice(0, -DATABASE.length);
  const manifest = readManifest(world);
  if (manifest === undefined) return directory === DEFAULT_DATA_DIRECTORY;
  const lines = manifest.split("\n").map((line) => line.trim());
  return lines.includes(`path: ${directory}`) || lines.includes(`path: ${directory}/`);
}

/** Whether the manifest is neither where the level began with it, nor where the kubelet reads it. */
export function isManifestMisplaced(world: World): boolean {
  return readManifest(world) === undefined;
}

function readManifest(world: World): string | undefined {
  const { stdout } = runOnCopy(world, `ssh control-plane 'cat ${MANIFEST} || cat ${MANIFEST_AT_START}'`);
  return stdout === "" ? undefined : stdout;
}

/**
 * Whether the database arrived when the manifest was already in place. The simulated etcd waits for its data, but a
 * real one would have started empty.
 */
export function isRestoredAfterManifest(world: World): boolean {
  let isManifestInPlace = false;
  let isLate = false;
  for (const { how, path } of listWrites(world)) {
    if (path === MANIFEST) {
      isManifestInPlace = how !== "deleted";
      // An edit of the manifest starts etcd again, on the directory that it then names.
      if (how === "changed") isLate = false;
    } else if (how === "created" && isMounted(world, path)) {
      isLate = isManifestInPlace;
    }
  }
  return isLate;
}

/** The writes of the manifest and of databases, oldest first. */
function listWrites(world: World): readonly FileWrite[] {
  // Commands are numbered from 1, and `visitors` is how many have been started.
  const commandNumbers = Array.from({ length: world.visitors }, (_, index) => index + 1);
  return commandNumbers.flatMap((number) => listWritesOfCommand(world, number));
}

function listWritesOfCommand(world: World, commandNumber: number): readonly FileWrite[] {
  // The log names a file by its node and its path.
  const writes = accessesOf(world, commandNumber).writes.map(({ how, name }) => ({
    how,
    path: name.replace(/^control-plane /, ""),
  }));
  const ofDatabases = writes.filter(({ path }) => path.endsWith(DATABASE));
  const ofManifest = writes.filter(({ path }) => path === MANIFEST);
  // The log does not tell the order of two `mv` in one command line, so a moved database counts as the first.
  const isDatabaseMoved = ofDatabases.some(({ how }) => how === "deleted");
  if (isDatabaseMoved) return [...ofDatabases, ...ofManifest];
  return writes.filter((write) => ofDatabases.includes(write) || ofManifest.includes(write));
}
