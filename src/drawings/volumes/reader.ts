// The way from a file that a Pod reads, through its claim, to the volume that holds it.
import type { Api } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject, listObjects } from "../reading/lookup.ts";
import { untilChanged } from "../reading/sampling.ts";
import { firstLineOf, matches, tryLines } from "../sketch/commands.ts";
import { baseName } from "../sketch/images.ts";
import type { Frame, Link, Part, Sketch, Unplaced } from "../sketch/model.ts";
import { isReady, podsOf, podState } from "../sketch/pods.ts";
import { goodOf, linkOf, type Reading, say, sketchReader, spread, toneOf } from "../sketch/reading.ts";
import { boundVolume, claimIn, claimPart, volumeName, volumesIn } from "../sketch/storage.ts";
import { readReplacement } from "./replacement.ts";

type Options = PictureOptions["volumes"];
type Mount = Options["mounts"][number];

export const volumesReader: Reader<"volumes", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () => (options.replacesPod === true ? readReplacement(run, options) : read(run, options))),
);

const SPARE_VOLUMES_MAX = 2;

interface Chain {
  /** The file, the Pod and the claim. */
  readonly parts: readonly Unplaced[];
  readonly volume: Unplaced | undefined;
  readonly links: readonly Link[];
}

function read(run: PictureRun, options: Options): Reading {
  const { world } = run;
  const chains = options.mounts.map((mount) => chainOf(run, options, mount));
  const used = chains.flatMap(({ volume }) => volume ?? []);
  const spare = volumesIn(world)
    .filter(({ status }) => status?.phase !== "Bound")
    .slice(0, SPARE_VOLUMES_MAX);
  const volumes = [...used, ...spare.map((volume) => sparePart(run, options, volume))].toSorted((a, b) =>
    a.id < b.id ? -1 : 1,
  );
  const { frames, leftovers } = namespaceOf(run, options.namespace);
  const count = chains.length + leftovers.length;
  const rows = Math.max(count, volumes.length);
  const parts = [
    ...leftovers.map((part, index): Part => ({ ...part, at: [1, spread(chains.length + index, count, rows)] })),
    ...volumes.map((part, index): Part => {
      const own = chains.findIndex(({ volume }) => volume === part);
      return { ...part, at: [3, spare.length === 0 ? spread(own, count, rows) : spread(index, volumes.length, rows)] };
    }),
    ...chains.flatMap((chain, index) =>
      chain.parts.map((part, column): Part => ({ ...part, at: [column, spread(index, count, rows)] })).toReversed(),
    ),
  ];
  return {
    diagram: { columns: [1, 1, 1, 1], rows, parts, links: chains.flatMap(({ links }) => links), frames },
    measures: [
      goodOf(
        "files",
        chains.flatMap((chain) => chain.parts.slice(0, 1)),
      ),
    ],
  };
}

function chainOf(run: PictureRun, options: Options, mount: Mount): Chain {
  const { world, start, moment } = run;
  const [pod] = podsOf(world, mount.pod, options.namespace);
  const claim = claimIn(world, mount.claim, options.namespace);
  const file = filePart(run, pod, options.file, mount);
  const podPart: Unplaced = { id: `pod ${mount.pod}`, name: `Pod ${mount.pod}`, ...podState(run, pod) };
  const own = claimPart(mount.claim, claim);
  const data = { color: "teal" } as const;
  const reading = linkOf(podPart.id, file.id, file.tone && true, data);
  if (pod === undefined && options.hiddenAtFirst === true && moment === "live" && world.visitors === start.visitors)
    return {
      parts: [file, podPart, { id: own.id, shape: "claim", name: "?", look: "dashed" }],
      volume: undefined,
      links: [reading, linkOf(own.id, podPart.id, undefined)],
    };
  const usesClaim = pod && (pod.spec.volumes ?? []).some((one) => one.persistentVolumeClaim?.claimName === mount.claim);
  const bound = boundVolume(world, claim);
  const wanted = bound ?? volumesIn(world).find((one) => claim !== undefined && isAskedFor(one, claim));
  return {
    parts: [file, usesClaim === false ? { ...podPart, note: say("notMounted"), tone: "bad" } : podPart, own],
    volume: bound && volumePart(run, bound, mount, usesClaim === true ? file.tone : undefined),
    links: [
      reading,
      linkOf(own.id, podPart.id, usesClaim && bound && true, data),
      linkOf(String(wanted?.metadata.name), own.id, bound !== undefined),
    ],
  };
}

