// Reads the address-map drawing, which shows a scene above rulers of the IPv4 address space. The scene is one of three:
// `cable`, hosts on one network that are pinged; `classes`, the address classes A to E that the learner has tried; or
// `listener`, the address on which a server listens.
import { parseCidr, type World } from "@workbook/engine";
import type { Measure } from "../../../../runtime/protocol/lab-picture.ts";
import type { PictureResult, Reader, Run } from "../../contract.ts";
import { countWhere } from "../../reading/measures.ts";
import { untilChanged } from "../../reading/sampling.ts";
import { worldsBetweenCommands } from "../../reading/scenes.ts";
import type { Sight } from "../../reading/sight.ts";
import { CLASSES, overlapsAnother } from "./addresses.ts";
import {
  type AddressBlock,
  type AddressMap,
  type AddressMapOptions,
  isCramped,
  REVEAL,
  type SceneReading,
} from "./model.ts";
import { spanOf } from "./parse.ts";
import { readCable } from "./read-cable.ts";
import { readClasses } from "./read-classes.ts";
import { readListener } from "./read-listener.ts";

export const addressMapReader: Reader<"address-map", AddressMap> = {
  read: readRun,
  showsTrouble,
  measures: (map) => [countSuccesses(map)],
};

/**
 * A lab chooses its scene with the option `scene`, in which `pings` and `latest-ping` are two variants of `cable`.
 * A `Sight` knows what the learner has yet to look up.
 */
const SCENE_READERS: Readonly<
  Record<AddressMapOptions["scene"], (world: World, options: AddressMapOptions, sight: Sight) => SceneReading>
> = {
  pings: readCable,
  "latest-ping": readCable,
  classes: readClasses,
  listener: readListener,
};

function readRun(run: Run, options: AddressMapOptions): PictureResult<AddressMap> {
  const { steps } = options;
  // Reading runs commands, which is slow, so the result is reused until the cluster changes.
  if (steps === undefined) return untilChanged(run, options, ({ world, sight }) => readMap(world, options, sight));
  const worlds = worldsBetweenCommands(run);
  const maps = steps.map((step, index) => readMap(worlds[index] ?? run.world, { ...options, ...step }, run.sight));
  const { data, facts = {} } = maps.at(-1) ?? readMap(run.world, options, run.sight);
  return { data: { ...data, earlier: maps.slice(0, -1).map((map) => map.data) }, facts };
}

function readMap(world: World, options: AddressMapOptions, sight: Sight): PictureResult<AddressMap> {
  const { facts = {}, ...reading } = SCENE_READERS[options.scene](world, options, sight);
  const { bits, drag, ranges, goals = [] } = options;
  const zoom = listMagnifiedBlocks(options);
  // In a task about routes, the prefixes of the magnified blocks are the answer.
  const hidesPrefixes = ranges === "routes";
  // `reveal` is the point in the animation from which the outcome may be shown.
  return { data: { ...reading, zoom, bits, drag, goals, hidesPrefixes }, facts, reveal: REVEAL };
}

/** Each CIDR block in the option `zoom` gets a ruler. If the task is to move a host into the block, it names that host. */
function listMagnifiedBlocks({ zoom = [], hosts }: AddressMapOptions): readonly AddressBlock[] {
  return zoom.map((cidr) => {
    const wantedHost = hosts?.find(({ wanted: wantedBlock }) => wantedBlock === cidr);
    return { cidr, ...spanOf(cidr), prefixLength: parseCidr(cidr)?.prefixLength ?? 0, wants: wantedHost };
  });
}

function showsTrouble(map: AddressMap): boolean {
  const hasTooFewPodAddresses = isCramped(map.scene);
  return (
    listOutcomes(map).includes(false) ||
    hasUnwantedLoss(map) ||
    hasExternalService(map) ||
    hasTooFewPodAddresses ||
    map.ranges.some((range) => overlapsAnother(range, map.ranges))
  );
}

/** A lost ping is a fault, unless the task is to cut off a host. */
function hasUnwantedLoss({ scene }: AddressMap): boolean {
  return scene.kind === "cable" && scene.losses.length > 0 && !scene.hosts.some(({ isCutOff }) => isCutOff);
}

/**
 * `ip-classes/steal-an-address` asks for a Service whose cluster IP is a host's address. A Service that takes the
 * address as an external IP instead is a mistake. The scene lists it among the hosts.
 */
function hasExternalService({ scene }: AddressMap): boolean {
  return scene.kind === "cable" && scene.hosts.some(({ isExternal }) => isExternal);
}

/** The score beside the picture: how many pings have arrived, or how many other trials have succeeded. */
function countSuccesses(map: AddressMap): Measure {
  const kind = map.scene.kind === "cable" ? "arrived" : "trials";
  return countWhere(kind, listOutcomes(map), (isSuccess) => isSuccess);
}

/** For each thing that the scene tests, whether it is as the task wants. */
function listOutcomes({ scene }: AddressMap): readonly boolean[] {
  if (scene.kind === "listener") return [scene.acceptsOutside, scene.acceptsInside];
  if (scene.kind === "classes") return CLASSES.map(({ letter }) => scene.trials.some((one) => one.letter === letter));
  const [_sender, ...others] = scene.hosts;
  const testedHosts = others.filter(({ state }) => state !== "idle");
  return testedHosts.map(({ state, isCutOff: mustBeUnreachable = false }) =>
    mustBeUnreachable ? state === "silent" : state === "replied",
  );
}
