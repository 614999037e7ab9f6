// A StorageClass at work: the volume that it makes for a claim, where that is, and what can be done with it later.
import { type Api, objectsIn, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject, listObjects } from "../reading/lookup.ts";
import { untilChanged } from "../reading/sampling.ts";
import { tryLines, whileSame } from "../sketch/commands.ts";
import type { Part, Sketch } from "../sketch/model.ts";
import { isReady, podsOf, podState } from "../sketch/pods.ts";
import { goodOf, linkOf, MISSING, type Reading, say, sketchReader } from "../sketch/reading.ts";
import { boundVolume, claimIn, claimPart, volumesIn } from "../sketch/storage.ts";

type Options = PictureOptions["provisioning"];

export const provisioningReader: Reader<"provisioning", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () => read(run, options)),
);

function read(run: PictureRun, options: Options): Reading {
  const { world } = run;
  const [pod] = podsOf(world, options.pod);
  const claim = claimIn(world, options.claim);
  const volume = boundVolume(world, claim);
  const [podNode, volumeNode] = [nodeOfPod(pod), nodeOfVolume(volume)];
  const isApart = volumeNode !== undefined && podNode !== undefined && volumeNode !== podNode && !isReady(pod);
  const outcomes = outcomesOf(world, options, volume);
  const podPart: Part = {
    id: "pod",
    at: [0, 0],
    name: `Pod ${options.pod}`,
    ...podState(run, pod),
    ...(podNode && { note: say("onNode", { node: podNode }) }),
    ...(isReady(pod) && { tone: "good" }),
  };
  const parts: readonly Part[] = [
    classPart(world, claim, isApart),
    {
      id: "volume",
      shape: "disk",
      at: [2, 0.5],
      name: say("volume"),
      color: "teal",
      look: volume ? "solid" : "dashed",
      note: volumeNode && say("onNode", { node: volumeNode }),
      tone: isApart ? "bad" : undefined,
    },
    ...outcomes,
    { ...claimPart(options.claim, claim), id: "claim", at: [1, 0] },
    podPart,
  ];
  const links = [
    linkOf("pod", "claim", volume && !isApart),
    linkOf("claim", "volume", volume && true),
    linkOf("class", "volume", volume !== undefined),
    ...outcomes.map(({ id, tone }) => linkOf("volume", id, tone && tone === "good")),
  ];
  return {
    diagram: { columns: [0.9, 1.3, 0.9, 1], rows: 2, parts, links },
    measures: [goodOf("requirements", [podPart, ...outcomes])],
  };
}

function nodeOfPod(pod: Api.Pod | undefined): string | undefined {
  return pod?.spec.nodeName ?? pod?.spec.nodeSelector?.["kubernetes.io/hostname"];
}

function nodeOfVolume(volume: Api.PersistentVolume | undefined): string | undefined {
  return volume?.spec.nodeAffinity?.required?.nodeSelectorTerms[0]?.matchExpressions?.[0]?.values?.[0];
}

function classPart(world: World, claim: Api.PersistentVolumeClaim | undefined, isApart: boolean): Part {
  const name = claim?.spec.storageClassName ?? "";
  const part = { id: "class", shape: "class", at: [1, 1], name: say("classNamed", { name }), color: "orange" } as const;
  const found = findObject(world, "storageclasses", name);
  if (found === undefined) return { ...part, ...MISSING };
  const drivers = objectsIn(world, { group: "storage.k8s.io", plural: "csidrivers" });
  if (drivers.every(({ metadata }) => metadata.name !== found.provisioner))
    return { ...part, note: say("noDriver", { name: found.provisioner }), tone: "bad" };
  if (isApart && found.volumeBindingMode === "Immediate") return { ...part, note: say("bindsEarly"), tone: "bad" };
  return { ...part, note: found.volumeBindingMode };
}

function outcomesOf(world: World, options: Options, volume: Api.PersistentVolume | undefined): readonly Part[] {
  const grown = {
    id: "grown",
    shape: "disk",
    at: [3, 0],
    name: say("enlarge"),
    color: "teal",
    look: "dashed",
  } as const;
  const kept = { ...grown, id: "kept", at: [3, 1], name: say("deleteClaim") } as const;
  if (volume === undefined) return [grown, kept];
  const classes = listObjects(world, "storageclasses");
  const { grows, isKept } = whileSame(options, [volume, classes], () => laterOf(world, options, volume));
  return [
    grows
      ? { ...grown, look: "solid", note: options.growsTo, tone: "good" }
      : { ...grown, note: say("refused"), tone: "bad" },
    isKept
      ? { ...kept, look: "solid", note: say("dataKept"), tone: "good" }
      : { ...kept, note: say("dataDestroyed"), tone: "bad" },
  ];
}

function laterOf(
  world: World,
  { pod, claim, growsTo }: Options,
  { metadata }: Api.PersistentVolume,
): { readonly grows: boolean; readonly isKept: boolean } {
  const patch = JSON.stringify({ spec: { resources: { requests: { storage: growsTo } } } });
  const deleted = tryLines(world, `kubectl delete pod/${pod} pvc/${claim}`, "sleep 3").world;
  return {
    grows: tryLines(world, `kubectl patch pvc ${claim} -p '${patch}'`).exitCode === 0,
    isKept: volumesIn(deleted).some((volume) => volume.metadata.uid === metadata.uid),
  };
}
