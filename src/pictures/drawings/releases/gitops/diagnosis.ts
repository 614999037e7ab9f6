// Why a commit has no effect: Flux cannot apply it, or the Pods run another build than the registry has.
import { imagesInRegistries, objectsIn } from "@workbook/engine";
import { type PictureOptions, valuesAt } from "@workbook/labs";
import type { PictureRun } from "../../contract.ts";
import { allPodsOf, isReadyAndLasting } from "../../reading/groups.ts";
import { baseName } from "../../sketch/images.ts";
import type { Unplaced } from "../../sketch/model.ts";
import { MISSING, say } from "../../sketch/reading.ts";
import { KUSTOMIZATIONS, type State } from "./states.ts";

type Options = PictureOptions["gitops"];

/** Captures the kind and the name of the object, and the end of the API server's response. */
const REFUSAL = /^(\w+)\/(?:\S+\/)?(\S+) dry-run failed[^]*: (.+)/;
const DIGEST_START = /sha256:\w{4}/;

export function hasCause(options: Options): boolean {
  return "facts" in options;
}

/** The parts of a row above the chart. */
export function readCauses(run: PictureRun, options: Options, state: State | undefined): readonly Unplaced[] {
  if (!hasCause(options) || state === undefined) return [];
  if (state.flux === "failing") return readRefusal(run, state);
  return options.page === undefined ? [] : readBuilds(run, options, state);
}

function readRefusal({ world, sight }: PictureRun, { owner }: State): readonly Unplaced[] {
  const kustomization = objectsIn(world, KUSTOMIZATIONS).find(({ metadata }) => metadata.name === owner);
  const [refusal] = valuesAt(kustomization, "status.conditions.*.message")
    .map((message) => REFUSAL.exec(String(message)))
    .filter((match) => match !== null);
  const flux: Unplaced = { id: "flux", shape: "loop", name: "Kustomization", note: say("fluxFails"), tone: "bad" };
  if (refusal === undefined) return [flux];
  const [, kind = "", name = "", reason] = refusal;
  const cover = sight.coverOf("refusal");
  if (cover !== undefined) return [{ ...flux, cover }];
  return [flux, { id: "refused", shape: "file", name: `${kind} ${name}`, note: reason, tone: "bad" }];
}

function readBuilds({ world, sight }: PictureRun, options: Options, { cluster: image }: State): readonly Unplaced[] {
  const { object, namespace = "default" } = options;
  const pod = allPodsOf(world, { name: baseName(object), namespace }).findLast(isReadyAndLasting);
  const running = pod?.status.containerStatuses?.[0]?.imageID;
  const wanted = image?.replace(/:[\w.-]+@/, "@");
  const stored = imagesInRegistries(world).find(({ id, reference }) => id === wanted || reference === wanted)?.id;
  const withBuild = (part: Unplaced, id: string | undefined): Unplaced => {
    const digest = DIGEST_START.exec(id ?? "")?.[0];
    if (digest === undefined) return { ...part, ...MISSING };
    const cover = sight.coverOf("build", part.id);
    if (cover !== undefined) return { ...part, color: "gray", cover };
    return { ...part, note: `${digest}…`, color: id === running ? "teal" : "orange" };
  };
  return [
    withBuild({ id: "registry", shape: "image", name: say("registry") }, stored),
    withBuild({ id: "pods", shape: "pod", name: say("pods") }, running),
  ];
}
