// Reads the bakery drawing for two containers other than `shop` and `baker`, as in a chapter's figure. The first takes
// the shop's place, and the second the baker's. The options say which files to watch and what to request.
import type { World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureResult, Run } from "../../contract.ts";
import { outputOf, replyTo } from "../../reading/commands.ts";
import { lastingWorlds } from "../../reading/scenes.ts";
import { execCommand, findContainer, type FoundContainer, type FoundContainers, readContainer } from "./containers.ts";
import { type Bakery, type Bread, CONTAINER_NAMES, type Pair, type RowContainer, type ShelfFile } from "./model.ts";
import { findVolume } from "./read-files.ts";
import { readSignal, sendCall } from "./read-messages.ts";
import { readSandbox } from "./read-pod.ts";

type Options = PictureOptions["bakery"];

const SHARED_MEMORY = "/dev/shm";
/** The share of the run at which everything has arrived. */
const REVEAL = 0.9;

export function readOthers(run: Run, options: Options): PictureResult<Bakery> {
  const last = readScene(run, run.world, options);
  const worlds = options.show.includes("restarts") ? [run.start, findLowPoint(run, options)] : [];
  const earlier = worlds.map((world) => readScene(run, world, options));
  const { containers = [] } = options;
  const row = containers.length > 2 ? containers.map((name) => readRowContainer(run, name, options)) : undefined;
  const { shop, baker, call, signal, files } = last;
  return {
    data: { ...last, earlier, row },
    facts: {
      network: call !== undefined && call.error === undefined,
      hostname: shop.hostname === baker.hostname,
      processes: signal?.receiver === "shop",
      files: files?.shop[0]?.quality === "fresh",
      missing: CONTAINER_NAMES.flatMap((side) => files?.[side] ?? []).filter(({ content }) => content === "").length,
      filesLost: row?.filter(({ file }) => file?.isLost).length ?? 0,
      sameAddress: last.lostAddress === undefined,
    },
    reveal: REVEAL,
  };
}

function readRowContainer(run: Run, name: string, options: Options): RowContainer {
  const found = findContainer(run.world, name);
  return {
    name,
    pod: found?.pod.metadata.name,
    isReplaced: found?.pod.metadata.uid !== findContainer(run.start, name)?.pod.metadata.uid,
    file: readFiles(run, run.world, found, options)[0],
  };
}

function findBoth(world: World, { containers: [first = "", second = ""] = [] }: Options): FoundContainers {
  return { shop: findContainer(world, first), baker: findContainer(world, second) };
}

/** The first moment at which both containers exist, and the fewest of them run. */
function findLowPoint(run: Run, options: Options): World {
  const runningIn = (world: World): number =>
    Object.values(findBoth(world, options)).reduce(
      (sum, found) => sum + (found === undefined ? Infinity : Math.sign(found.inside.processes.length)),
      0,
    );
  const counted = lastingWorlds(run).map((world) => ({ world, running: runningIn(world) }));
  return counted.reduce((lowest, one) => (one.running < lowest.running ? one : lowest)).world;
}

function readScene(run: Run, world: World, options: Options): Bakery {
  const { show, request, call } = options;
  const found = findBoth(world, options);
  const { shop, baker } = found;
  const before = findBoth(run.start, options).shop?.pod;
  const files = { shop: readFiles(run, world, shop, options), baker: readFiles(run, world, baker, options) };
  const address = shop?.pod.status.podIP;
  return {
    show,
    hasGoals: false,
    shop: readContainer(world, shop),
    baker: readContainer(world, baker),
    orders: [],
    visit:
      shop && request !== undefined
        ? { path: request, ...replyTo(world, `ssh ${shop.pod.spec.nodeName} curl -fsS -m 1 ${address}${request}`) }
        : undefined,
    isNewPod: before !== undefined && before.metadata.uid !== shop?.pod.metadata.uid,
    lostAddress: before?.status.podIP === address ? undefined : before?.status.podIP,
    call: baker && call !== undefined ? { ...sendCall(world, baker, call), from: "baker" } : undefined,
    files: options.files && files,
    bread: show.includes("volume") ? passageOf(found, files, options) : undefined,
    signal: show.includes("processes") ? readSignal(found) : undefined,
    memory: undefined,
    sandbox: show.includes("sandbox") ? readSandbox({ ...run, world }, shop) : undefined,
    placement: undefined,
  };
}

function pathsOf(container: FoundContainer | undefined, { files }: Options): readonly string[] {
  return files?.[container?.name ?? ""] ?? [];
}

function directoryOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/"));
}

function readFiles(
  { start }: Run,
  world: World,
  container: FoundContainer | undefined,
  options: Options,
): readonly ShelfFile[] {
  return pathsOf(container, options).map((path) => {
    const contentIn = (one: World): string => (container ? outputOf(one, execCommand(container, `cat ${path}`)) : "");
    const content = contentIn(world);
    const name = path.slice(path.lastIndexOf("/") + 1);
    return {
      // A level asks which directory is shared memory, so only the file is named.
      captions: directoryOf(path) === SHARED_MEMORY ? [name] : [path, `…/${name}`],
      quality: content === "" ? "missing" : "fresh",
      content,
      isLost: content === "" && container?.inside.processes.length !== 0 && contentIn(start) !== "",
    };
  });
}

/** What connects the first file of each container. */
function passageOf(found: FoundContainers, files: Pair<readonly ShelfFile[]>, options: Options): Bread {
  const [shop, baker] = CONTAINER_NAMES.map((side) => ({
    directory: directoryOf(pathsOf(found[side], options)[0] ?? ""),
    quality: files[side][0]?.quality ?? "missing",
  })) as [Bread["shop"], Bread["baker"]];
  const isMemory = baker.directory === SHARED_MEMORY && shop.quality === "fresh";
  return { shop, baker, isMemory, ...findVolume(found, baker.directory) };
}
