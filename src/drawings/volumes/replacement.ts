// One Pod writes a file and is deleted. Does its replacement find that file?
import { type Api, milliValue, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun } from "../contract.ts";
import { listObjects } from "../reading/lookup.ts";
import { tryLines, whileSame } from "../sketch/commands.ts";
import { baseName } from "../sketch/images.ts";
import type { Link, Part, Unplaced } from "../sketch/model.ts";
import { isReady, podsOf, podState } from "../sketch/pods.ts";
import { goodOf, linkOf, type Reading, say } from "../sketch/reading.ts";
import { boundVolume, claimIn, claimPart, volumeName } from "../sketch/storage.ts";

type Options = PictureOptions["volumes"];

interface Trial {
  readonly isWritten: boolean;
  readonly isKept: boolean;
}

export function readReplacement(run: PictureRun, options: Options): Reading {
  const { world } = run;
  const [mount] = options.mounts;
  if (mount === undefined) return { measures: [] };
  const [pod] = podsOf(world, mount.pod);
  const source = pod && sourceOf(pod, options.file);
  const usesClaim = source?.persistentVolumeClaim?.claimName === mount.claim;
  const claim = claimIn(world, mount.claim);
  const volume = boundVolume(world, claim);
  const trial =
    pod && isReady(pod)
      ? whileSame(options, pod.metadata.uid, () => replace(world, mount.pod, pod.metadata.name ?? "", options.file))
      : undefined;
  const [written, found] = filesOf(baseName(options.file), trial);
  const parts: readonly Part[] = [
    {
      ...judgedClaim(world, mount.claim, claim, mount.size),
      id: "claim",
      at: [2, 1],
      ...(!usesClaim && claim && { note: say("notMounted"), tone: "bad" }),
    },
    ...(usesClaim ? [] : ownDirectories(source, trial)),
    written,
    { id: "old", at: [1, 0], name: say("thisPod"), ...podState(run, pod), ...(trial && { note: say("thenDeleted") }) },
    { id: "new", shape: "pod", at: [1, 2], name: say("itsReplacement"), look: trial ? "solid" : "dashed" },
    found,
    volumePart(volume),
  ];
  const links = linksOf(usesClaim, trial, volume !== undefined);
  return { diagram: { columns: [1, 1, 1.1, 0.9], rows: 3, parts, links }, measures: [goodOf("files", [found])] };
}

function sourceOf({ spec }: Api.Pod, file: string): Api.Volume | undefined {
  const mount = spec.containers[0]?.volumeMounts?.find(({ mountPath }) => file.startsWith(mountPath));
  return spec.volumes?.find(({ name }) => name === mount?.name);
}

function filesOf(name: string, trial: Trial | undefined): readonly [written: Part, found: Part] {
  const written = { id: "written", shape: "file", at: [0, 0], name, color: "teal" } as const;
  const found = { ...written, id: "found", at: [0, 2], look: "dashed" } as const;
  if (trial === undefined) return [written, found];
  return [
    trial.isWritten
      ? { ...written, note: say("written") }
      : { ...written, look: "dashed", note: say("readOnly"), tone: "bad" },
    trial.isKept
      ? { ...found, look: "solid", note: say("stillThere"), tone: "good" }
      : { ...found, note: say("lost"), tone: "bad" },
  ];
}

/** Without the claim, each Pod has a directory of its own, unless both happen to see the same one of their node. */
function ownDirectories(source: Api.Volume | undefined, trial: Trial | undefined): readonly Part[] {
  const name = Object.keys(source ?? {}).find((field) => field !== "name") ?? say("container");
  const first = { id: "first", shape: "folder", at: [2, 0], name, color: "orange" } as const;
  const second = { ...first, id: "second", at: [2, 2] } as const;
  if (trial?.isKept === true) return [first, second];
  return [
    { ...first, note: say("endsWithPod"), tone: "bad" },
    { ...second, look: "outline", note: say("startsEmpty") },
  ];
}

function volumePart(volume: Api.PersistentVolume | undefined): Part {
  const part = { id: "volume", shape: "disk", at: [3, 1], name: say("volume"), color: "teal" } as const;
  return volume === undefined
    ? { ...part, look: "dashed" }
    : { ...part, name: volumeName(volume), note: volume.spec.capacity?.["storage"] };
}

function linksOf(usesClaim: boolean, trial: Trial | undefined, isBound: boolean): readonly Link[] {
  const data = { color: "teal" } as const;
  const isKept = trial?.isKept === true ? true : undefined;
  return [
    linkOf("written", "old", trial?.isWritten),
    linkOf("old", usesClaim ? "claim" : "first", trial && true, data),
    linkOf("claim", "volume", isBound ? true : undefined, { ...data, kind: "line" }),
    linkOf(usesClaim ? "claim" : "second", "new", isKept, data),
    linkOf("new", "found", isKept, data),
  ];
}

function replace(world: World, app: string, pod: string, file: string): Trial {
  const written = tryLines(world, `kubectl exec ${pod} -- sh -c 'echo kept > ${file}'`);
  const later = tryLines(written.world, `kubectl delete pod ${pod}`, "sleep 10").world;
  const { exitCode } = tryLines(later, `kubectl exec ${podsOf(later, app)[0]?.metadata.name} -- cat ${file}`);
  return { isWritten: written.exitCode === 0, isKept: exitCode === 0 };
}

function judgedClaim(
  world: World,
  name: string,
  claim: Api.PersistentVolumeClaim | undefined,
  size: string | undefined,
): Unplaced {
  const part = claimPart(name, claim);
  if (claim === undefined) return part;
  const found = claim.spec.resources?.requests?.["storage"] ?? "0";
  if (size !== undefined && milliValue(found) !== milliValue(size))
    return { ...part, note: say("insteadOf", { found, wanted: size }), tone: "bad" };
  const classes = listObjects(world, "storageclasses");
  const { storageClassName = "" } = claim.spec;
  const isKnown = classes.some(({ metadata }) => metadata.name === storageClassName);
  return isKnown ? part : { ...part, note: say("noSuchClass", { name: storageClassName }), tone: "bad" };
}