function filePart({ world }: PictureRun, pod: Api.Pod | undefined, path: string, mount: Mount): Unplaced {
  const part = { id: `file ${mount.pod}`, shape: "file", name: baseName(path), color: "teal" } as const;
  if (pod === undefined || !isReady(pod)) return { ...part, look: "dashed" };
  const { stdout, exitCode } = tryLines(
    world,
    `kubectl exec -n ${pod.metadata.namespace} ${pod.metadata.name} -- cat ${path}`,
  );
  const tone = toneOf(mount.matches === undefined ? exitCode !== 0 : matches(mount.matches, stdout));
  return exitCode === 0
    ? { ...part, note: firstLineOf(stdout), tone }
    : { ...part, look: "dashed", note: say("noSuchFile"), tone };
}

/** `found` is the verdict on what a Pod has read from it. */
function volumePart({ start }: PictureRun, volume: Api.PersistentVolume, mount: Mount, found: Part["tone"]): Unplaced {
  const part = {
    id: volume.metadata.name ?? "",
    shape: "disk",
    name: volumeName(volume),
    tone: found === "bad" ? found : undefined,
  } as const;
  const earlier = volumesIn(start).find(({ metadata }) => metadata.uid === volume.metadata.uid);
  if (earlier === undefined) return { ...part, note: say("newVolume") };
  const former = earlier.spec.claimRef?.name ?? mount.claim;
  const note = former === mount.claim ? say("oldVolume") : say("wasOf", { name: former });
  return { ...part, note, color: "teal", ...(mount.matches === undefined && found && { tone: "bad" }) };
}

function isAskedFor({ metadata, spec }: Api.PersistentVolume, claim: Api.PersistentVolumeClaim): boolean {
  return claim.spec.volumeName === undefined
    ? spec.claimRef?.name === claim.metadata.name
    : claim.spec.volumeName === metadata.name;
}

/** Whose volume it was is for the learner to find out, so only a check says it. */
function sparePart(
  { world, moment }: PictureRun,
  { mounts, namespace }: Options,
  volume: Api.PersistentVolume,
): Unplaced {
  const phase = volume.status?.phase ?? "";
  const part = {
    id: volume.metadata.name ?? "",
    shape: "disk",
    name: volumeName(volume),
    note: phase,
    color: "teal",
  } as const;
  const former = volume.spec.claimRef?.name;
  if (moment === "live" || former === undefined) return part;
  const claims = mounts.flatMap(({ claim }) => claimIn(world, claim, namespace) ?? []);
  const isNeeded = claims.some((claim) => claim.status?.phase !== "Bound" && isAskedFor(volume, claim));
  return isNeeded
    ? { ...part, note: say("stillReserved", { phase }), tone: "bad" }
    : { ...part, note: say("phaseAndFormer", { phase, name: former }) };
}

/** What keeps a namespace from ending is shown only by a check. */
function namespaceOf(
  { world, moment }: PictureRun,
  name: string | undefined,
): { frames: readonly Frame[]; leftovers: readonly Unplaced[] } {
  if (name === undefined) return { frames: [], leftovers: [] };
  const namespace = findObject(world, "namespaces", name);
  const isEnding = namespace?.metadata.deletionTimestamp !== undefined;
  const frame = {
    shape: "area",
    title: isEnding ? say("terminating", { name }) : `Namespace ${name}`,
    columns: [0, 2],
    tone: isEnding ? "bad" : undefined,
    isAbsent: namespace === undefined,
  } as const;
  const held = listObjects(world, "pods", name).filter(
    ({ metadata }) => metadata.deletionTimestamp !== undefined && metadata.finalizers?.length,
  );
  return {
    frames: [frame],
    leftovers: held.slice(0, 1).map(({ metadata }) => ({
      id: "held",
      shape: "pod",
      name: metadata.name ?? "",
      color: "gray",
      ...(moment === "live" ? { note: "Terminating" } : { note: say("heldByFinalizer"), tone: "bad" }),
    })),
  };
}
