// Reads how the file `bread` gets from the container `baker` to the container `shop`: through a volume, or through
// shared memory. The baker writes it to the directory in its variable OVEN, and the shop serves it from the one in SHELF.
import type { World } from "@workbook/engine";
import { execCommand, type FoundContainer, type FoundContainers, qualityFrom, variableIn } from "./containers.ts";
import type { Bread, Memory, Quality } from "./model.ts";

/** The images' defaults, from engine/node/applications/images/bakery.ts. */
const DEFAULT_OVEN = "/oven";
const DEFAULT_SHELF = "/shelf";
/** In the level about shared memory, the baker writes DIRECTORY/HOSTNAME/bread in each of these. */
const DIRECTORIES = ["/tmp", "/dev/shm", "/run"];

/** Reads the file from both containers, and finds where the shop mounts the volume that the baker writes to. */
export function readBread(world: World, { shop, baker }: FoundContainers): Bread {
  const oven = variableIn(baker, "OVEN") ?? DEFAULT_OVEN;
  const shelf = variableIn(shop, "SHELF") ?? DEFAULT_SHELF;
  return {
    shop: { directory: shelf, quality: breadIn(world, shop, shelf) },
    baker: { directory: oven, quality: breadIn(world, baker, oven) },
    ...findVolume({ shop, baker }, oven),
  };
}

/** Finds the volume that the baker mounts at `oven`, and where the shop mounts it. */
export function findVolume({ shop, baker }: FoundContainers, oven: string): Omit<Bread, "shop" | "baker"> {
  const volume = baker?.inside.mounts.find(({ path }) => normalize(path) === oven)?.volume;
  // In another Pod, a volume of the same name is another volume.
  const isSamePod = shop?.pod === baker?.pod;
  const shopMount = isSamePod ? shop?.inside.mounts.findLast((mount) => mount.volume === volume) : undefined;
  return {
    volume,
    isEmptyDir: baker?.pod.spec.volumes?.find(({ name }) => name === volume)?.emptyDir !== undefined,
    mountPath: shopMount && normalize(shopMount.path),
  };
}

/** Tests which of the baker's files the shop can read, and finds where the shop looks. */
export function readMemory(world: World, { shop, baker }: FoundContainers): Memory {
  const readBakersFile = (container: FoundContainer | undefined, directory: string): Quality =>
    baker === undefined ? "missing" : breadIn(world, container, `${directory}/${baker.hostname}`);
  return {
    directories: DIRECTORIES.map((path) => ({
      path,
      quality: readBakersFile(baker, path),
      isShared: readBakersFile(shop, path) !== "missing",
    })),
    ...splitShelf(normalize(variableIn(shop, "SHELF") ?? DEFAULT_SHELF)),
  };
}

/** Splits `/dev/shm/bakery` into `/dev/shm` and `bakery`. A path that is one of `DIRECTORIES` has no subdirectory. */
function splitShelf(shelf: string): Pick<Memory, "directory" | "subdirectory"> {
  if (DIRECTORIES.includes(shelf)) return { directory: shelf, subdirectory: "" };
  const lastSlash = shelf.lastIndexOf("/");
  return { directory: shelf.slice(0, lastSlash), subdirectory: shelf.slice(lastSlash + 1) };
}

/** Reads the file in a container. Its quality is its content, `fresh` or `burnt`, or else `missing`. */
function breadIn(world: World, container: FoundContainer | undefined, directory: string): Quality {
  return container === undefined ? "missing" : qualityFrom(world, execCommand(container, `cat '${directory}/bread'`));
}

/** Removes trailing and repeated slashes. */
function normalize(path: string): string {
  return `/${path.split("/").filter(Boolean).join("/")}`;
}
