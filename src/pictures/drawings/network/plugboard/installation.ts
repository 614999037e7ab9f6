// Reads a node's CNI files for the plugboard drawing: the network configuration (conflist), the plugins that it names,
// and the address reservations of its IPAM plugin. It also finds the Pods' sandboxes, which own those reservations.
// A lab can hide any of these until the learner has looked at it. `sight.coverOf` is then defined, and `UNSEEN` is drawn.
import { formatIpv4, parseIpv4, type World } from "@workbook/engine";
import type { PictureRun } from "../../contract.ts";
import { outputLinesOf } from "../../reading/commands.ts";
import type { Sight } from "../../reading/sight.ts";
import { type Installation, type NodeFile, PODS_MAX, UNSEEN } from "./model.ts";

export const CONFLIST_DIRECTORY = "/etc/cni/net.d";
const PLUGIN_DIRECTORY = "/opt/cni/bin";
/** How many characters of a sandbox's ID are drawn. */
const ID_LENGTH = 5;
/** A jq filter that prints the fields of a `Conflist`, one on each line. */
const FIELDS = ".name, (.plugins[0] | .type, .ipam.type, .ipam.rangeStart, .ipam.rangeEnd)";

/** The parts of a conflist that name other files. */
interface Conflist {
  /** Its own name, such as `pods.conflist`. */
  readonly file: string;
  readonly network: string;
  /** Such as `bridge`. */
  readonly plugin: string;
  /** Such as `host-local`. */
  readonly ipam: string;
  readonly rangeStart: string;
  readonly rangeEnd: string;
}

const NO_CONFLIST: Conflist = { file: "", network: "", plugin: "", ipam: "", rangeStart: "", rangeEnd: "" };

/** Finds which CNI files exist on a node. With `showsIds`, each reservation also has the ID of its sandbox. */
export function readInstallation({ start, world, sight }: PictureRun, node: string, showsIds: boolean): Installation {
  // If the learner has left no usable conflist, the one at the lab's `start` still says which files to look for.
  const conflist = readConflist(world, node) ?? readConflist(start, node) ?? NO_CONFLIST;
  const directory = `/var/lib/cni/networks/${conflist.network}`;
  const conflistFiles = hideUntilSeen(findFiles(world, node, CONFLIST_DIRECTORY, [conflist.file]), "conflist", sight);
  const pluginFiles = hideUntilSeen(findPlugins(world, node, conflist), "plugin", sight);
  // A reservation is a file that is named after an address, and begins with the ID of its sandbox.
  const sandboxIdIn = ({ name }: NodeFile): string | undefined => {
    if (sight.coverOf("reservation") !== undefined) return UNSEEN;
    const [id] = outputLinesOf(world, `ssh ${node} cat ${directory}/${name}`);
    return id?.slice(0, ID_LENGTH);
  };
  const reservations = findFiles(world, node, directory, addressesOf(conflist)).map((file) =>
    showsIds && file.exists ? { ...file, sandbox: sandboxIdIn(file) } : file,
  );
  // The files form a chain, because the conflist names a plugin, which calls the IPAM plugin.
  return { chain: [...conflistFiles, ...pluginFiles], directory, reservations };
}

/** Reads the conflist that the runtime uses, which is the first by name. */
function readConflist(world: World, node: string): Conflist | undefined {
  const file = outputLinesOf(world, `ssh ${node} ls -1 ${CONFLIST_DIRECTORY}`).find((name) =>
    name.endsWith(".conflist"),
  );
  if (file === undefined) return undefined;
  const fields = outputLinesOf(world, `ssh ${node} cat ${CONFLIST_DIRECTORY}/${file} | jq -r '${FIELDS}'`);
  const [network = "", plugin = "", ipam = "", rangeStart = "", rangeEnd = ""] = fields;
  return fields.length === 0 ? undefined : { file, network, plugin, ipam, rangeStart, rangeEnd };
}

/** The first addresses of the conflist's range, as many as the drawing has room for. */
function addressesOf({ rangeStart, rangeEnd }: Conflist): readonly string[] {
  const first = parseIpv4(rangeStart);
  const last = parseIpv4(rangeEnd);
  if (first === undefined || last === undefined) return [];
  const length = Math.min(PODS_MAX, last - first + 1);
  return Array.from({ length }, (_, index) => formatIpv4(first + index));
}

function findFiles(world: World, node: string, directory: string, names: readonly string[]): readonly NodeFile[] {
  const present = outputLinesOf(world, `ssh ${node} ls -1 ${directory}`);
  return names.map((name) => ({ name, exists: present.includes(name) }));
}

function findPlugins(world: World, node: string, { plugin, ipam }: Conflist): readonly NodeFile[] {
  const notExecutable = outputLinesOf(world, `ssh ${node} 'find ${PLUGIN_DIRECTORY} ! -perm /111'`);
  return findFiles(world, node, PLUGIN_DIRECTORY, [plugin, ipam]).map((file) =>
    notExecutable.includes(`${PLUGIN_DIRECTORY}/${file.name}`) ? { ...file, cannotRun: true } : file,
  );
}

/** A hidden file appears to exist, so that the drawing does not give away a missing one. */
function hideUntilSeen(files: readonly NodeFile[], kind: "conflist" | "plugin", sight: Sight): readonly NodeFile[] {
  return sight.coverOf(kind) === undefined ? files : files.map(() => ({ name: UNSEEN, exists: true }));
}

/** Returns a function that gives the short sandbox ID of a Pod on this node, from the Pod's name. */
export function readSandboxes({ world, sight }: PictureRun, node: string): (pod: string) => string | undefined {
  const rows = outputLinesOf(world, `ssh ${node} crictl pods`);
  return (pod) => {
    // Each row begins with the sandbox's ID.
    const id = rows.find((row) => row.includes(` ${pod} `))?.slice(0, ID_LENGTH);
    if (id === undefined) return undefined;
    return sight.coverOf("sandbox") === undefined ? id : UNSEEN;
  };
}
